import { randomUUID } from "node:crypto";
import {
	createReadStream,
	existsSync,
	mkdirSync,
	mkdtempSync,
	renameSync,
	rmdirSync,
	rmSync,
	writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { FakeClock, SmallDisk } from "@sensocto/testkit";
import { afterAll, beforeAll, beforeEach, expect, it, vi } from "vitest";
import { readConfig } from "../../../config.ts";
import {
	startTemporaryDatabase,
	type TemporaryDatabase,
} from "../../../infrastructure/database/temporary-database.ts";
import { BlobFiles, relativePath, verified } from "../blob-files.ts";
import { BlobStore } from "../blob-store.ts";
import { FileCache } from "./file-cache.ts";
import { FolderStorage } from "./folder-storage.ts";
import { openSharedStorage } from "./open-shared-storage.ts";
import { SharedFiles } from "./shared-files.ts";

const DAY_MS = 24 * 3_600_000;
const UNAVAILABLE = { code: "file_storage_unavailable", status: 503 };
const log = { debug: () => {}, info: () => {}, warn: () => {}, error: () => {} };

let database: TemporaryDatabase;
let root: string;
let folder: string;
let clock: FakeClock;
beforeAll(async () => {
	database = await startTemporaryDatabase();
});
afterAll(() => database?.stop());
beforeEach(async () => {
	root = mkdtempSync(path.join(tmpdir(), "sensocto-shared-"));
	folder = path.join(root, "shared");
	mkdirSync(folder);
	// File timestamps use the system clock.
	clock = new FakeClock({ startMs: Date.now() });
	await database.get().kysely.deleteFrom("blobs").execute();
	return () => rmSync(root, { recursive: true });
});

async function startNode(limitBytes = 0) {
	const files = new BlobFiles(path.join(root, randomUUID()));
	await files.open(0);
	const storage = new FolderStorage(folder, { clock, cacheFolder: files.folder, timeoutMs: 30_000 });
	const shared = new SharedFiles({ files, log, storage });
	const store = new BlobStore({ clock, database, files, log, shared });
	return {
		files,
		storage,
		shared,
		store,
		cache: new FileCache({ clock, files, limitBytes, shared, store }),
	};
}

const bodyOf = (content: string) => Readable.from([Buffer.from(content)]);
const isShared = (hash: string) => existsSync(path.join(folder, relativePath(hash)));
const unmount = () => renameSync(folder, `${folder}-away`);
const mount = () => renameSync(`${folder}-away`, folder);

it("gives another node a file only if it is intact", async () => {
	const [a, b] = [await startNode(), await startNode()];
	const blob = await a.store.store(bodyOf("film"));
	writeFileSync(path.join(folder, relativePath(blob.hash)), "flim");
	expect([await b.shared.download(blob), b.files.count, b.shared.problem]).toEqual([false, 0, undefined]);
	await a.store.store(bodyOf("film"));
	expect(await b.shared.download(blob)).toBe(true);
	expect(await text(createReadStream(b.files.pathOf(blob.hash)))).toBe("film");
});

it("rejects uploads during an outage, keeps nothing of them, and recovers", async () => {
	const { files, shared, store } = await startNode();
	unmount();
	await expect(store.store(bodyOf("film"))).rejects.toMatchObject(UNAVAILABLE);
	expect([shared.problem, files.count, existsSync(folder)]).toEqual([
		expect.stringContaining("does not exist"),
		0,
		false,
	]);
	mount();
	const { hash } = await store.store(bodyOf("film"));
	await store.collectGarbage();
	expect([shared.problem, isShared(hash)]).toEqual([undefined, true]);
});

it("writes nothing to a mount point whose disk is gone", async ({ skip }) => {
	const disk = SmallDisk.mount(1e6) ?? skip("mounting needs root");
	const open = () => new FolderStorage(disk.directory, { clock, cacheFolder: root, timeoutMs: 30_000 });
	await open().check();
	disk.unmount();
	mkdirSync(disk.directory);
	await expect(open().marker("id 1")).rejects.toThrow("no disk is mounted");
	// This fails if the folder is not empty.
	rmdirSync(disk.directory);
});

it("finishes an erasure after an outage, and cleans every cache", async () => {
	const [a, b] = [await startNode(), await startNode()];
	const blob = await a.store.store(bodyOf("film"));
	await b.shared.download(blob);
	unmount();
	expect([await a.store.erase(blob.hash), a.files.count]).toEqual([true, 0]);
	await expect(a.store.addReference(blob.hash, { roomId: randomUUID(), name: "a" })).rejects.toThrow(
		"stored file",
	);
	mount();
	await a.store.collectGarbage();
	expect([isShared(blob.hash), await a.store.find(blob.hash)]).toEqual([false, undefined]);
	await b.cache.maintain();
	await clock.advance(2 * DAY_MS);
	expect([isShared(blob.hash), await b.store.collectGarbage(), b.files.count]).toEqual([false, 1, 0]);
});

it("deletes a file whose node crashed between the upload and the row", async () => {
	const { files, shared, store } = await startNode();
	const blob = await files.write(bodyOf("film"));
	await shared.upload(blob);
	await clock.advance(2 * DAY_MS);
	await store.collectGarbage();
	expect([isShared(blob.hash), files.count, await store.find(blob.hash)]).toEqual([false, 0, undefined]);
});

it("keeps a file that one node uploads while two others collect it", async () => {
	const [a, b, c] = [await startNode(), await startNode(), await startNode()];
	const blob = await a.store.store(bodyOf("film"));
	await clock.advance(2 * DAY_MS);
	// The worst order: the deletion is decided before the upload and reaches the storage after it.
	const [decided, uploaded] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
	for (const { storage } of [b, c])
		vi.spyOn(storage, "remove").mockImplementationOnce(async (hash) => {
			decided.resolve();
			await uploaded.promise;
			await storage.remove(hash);
		});
	vi.spyOn(a.storage, "put").mockImplementationOnce(async (...args) => {
		await a.storage.put(...args);
		uploaded.resolve();
	});
	const collecting = Promise.all([b.store.collectGarbage(), c.store.collectGarbage()]);
	await decided.promise;
	await Promise.all([a.store.store(bodyOf("film")), collecting]);
	expect([isShared(blob.hash), await a.store.find(blob.hash)]).toEqual([true, blob]);
});

it("uploads files from before the setting, and evicts none before that", async () => {
	const { cache, files } = await startNode();
	const { hash } = await new BlobStore({ clock, database, files, log }).store(bodyOf("film"));
	unmount();
	await expect(cache.maintain()).rejects.toMatchObject(UNAVAILABLE);
	expect([files.count, cache.unchecked]).toEqual([1, 1]);
	mount();
	await cache.maintain();
	expect([files.count, cache.unchecked, isShared(hash)]).toEqual([0, 0, true]);
});

it("reports a file that it cannot upload, after it has uploaded and evicted the others", async () => {
	const { cache, files } = await startNode();
	const earlier = new BlobStore({ clock, database, files, log });
	const [film, song] = [await earlier.store(bodyOf("film")), await earlier.store(bodyOf("song"))];
	writeFileSync(files.pathOf(film.hash), "junk");
	await expect(cache.maintain()).rejects.toThrow(`Failed to upload the file ${film.hash}`);
	expect([files.count, cache.unchecked, isShared(song.hash)]).toEqual([1, 1, true]);
	writeFileSync(files.pathOf(film.hash), "film");
	await cache.maintain();
	expect([files.count, isShared(film.hash)]).toEqual([0, true]);
});

it("uploads a file that the storage has lost instead of evicting it", async () => {
	const { cache, files, storage, store } = await startNode();
	await cache.maintain();
	const { hash } = await store.store(bodyOf("film"));
	await storage.remove(hash);
	await cache.maintain();
	expect(files.count).toBe(1);
	await cache.maintain();
	expect([files.count, isShared(hash)]).toEqual([0, true]);
});

it("evicts the least recently used files down to the limit, except those in use", async () => {
	const { cache, files, store } = await startNode(4);
	const hashes: string[] = [];
	for (const content of ["aaaa", "bbbb", "cccc"]) hashes.push((await store.store(bodyOf(content))).hash);
	const cached = () => Promise.all(hashes.map((hash) => files.has(hash)));
	await clock.advance(DAY_MS / 2);
	await cache.use(hashes[1]!);
	await clock.advance(1_000);
	await cache.use(hashes[0]!);
	await cache.maintain();
	expect(await cached()).toEqual([true, true, false]);
	await clock.advance(61_000);
	await cache.maintain();
	expect(await cached()).toEqual([true, false, false]);
});

it("refuses the cache folder as shared storage", async () => {
	await expect(
		new FolderStorage(folder, { clock, cacheFolder: folder, timeoutMs: 30_000 }).check(),
	).rejects.toThrow("outside");
});

it("reads and writes by hash without a server", async () => {
	const { files } = await startNode();
	const blob = await files.write(bodyOf("film"));
	const storage = openSharedStorage(readConfig({ DATA_DIR: root, FILE_STORAGE_URL: folder }), clock)!;
	const read = async () => text(verified((await storage.get(blob.hash))!, blob.hash));
	expect(await storage.get(blob.hash)).toBeUndefined();
	await storage.put(blob, files.pathOf(blob.hash));
	expect(await read()).toBe("film");
	writeFileSync(path.join(folder, relativePath(blob.hash)), "flim");
	await expect(read()).rejects.toThrow("expected the content");
});
