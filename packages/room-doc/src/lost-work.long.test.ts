import { SeededRng } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { MAX_TOMBSTONES } from "./epochs/tombstones.ts";
import { loadAutomerge, type RoomDoc } from "./index.ts";
import { sampleAnnotation } from "./testing/sample-annotation.ts";
import { sampleRoom } from "./testing/sample-room.ts";
import { PERFECT, type Peer, TestNetwork } from "./testing/test-network.ts";

await loadAutomerge();

const ids = ({ doc }: Peer): string[] => Object.keys(doc.state.annotations);
const playlist = ({ doc }: Peer): string[] => doc.items("media").map(({ id }) => id);
const add = ({ doc }: Peer, id: string, author = "ann"): void =>
	doc.putAnnotation({ ...sampleAnnotation(id), author: { id: author, name: author } });
const queue = ({ doc }: Peer, id: string, source = "https://example.org/a.mp3"): void =>
	doc.putItem("media", { id, kind: "audio", source, title: id, duration_ms: null, start_ms: 0 });
const attach = ({ doc }: Peer, id: string, roomId: string): void => {
	const source = `/api/media/${roomId}/${id}.gz`;
	doc.setRecording(id, { source, name: id, author_name: "Ann", from: 0, to: 1, hash: "", size: 1 });
};
const play = ({ doc }: Peer, position_ms: number): void =>
	doc.setPlayer(
		"media",
		{ state: "paused", item_id: null, position_ms, server_time_ms: 0, revision: 1 },
		null,
	);

async function forget(doc: RoomDoc, times = 1): Promise<void> {
	for (let time = 0; time < times; time++) doc.closeEpoch(await doc.prepareRoot(async () => {}, true));
}

/** Creates a home server and two other servers in a full mesh. */
function room() {
	const network = new TestNetwork(new SeededRng(1), PERFECT, { size: 3 });
	const [home, copy, other] = network.peers as [Peer, Peer, Peer];
	for (const peer of [copy, other]) {
		peer.isServer = true;
		network.start(peer);
	}
	const exchange = (): void => {
		for (let beat = 0; beat < 2; beat++) {
			network.beat();
			network.pass(10);
		}
	};
	/** Returns a function that restores the home server's present state. It stays offline until {@link heal}. */
	const backUp = (): (() => void) => {
		const snapshot = home.doc.snapshot();
		return () => {
			exchange();
			Object.assign(home, { snapshot, changes: [], leaderRecord: undefined, isOnline: false });
			for (const peer of network.peers) network.start(peer);
			home.doc.project(sampleRoom);
		};
	};
	const heal = (): void => {
		for (const peer of network.peers) peer.isOnline = true;
		exchange();
		network.settle();
	};
	home.doc.project(sampleRoom);
	exchange();
	return { backUp, copy, exchange, heal, home, network, other };
}

describe.each([
	{ across: "an erasure", before: forget, after: async () => {} },
	{ across: "a compaction", before: (doc) => doc.closeEpoch(), after: async () => {} },
	{ across: "an erasure that is then repeated", before: forget, after: forget },
	{ across: "an erasure, and then two more", before: forget, after: (doc) => forget(doc, 2) },
	{ across: "an erasure, and then three more", before: forget, after: (doc) => forget(doc, 3) },
	{ across: "no epoch, and then two erasures", before: () => {}, after: (doc) => forget(doc, 2) },
])("after a restore of the home server across $across", ({ after, before }) => {
	it("the other servers' work stays, and each deletion of either side", async () => {
		const { backUp, copy, exchange, heal, home } = room();
		add(home, "erased", "ada");
		for (const id of ["deleted by the copy", "deleted after the restore"]) add(copy, id);
		queue(home, "removed");
		exchange();
		const restore = backUp();
		add(copy, "before the epoch");
		home.doc.removeAnnotation("erased");
		copy.doc.removeAnnotation("deleted by the copy");
		exchange();
		await before(home.doc);
		exchange();
		add(copy, "after the epoch");
		queue(copy, "song", "/api/media/copy/song.mp3");
		copy.doc.removeItem("media", "removed");
		copy.doc.putItem("object_3d", { id: "scene", kind: "glb", source: "/a.glb", title: "" });
		attach(copy, "recording", "copy");
		play(copy, 5);
		restore();
		home.doc.removeAnnotation("deleted after the restore");
		add(home, "after the restore", "ada");
		await after(home.doc);
		const shown = new Set<string>();
		copy.doc.subscribe(([part, id], value) => part === "annotations" && value && shown.add(id!));
		heal();
		expect(ids(home)).toEqual(["after the epoch", "after the restore", "before the epoch"]);
		expect([...shown]).toEqual(["after the restore"]);
		expect(playlist(home)).toEqual(["song"]);
		expect(home.doc.items("object_3d")).toHaveLength(1);
		expect([...home.doc.recordings.keys()]).toEqual(["recording"]);
		expect(home.doc.state.media.player.position_ms).toBe(5);
	});
});

describe("after a restore across an erasure, another server", () => {
	it("applies its edits again, but not an earlier playback state", async () => {
		const { backUp, copy, exchange, heal, home } = room();
		add(copy, "renamed");
		for (const id of ["first", "second"]) queue(copy, id);
		exchange();
		const restore = backUp();
		await forget(home.doc);
		exchange();
		copy.doc.renameAuthor("renamed", { id: "ann", name: "Anna" });
		copy.doc.reorder("media", ["second", "first"]);
		play(copy, 1);
		restore();
		play(home, 2);
		heal();
		expect(home.doc.state.annotations.renamed?.author.name).toBe("Anna");
		expect(playlist(home)).toEqual(["second", "first"]);
		expect(home.doc.state.media.player.position_ms).toBe(2);
	});

	it("returns nothing of the home server's people and files, whose erasure it may have missed", async () => {
		const { backUp, copy, exchange, heal, home } = room();
		const restore = backUp();
		home.doc.project({ ...sampleRoom, members: { guest: { role: "member", joined_at: 3 } } });
		add(home, "diagnosis", "guest");
		queue(home, "diary", `/api/media/${sampleRoom.id}/diary.mp3`);
		attach(home, "pulse", sampleRoom.id);
		home.doc.closeEpoch();
		exchange();
		home.doc.project(sampleRoom);
		restore();
		heal();
		expect([ids(home), playlist(home), home.doc.recordings.size]).toEqual([[], [], 0]);
		expect(JSON.stringify(copy.doc.leaderRecord)).not.toContain("guest");
	});

	it.each(["before", "after"])(
		"deletes an entry that a stale copy returns %s it has recovered",
		async (when) => {
			const { backUp, copy, exchange, heal, home, network, other } = room();
			const restore = backUp();
			add(copy, "deleted");
			await forget(home.doc);
			exchange();
			other.isOnline = false;
			copy.doc.removeAnnotation("deleted");
			restore();
			home.isOnline = true;
			if (when === "before") [copy.isOnline, other.isOnline] = [false, true];
			exchange();
			expect(ids(home)).toEqual(when === "before" ? ["deleted"] : []);
			network.start(copy);
			heal();
			expect(ids(home)).toEqual([]);
		},
	);

	it.each([0, 1])("keeps a later deletion when the original arrives, %i epochs after it", async (epochs) => {
		const { backUp, copy, exchange, heal, home, network, other } = room();
		const restore = backUp();
		add(copy, "deleted");
		exchange();
		other.isOnline = false;
		await forget(home.doc);
		restore();
		home.isOnline = true;
		exchange();
		expect(ids(home)).toEqual(["deleted"]);
		copy.doc.keepDeleted("deleted");
		copy.doc.removeAnnotation("deleted");
		network.start(copy);
		exchange();
		await forget(home.doc, epochs);
		heal();
		expect(ids(home)).toEqual([]);
	});

	it("marks a deleted recording as removed, so that its server does not list it again", async () => {
		const { backUp, exchange, heal, home } = room();
		attach(home, "withdrawn", sampleRoom.id);
		exchange();
		const restore = backUp();
		home.doc.setRecording("withdrawn", undefined);
		await forget(home.doc);
		restore();
		heal();
		expect(home.doc.state.recordings).toEqual({ withdrawn: expect.objectContaining({ is_removed: true }) });
	});

	it("keeps an entry whose deletion was undone, and stops deleting one that the home server insists on", async () => {
		const { backUp, copy, exchange, heal, home } = room();
		for (const id of ["undone", "refused"]) queue(home, id);
		exchange();
		const restore = backUp();
		for (const id of ["undone", "refused"]) copy.doc.removeItem("media", id);
		exchange();
		queue(home, "undone");
		await forget(home.doc);
		restore();
		home.doc.subscribe((path, value) => value === undefined && queue(home, path.at(-1)!), "remote");
		heal();
		expect(playlist(home)).toEqual(["undone", "refused"]);
	});

	it("with a read-only ticket takes the home server's content", async () => {
		const { backUp, copy, exchange, heal, home, network, other } = room();
		for (const peer of [copy, other]) {
			peer.isReadOnly = true;
			network.start(peer);
		}
		exchange();
		const restore = backUp();
		add(home, "lost");
		await forget(home.doc);
		restore();
		heal();
		expect(ids(copy)).toEqual([]);
	});
});

describe("without a restore, a server that has missed two erasures", () => {
	it("skips them without a recovery, and returns no earlier version of an entry", async () => {
		const { copy, exchange, heal, home, other } = room();
		for (const id of ["deleted", "edited"]) add(copy, id);
		exchange();
		[copy.isOnline, other.isOnline] = [false, false];
		home.doc.removeAnnotation("deleted");
		home.doc.set(["annotations", "edited", "at"], 7);
		await forget(home.doc, 2);
		let recoveries = 0;
		copy.doc.onReplaced(() => recoveries++);
		heal();
		expect([ids(home), home.doc.state.annotations.edited?.at, recoveries]).toEqual([["edited"], 7, 0]);
	});

	it("returns no entry whose tombstone the home server has dropped", async () => {
		const { copy, exchange, heal, home, other } = room();
		add(copy, "deleted");
		exchange();
		[copy.isOnline, other.isOnline] = [false, false];
		home.doc.removeAnnotation("deleted");
		await forget(home.doc);
		const later = Array.from({ length: MAX_TOMBSTONES }, (_, index) => `later ${index}`);
		for (const value of [{}, undefined])
			home.doc.restoreAnnotations(new Map(later.map((id) => [id, value as never])));
		await forget(home.doc);
		heal();
		expect(ids(home)).toEqual([]);
	});
});
