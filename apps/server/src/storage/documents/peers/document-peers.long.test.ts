import { randomBytes } from "node:crypto";
import { setImmediate as nextTurn } from "node:timers/promises";
import { HOUR_MS } from "@sensocto/protocol";
import { loadAutomerge, RoomDoc } from "@sensocto/room-doc";
import { chosenSeed, SeededRng, withSeed } from "@sensocto/testkit";
import { beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { newIdentity, ROOM_ID, SimulatedRoom, type SimulatedServer } from "../testing/simulated-room.ts";
import { LeaderLink } from "../tickets/leader-link.ts";
import { PEER_MESSAGE, peerMessage } from "../tickets/peer-message.ts";
import { MAX_LISTED_PEERS, readPeerList, signPeerList } from "./peer-list.ts";

/** Time within which the copies must be equal after a partition has healed, in ms. */
const MERGE_MS = 12_000;

beforeAll(() => loadAutomerge());

type Servers = [SimulatedServer, SimulatedServer, SimulatedServer, SimulatedServer, SimulatedServer];

/** Starts a home server and one other server per entry. */
async function start(others: readonly ("read" | "write")[], rng = new SeededRng(1)) {
	const room = new SimulatedRoom(() => rng.next());
	onTestFinished(() => room.stop());
	for (const rights of [undefined, ...others]) await room.add(rights);
	return { room, clock: room.clock, servers: room.servers as Servers };
}

const listOf = ({ rows }: SimulatedServer) => readPeerList(rows.peerList ?? "");
const idsOn = (server: SimulatedServer) => listOf(server)?.peers.map(({ node_id }) => node_id);
const notesOf = (...servers: SimulatedServer[]) => Promise.all(servers.map((server) => server.notes()));
const newDoc = () => new RoomDoc({ session: randomBytes(16).toString("hex"), now: Date.now });
const SONG = {
	id: "song",
	kind: "audio",
	source: "/a.mp3",
	title: "",
	duration_ms: null,
	start_ms: 0,
} as const;

/** Makes the history large enough for the home server to start an epoch at its next heartbeat. */
async function inflate(home: SimulatedServer): Promise<void> {
	await home.note("padding", randomBytes(70_000).toString("base64"));
	await home.call({ kind: "remove annotation", id: "padding" });
}

/** Sends messages in the room's topic from a server, as a modified program could. */
function senderAt({ rows, run }: SimulatedServer) {
	const ignore = () => {};
	const topicId = Buffer.from(rows.ticket!.gossip_topic, "hex");
	const topic = run.mesh.join(topicId, { joined: ignore, left: ignore, received: ignore });
	return (to: SimulatedServer, kind: number, content: Uint8Array) =>
		topic.sendTo(to.identity.id, peerMessage(kind, content));
}

describe("without the home server, the peers", () => {
	it("exchange annotations, playlists and playback, also after a restart, and merge when it returns", async () => {
		const { clock, servers } = await start(["write", "write", "read"]);
		const [home, b, c, reader] = servers;
		await home.kill();
		await b.note("first");
		await c.kill();
		await b.note("second");
		const player = {
			state: "playing",
			item_id: "song",
			position_ms: 5,
			server_time_ms: 1,
			revision: 1,
		} as const;
		await b.call({
			kind: "change list",
			change: { list: "media", put: [SONG], remove: [], player, by: null },
		});
		await c.start();
		await c.note("third");
		await clock.advance(1_000);
		expect(await notesOf(b, c, reader)).toEqual(Array(3).fill(["first", "second", "third"]));
		expect((await c.read()).lists[0]).toEqual({ list: "media", items: [SONG], player });
		await home.start();
		await clock.advance(MERGE_MS);
		expect(new Set(servers.map(({ version }) => version)).size).toBe(1);
	});

	it("stay connected while nobody is in the room", async () => {
		const { clock, servers } = await start(["write", "write"]);
		const [home, b, c] = servers;
		await clock.advance(330_000);
		await home.kill();
		await b.note("late");
		await clock.advance(1_000);
		expect(c.version).toBe(b.version);
	});

	it("pass on an epoch that only one of them has received", async () => {
		const { clock, room, servers } = await start(["write", "write"]);
		const [home, b, c] = servers;
		room.partition([home, b]);
		await c.note("in the old epoch");
		await inflate(home);
		await clock.advance(11_000);
		expect([b.version[0], c.version[0]]).toEqual(["1", "0"]);
		await home.kill();
		room.network.heal();
		await clock.advance(MERGE_MS);
		expect([c.version, await b.notes()]).toEqual([b.version, ["in the old epoch"]]);
	});

	it("admit a peer that the home server listed while they were away, and no other ticket holder", async () => {
		const { clock, room, servers } = await start(["write"]);
		const [home, b] = servers;
		room.network.partition((...ids) => !ids.includes(b.identity.id));
		const listed = await room.add();
		room.partition();
		const unlisted = await room.add();
		await home.kill();
		room.network.heal();
		await b.note("for listed peers");
		unlisted.run.mesh.dial(b.identity.id);
		await clock.advance(MERGE_MS);
		expect(await notesOf(listed, unlisted)).toEqual([["for listed peers"], []]);
		expect(unlisted.run.mesh.neighbours.size).toBe(0);
	});
});

describe("a peer", () => {
	it.each(["read", "write"] as const)(
		"with %s access writes through another only if it may",
		async (rights) => {
			const { clock, servers } = await start(["write", rights]);
			const [home, b, c] = servers;
			await home.kill();
			const send = senderAt(c);
			await clock.flush();
			const doc = newDoc();
			doc.connect((frame) => send(b, PEER_MESSAGE.frame, frame));
			doc.putItem("media", SONG);
			await home.start();
			await clock.advance(MERGE_MS);
			for (const server of [b, home])
				expect((await server.read()).lists[0]!.items).toEqual(rights === "write" ? [SONG] : []);
		},
	);

	it("cannot start an epoch, forge a list or bring back an older one", async () => {
		const { clock, room, servers } = await start(["write", "write"]);
		const [home, b, c] = servers;
		const older = listOf(b)!;
		await room.add();
		await home.kill();
		const [list, version] = [listOf(b)!, b.version];
		const send = senderAt(c);
		await clock.flush();
		const doc = newDoc();
		doc.connect((frame) => send(b, PEER_MESSAGE.frame, frame));
		doc.closeEpoch();
		const later = { ...list, issued_at: list.issued_at + 1, peers: [] };
		const forged = [
			older.text,
			signPeerList(later, c.identity).text,
			signPeerList(later, { ...c.identity, id: home.identity.id }).text,
			signPeerList({ ...later, gossip_topic: "0".repeat(64) }, home.identity).text,
			"",
		];
		for (const text of forged) send(b, PEER_MESSAGE.list, Buffer.from(text));
		await clock.advance(1_000);
		expect([listOf(b), b.version]).toEqual([list, version]);
	});

	it("that announces no addresses, like version 1.1, is not listed and works through the home server", async () => {
		const { clock, room, servers } = await start(["write", "write"]);
		const [home, b] = servers;
		room.partition();
		const old = await room.add();
		await old.call({ kind: "end" });
		const doc = newDoc();
		const { ticket } = old.rows;
		const none = () => undefined;
		old.run.held.hold({
			ticket: ticket!,
			list: undefined,
			size: 0,
			rightsOf: none,
			proofFor: none,
			admits: () => false,
		});
		new LeaderLink(doc, ticket!, old.run.mesh);
		room.network.heal();
		await b.note("through the home server");
		await clock.advance(MERGE_MS);
		expect([`0 ${doc.heads}`, idsOn(b)?.length]).toEqual([home.version, 2]);
	});
});

describe("a revocation", () => {
	it("of one ticket spreads to a peer that cannot reach the home server", async () => {
		const { clock, room, servers } = await start(["write", "write", "write"]);
		const [home, b, c, revoked] = servers;
		room.partition([home, b], [b, c], [c, revoked]);
		await clock.advance(5_000);
		home.rows.revoked.add(revoked.rows.ticket!.signature);
		await clock.advance(1_000);
		expect(idsOn(c)).toEqual([b, c].map(({ identity }) => identity.id).sort());
		// A modified program keeps presenting its last list.
		await revoked.kill();
		revoked.rows.peerList = signPeerList(
			{ ...home.rows.roster!, issued_at: clock.now() - 60_000, peers: [c, revoked].map(entryOf) },
			home.identity,
		).text;
		await revoked.start();
		await Promise.all([c.note("secret"), revoked.note("unwanted")]);
		await clock.advance(MERGE_MS);
		expect(await notesOf(home, c, revoked)).toEqual([["secret"], ["secret"], ["unwanted"]]);
	});

	it.each(["connected", "down"])(
		"of all tickets spreads from a peer that was %s at the time",
		async (state) => {
			const { clock, room, servers } = await start(["write", "write", "write"]);
			const [home, b, c, d] = servers;
			room.partition([home, b], [c, d]);
			if (state === "down") await b.kill();
			await clock.advance(5_000);
			await home.run.rights.revokeAll(ROOM_ID);
			if (state === "down") await b.start();
			await clock.advance(MERGE_MS);
			await home.kill();
			await b.kill();
			await b.start();
			room.partition([b, c], [c, d]);
			await clock.advance(MERGE_MS);
			await c.note("stays here");
			await clock.advance(MERGE_MS);
			expect([[b, c, d].map(idsOn), await notesOf(b, d)]).toEqual([
				[[], [], []],
				[[], []],
			]);
		},
	);

	it("does not result from a restart of the home server, which keeps its absent peers listed", async () => {
		const { clock, room, servers } = await start(["write", "write"]);
		const [home, b, c] = servers;
		room.partition([home, b], [b, c]);
		const before = listOf(c)!;
		await home.run.supervisor.stop();
		await home.start();
		await clock.advance(MERGE_MS);
		expect([listOf(c)!.issued_at > before.issued_at, listOf(c)!.peers]).toEqual([true, before.peers]);
	});
});

describe("the peer list", () => {
	it.each([
		{ what: "24 h after the home server signed it", lifetimeS: 604_800, endsAfterMs: 24 * HOUR_MS },
		{ what: "for a peer whose ticket ends", lifetimeS: 3_600, endsAfterMs: HOUR_MS },
	])("expires $what", async ({ endsAfterMs, lifetimeS }) => {
		const { clock, room, servers } = await start(["write"]);
		const [home, b] = servers;
		const c = await room.add("write", lifetimeS);
		await home.kill();
		clock.stepWall(endsAfterMs - 10_000);
		await b.note("in time");
		await clock.advance(15_000);
		await Promise.all([b.note("too late"), c.note("also too late")]);
		await clock.advance(MERGE_MS);
		expect(await notesOf(b, c)).toEqual([
			["in time", "too late"],
			["also too late", "in time"],
		]);
	});

	it("is renewed hourly, without the peers that have been absent for a day", async () => {
		const { clock, servers } = await start(["write", "write"]);
		const [, b, c] = servers;
		await c.kill();
		await clock.advance(5_000);
		for (let hour = 1; hour <= 24; hour++) {
			expect(idsOn(b)).toHaveLength(2);
			clock.stepWall(HOUR_MS);
			await clock.advance(2_000);
			expect(listOf(b)!.expires_at * 1_000 - clock.now()).toBeGreaterThan(23.9 * HOUR_MS);
		}
		expect(idsOn(b)).toEqual([b.identity.id]);
	});

	it("makes room for a connected peer when it is full, and contains no tickets", async () => {
		const { clock, room, servers } = await start(["write"]);
		const [home, b] = servers;
		await b.kill();
		await clock.advance(6_000);
		const [entry] = home.rows.roster!.peers;
		for (let n = 1; n < MAX_LISTED_PEERS; n++)
			home.rows.roster!.peers.push({ ...entry!, node_id: newIdentity(room.random).id, rights: "read" });
		const c = await room.add("read");
		expect(idsOn(c)).toHaveLength(MAX_LISTED_PEERS);
		expect(idsOn(c)).toEqual(expect.arrayContaining([b.identity.id, c.identity.id]));
		expect(Buffer.from(c.rows.peerList!.split(".")[0]!, "base64url").toString()).not.toContain(
			entry!.signature,
		);
	});
});

const entryOf = ({ identity, rows }: SimulatedServer) => ({
	...rows.ticket!,
	node_id: identity.id,
	addrs: [],
});

/** Runs random edits, partitions, kills and compactions. Returns the ids of the annotations that must exist or not. */
async function disturb(room: SimulatedRoom, rng: SeededRng) {
	const { clock, home, servers } = room;
	const kept = new Set<string>();
	const removed = new Set<string>();
	for (let step = 0; step < 60; step++) {
		const server = rng.pick(servers);
		const action = rng.pick(["note", "note", "note", "remove", "partition", "cut", "kill", "compact"]);
		if (!server.isRunning) await server.start();
		else if (action === "partition") {
			const sides = Map.groupBy(servers, () => rng.int(0, 2));
			room.partition(...sides.values());
		} else if (action === "cut") {
			const pairs = servers.flatMap((a, index) => servers.slice(0, index).map((b) => [a, b]));
			room.partition(...pairs.filter(() => rng.chance(0.4)));
		} else if (action === "compact") {
			if (home.isRunning) await inflate(home);
		} else if (server.rows.ticket?.rights === "read") {
			if (action === "kill") await server.kill();
			else await expect(server.note("by a reader")).rejects.toMatchObject({ code: "looking_only" });
		} else if (action === "remove") {
			const [id] = (await server.notes()).filter((each) => kept.has(each));
			if (id === undefined) continue;
			await server.call({ kind: "remove annotation", id });
			kept.delete(id);
			removed.add(id);
		} else {
			// A kill races with the write.
			const noted = server.note(`note ${step}`).catch(() => false);
			if (action === "kill") {
				for (let turn = rng.int(0, 2); turn > 0; turn--) await nextTurn();
				await server.kill();
			}
			if (await noted) kept.add(`note ${step}`);
		}
		await clock.advance(rng.pick([0, 0, 100, 1_000, 4_000, 12_000]));
	}
	return { kept, removed };
}

it.for(Array.from({ length: Number(process.env.MESH_RUNS ?? 4) }, (_, run) => run))(
	"five peers under partitions and kills have equal heads 12 s after healing, and lose nothing (run %i)",
	(run) =>
		withSeed(
			async (rng) => {
				const { clock, room, servers } = await start(["write", "write", "write", "read"], rng);
				const { kept, removed } = await disturb(room, rng);
				for (const server of servers) if (!server.isRunning) await server.start();
				room.network.heal();
				await clock.advance(MERGE_MS);
				expect(servers.map(({ version }) => version)).toEqual(Array(5).fill(room.home.version));
				const notes = await room.home.notes();
				expect([...kept].filter((id) => !notes.includes(id))).toEqual([]);
				expect(notes.filter((id) => removed.has(id))).toEqual([]);
			},
			(chosenSeed() + run) >>> 0,
		),
);
