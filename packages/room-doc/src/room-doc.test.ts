import type { MediaItem, PlayerState } from "@sensocto/protocol";
import { SeededRng } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { type Json, loadAutomerge, type Path, type RoomDoc } from "./index.ts";
import { sampleAnnotation } from "./testing/sample-annotation.ts";
import { PERFECT, TestNetwork } from "./testing/test-network.ts";

await loadAutomerge();

const song = (id: string): MediaItem => ({
	id,
	kind: "audio",
	source: `/api/media/${id}.mp3`,
	title: id,
	duration_ms: null,
	start_ms: 0,
});

const playing = (item_id: string, position_ms = 0): PlayerState => ({
	state: "playing",
	item_id,
	position_ms,
	server_time_ms: 1_000,
	revision: 1,
});

/** Creates two connected peers and records the notifications of the second. */
function two() {
	const network = new TestNetwork(new SeededRng(1), PERFECT, { size: 2 });
	const [a, b] = network.peers.map(({ doc }) => doc) as [RoomDoc, RoomDoc];
	network.pass(10);
	const events: [Path, Json | undefined, string][] = [];
	b.subscribe((...event) => events.push(event));
	return { a, b, network, events };
}

describe("RoomDoc", () => {
	it("starts as the same document at every peer and in every release", () => {
		const { a, b } = two();
		// Existing rooms started with this change. A different one could never merge with them.
		expect(a.heads).toEqual(["a0a74c4efc60f6c34bc8a3320722e992bde1891803cb51b9713337d44ed21b51"]);
		expect(b.heads).toEqual(a.heads);
	});

	it("corrects an author's name without restoring an annotation that a peer removes concurrently", () => {
		const { a, b, network } = two();
		const ids = ["kept", "removed", "removed with a proof"];
		for (const id of ids) a.putAnnotation(sampleAnnotation(id));
		network.pass(10);
		b.removeAnnotation("removed");
		b.removeAnnotation("removed with a proof", { id: "ann", name: "Ann", key: "key" });
		for (const id of ids) a.renameAuthor(id, { id: "ann", name: "Anna" });
		a.renameAuthor("kept", { id: "bob", name: "Bob" });
		network.pass(10);
		for (const { state } of [a, b])
			expect(Object.values(state.annotations)).toMatchObject([{ id: "kept", author: { name: "Anna" } }]);
	});

	it("notifies subscribers of the path, value and origin of each difference, after applying all of them", () => {
		const { a, b, network, events } = two();
		b.subscribe(() => expect(b.state.media.player.item_id).toBe("x"));
		a.setPlayer("media", playing("x"), "ann");
		a.set(["media", "player", "position_ms"], 7);
		network.pass(10);
		expect(events).toContainEqual([["media", "player", "state"], "playing", "remote"]);
		expect(events.at(-1)).toEqual([["media", "player", "position_ms"], 7, "remote"]);
		events.length = 0;
		b.set(["media", "player", "position_ms"], 8);
		b.set(["media", "player", "position_ms"], 8);
		expect(events).toEqual([[["media", "player", "position_ms"], 8, "local"]]);
		b.subscribe((path, value) => {
			if (value === 9) b.set(path, 10);
		});
		b.subscribe((...event) => events.push(event));
		events.length = 0;
		b.set(["media", "player", "position_ms"], 9);
		expect(events.map(([, value]) => value)).toEqual([9, 9, 10, 10]);
	});

	it("preserves the identity of unchanged objects", () => {
		const { a } = two();
		a.putAnnotation(sampleAnnotation("x"));
		const before = a.state;
		a.putAnnotation(sampleAnnotation("y"));
		expect(a.state.media).toBe(before.media);
		expect(a.state.annotations.x).toBe(before.annotations.x);
		expect(Object.keys(before.annotations)).toEqual(["x"]);
	});

	it("omits invalid values from the state, whichever peer wrote them", () => {
		const { a, b, network } = two();
		a.putAnnotation(sampleAnnotation("x"));
		a.set(["annotations", "bad"], { id: "bad", type: "virus" });
		a.set(["media", "player"], "stop");
		a.set(["object_3d"], undefined);
		network.pass(10);
		expect(Object.keys(b.state.annotations)).toEqual(["x"]);
		expect(b.state.media.player).toMatchObject({ state: "stopped", item_id: null });
		expect(b.state.object_3d).toMatchObject({ items: {}, player: { camera: null } });
		b.putItem("object_3d", { id: "s", kind: "glb", source: "", title: "" });
		network.pass(10);
		expect(Object.keys(a.state.object_3d.items)).toEqual(["s"]);
	});

	it("stores annotations individually by id", () => {
		const { a, b, network, events } = two();
		a.putAnnotation(sampleAnnotation("x"));
		b.putAnnotation(sampleAnnotation("y"));
		network.pass(10);
		expect(a.state.annotations).toEqual({ x: sampleAnnotation("x"), y: sampleAnnotation("y") });
		a.removeAnnotation("x");
		network.pass(10);
		expect(b.state.annotations).toEqual({ y: sampleAnnotation("y") });
		expect(events.at(-1)).toEqual([["annotations", "x"], undefined, "remote"]);
	});

	it("preserves the playlist order, and keeps items that two peers add concurrently", () => {
		const { a, b, network } = two();
		for (const id of ["x", "y", "z"]) a.putItem("media", song(id));
		network.pass(10);
		a.reorder("media", ["z", "nobody", "x"]);
		b.putItem("media", song("b"));
		a.putItem("media", song("a"));
		network.pass(10);
		const order = a.items("media").map(({ id }) => id);
		expect(order).toEqual(["z", "x", "y", "a", "b"]);
		expect(b.items("media").map(({ id }) => id)).toEqual(order);
		b.putItem("media", { ...song("x"), duration_ms: 9 });
		b.removeItem("media", "y");
		network.pass(10);
		expect(a.items("media").map(({ duration_ms, id }) => [id, duration_ms])).toEqual([
			["z", null],
			["x", 9],
			["a", null],
			["b", null],
		]);
	});

	it("keeps one of two concurrent transitions as a whole", () => {
		const { a, b, network } = two();
		a.setPlayer("media", playing("x", 1), "ann");
		b.setPlayer("media", playing("y", 2), "bea");
		network.pass(10);
		expect(a.state.media.player).toEqual(b.state.media.player);
		const { item_id, position_ms, updated_by } = a.state.media.player;
		expect(["x 1 ann", "y 2 bea"]).toContain(`${item_id} ${position_ms} ${updated_by}`);
		a.look({ position: [1, 2, 3], target: [0, 0, 0.5] }, "ann");
		network.pass(10);
		expect(b.state.object_3d.player).toMatchObject({ camera: { target: [0, 0, 0.5] }, updated_by: "ann" });
	});

	it("reopens as the same document from its stored data, with or without a snapshot", () => {
		const { a, network } = two();
		const [peer] = network.peers;
		a.putAnnotation(sampleAnnotation("x"));
		a.closeEpoch();
		a.putAnnotation(sampleAnnotation("y"));
		const { growth, heads, state } = a;
		for (const compact of [() => {}, () => network.compact(peer!)]) {
			compact();
			peer!.changes.reverse();
			network.start(peer!);
			expect(peer!.doc).not.toBe(a);
			expect([peer!.doc.heads, peer!.doc.state, peer!.doc.growth]).toEqual([heads, state, growth]);
		}
		peer!.snapshot![200]! ^= 1;
		expect(() => network.start(peer!)).toThrow();
	});

	it("rejects non-JSON values, oversized values and invalid paths, and stays unchanged", () => {
		const { a } = two();
		const { heads } = a;
		expect(() => a.set(["annotations", "x"], Number.NaN)).toThrow(TypeError);
		expect(() => a.set(["annotations", "x"], "x".repeat(300_000))).toThrow(RangeError);
		expect(() => a.set(["annotations", "x"], Array(5_000).fill(0))).toThrow(RangeError);
		expect(() => a.set(["nowhere", "x"], 1)).toThrow(RangeError);
		expect(() => a.set([], 1)).toThrow(RangeError);
		expect(a.heads).toEqual(heads);
		a.set(["annotations", "x"], [1e300, -0, 2 ** 60, 0.5, "\ud83d\ude00", { "": null }]);
		a.closeEpoch();
		expect(a.epoch).toBe(1);
	});
});
