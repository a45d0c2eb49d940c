import { randomUUID } from "node:crypto";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { Readable } from "node:stream";
import { encodeTicket, leaderOf, type NodeIdentity, type RoomTicket, signTicket } from "@sensocto/peer";
import { MemoryNetwork } from "@sensocto/peer/testing";
import { SensoctoError } from "@sensocto/protocol";
import { Supervisor } from "@sensocto/supervision";
import { FakeClock, waitUntil } from "@sensocto/testkit";
import pino from "pino";
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from "vitest";
import {
	startTemporaryDatabase,
	type TemporaryDatabase,
} from "../../../infrastructure/database/temporary-database.ts";
import { Retries } from "../../../infrastructure/retries.ts";
import { BlobFiles } from "../../../storage/blobs/blob-files.ts";
import { BlobStore } from "../../../storage/blobs/blob-store.ts";
import { loadOrCreateIdentity } from "../../../storage/iroh/node-identity.ts";
import { FileCopies } from "./file-copies.ts";
import { FileExchange } from "./file-exchange.ts";
import { RoomFiles } from "./room-files.ts";

const log = pino({ level: "silent" });
const everybody = () => true;
const nobody = () => false;

let database: TemporaryDatabase;
let isAway = false;
let folder: string;
let network: MemoryNetwork;
let running: Supervisor[];
beforeAll(async () => {
	database = await startTemporaryDatabase();
	const owner = { id: randomUUID(), name: "Ann", email: "ann@example.org" };
	await database.get().kysely.insertInto("users").values(owner).execute();
});
afterAll(() => database?.stop());
beforeEach(() => {
	isAway = false;
	folder = mkdtempSync(path.join(tmpdir(), "sensocto-room-files-"));
	network = new MemoryNetwork();
	running = [];
});
afterEach(async () => {
	for (const supervisor of running) await supervisor.stop();
	rmSync(folder, { recursive: true });
});

async function makeRoom(): Promise<string> {
	const { kysely } = database.get();
	const { id: owner_id } = await kysely.selectFrom("users").select("id").executeTakeFirstOrThrow();
	const id = randomUUID();
	await kysely.insertInto("rooms").values({ id, name: "Choir", owner_id, join_code: id }).execute();
	return id;
}

/** The shared documents that one server knows about. */
interface Shares {
	/** The local room for which this server has issued tickets. */
	readonly led?: { readonly roomId: string; readonly ticket: RoomTicket; readonly visitors: string[] };
	/** The local room that another server leads. */
	readonly visit?: { readonly roomId: string; readonly ticket: RoomTicket };
}

/** Creates one server's room files. All servers share a database; each has its own disk and node. */
async function server(identity: NodeIdentity, { led, visit }: Shares = {}, limit = 1_000_000) {
	const clock = new FakeClock({ startMs: Date.now() });
	const own = path.join(folder, identity.id);
	const stored = new BlobFiles(path.join(own, "blobs"));
	await stored.open(0);
	const exchange = new FileExchange({
		clock,
		log,
		files: stored,
		neighbours: () =>
			new Set([...(led?.visitors ?? []), ...(visit === undefined ? [] : [leaderOf(visit.ticket)])]),
		network: network.node(identity.id),
		// Large files try HTTP first, which is unreachable in this test.
		hostOf: async () => undefined,
		downloads: { offer: (file) => ({ ...file, port: 1, name: "0".repeat(64), key: "0".repeat(64) }) },
		held: { find: () => undefined },
		rights: {
			opens: (text) => (led !== undefined && text === encodeTicket(led.ticket) ? led.roomId : undefined),
			opensRecordings: () => true,
			writers: (roomId) => (led?.roomId === roomId ? led.visitors : []),
		},
		rows: {
			shared: async () =>
				led === undefined
					? []
					: [{ roomId: led.roomId, name: "", docId: led.ticket.docs_namespace, secret: "" }],
			visiting: async ({ roomId } = {}) =>
				visit === undefined || (roomId !== undefined && roomId !== visit.roomId)
					? []
					: [{ roomId: visit.roomId, ticket: encodeTicket(visit.ticket), peerList: null }],
		},
	});
	const reached = {
		get: () => {
			if (isAway) throw new SensoctoError("storage_unavailable");
			return database.get();
		},
	};
	const files = new RoomFiles({
		clock,
		database: reached,
		exchange,
		limit,
		log,
		blobs: new BlobStore({ clock, database: reached, log, files: stored }),
		obtain: ({ hash }) => stored.has(hash),
		retries: new Retries(log),
		earlierFolder: path.join(own, "room-files"),
		rooms: async () => {
			const rows = await database.get().kysely.selectFrom("rooms").select("id").execute();
			return new Set(rows.map(({ id }) => id));
		},
	});
	const copies = new FileCopies({ clock, database, exchange, files, isOn: true, log });
	const start = async () => {
		const supervisor = new Supervisor("files", { strategy: "one_for_one", clock }, [
			{ id: "RoomFiles", create: () => files },
			{ id: "FileCopies", create: () => copies },
		]);
		await supervisor.start();
		running.push(supervisor);
	};
	const read = async (address: string, maySee: (roomId: string) => boolean = everybody) => {
		const found = await files.find(address, maySee);
		return found && readFileSync(path.join(stored.folder, stored.relativePath(found.hash)), "utf8");
	};
	return { clock, copies, files, own, read, start, stored };
}

const node = (name: string) => loadOrCreateIdentity(path.join(folder, `${name}.key`), 0, log);

const ticketOf = (leader: NodeIdentity, roomId: string): RoomTicket =>
	signTicket(
		{
			room_id: roomId,
			room_name: "Choir",
			docs_namespace: randomUUID(),
			gossip_topic: "0".repeat(64),
			bootstrap_peers: [{ node_id: leader.id, addrs: [], relay_url: null }],
			created_at: 0,
			expires_at: 2 ** 33,
			rights: "read",
		},
		leader,
	);

it("migrates files of earlier versions into the blob store and preserves their URLs", async () => {
	const [room, gone] = [await makeRoom(), randomUUID()];
	const { own, read, start } = await server(node("a"));
	const earlier = path.join(own, "room-files");
	const files = { [`${room}/one.mp3`]: "la", [`${room}/two.mp3.part`]: "l", [`${gone}/three.mp3`]: "lu" };
	for (const [file, content] of Object.entries(files)) {
		mkdirSync(path.dirname(path.join(earlier, file)), { recursive: true });
		writeFileSync(path.join(earlier, file), content);
	}
	// A file is played before its migration.
	expect(await read(`/api/media/${room}/one.mp3`, nobody)).toBeUndefined();
	expect(await read(`/api/media/${room}/one.mp3`)).toBe("la");
	writeFileSync(path.join(earlier, room, "four.glb"), "x");
	await start();
	await waitUntil(() => !existsSync(earlier), { what: "that all files have moved" });
	// A recently played file stays available while the database is down.
	isAway = true;
	expect(await read(`/api/media/${room}/one.mp3`)).toBe("la");
	await expect(read(`/api/media/${room}/one.mp3`, nobody)).rejects.toThrow();
	await expect(read(`/api/media/${room}/four.glb`)).rejects.toThrow();
	isAway = false;
	const all = ["one.mp3", "two.mp3", "four.glb"].map((file) => read(`/api/media/${room}/${file}`));
	expect(await Promise.all(all)).toEqual(["la", undefined, "x"]);
	expect(await read(`/api/media/${gone}/three.mp3`)).toBeUndefined();
});

it("exchanges a room's files only with servers that share the room", async () => {
	const [a, b, c, stranger] = [node("a"), node("b"), node("c"), node("stranger")];
	const rooms = [await makeRoom(), await makeRoom(), await makeRoom(), await makeRoom()];
	const [atA, atB, atC, private_] = rooms as [string, string, string, string];
	const ticket = ticketOf(a, atA);
	const leading = await server(a, { led: { roomId: atA, ticket, visitors: [b.id, c.id] } });
	const visiting = await server(b, { visit: { roomId: atB, ticket } });
	const third = await server(c, { visit: { roomId: atC, ticket } });
	const forged = await server(stranger, { visit: { roomId: private_, ticket: ticketOf(a, atA) } });
	for (const each of [leading, visiting, third, forged]) await each.start();

	const play = async (roomId: string, source: string) => {
		const item = { id: source, surface: "media", position: 1, kind: "audio", title: "", source };
		await database
			.get()
			.kysely.insertInto("playlist_items")
			.values({ room_id: roomId, ...item })
			.execute();
	};
	const { url: song } = await leading.files.add(atA, "song.mp3", Readable.from([Buffer.from("la la")]));
	const { url: secret } = await leading.files.add(
		private_,
		"secret.mp3",
		Readable.from([Buffer.from("hush")]),
	);
	for (const roomId of [atB, private_]) for (const source of [song, secret]) await play(roomId, source);
	const only = (roomId: string) => (id: string) => id === roomId;
	expect(await visiting.read(song, nobody)).toBeUndefined();
	expect(await visiting.read(song, only(atB))).toBe("la la");
	expect(await visiting.read(secret, only(atB))).toBeUndefined();
	expect(await forged.read(song, only(private_))).toBeUndefined();

	// From one follower to another, through the room's leader.
	const { url: answer } = await visiting.files.add(atB, "answer.mp3", Readable.from([Buffer.from("lu lu")]));
	await play(atC, answer);
	expect(await third.read(answer, only(atC))).toBe("lu lu");
	expect(await leading.read(answer, only(atA))).toBe("lu lu");
});

it("copies remote files as soon as they are listed, and again when they are lost", async () => {
	const [a, b] = [node("a"), node("b")];
	const [atA, atB] = [await makeRoom(), await makeRoom()];
	const ticket = ticketOf(a, atA);
	const leading = await server(a, { led: { roomId: atA, ticket, visitors: [b.id] } });
	const { clock, copies, start, stored } = await server(b, { visit: { roomId: atB, ticket } });
	for (const each of [leading.start, start]) await each();
	const song = Buffer.alloc(1_000_000, "la la");
	const { hash, url } = await leading.files.add(atA, "song.mp3", Readable.from([song]));
	copies.listed(atB, [{ source: "https://example.org/a.mp3" }, { source: url }]);
	const { kysely } = database.get();
	const needed = kysely.selectFrom("blob_refs").select("hash").where("room_id", "=", atB);
	await waitUntil(async () => (await needed.execute()).length === 1, { what: "the copy" });
	expect(await stored.has(hash)).toBe(true);

	await stored.remove(hash);
	const item = { id: url, surface: "media", position: 1, kind: "audio", title: "", source: url };
	await kysely
		.insertInto("playlist_items")
		.values({ room_id: atB, ...item })
		.execute();
	const document = { room_id: atB, doc_id: ticket.docs_namespace, ticket: encodeTicket(ticket) };
	await kysely.insertInto("room_docs").values(document).execute();
	await clock.advance(3_600_000);
	await waitUntil(() => copies.repair.view().last !== null, { what: "the repair" });
	expect([copies.repair.view().last, await stored.has(hash)]).toMatchObject([{ done: 1, error: null }, true]);
});

it("enforces the room's quota, also for files from other servers", async () => {
	const [a, b] = [node("a"), node("b")];
	const [atA, atB] = [await makeRoom(), await makeRoom()];
	const ticket = ticketOf(a, atA);
	const leading = await server(a, { led: { roomId: atA, ticket, visitors: [b.id] } });
	const visiting = await server(b, { visit: { roomId: atB, ticket } }, 10);
	for (const each of [leading, visiting]) await each.start();
	const body = (bytes: number) => Readable.from([Buffer.alloc(bytes, "a")]);
	const { url: large } = await leading.files.add(atA, "large.mp3", body(11));
	const { url: small } = await leading.files.add(atA, "small.mp3", body(4));
	for (const [position, source] of [large, small].entries())
		await database
			.get()
			.kysely.insertInto("playlist_items")
			.values({ room_id: atB, id: source, surface: "media", position, kind: "audio", title: "", source })
			.execute();
	const atHome = (roomId: string) => roomId === atB;
	expect([await visiting.read(large, atHome), await visiting.read(small, atHome)]).toEqual([
		undefined,
		"aaaa",
	]);
	expect(await visiting.files.spaceOf(atB).free()).toBe(6);
	await expect(visiting.files.add(atB, "page.html", body(1))).rejects.toMatchObject({ code: "file_kind" });
	const { url: fits } = await visiting.files.add(atB, "fits.mp3", body(6));
	expect(await visiting.read(fits, atHome)).toBe("aaaaaa");
});
