import { randomUUID } from "node:crypto";
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { Readable } from "node:stream";
import { LOBBY_ROOM_ID } from "@sensocto/protocol";
import { FakeClock } from "@sensocto/testkit";
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import {
	startTemporaryDatabase,
	type TemporaryDatabase,
} from "../../infrastructure/database/temporary-database.ts";
import { BlobFiles, MARKER, relativePath } from "./blob-files.ts";
import { BlobStore } from "./blob-store.ts";
import { FolderStorage } from "./shared/folder-storage.ts";
import { SharedFiles } from "./shared/shared-files.ts";
import { localStore, StoreMismatchError } from "./store-binding.ts";

const DAY_MS = 24 * 3_600_000;
const log = { debug: () => {}, info: () => {}, error: () => {} };

let database: TemporaryDatabase;
let root: string;
let clock: FakeClock;
beforeAll(async () => {
	database = await startTemporaryDatabase();
});
afterAll(() => database?.stop());
beforeEach(async () => {
	root = mkdtempSync(path.join(tmpdir(), "sensocto-binding-"));
	mkdirSync(path.join(root, "shared"));
	// File timestamps use the system clock.
	clock = new FakeClock({ startMs: Date.now() });
	await emptyDatabase();
	return () => rmSync(root, { recursive: true });
});

const query = (text: string, values: unknown[] = []) => database.get().pool.query(text, values);
const emptyDatabase = () =>
	query(
		"delete from blobs; update store_identity set (id, generation, previous_id) = (gen_random_uuid(), 0, null)",
	);

/** Returns a function that puts the database back into its current state. */
async function snapshot(): Promise<() => Promise<void>> {
	const tables = ["blobs", "store_identity"];
	const rows = await Promise.all(tables.map(async (table) => (await query(`select * from ${table}`)).rows));
	return async () => {
		for (const [index, table] of tables.entries()) {
			await query(`delete from ${table}`);
			await query(`insert into ${table} select * from json_populate_recordset(null::${table}, $1)`, [
				JSON.stringify(rows[index]),
			]);
		}
	};
}

async function node(name: string, isShared = false) {
	const dataDir = path.join(root, name);
	const files = new BlobFiles(path.join(dataDir, "blobs"));
	await files.open(0);
	const storage = new FolderStorage(path.join(root, "shared"), {
		clock,
		cacheFolder: files.folder,
		timeoutMs: 30_000,
	});
	const shared = isShared ? new SharedFiles({ files, log, storage }) : undefined;
	const store = new BlobStore({ clock, database, files, log, shared, local: localStore(dataDir) });
	const add = async (content: string) => (await store.store(Readable.from([Buffer.from(content)]))).hash;
	return { add, dataDir, files, shared, store };
}

/** Makes the stores look like those of a version without markers. */
function unmark(...folders: string[]): void {
	for (const folder of folders) rmSync(path.join(root, folder, MARKER));
}
const isShared = (hash: string) => existsSync(path.join(root, "shared", relativePath(hash)));

it.each([
	["with a marker", "belong to another database", false],
	["without a marker", "are unknown to this database", true],
])("refuses files %s on an empty database, and then accepts their own", async (_, problem, isUnmarked) => {
	const { add, files, store } = await node("a");
	const hash = await add("film");
	if (isUnmarked) unmark("a/blobs");
	const back = await snapshot();
	await emptyDatabase();
	await clock.advance(2 * DAY_MS);
	for (const attempt of [() => store.bind(), () => store.collectGarbage(), () => add("other")])
		await expect(attempt()).rejects.toThrow(problem);
	expect([await files.has(hash), files.count]).toEqual([true, 1]);
	await back();
	expect([await store.bind(), await files.marker()]).toEqual([true, expect.stringMatching(/ 1$/)]);
});

it("refuses a snapshot that lacks a stored file, but not one that has all", async () => {
	const { add, files, store } = await node("a");
	await add("earlier");
	const older = await snapshot();
	const later = await add("later");
	const current = await snapshot();
	await older();
	await clock.advance(2 * DAY_MS);
	await expect(store.collectGarbage()).rejects.toThrow("newer than this copy of the database");
	expect(await files.has(later)).toBe(true);
	await current();
	expect(await store.collectGarbage()).toBe(2);
});

it("deletes nothing from unmarked files of which the database knows only some", async () => {
	const { add, files, store } = await node("a");
	await add("known");
	await query("delete from blobs where hash = $1", [await add("unknown")]);
	unmark("a/blobs");
	await clock.advance(2 * DAY_MS);
	await add("new");
	await expect(store.collectGarbage()).rejects.toThrow("run sensocto adopt-files");
	expect([files.count, await files.marker()]).toEqual([3, undefined]);
});

it.each([
	"spill/a/0/1_b.spill",
	"documents/a.journal",
	"alarm-queue-2/a",
	`room-files/${randomUUID()}/a.mp3`,
	`room-files/${LOBBY_ROOM_ID}/a.mp3`,
	`blobs-2/${relativePath("0".repeat(64))}`,
])("protects %s, with and without a marker", async (name) => {
	const { dataDir, store } = await node("a");
	await store.bind();
	mkdirSync(path.dirname(path.join(dataDir, name)), { recursive: true });
	writeFileSync(path.join(dataDir, name), "content");
	await emptyDatabase();
	await expect(store.bind()).rejects.toThrow(StoreMismatchError);
	unmark("a/blobs");
	await expect(store.bind()).rejects.toThrow(StoreMismatchError);
});

it("protects files behind a symbolic link", async () => {
	const { add, files, store } = await node("a");
	await add("film");
	renameSync(files.folder, path.join(root, "volume"));
	symlinkSync(path.join(root, "volume"), files.folder, "junction");
	await emptyDatabase();
	await expect(store.bind()).rejects.toThrow(StoreMismatchError);
});

it("collects garbage if it cannot update its own marker", async () => {
	const { add, files, store } = await node("a");
	await add("film");
	await query("update store_identity set generation = generation + 1");
	rmSync(path.join(files.folder, "unfinished"), { recursive: true });
	writeFileSync(path.join(files.folder, "unfinished"), "");
	await clock.advance(2 * DAY_MS);
	expect(await store.collectGarbage()).toBe(1);
});

it("lets a DATA_DIR with only keys change its database", async () => {
	const { dataDir, store } = await node("a");
	writeFileSync(path.join(dataDir, "secret"), "secret");
	await store.bind();
	await emptyDatabase();
	expect(await store.bind()).toBe(true);
});

it("accepts nodes and workers that start and upload in parallel", async () => {
	const nodes = await Promise.all(["a", "a", "a", "b", "c"].map((name) => node(name, true)));
	expect(await Promise.all(nodes.map(({ store }) => store.bind()))).not.toContain(false);
	await Promise.all(nodes.flatMap(({ add }, index) => [1, 2, 3].map((n) => add(`${index} ${n}`))));
	expect(await Promise.all(nodes.map(({ store }) => store.bind()))).not.toContain(false);
});

it.each([true, false])("refuses a second installation on shared storage (marked: %s)", async (isMarked) => {
	const [a, b] = [await node("a", true), await node("b", true)];
	const hash = await a.add("film");
	if (!isMarked) unmark("shared");
	const back = await snapshot();
	await emptyDatabase();
	await expect(b.add("film")).rejects.toMatchObject({
		code: "file_storage_unavailable",
		cause: expect.any(StoreMismatchError),
	});
	expect([b.shared?.problem, isShared(hash)]).toEqual([expect.stringContaining("adopt-files"), true]);
	await back();
	expect(await a.store.bind()).toBe(true);
});

it("lets a restored copy use the original's shared storage, but not delete from it", async () => {
	const [original, copy] = [await node("a", true), await node("b", true)];
	const hash = await original.add("film");
	const back = await snapshot();
	await query("update store_identity set previous_id = id, id = gen_random_uuid()");
	await copy.add("other");
	expect(await copy.store.erase(hash)).toBe(true);
	await expect(copy.store.collectGarbage()).rejects.toThrow("run sensocto adopt-files");
	await back();
	expect([isShared(hash), await original.store.bind()]).toEqual([true, true]);
});
