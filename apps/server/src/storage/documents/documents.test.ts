import { randomBytes, randomUUID } from "node:crypto";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { HeldTickets, type RoomTicket } from "@sensocto/peer";
import { type Annotation, documentTopic } from "@sensocto/protocol";
import { loadAutomerge, RoomDoc } from "@sensocto/room-doc";
import { type Clock, Ref, Supervisor, systemClock } from "@sensocto/supervision";
import { FakeClock, waitUntil } from "@sensocto/testkit";
import { type Kysely, sql } from "kysely";
import { pino } from "pino";
import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished } from "vitest";
import { LocalBus } from "../../infrastructure/cluster/local-bus.ts";
import { LocalOwners } from "../../infrastructure/cluster/local-owners.ts";
import { deletedAnnotationsMigration } from "../../infrastructure/database/migrations/0961-deleted-annotations.ts";
import {
	startTemporaryDatabase,
	type TemporaryDatabase,
} from "../../infrastructure/database/temporary-database.ts";
import { Retries } from "../../infrastructure/retries.ts";
import { ChangeJournal } from "./change-journal.ts";
import type { DocumentCall, DocumentContent, ListState } from "./document-messages.ts";
import { DocumentRegistry } from "./document-registry.ts";
import { DocumentStore } from "./document-store.ts";

let roomId: string;
let otherId: string;
const log = pino({ level: "silent" });

let temporary: TemporaryDatabase;
let folder: string;
let isAway = false;
/** Number of database accesses while the database was down. */
let misses = 0;
const database = {
	get: () => {
		if (!isAway) return temporary.database;
		misses++;
		throw new Error("away");
	},
};

beforeAll(async () => {
	await loadAutomerge();
	temporary = await startTemporaryDatabase();
});
beforeEach(async () => {
	// Each test has its own rooms, because the previous test's server may still have a write in flight.
	[roomId, otherId] = [randomUUID(), randomUUID()];
	const { kysely } = temporary.database;
	await sql`insert into users (id, name, email) values (${roomId}, 'Ada', ${`${roomId}@example.org`})`.execute(
		kysely,
	);
	await sql`insert into rooms (id, name, owner_id, join_code) values
		(${roomId}, 'Breath', ${roomId}, ${roomId.slice(0, 8)}), (${otherId}, 'Pulse', ${roomId}, ${otherId.slice(0, 8)})`.execute(
		kysely,
	);
	isAway = false;
	folder = mkdtempSync(path.join(tmpdir(), "sensocto-documents-"));
	onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
	await sql`truncate room_docs, room_doc_changes`.execute(temporary.database.kysely);
});
afterAll(() => temporary.stop());

/** Starts a server's documents. `stop` closes them as a clean shutdown does. */
async function start(clock: Clock = systemClock, isShared = () => false) {
	const owners = new LocalOwners();
	const storedIds: string[] = [];
	const supervisor = new Ref<Supervisor>("documents");
	const store = new DocumentStore({
		clock,
		database,
		journal: new ChangeJournal(folder, log),
		log,
	});
	const retries = new Retries(log);
	const root = new Supervisor("test", { strategy: "rest_for_one", clock }, [
		{ id: "Retries", create: () => retries },
		{ id: "DocumentStore", create: () => store },
		{
			id: "DocumentSyncSupervisor",
			create: () => new Supervisor("documents", { strategy: "one_for_one", clock }),
			ref: supervisor,
		},
	]);
	await root.start();
	const tables = {
		read: async () => ({ lists: [], annotations: [] }),
		projection: () => undefined,
		watch: () => () => {},
		storeName: () => {},
		// An exception here crashes the document's worker.
		storeList: () => {
			throw new Error("a fault in one document");
		},
		removedAnnotations: async () => [],
		annotationRights: () => ({
			mayAdd: () => false,
			mayRemove: () => false,
			isMember: () => false,
			keyOf: () => "",
		}),
		listReview: async () => (_before: ListState, after: ListState) => after,
		validList: (state: ListState) => state,
		storeAnnotation: async (_room: string, id: string) => {
			database.get();
			storedIds.push(id);
			return true;
		},
	};
	const bus = new LocalBus();
	const registry = new DocumentRegistry({
		tables,
		mesh: {
			dial: () => {},
			forget: () => {},
			isIn: () => false,
			isRefused: () => false,
			join: () => ({ publish: () => {}, sendTo: () => {}, peers: new Set<string>(), leave: () => {} }),
		},
		held: new HeldTickets(),
		node: { identity: { id: "", secretKey: "" }, state: { kind: "off" }, connect: async () => {} },
		isShared,
		serverName: "test",
		clock,
		log,
		bus,
		owners,
		retries,
		store,
		supervisor,
	});
	const read = async (room: string) => (await registry.call(room, { kind: "read" })) as DocumentContent;
	/** Connects a peer to the document. */
	const join = async () => {
		const doc = new RoomDoc({ session: randomBytes(16).toString("hex"), now: () => systemClock.now() });
		const link = doc.connect((bytes) => {
			const frame = Buffer.from(bytes).toString("base64");
			void registry.call(roomId, { kind: "receive", link: "peer", frame });
		}, "lead");
		bus.subscribe(documentTopic(roomId), (message) => {
			const { frame, kind } = message as { kind: string; frame?: string };
			if (kind === "frame") link.receive(Buffer.from(frame!, "base64"));
		});
		await registry.call(roomId, {
			kind: "connect",
			link: "peer",
			access: "write",
			writer: { kind: "unrestricted", id: roomId },
		});
		return doc;
	};
	return {
		retries,
		store,
		storedIds,
		join,
		call: (call: DocumentCall) => registry.call(roomId, call),
		stop: () => root.stop(),
		/** Whether the document of a room is in use. */
		isInUse: (room: string) => registry.isInUse(room),
		note: (id: string, room: string = roomId) =>
			registry.call(room, { kind: "put annotations", annotations: [note(id)] }),
		notes: async (room: string = roomId) => (await read(room)).annotations.map(({ id }) => id).sort(),
	};
}

const note = (id: string): Annotation => ({
	id,
	type: "note",
	at: 1_000,
	data: { text: id },
	sensor_id: null,
	author: { id: roomId, name: "Ada" },
	created_at: "2026-01-01T00:00:00.000Z",
});

const rows = async () =>
	(
		await temporary.database.kysely
			.selectFrom("room_doc_changes")
			.select("hash")
			.where("room_id", "=", roomId)
			.execute()
	).length;

it("restores a document from individual changes and from a snapshot", async () => {
	for (const names of [["a"], ["a", "b"], ["a", "b", "c"]]) {
		const server = await start();
		await server.note(names.at(-1)!);
		expect(await rows()).toBe(1);
		expect(await server.notes()).toEqual(names);
		// This test's tables store nothing, so every later start finds them out of date.
		const { changes, conflicts } = server.store.activity;
		expect([changes, conflicts]).toEqual([1, names.length > 1 ? 1 : 0]);
		await server.stop();
		expect(await rows()).toBe(0);
	}
});

it("withdraws the published people when the room is no longer shared", async () => {
	let isShared = true;
	const server = await start(systemClock, () => isShared);
	const doc = await server.join();
	const people = [{ id: "ada", name: "Ada", role: null, sessions: 1, panel: null, cursor: null }];
	await server.call({ kind: "show people", people });
	await expect.poll(() => Object.keys(doc.state.participants)).toEqual(["ada"]);
	isShared = false;
	await server.call({ kind: "show people", people });
	await expect.poll(() => Object.keys(doc.state.participants)).toEqual([]);
	await server.stop();
});

it("buffers changes on disk while the database is down, and stores them once", async () => {
	const server = await start();
	await server.note("a");
	isAway = true;
	await Promise.all(["b", "c", "d"].map((id) => server.note(id)));
	expect(server.store.journalBytes).toBeGreaterThan(0);
	expect(await server.notes()).toEqual(["a", "b", "c", "d"]);
	await waitUntil(() => server.store.draining.error === "away");
	isAway = false;
	await waitUntil(() => server.store.journalBytes === 0);
	expect(await rows()).toBe(4);
	expect(readdirSync(folder)).toEqual([]);
	await server.stop();
});

it("loses no change when a document crashes, and leaves other rooms unaffected", async () => {
	const server = await start();
	const peer = await server.join();
	await server.note("a");
	await server.note("b", otherId);
	peer.setPlayer(
		"media",
		{ state: "paused", item_id: null, position_ms: 1, server_time_ms: 1, revision: 1 },
		null,
	);
	await waitUntil(async () => !(await server.isInUse(roomId)), { what: "the crash" });
	expect(await server.isInUse(otherId)).toBe(true);
	expect(await server.notes()).toEqual(["a"]);
	expect(await server.notes(otherId)).toEqual(["b"]);
	await server.stop();
});

it("applies a peer's annotation during a database outage, and writes it to the table afterwards", async () => {
	const server = await start();
	await server.note("a");
	const peer = await server.join();
	isAway = true;
	peer.putAnnotation(note("b"));
	await waitUntil(() => peer.unsaved === 0);
	expect(await server.notes()).toEqual(["a", "b"]);
	expect(server.storedIds).toEqual([]);
	expect(server.retries.view().warning).toBe(`store the annotations of room ${roomId}: away`);
	isAway = false;
	await waitUntil(() => server.storedIds.length > 0);
	expect(server.storedIds).toEqual(["b"]);
	await server.stop();
});

it("withholds an annotation about a sensor during a database outage, and moves it out afterwards", async () => {
	const clock = new FakeClock();
	const server = await start(clock);
	const peer = await server.join();
	isAway = true;
	misses = 0;
	peer.putAnnotation({ ...note("b"), sensor_id: "belt" });
	await waitUntil(() => misses > 0, { what: "the write to the table" });
	await clock.advance(20_000);
	expect([await server.notes(), server.storedIds, peer.epoch]).toEqual([["b"], [], 0]);
	isAway = false;
	await waitUntil(async () => {
		await clock.advance(10_000);
		return peer.epoch === 1;
	});
	expect([await server.notes(), server.storedIds]).toEqual([[], ["b"]]);
	await server.stop();
});

it("refers clients to the REST API while an annotation about a sensor waits for an unreachable leader", async () => {
	const clock = new FakeClock();
	const server = await start(clock);
	const ticket: RoomTicket = {
		room_id: otherId,
		room_name: "Pulse",
		docs_namespace: otherId,
		gossip_topic: "0".repeat(64),
		rights: "write",
		created_at: 0,
		expires_at: 0,
		bootstrap_peers: [{ node_id: "0".repeat(64), addrs: [], relay_url: null }],
		signature: "",
	};
	await server.call({ kind: "follow", ticket });
	(await server.join()).putAnnotation({ ...note("b"), sensor_id: "belt" });
	await waitUntil(() => server.storedIds.length > 0);
	expect(await server.call({ kind: "is withheld" })).toBe(false);
	await clock.advance(10_000);
	expect(await server.call({ kind: "is withheld" })).toBe(true);
	await server.stop();
});

it("closes a due epoch once the database is back, without blocking calls", async () => {
	const clock = new FakeClock();
	const server = await start(clock);
	for (let n = 0; n < 7; n++) await server.note(`${n}${"x".repeat(10_000)}`);
	isAway = true;
	misses = 0;
	await clock.advance(10_000);
	await waitUntil(() => misses > 0, { what: "the end of the epoch" });
	await server.note("meanwhile");
	expect([server.store.activity.epochs, (await server.notes()).length]).toEqual([0, 8]);
	expect(server.retries.view().warning).toBe(`compact the document of room ${roomId}: away`);
	isAway = false;
	await waitUntil(async () => {
		await clock.advance(10_000);
		return server.store.activity.epochs === 1;
	});
	expect(await server.notes()).toHaveLength(8);
	await server.stop();
});

it("makes a reader wait for an epoch without a deleted annotation, also after a restart and an outage", async () => {
	const before = await start();
	for (const id of ["a", "b"]) await before.note(id);
	await before.call({ kind: "remove annotation", id: "a" });
	await before.stop();
	const clock = new FakeClock();
	const server = await start(clock);
	await server.notes();
	isAway = true;
	const reader = await server.join();
	await waitUntil(async () => {
		await clock.advance(1_000);
		return server.retries.view().warning?.startsWith("purge") === true;
	});
	expect(reader.state.annotations).toEqual({});
	isAway = false;
	await waitUntil(async () => {
		await clock.advance(10_000);
		return reader.isCurrent;
	});
	expect([Object.keys(reader.state.annotations), reader.epoch, reader.roots.length]).toEqual([["b"], 1, 1]);
	await server.stop();
});

it("discards deleted annotations without a new reader, at most once a minute", async () => {
	const clock = new FakeClock();
	const server = await start(clock);
	const peer = await server.join();
	const addAndRemove = async (id: string): Promise<void> => {
		await server.note(id);
		await server.call({ kind: "remove annotation", id });
	};
	await addAndRemove("a");
	await clock.advance(10_000);
	await waitUntil(() => peer.epoch === 1);
	await addAndRemove("b");
	await clock.advance(50_000);
	expect(server.store.activity.epochs).toBe(1);
	await waitUntil(async () => {
		await clock.advance(10_000);
		return peer.epoch === 2;
	});
	expect(peer.roots).toHaveLength(1);
	await server.stop();
});

it("queues the stored histories with deleted annotations for erasure in the migration", async () => {
	const { kysely } = temporary.database;
	for (const id of [roomId, otherId])
		await sql`insert into room_docs (room_id, doc_id, epoch) values (${id}, ${id}, 1)`.execute(kysely);
	await sql`insert into removed_annotations values (${roomId}, ${randomUUID()})`.execute(kysely);
	await deletedAnnotationsMigration.up(kysely as Kysely<unknown>);
	expect(await kysely.selectFrom("erasures").select(["kind", "subject_ids"]).execute()).toEqual([
		{ kind: "document history", subject_ids: [roomId] },
	]);
});

it("reports a failure to forget a document's history, so that the erasure is repeated", async () => {
	const server = await start();
	await server.note("a");
	isAway = true;
	await expect(server.call({ kind: "forget history" })).rejects.toMatchObject({
		code: "storage_unavailable",
	});
	isAway = false;
	await server.call({ kind: "forget history" });
	expect([server.store.activity.epochs, await server.notes()]).toEqual([1, ["a"]]);
	await server.stop();
});

it("drains the journal of a killed server, skipping only a corrupt line", async () => {
	const killed = await start();
	await killed.note("a");
	isAway = true;
	for (const id of ["b", "c"]) await killed.note(id);
	const [name] = readdirSync(folder);
	const lines = readFileSync(path.join(folder, name!), "utf8").split("\n");
	isAway = false;
	await killed.stop();
	await sql`truncate room_docs, room_doc_changes`.execute(temporary.database.kysely);
	// Simulate a crash: one corrupt line and one incomplete line.
	writeFileSync(
		path.join(folder, name!),
		`${lines[0]}\n${lines[1]!.replace("a", "b")}\n${lines[1]!.slice(0, 40)}`,
	);
	const next = await start();
	expect(await rows()).toBe(1);
	expect(readdirSync(folder)).toEqual(["damaged"]);
	await next.stop();
});

it("saves a corrupt document to a file and recreates it from the tables", async () => {
	const before = await start();
	await before.note("a");
	await before.stop();
	// Corrupt one byte in the middle, as a faulty disk might.
	await sql`update room_docs set snapshot = set_byte(snapshot, 60, get_byte(snapshot, 60) # 255)`.execute(
		temporary.database.kysely,
	);
	const next = await start();
	expect(await next.notes()).toEqual([]);
	await next.note("b");
	expect(await next.notes()).toEqual(["b"]);
	expect(readdirSync(path.join(folder, "damaged"))).toHaveLength(1);
	await next.stop();
});
