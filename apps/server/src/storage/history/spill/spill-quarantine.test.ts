import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { silentLogger } from "../../../infrastructure/database/temporary-database.ts";
import { type SpillFiles, spillFiles } from "./spill-files.ts";
import { SpillQuarantine } from "./spill-quarantine.ts";

const LIMIT = 1_000;

let root: string;
let directory: string;
beforeEach(() => {
	root = mkdtempSync(path.join(tmpdir(), "sensocto-quarantine-"));
	directory = path.join(root, "quarantine");
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

const quarantine = (files: SpillFiles = spillFiles) =>
	new SpillQuarantine({ directory, limitBytes: LIMIT, files, logger: silentLogger });

/** Creates a spill file. The id in its name determines its age, regardless of the number in front. */
function damaged(name: string, bytes: number): string {
	const file = path.join(root, name);
	writeFileSync(file, Buffer.alloc(bytes));
	return file;
}

describe("SpillQuarantine", () => {
	it("keeps files up to its limit, then removes and counts the oldest", async () => {
		const files = quarantine();
		await Promise.all([
			files.keep(damaged("0000000009_a.spill", 400)),
			files.keep(damaged("1_b.spill", 600)),
		]);
		expect([readdirSync(directory).length, files.removed]).toEqual([2, 0]);
		await files.keep(damaged("0000000001_c.spill", 1));
		expect(readdirSync(directory)).toEqual(["0000000001_c.spill", "1_b.spill"]);
		expect(files.removed).toBe(1);
	});

	it("removes a single file that exceeds the limit", async () => {
		const files = quarantine();
		await files.keep(damaged("1_a.spill", 10));
		await files.keep(damaged("1_b.spill", LIMIT + 1));
		expect([readdirSync(directory), files.removed]).toEqual([["1_a.spill"], 1]);
	});

	it("applies the limit to files from earlier processes, and tolerates a missing folder", async () => {
		await quarantine().open();
		for (const name of ["1_a.spill", "1_b.spill", "1_c.spill"])
			await spillFiles.move(damaged(name, 400), directory, name);
		const files = quarantine();
		await files.open();
		expect([readdirSync(directory), files.removed]).toEqual([["1_b.spill", "1_c.spill"], 1]);
	});

	it("accepts a file even if another process removes one concurrently or removal fails", async () => {
		const missing = Object.assign(new Error("gone"), { code: "ENOENT" });
		const gone = quarantine({ ...spillFiles, size: () => Promise.reject(missing) });
		await gone.keep(damaged("1_a.spill", 10));
		const stuck = quarantine({ ...spillFiles, remove: () => Promise.reject(new Error("read-only")) });
		await stuck.keep(damaged("1_b.spill", LIMIT + 1));
		expect(readdirSync(directory)).toHaveLength(2);
		expect([gone.removed, stuck.removed]).toEqual([0, 0]);
	});

	it("rejects if a file cannot be moved, and accepts the next file", async () => {
		const files = quarantine();
		await expect(files.keep(path.join(root, "1_absent.spill"))).rejects.toThrow("ENOENT");
		await files.keep(damaged("1_a.spill", 10));
		expect(readdirSync(directory)).toEqual(["1_a.spill"]);
	});
});
