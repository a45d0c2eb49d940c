import { SeededRng } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { loadAutomerge, RoomDoc } from "../index.ts";
import { sampleAnnotation } from "../testing/sample-annotation.ts";
import { PERFECT, TestNetwork } from "../testing/test-network.ts";
import type { Access, Refusal } from "./doc-link.ts";
import { encodeFrame, encodeJson, encodeNumber, MAX_FRAME_BYTES } from "./frame.ts";

await loadAutomerge();

let opened = 0;
function open(session = ++opened): RoomDoc {
	return new RoomDoc({ session: String(session).padStart(32, "0"), now: () => 0 });
}

/** Connects two documents with ordered queues. `run` delivers frames until none is left. */
function connect(a: RoomDoc, b: RoomDoc, [aMay, bMay]: readonly [Access, Access]) {
	const frames: { bytes: Uint8Array; receive: (bytes: Uint8Array) => Refusal | undefined }[] = [];
	const toB = a.connect((bytes) => frames.push({ bytes, receive: (frame) => toA.receive(frame) }), bMay);
	const toA = b.connect((bytes) => frames.push({ bytes, receive: (frame) => toB.receive(frame) }), aMay);
	const run = (): number[] => {
		const sizes: number[] = [];
		for (let frame = frames.shift(); frame !== undefined; frame = frames.shift()) {
			expect(frame.receive(frame.bytes)).toBeUndefined();
			sizes.push(frame.bytes.length);
			expect(sizes.length, "frames without a pause").toBeLessThan(5_000);
		}
		return sizes;
	};
	run();
	return { frames, run, toA, toB };
}

describe("DocLink", () => {
	it("sends a change immediately, relays it through other peers, and never sends it twice", () => {
		const [a, b, c] = [open(), open(), open()];
		const first = connect(a, b, ["write", "write"]);
		const second = connect(b, c, ["write", "write"]);
		a.putAnnotation(sampleAnnotation("x"));
		expect([first.frames.length, first.run().length]).toEqual([1, 1]);
		expect([second.frames.length, second.run().length]).toEqual([1, 1]);
		expect(first.frames).toEqual([]);
		expect(c.state).toEqual(a.state);
	});

	it("recovers lost changes with the next heads, and stays silent once both sides are equal", () => {
		const [a, b] = [open(), open()];
		const { frames, run } = connect(a, b, ["write", "write"]);
		a.putAnnotation(sampleAnnotation("lost"));
		b.putAnnotation(sampleAnnotation("lost too"));
		frames.length = 0;
		a.beat();
		run();
		expect(b.state).toEqual(a.state);
		expect(Object.keys(a.state.annotations)).toHaveLength(2);
		a.beat();
		expect(run()).toHaveLength(1);
	});

	// With these sessions, a Bloom filter wrongly contains the first change of the other side.
	it.each([1074, 1094, 1246])(
		"converges after a false positive of a Bloom filter, in session %i",
		(session) => {
			const [a, b] = [open(session), open(session + 1)];
			for (const id of ["x", "y"]) a.putAnnotation(sampleAnnotation(id));
			for (const id of ["own 0", "own 1"]) b.putAnnotation(sampleAnnotation(id));
			connect(a, b, ["write", "write"]);
			expect(b.heads).toEqual(a.heads);
		},
	);

	it("immediately requests the missing parents of a change", () => {
		const [a, b] = [open(), open()];
		const { frames, run } = connect(a, b, ["write", "write"]);
		a.putAnnotation(sampleAnnotation("lost"));
		frames.length = 0;
		a.putAnnotation(sampleAnnotation("next"));
		run();
		expect(b.heads).toEqual(a.heads);
	});

	it("never applies a read-only peer's changes, but sends it all other changes", () => {
		const [a, reader] = [open(), open()];
		const { run } = connect(a, reader, ["lead", "read"]);
		reader.putAnnotation(sampleAnnotation("no"));
		for (let beat = 0; beat < 3; beat++) {
			run();
			reader.beat();
			a.beat();
		}
		a.putAnnotation(sampleAnnotation("yes"));
		a.closeEpoch();
		reader.putAnnotation(sampleAnnotation("late no"));
		run();
		reader.beat();
		run();
		expect(Object.keys(a.state.annotations)).toEqual(["yes"]);
		expect(Object.keys(reader.state.annotations)).toEqual(["late no", "no", "yes"]);
		reader.show("ticks", "here", 1, 1_000);
		run();
		expect(a.state.ticks).toEqual({ here: 1 });
	});

	it("closes on a malformed frame without other effects", () => {
		const [a, b] = [open(), open()];
		const honest = connect(a, b, ["write", "write"]);
		const sent: Uint8Array[] = [];
		const bad = a.connect((bytes) => sent.push(bytes));
		expect(bad.receive(new Uint8Array(MAX_FRAME_BYTES + 1))).toBe("too_large");
		const other = a.connect(() => {});
		expect(other.receive(Uint8Array.of(1, 2, 3))).toBe("unreadable");
		expect(other.receive(Uint8Array.of(1, 2, 3))).toBeUndefined();
		sent.length = 0;
		b.putAnnotation(sampleAnnotation("x"));
		honest.run();
		expect(a.state).toEqual(b.state);
		expect(sent).toEqual([]);
	});

	it("never sends an oversized frame, however large the document is", () => {
		const [a, b] = [open(), open()];
		const rng = new SeededRng(1);
		const noise = () => Array.from({ length: 25_000 }, () => rng.uint32().toString(36)).join("");
		for (let i = 0; i < 30; i++) a.show("ticks", `t${i}`, i, 1_000);
		for (let i = 0; i < 30; i++) a.set(["annotations", `n${i}`], { data: noise() });
		expect(a.growth.bytes).toBeGreaterThan(MAX_FRAME_BYTES);
		const { run } = connect(a, b, ["write", "write"]);
		a.beat();
		run();
		expect(b.heads).toEqual(a.heads);
	});

	it("does not accumulate changes whose parents never arrive", () => {
		const [a, b] = [open(), open()];
		const link = a.connect(() => {});
		const root = Number.parseInt(a.heads[0]!.slice(0, 8), 16);
		const orphans: Uint8Array[] = [];
		b.putAnnotation(sampleAnnotation("hidden"));
		b.onChanges((changes) => orphans.push(...changes.map(({ bytes }) => bytes)));
		for (let i = 0; i < 50; i++) b.putAnnotation(sampleAnnotation(`n${i}`));
		const size = a.snapshot().length;
		expect(link.receive(encodeFrame({ kind: "changes", epoch: 0, root, parts: orphans }))).toBeUndefined();
		expect(a.snapshot().length).toBe(size);
	});

	it("announces what is stored, so that a client knows which of its edits are safe", () => {
		const [owner, page] = [open(), open()];
		const { run } = connect(owner, page, ["lead", "write"]);
		page.putAnnotation(sampleAnnotation("x"));
		page.putAnnotation(sampleAnnotation("y"));
		run();
		expect(page.unsaved).toBe(2);
		const { heads } = owner;
		page.putAnnotation(sampleAnnotation("z"));
		run();
		owner.announceSaved(heads);
		run();
		expect(page.unsaved).toBe(1);
		owner.announceSaved(owner.heads);
		run();
		expect(page.unsaved).toBe(0);
	});

	it("reports when a client has caught up with the stored state", () => {
		const [owner, page] = [open(), open()];
		owner.putAnnotation(sampleAnnotation("x"));
		owner.announceSaved(owner.heads);
		const states: boolean[] = [];
		page.onSaved(() => states.push(page.isCurrent));
		expect(page.isCurrent).toBe(false);
		const { run } = connect(owner, page, ["lead", "write"]);
		expect(page.isCurrent).toBe(true);
		owner.beat();
		run();
		expect([states[0], states.at(-1)]).toEqual([false, true]);
	});

	it("rejects a peer with another format version instead of misreading it", () => {
		const a = open();
		const frame = encodeFrame({ kind: "heads", epoch: 0, root: 0, parts: [encodeJson([]), encodeNumber(1)] });
		frame[0] = 2;
		expect(a.connect(() => {}).receive(frame)).toBe("unreadable");
	});

	it("converges within a few heartbeats on a network that loses half of all frames", () => {
		const network = new TestNetwork(new SeededRng(3), { ...PERFECT, lost: 0.5 });
		for (let i = 0; i < 20; i++) network.peers[i % 4]!.doc.putAnnotation(sampleAnnotation(`n${i}`));
		expect(network.settle()).toBeLessThan(20);
	});
});
