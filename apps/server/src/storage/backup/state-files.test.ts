import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { readStateFiles, STATE, StagedState, unfinishedRestore } from "./state-files.ts";

it("lists every entry of DATA_DIR that the server's source names", () => {
	const sources = globSync(path.join(import.meta.dirname, "../../**/*.ts")).filter(
		(file) => !file.endsWith(".test.ts"),
	);
	const names = sources.flatMap((file) =>
		[...readFileSync(file, "utf8").matchAll(/(?:dataDir,|QUEUE_FOLDER =) "([^"]+)"/g)].map(
			([, name]) => name,
		),
	);
	// Stored files are backed up by their rows. Imports, the disk reserve and the NATS configuration do not survive a restart.
	// A backup does not contain earlier backups. The record of an exposure applies to this machine's proxy only.
	expect(new Set(names)).toEqual(
		new Set([...STATE, "backups", "blobs", "disk-reserve", "exposed.json", "imports", "nats.conf"]),
	);
});

it("replaces state files only on install, and marks the folder until the restore has finished", async () => {
	const dataDir = mkdtempSync(path.join(tmpdir(), "sensocto-state-"));
	onTestFinished(() => rmSync(dataDir, { recursive: true }));
	const secret = path.join(dataDir, "secret");
	writeFileSync(secret, "old");
	const staged = await StagedState.create(dataDir);
	await staged.add("secret", [Buffer.from("new")]);
	for (const name of ["pg18/PG_VERSION", "iroh/../../x"])
		await expect(staged.add(name, [])).rejects.toThrow("cannot restore");
	expect([readFileSync(secret, "utf8"), unfinishedRestore(dataDir)]).toEqual(["old", undefined]);
	await staged.install();
	expect(unfinishedRestore(dataDir)).toContain("--replace");
	await staged.finish();
	expect([readFileSync(secret, "utf8"), unfinishedRestore(dataDir)]).toEqual(["new", undefined]);
});

it("includes the alarm queues of all worker processes", async () => {
	const dataDir = mkdtempSync(path.join(tmpdir(), "sensocto-state-"));
	onTestFinished(() => rmSync(dataDir, { recursive: true }));
	for (const [folder, file] of [
		["alarm-queue", "a"],
		["alarm-queue-2", "b"],
	] as const) {
		mkdirSync(path.join(dataDir, folder));
		writeFileSync(path.join(dataDir, folder, file), file);
	}
	const headers = [];
	for await (const { header } of readStateFiles(dataDir)) headers.push(header);
	expect(headers).toMatchObject([{ path: "alarm-queue/a" }, { path: "alarm-queue/b" }]);
});
