import { randomUUID } from "node:crypto";
import { sql } from "kysely";
import pino from "pino";
import { afterAll, beforeAll, expect, it } from "vitest";
import {
	startTemporaryDatabase,
	type TemporaryDatabase,
} from "../../../infrastructure/database/temporary-database.ts";
import { SavedStates } from "./saved-states.ts";

let database: TemporaryDatabase;
const rooms = Array.from({ length: 120 }, () => randomUUID());
beforeAll(async () => {
	database = await startTemporaryDatabase();
	const owner = { id: randomUUID(), name: "Ann", email: "ann@example.org" };
	const { kysely } = database.get();
	await kysely.insertInto("users").values(owner).execute();
	const rows = rooms.map((id, n) => ({ id, name: "Choir", owner_id: owner.id, join_code: `CODE${n}` }));
	await kysely.insertInto("rooms").values(rows).execute();
});
afterAll(() => database?.stop());

it("stores the state of every room, despite invalid titles and deleted rooms", async () => {
	const states = new SavedStates(database, pino({ level: "silent" }));
	const gone = randomUUID();
	for (const [n, room] of [...rooms, gone].entries()) {
		states.keep(room, "media", () => ({ title: "before" }));
		states.keep(room, "media", () => ({ title: `${n}` }));
		states.keep(room, "object3d", () => ({ title: "a\0b\ud800" }));
	}
	expect((await states.read(rooms[7]!)).media).toEqual({ title: "7" });
	await states.unwritten.flush();
	const next = new SavedStates(database, pino({ level: "silent" }));
	for (const [n, room] of rooms.entries())
		expect(await next.read(room)).toEqual({ media: { title: `${n}` }, object3d: { title: "ab\ufffd" } });
	expect(await next.read(gone)).toEqual({});
});

it("reports a state that was rejected because the room's claim has ended", async () => {
	const states = new SavedStates(database, pino({ level: "silent" }));
	states.keep(rooms[2]!, "media", () => ({ title: "stale" }), 1);
	states.keep(rooms[3]!, "media", () => ({ title: "current" }));
	expect(await Promise.all([states.flush(rooms[2]!), states.flush(rooms[3]!)])).toEqual([false, true]);
	expect((await states.read(rooms[2]!)).media).not.toEqual({ title: "stale" });
});

it("stores one row per playlist item, with its position", async () => {
	const states = new SavedStates(database, pino({ level: "silent" }));
	const rows = async (...ids: string[]) => {
		const items = ids.map((id) => ({ id, kind: "audio", source: `/${id}`, title: id }));
		states.keep(rooms[0]!, "media", () => ({ items }));
		await states.unwritten.flush();
		const { kysely } = database.get();
		const stored = kysely.selectFrom("playlist_items").selectAll().orderBy("position");
		return (await stored.execute()).map(({ id, position }) => `${position} ${id}`);
	};
	expect(await rows("a", "b", "c")).toEqual(["1 a", "2 b", "3 c"]);
	expect(await rows("c", "a", "d")).toEqual(["1 c", "2 a", "3 d"]);
	expect(await rows()).toEqual([]);
});

it("releases a file when the last item that uses it is removed", async () => {
	const { kysely } = database.get();
	const hash = "a".repeat(64);
	await kysely.insertInto("blobs").values({ hash, size: 1, unreferenced_at: null }).execute();
	const names = ["/song", "/not played yet"];
	for (const name of names)
		await kysely.insertInto("blob_refs").values({ room_id: rooms[1]!, name, hash }).execute();
	const states = new SavedStates(database, pino({ level: "silent" }));
	const needed = async (...ids: string[]) => {
		const items = ids.map((id) => ({ id, kind: "audio", source: "/song", title: id }));
		states.keep(rooms[1]!, "media", () => ({ items }));
		await states.unwritten.flush();
		const rows = await kysely.selectFrom("blob_refs").select("name").orderBy("created_at").execute();
		return rows.map(({ name }) => name);
	};
	expect(await needed("a", "b")).toEqual(names);
	expect(await needed("b")).toEqual(names);
	expect(await needed("c")).toEqual(names);
	expect(await needed()).toEqual(["/not played yet"]);
});

it("returns the pending state to a room that starts during a write", async () => {
	const states = new SavedStates(database, pino({ level: "silent" }));
	const room = rooms[2]!;
	const slow = await database.get().kysely.startTransaction().execute();
	await sql`lock table room_states in share mode`.execute(slow);
	states.keep(room, "media", () => ({ title: "new" }));
	const writing = states.unwritten.flush();
	const read = await states.read(room);
	states.keep(room, "media", () => ({ title: "newer" }));
	await slow.commit().execute();
	await writing;
	expect(read.media).toEqual({ title: "new" });
	await states.unwritten.flush();
	const next = new SavedStates(database, pino({ level: "silent" }));
	expect((await next.read(room)).media).toEqual({ title: "newer" });
});
