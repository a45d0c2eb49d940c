import { randomBytes } from "node:crypto";
import {
	LeaderLink,
	MAX_LISTED_PEERS,
	PEER_MESSAGE,
	peerMessage,
	readPeerList,
	signPeerList,
} from "@sensocto/peer";
import { HOUR_MS } from "@sensocto/protocol";
import { loadAutomerge, RoomDoc } from "@sensocto/room-doc";
import { chosenSeed, SeededRng, withSeed } from "@sensocto/testkit";
import { beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { inflate, MeshModel } from "../testing/mesh-model.ts";
import { newIdentity, ROOM_ID, SimulatedRoom, type SimulatedServer } from "../testing/simulated-room.ts";

/** Time within which the copies must be equal after a partition has healed, in ms. */
const MERGE_MS = 12_000;

/** Resolution of the measured time, in ms. */
const STEP_MS = 250;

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
		await inflate(home, "padding");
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
	it("with a ticket for a room code leaves the list, but keeps the document, once the server admits no guests", async () => {
		const { clock, room, servers } = await start(["write"]);
		const [home, b] = servers;
		const holder = await room.add("read", 3_600);
		expect(idsOn(b)).toContain(holder.identity.id);
		await home.kill();
		room.admitsGuests = false;
		await home.start();
		await b.note("through the home server");
		await clock.advance(MERGE_MS);
		expect(idsOn(b)).toEqual([b.identity.id]);
		expect(await holder.notes()).toEqual(["through the home server"]);
	});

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

	it("that announces no addresses is not listed and works through the home server", async () => {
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
			{
				home_addrs: [],
				...home.rows.roster!,
				issued_at: clock.now() - 60_000,
				peers: [c, revoked].map(entryOf),
			},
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

describe("a peer whose home server has moved", () => {
	it("is dialled by it, and finds it again after moving too", async () => {
		const { clock, servers } = await start(["write"]);
		const [home, b] = servers;
		for (const server of [home, b]) {
			await server.kill();
			server.address = "127.0.0.2:2";
			await server.start();
			await server.note(`moved ${server.identity.id}`);
			await clock.advance(MERGE_MS);
			expect([b.version, b.state]).toEqual([home.version, "connected"]);
		}
	});

	it("is not dialled with a revoked ticket", async () => {
		const { clock, servers } = await start(["write"]);
		const [home, b] = servers;
		await home.kill();
		home.address = "127.0.0.2:2";
		home.rows.revoked.add(b.rows.ticket!.signature);
		await home.start();
		await clock.advance(MERGE_MS);
		expect([home.run.mesh.neighbours.size, b.state]).toEqual([0, "away"]);
	});
});

describe("the published state", () => {
	it("follows an outage, a revocation and an expiry", async () => {
		const { clock, room, servers } = await start(["write", "read"]);
		const [home, b, c] = servers;
		const brief = await room.add("write", 120);
		const statesAfter = async (ms: number) => {
			await clock.advance(ms);
			return [b, c, brief].map(({ state }) => state);
		};
		expect(await statesAfter(1_000)).toEqual(["connected", "connected", "connected"]);
		await home.kill();
		expect(await statesAfter(6_000)).toEqual(["away", "away", "away"]);
		await home.start();
		expect(await statesAfter(MERGE_MS)).toEqual(["connected", "connected", "connected"]);
		// The connection between the nodes stays open, as it does if they share another room.
		home.rows.revoked.add(b.rows.ticket!.signature);
		expect(await statesAfter(8_000)).toEqual(["refused", "connected", "connected"]);
		expect(await statesAfter(120_000)).toEqual(["refused", "connected", "expired"]);
	});

	it("is not connected while the home server responds, but stores nothing", async () => {
		const { clock, servers } = await start(["write"]);
		const [home, b] = servers;
		const announce = vi.spyOn(home.doc!, "announceSaved").mockImplementation(() => {});
		await b.note("unconfirmed");
		await clock.advance(40_000);
		expect(b.state).toBe("stalled");
		announce.mockRestore();
		await home.note("confirmed");
		await clock.advance(1_000);
		expect(b.state).toBe("connected");
	});
});

describe("the projected room", () => {
	const sensorsOf = ({ doc }: SimulatedServer) => doc?.state.room?.sensor_ids;

	it("outlives the home server and a restart, and ends with the ticket", async () => {
		const { clock, room, servers } = await start([]);
		const [home] = servers;
		home.setRoom({ sensor_ids: ["belt"] });
		const b = await room.add("read", 60);
		await home.kill();
		await b.kill();
		await b.start();
		await clock.advance(MERGE_MS);
		expect(sensorsOf(b)).toEqual(["belt"]);
		await clock.advance(60_000);
		expect([sensorsOf(b), b.rows.leaderRecord?.projection]).toEqual([undefined, "null"]);
	});

	it("passes through a peer, which can neither forge it nor bring back an earlier one", async () => {
		const { clock, room, servers } = await start(["write", "write"]);
		const [home, b, c] = servers;
		home.setRoom({ sensor_ids: ["belt"] });
		await clock.advance(1_000);
		const earlier = home.rows.room!;
		room.partition([home, b], [b, c]);
		await clock.advance(5_000);
		home.setRoom({ sensor_ids: [] });
		await clock.advance(1_000);
		expect(sensorsOf(c)).toEqual([]);
		await home.kill();
		for (const forged of [earlier, { ...earlier, sensor_ids: ["other"] }]) {
			b.doc!.project(forged);
			await clock.advance(MERGE_MS);
			expect(sensorsOf(c)).toEqual([]);
		}
	});

	it("is sent once for rapid changes, but is current for a client that connects meanwhile", async () => {
		const { clock, servers } = await start(["write"]);
		const [home, b] = servers;
		const received: unknown[] = [];
		b.doc!.subscribe(() => received.push(sensorsOf(b)));
		for (let count = 1; count <= 20; count++) home.setRoom({ sensor_ids: [`belt ${count}`] });
		await clock.advance(1_000);
		expect(received).toEqual([["belt 20"]]);
		home.setRoom({ sensor_ids: [] });
		await home.call({
			kind: "connect",
			link: "new",
			access: "read",
			writer: { kind: "person", id: "", name: "" },
		});
		expect(sensorsOf(home)).toEqual([]);
	});
});

it("keeps an erased annotation out of the history if a copy of version 1.2 and its home server have upgraded", async () => {
	const { clock, servers } = await start(["write"]);
	const [home, b] = servers;
	await home.note("erased");
	await clock.advance(1_000);
	await b.kill();
	// Version 1.2 stores neither the confirmed heads nor tombstones.
	delete b.rows.leaderRecord;
	await home.remove("erased");
	await home.kill();
	const doc = newDoc();
	doc.closeEpoch();
	doc.closeEpoch();
	doc.forgetEarlierEpochs();
	home.rows.snapshot = doc.snapshot();
	home.rows.changes.clear();
	for (const server of servers) await server.start();
	await clock.advance(MERGE_MS);
	expect([b.version, await b.notes()]).toEqual([home.version, []]);
	expect([home.doc!.epoch, home.doc!.roots.length, home.doc!.growth.changes]).toEqual([3, 1, 0]);
});

it.for(Array.from({ length: Number(process.env.MESH_RUNS ?? 4) }, (_, run) => run))(
	"five peers have equal heads 12 s after partitions, kills, erasures, restores and moves, and lose nothing (run %i)",
	(run) =>
		withSeed(
			async (rng) => {
				const { clock, room, servers } = await start(["write", "write", "write", "read"], rng);
				const model = new MeshModel(room, rng);
				for (let step = 0; step < 60; step++) await model.step(`note ${step}`);
				for (const server of servers) if (!server.isRunning) await server.start();
				room.network.heal();
				const { home } = room;
				let differedAtMs = 0;
				for (let ms = 0; ms < MERGE_MS; ms += STEP_MS) {
					if (servers.some(({ version }) => version !== home.version)) differedAtMs = ms + STEP_MS;
					await clock.advance(STEP_MS);
				}
				if (process.env.MESH_RUNS) process.stdout.write(`run ${run}: equal heads after ${differedAtMs} ms\n`);
				expect(servers.map(({ version }) => version)).toEqual(Array(5).fill(home.version));
				const entries = await home.entries();
				expect([...model.kept].filter((id) => !entries.includes(id))).toEqual([]);
				expect(entries.filter((id) => model.removed.has(id))).toEqual([]);
				expect(servers.map(({ doc }) => doc!.state.room)).toEqual(Array(5).fill(home.rows.room));
				expect(servers.slice(1).map(({ state }) => state)).toEqual(Array(4).fill("connected"));
			},
			(chosenSeed() + run) >>> 0,
		),
);
