import { SeededRng } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { loadAutomerge, type RoomDoc } from "../index.ts";
import { sampleAnnotation } from "../testing/sample-annotation.ts";
import { PERFECT, type Peer, TestNetwork } from "../testing/test-network.ts";

await loadAutomerge();

/** Creates the owner and other peers in a full mesh. */
function room(size = 3): { network: TestNetwork; peers: [Peer, Peer, Peer]; owner: RoomDoc } {
	const network = new TestNetwork(new SeededRng(1), PERFECT, { size });
	network.pass(10);
	const peers = network.peers as [Peer, Peer, Peer];
	return { network, peers, owner: peers[0].doc };
}

const ids = ({ doc }: Peer): string[] => Object.keys(doc.state.annotations);

describe("epochs", () => {
	it("give all peers the same document without history, in whatever order changes arrived", () => {
		const { network, owner, peers } = room();
		for (let i = 0; i < 20; i++) peers[i % 3]!.doc.putAnnotation(sampleAnnotation(`n${i}`));
		const roots = peers.map(({ doc }) => {
			network.settle();
			return doc.nextRoot();
		});
		expect(roots[1]).toEqual(roots[0]);
		expect(roots[2]).toEqual(roots[0]);
		const { state } = owner;
		owner.closeEpoch();
		network.pass(10);
		for (const { doc } of peers) {
			expect([doc.epoch, doc.heads, doc.growth.changes]).toEqual([1, [roots[0]!.hash], 0]);
			expect(doc.state).toEqual(state);
		}
	});

	it("apply an edit once even if several peers rebase it", () => {
		const { network, owner, peers } = room();
		peers[0].isOnline = false;
		peers[1].doc.putAnnotation(sampleAnnotation("late"));
		peers[1].doc.set(["annotations", "late", "at"], 5);
		network.pass(10);
		owner.putAnnotation(sampleAnnotation("new"));
		owner.closeEpoch();
		peers[0].isOnline = true;
		network.settle();
		for (const peer of peers) {
			expect(ids(peer)).toEqual(["late", "new"]);
			expect(peer.doc.growth.changes).toBe(2);
			expect(peer.doc.state.annotations.late?.at).toBe(5);
		}
	});

	it("rebase only a few late changes of a peer, which rebases the others itself", () => {
		const { network, owner, peers } = room(2);
		const frames: Uint8Array[] = [];
		const link = peers[1].doc.connect((frame) => frames.push(frame));
		peers[1].isOnline = false;
		for (let i = 0; i < 30; i++) peers[1].doc.putAnnotation(sampleAnnotation(`n${i}`));
		link.close();
		owner.closeEpoch();
		const late = owner.connect(() => {});
		for (const frame of frames) expect(late.receive(frame)).toBeUndefined();
		expect(ids(peers[0])).toHaveLength(8);
		peers[1].isOnline = true;
		network.settle();
		expect([ids(peers[0]).length, owner.growth.changes]).toEqual([30, 30]);
	});

	it("are processed in order, so that an edit that was rebased and then deleted does not reappear", () => {
		const { network, owner, peers } = room();
		peers[1].doc.putAnnotation(sampleAnnotation("x"));
		network.pass(10);
		peers[2].isOnline = false;
		peers[2].doc.putAnnotation(sampleAnnotation("away"));
		owner.closeEpoch();
		network.pass(10);
		owner.removeAnnotation("x");
		owner.closeEpoch();
		network.pass(10);
		peers[2].isOnline = true;
		network.settle();
		for (const peer of peers) expect(ids(peer)).toEqual(["away"]);
	});

	it("can be skipped by a peer without unsaved changes", () => {
		const { network, owner, peers } = room(2);
		owner.putAnnotation(sampleAnnotation("x"));
		network.pass(10);
		network.beat();
		network.pass(10);
		expect(peers[1].doc.unsaved).toBe(0);
		peers[1].isOnline = false;
		for (let epoch = 1; epoch <= 18; epoch++) owner.closeEpoch();
		peers[1].isOnline = true;
		network.settle();
		expect([peers[1].doc.epoch, ids(peers[1])]).toEqual([18, ["x"]]);
	});

	it("keep a change that was in flight when its author left", () => {
		const { network, owner, peers } = room(2);
		peers[1].doc.putAnnotation(sampleAnnotation("last"));
		owner.closeEpoch();
		network.pass(10);
		expect(ids(peers[0])).toEqual(["last"]);
	});

	it("keep the later of two transitions, whichever arrives late", () => {
		for (const isOwnerLater of [true, false]) {
			const { network, owner, peers } = room(2);
			peers[1].isOnline = false;
			const play = (doc: RoomDoc, item_id: string) =>
				doc.setPlayer(
					"media",
					{ state: "playing", item_id, position_ms: 0, server_time_ms: 0, revision: 1 },
					null,
				);
			const [first, second] = isOwnerLater ? [peers[1].doc, owner] : [owner, peers[1].doc];
			play(first, "first");
			network.pass(1_000);
			play(second, "second");
			owner.closeEpoch();
			peers[1].isOnline = true;
			network.settle();
			expect(owner.state.media.player.item_id).toBe("second");
		}
	});

	it("drop a late edit of a deleted value", () => {
		const { network, owner, peers } = room(2);
		owner.putAnnotation(sampleAnnotation("x"));
		network.pass(10);
		peers[1].isOnline = false;
		peers[1].doc.set(["annotations", "x", "at"], 7);
		owner.removeAnnotation("x");
		owner.closeEpoch();
		peers[1].isOnline = true;
		network.settle();
		expect(owner.state.annotations).toEqual({});
		expect(owner.growth.changes).toBe(0);
	});

	it("can be started only by the owner", () => {
		const { network, owner, peers } = room(2);
		peers[1].doc.closeEpoch();
		network.pass(10);
		network.beat();
		network.pass(10);
		expect(owner.epoch).toBe(0);
		expect(() => owner.closeEpoch({ bytes: new Uint8Array(9) })).toThrow(RangeError);
	});

	it("keep changes made while the owner stored the next root, even if the owner stopped just then", () => {
		const { owner, peers, network } = room(2);
		owner.putAnnotation(sampleAnnotation("x"));
		const root = owner.nextRoot();
		owner.putAnnotation(sampleAnnotation("meanwhile"));
		peers[0].changes.push(root);
		network.start(peers[0]);
		expect([peers[0].doc.epoch, ids(peers[0])]).toEqual([1, ["meanwhile", "x"]]);
		owner.closeEpoch(root);
		expect(owner.heads).toEqual(peers[0].doc.heads);
	});

	it("can be prepared in steps during editing, producing the same bytes", async () => {
		const { network, owner, peers } = room(2);
		for (let i = 0; i < 300; i++) owner.putAnnotation(sampleAnnotation(`n${i}`));
		const atOnce = owner.nextRoot();
		let pauses = 0;
		const root = await owner.prepareRoot(async () => {
			if (pauses++ === 0) owner.putAnnotation(sampleAnnotation("meanwhile"));
		});
		expect(root).toEqual(atOnce);
		expect(pauses).toBeGreaterThan(300 / 64);
		owner.closeEpoch(root);
		network.settle();
		expect(ids(peers[1])).toHaveLength(301);
		expect(peers[1].doc.state).toEqual(owner.state);
	});

	it("shrink a document to its state", () => {
		const { owner } = room(2);
		for (let i = 0; i < 300; i++) owner.set(["media", "player", "position_ms"], i);
		const before = owner.snapshot().length;
		owner.closeEpoch();
		owner.closeEpoch();
		expect(owner.growth).toEqual({ changes: 0, bytes: 0 });
		expect(before).toBeGreaterThan(1_000);
		expect(owner.nextRoot().bytes.length).toBeLessThan(600);
	});
});
