import { randomUUID } from "node:crypto";
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { blake3 } from "@noble/hashes/blake3.js";
import { FakeClock } from "@sensocto/testkit";
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import {
	startTemporaryDatabase,
	type TemporaryDatabase,
} from "../../infrastructure/database/temporary-database.ts";
import { BlobFiles } from "./blob-files.ts";
import { BlobStore } from "./blob-store.ts";

const HOUR_MS = 3_600_000;

let database: TemporaryDatabase;
let folder: string;
let clock: FakeClock;
let files: BlobFiles;
let store: BlobStore;
let roomId: string;
beforeAll(async () => {
	database = await startTemporaryDatabase();
});
afterAll(() => database?.stop());
beforeEach(async () => {
	folder = mkdtempSync(path.join(tmpdir(), "sensocto-blobs-"));
	// File timestamps use the system clock.
	clock = new FakeClock({ startMs: Date.now() });
	files = new BlobFiles(folder);
	await files.open(0);
	store = new BlobStore({ clock, files, database, log: { debug: () => {} } });
	const { kysely } = database.get();
	const person = { id: randomUUID(), name: "Ann", email: `${randomUUID()}@example.org` };
	await kysely.insertInto("users").values(person).execute();
	roomId = randomUUID();
	const room = { id: roomId, name: "Studio", owner_id: person.id, join_code: roomId };
	await kysely.insertInto("rooms").values(room).execute();
	return () => rmSync(folder, { recursive: true });
});

async function* bodyOf(...pieces: readonly string[]): AsyncGenerator<Buffer> {
	for (const piece of pieces) yield Buffer.from(piece);
}

it("stores a file once under the hash of its content", async () => {
	const hash = Buffer.from(blake3(Buffer.from("a film"))).toString("hex");
	expect(await store.store(bodyOf("a ", "film"))).toEqual({ hash, size: 6 });
	expect(await store.store(bodyOf("a film"))).toEqual({ hash, size: 6 });
	expect(await store.find(hash)).toEqual({ hash, size: 6 });
	expect(files.bytes).toBe(6);
	const again = new BlobFiles(folder);
	await again.open(0);
	expect([again.count, again.bytes, await again.has(hash)]).toEqual([1, 6, true]);
});

it("stores nothing of a truncated file", async () => {
	const broken = async function* () {
		yield* bodyOf("half");
		throw new Error("gone");
	};
	await expect(store.store(broken())).rejects.toThrow("gone");
	expect(readdirSync(folder, { recursive: true })).toEqual(["unfinished"]);
	// Simulate the leftovers of a power failure.
	writeFileSync(path.join(folder, "unfinished", "half"), "half");
	await files.open(clock.now() - HOUR_MS);
	expect(readdirSync(path.join(folder, "unfinished"))).toEqual(["half"]);
	await files.open(clock.now() + HOUR_MS);
	expect(readdirSync(path.join(folder, "unfinished"))).toEqual([]);
});

it("deletes a file 24 h after it was last referenced, and never a referenced one", async () => {
	const reference = { roomId, name: "film" };
	const [needed, { hash: unneeded }] = [
		await store.store(bodyOf("film")),
		await store.store(bodyOf("other")),
	];
	await store.addReference(needed.hash, reference);
	const isThere = async (hash: string) => [await files.has(hash), (await store.find(hash)) !== undefined];
	await clock.advance(23 * HOUR_MS);
	expect(await store.collectGarbage()).toBe(0);
	await clock.advance(2 * HOUR_MS);
	expect(await store.collectGarbage()).toBe(1);
	expect([await isThere(needed.hash), await isThere(unneeded)]).toEqual([
		[true, true],
		[false, false],
	]);
	await clock.advance(1_000 * HOUR_MS);
	expect(await store.collectGarbage()).toBe(0);

	await store.removeReference(reference);
	expect(await store.collectGarbage()).toBe(0);
	await clock.advance(23 * HOUR_MS);
	await store.addReference(needed.hash, reference);
	// Deleting the room deletes its references.
	await database.get().kysely.deleteFrom("rooms").where("id", "=", roomId).execute();
	await clock.advance(2 * HOUR_MS);
	expect(await store.collectGarbage()).toBe(0);
	await clock.advance(24 * HOUR_MS);
	expect(await store.collectGarbage()).toBe(1);
	expect(await isThere(needed.hash)).toEqual([false, false]);
	expect([files.count, files.bytes]).toEqual([0, 0]);
});

it("rejects a reference to an unknown file", async () => {
	await expect(store.addReference("0".repeat(64), { roomId, name: "film" })).rejects.toThrow(/stored file/);
	expect(await store.referencesTo("0".repeat(64))).toEqual([]);
});
