import { SeededRng } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { loadAutomerge, type RoomDoc, type SyncProblem } from "../index.ts";
import { sampleAnnotation } from "../testing/sample-annotation.ts";
import { PERFECT, type Peer, TestNetwork } from "../testing/test-network.ts";

await loadAutomerge();

const ids = ({ doc }: Peer): string[] => Object.keys(doc.state.annotations);
const add = ({ doc }: Peer, id: string): void => doc.putAnnotation(sampleAnnotation(id));

/** Creates a leader and two copies in a full mesh. */
function room() {
	const network = new TestNetwork(new SeededRng(1), PERFECT, { size: 3 });
	const [home, copy, other] = network.peers as [Peer, Peer, Peer];
	const exchange = (): void => {
		network.pass(10);
		network.beat();
		network.pass(10);
	};
	/** Returns a function that restores the leader's present state. */
	const backUp = (): (() => void) => {
		const snapshot = home.doc.snapshot();
		return () => {
			Object.assign(home, { snapshot, changes: [] });
			network.start(home);
		};
	};
	/** Expects that every copy, also after a restart, equals the leader's document with these annotations. */
	const expectEverywhere = (expected: readonly string[]): void => {
		for (const peer of network.peers) peer.isOnline = true;
		expect(network.settle()).toBeLessThanOrEqual(2);
		for (const peer of network.peers) {
			expect(ids(peer)).toEqual(expected);
			network.start(peer);
			expect([peer.doc.heads, ids(peer)]).toEqual([home.doc.heads, expected]);
		}
	};
	exchange();
	return { backUp, copy, exchange, expectEverywhere, home, network, other };
}

async function forget(doc: RoomDoc): Promise<void> {
	doc.closeEpoch(await doc.prepareRoot(async () => {}, true));
}

describe("a copy that has missed two erasures", () => {
	it("takes the leader's content, and applies only its unsaved edits again, also after a restart", async () => {
		const { copy, exchange, expectEverywhere, home, network } = room();
		for (const id of ["edited", "erased", "removed offline"]) add(home, id);
		exchange();
		copy.isOnline = false;
		add(copy, "offline");
		copy.doc.removeAnnotation("removed offline");
		network.start(copy);
		home.doc.set(["annotations", "edited", "at"], 7);
		home.doc.removeAnnotation("erased");
		await forget(home.doc);
		await forget(home.doc);
		expectEverywhere(["edited", "offline"]);
		expect(home.doc.state.annotations.edited?.at).toBe(7);
	});

	it.each([0, 1])(
		"restores no entry that came through another peer and was deleted %i epochs ago",
		async (epochs) => {
			const { copy, exchange, expectEverywhere, home, other } = room();
			home.isOnline = false;
			add(other, "erased");
			exchange();
			[copy.isOnline, home.isOnline] = [false, true];
			exchange();
			await forget(home.doc);
			await forget(home.doc);
			home.doc.removeAnnotation("erased");
			if (epochs > 0) await forget(home.doc);
			expectEverywhere([]);
		},
	);

	it("keeps its deletion of an entry that the leader has never had", async () => {
		const { copy, exchange, expectEverywhere, home, other } = room();
		home.isOnline = false;
		add(other, "short-lived");
		exchange();
		other.isOnline = false;
		copy.doc.removeAnnotation("short-lived");
		await forget(home.doc);
		await forget(home.doc);
		home.isOnline = true;
		exchange();
		expectEverywhere([]);
	});

	it("keeps the later playback state, and the entries of a map that both have created", async () => {
		const { copy, expectEverywhere, home, network } = room();
		const player = { state: "paused", item_id: null, server_time_ms: 0, revision: 1 } as const;
		copy.isOnline = false;
		copy.doc.setPlayer("media", { ...player, position_ms: 1 }, null);
		copy.doc.set(["annotations"], { offline: { ...sampleAnnotation("offline") } as never });
		network.pass(1_000);
		home.doc.setPlayer("media", { ...player, position_ms: 2 }, null);
		add(home, "online");
		await forget(home.doc);
		await forget(home.doc);
		expectEverywhere(["offline", "online"]);
		expect(copy.doc.state.media.player.position_ms).toBe(2);
	});
});

it("makes every copy discard the epochs before an erasure", async () => {
	const { copy, exchange, home } = room();
	home.doc.closeEpoch();
	exchange();
	expect(copy.doc.roots).toHaveLength(2);
	await forget(home.doc);
	exchange();
	expect(copy.doc.roots).toEqual([home.doc.roots.at(-1)]);
});

describe("after a restore of the leader", () => {
	it.each([
		{ where: "in an earlier epoch", epochs: 0 },
		{ where: "in another epoch with the same number", epochs: 1 },
		{ where: "in an epoch that follows another one", epochs: 2 },
	])("a copy recovers if the leader is $where", ({ epochs }) => {
		const { backUp, copy, exchange, expectEverywhere, home, other } = room();
		add(copy, "in the backup");
		exchange();
		const restore = backUp();
		add(home, "lost");
		home.doc.closeEpoch();
		add(copy, "lost too");
		exchange();
		[copy.isOnline, other.isOnline] = [false, false];
		add(copy, "unsaved");
		restore();
		for (let epoch = 0; epoch < epochs; epoch++) home.doc.closeEpoch();
		expectEverywhere(["in the backup", "unsaved"]);
	});

	it("a copy in the same epoch returns the changes that the backup lacks", () => {
		const { backUp, exchange, expectEverywhere, home } = room();
		const restore = backUp();
		add(home, "after the backup");
		exchange();
		restore();
		expectEverywhere(["after the backup"]);
	});
});

describe("a read-only copy", () => {
	it.each([
		{ what: "drops a change that no writer has any longer", wasWritable: false, expected: [] },
		{ what: "keeps the edits from the time when it was writable", wasWritable: true, expected: ["own"] },
	])("$what", ({ expected, wasWritable }) => {
		const { backUp, copy, exchange, home, network, other } = room();
		other.isOnline = false;
		copy.isOnline = !wasWritable;
		if (wasWritable) add(copy, "own");
		copy.isReadOnly = true;
		network.start(copy);
		copy.isOnline = true;
		exchange();
		const restore = backUp();
		if (!wasWritable) add(home, "lost");
		exchange();
		restore();
		exchange();
		expect([ids(home), ids(copy)]).toEqual([[], expected]);
	});
});

it("never takes the document of a peer that has started an epoch on its own", () => {
	const { copy, exchange, home, network, other } = room();
	const problems: SyncProblem[] = [];
	network.start(copy, (problem) => problems.push(problem));
	other.isOnline = false;
	add(other, "forged");
	other.doc.closeEpoch();
	home.doc.closeEpoch();
	exchange();
	[home.isOnline, other.isOnline] = [false, true];
	exchange();
	expect([problems.at(-1), ids(copy)]).toEqual([{ kind: "fork", epoch: 1 }, []]);
});
