import { SeededRng } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { loadAutomerge, RoomDoc } from "../index.ts";
import { sampleRoom } from "../testing/sample-room.ts";
import { PERFECT, type Peer, TestNetwork } from "../testing/test-network.ts";
import { decodeFrame, encodeFrame, encodeJson } from "./frame.ts";

await loadAutomerge();

function room() {
	const network = new TestNetwork(new SeededRng(1), PERFECT, { size: 3 });
	const [home, copy, other] = network.peers as [Peer, Peer, Peer];
	home.doc.project(sampleRoom);
	network.pass(10);
	return { copy, home, network, other };
}

/** Returns the heads frame of a document, with or without the version of its projection. */
function headsOf(doc: RoomDoc, version?: string): Uint8Array {
	const root = Number.parseInt(doc.heads[0]!.slice(0, 8), 16);
	const parts = [doc.heads, ...(version === undefined ? [] : [version])].map(encodeJson);
	return encodeFrame({ kind: "heads", epoch: 0, root, parts });
}

it("reaches every copy, survives its restart, and is sent again after a loss", () => {
	const { copy, home, network } = room();
	copy.isOnline = false;
	home.doc.project({ ...sampleRoom, name: "Band" });
	network.start(copy);
	expect(copy.doc.state.room).toEqual(sampleRoom);
	copy.isOnline = true;
	network.beat();
	network.pass(10);
	expect(copy.doc.state.room?.name).toBe("Band");
});

it("has no history, so that a later reader learns nothing that was removed", () => {
	const { copy, home, network } = room();
	home.doc.project({ ...sampleRoom, sensor_ids: [] });
	network.pass(10);
	const frames: Uint8Array[] = [];
	copy.doc.connect((frame) => frames.push(frame)).receive(headsOf(home.doc, "none"));
	const sent = Buffer.concat(frames).toString();
	expect([sent.includes("Choir"), sent.includes("withdrawn-belt")]).toEqual([true, false]);
	expect([copy.changes, JSON.stringify(copy.leaderRecord).includes("withdrawn-belt")]).toEqual([[], false]);
});

it("cannot be forged by a peer, neither as a projection nor as content", () => {
	const { copy, home, network, other } = room();
	const forged = { ...sampleRoom, owner_id: "eve" };
	other.doc.project(forged);
	other.doc.set(["room"], forged as never);
	network.pass(10);
	network.settle();
	home.doc.closeEpoch();
	network.pass(10);
	expect([home.doc.state.room, copy.doc.state.room]).toEqual([sampleRoom, sampleRoom]);
});

it.each(["read", "write", "lead"] as const)("is required of a peer with the access %s", (access) => {
	const problems: string[] = [];
	const doc = new RoomDoc({
		session: "a".repeat(32),
		now: () => 0,
		report: ({ kind }) => problems.push(kind),
	});
	const kinds: (string | undefined)[] = [];
	const link = doc.connect((frame) => kinds.push(decodeFrame(frame)?.kind), access);
	expect([link.receive(headsOf(doc)), problems]).toEqual(["too_old", ["too_old"]]);
	doc.project(sampleRoom);
	doc.beat();
	expect(kinds).toEqual(["heads"]);
});

it("is ignored if it is not a room", () => {
	const leaderRecord = {
		confirmed: [],
		hasOwnEdits: false,
		projection: JSON.stringify({ ...sampleRoom, members: 3 }),
	};
	expect(new RoomDoc({ session: "a".repeat(32), now: () => 0, leaderRecord }).state).not.toHaveProperty(
		"room",
	);
});
