import { cpSync, globSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { CLI_PROGRAM, launchProcess, waitUntil } from "@sensocto/testkit";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { BackupFile, writeBackupFile } from "../../src/storage/backup/backup-file.ts";
import { TestServer, temporaryDirectory } from "../launch-server.ts";

const PAGE = Buffer.alloc(8_192, 0x5a);
let original: TestServer;
let folder: string;
let backup: string;

async function restore(dataDir: string, ...args: string[]): Promise<string> {
	const env = { DATA_DIR: dataDir };
	const command = await launchProcess(process.execPath, [CLI_PROGRAM, "restore", ...args], { env });
	return `${(await command.exited).code}: ${command.output}`;
}

/** Returns a copy of the stopped server's data, in which a file of the database is overwritten or deleted. */
function damagedCopy(file: string, content?: Buffer): string {
	const dataDir = temporaryDirectory();
	onTestFinished(() => rmSync(dataDir, { recursive: true, force: true }));
	cpSync(original.dataDir, dataDir, { recursive: true });
	if (content === undefined) rmSync(path.join(dataDir, "pg18", file), { recursive: true });
	else writeFileSync(path.join(dataDir, "pg18", file), content);
	return dataDir;
}

const idOf = (dataDir: string) =>
	readFileSync(path.join(dataDir, "blobs/.installation"), "utf8").split(" ")[0];
const setAside = (dataDir: string) => globSync("pg18.damaged-*", { cwd: dataDir });

beforeAll(async () => {
	folder = temporaryDirectory();
	backup = path.join(folder, "backup");
	original = await TestServer.launch();
	await original.request("/api/sensors/well/data", { method: "POST", body: '{"level": 7}' });
	await waitUntil(async () => (await original.history("well", "level"))?.v.length === 1);
	await original.cli("backup", backup);
});
afterAll(async () => {
	await original?.stop();
	rmSync(folder, { recursive: true });
});

it("does not touch the damaged database of a running server", async () => {
	const access = path.join(original.dataDir, "pg18/sensocto.json");
	const content = readFileSync(access);
	writeFileSync(access, "");
	const output = await restore(original.dataDir, backup, "--replace");
	writeFileSync(access, content);
	expect(output).toMatch(/^1: .*Stop it first/s);
	expect(setAside(original.dataDir)).toEqual([]);
});

it.each<[string, string, Buffer?]>([
	["a damaged control file", "global/pg_control", PAGE],
	["no version file", "PG_VERSION"],
	["a damaged access file", "sensocto.json", PAGE],
	["a damaged list of tables", "base/5/1259", PAGE],
	["a damaged list of dependencies", "base/5/2608", PAGE],
])("sets aside a database with %s, and restores into a new one", async (_, file, content) => {
	await original.process.stop(60_000);
	const dataDir = damagedCopy(file, content);
	const output = await restore(dataDir, backup, "--replace");
	expect(output).toMatch(/^0: /);
	expect(output).toContain(path.join(dataDir, setAside(dataDir)[0]!));
	expect(idOf(dataDir)).toBe(idOf(original.dataDir));
	const restored = await TestServer.launch({ DATA_DIR: dataDir });
	const values = (await restored.history("well", "level"))?.v;
	await restored.stop();
	expect(values).toEqual([7]);
});

it("leaves a damaged database in place without --replace, or if the restore fails", async () => {
	await original.process.stop(60_000);
	const dataDir = damagedCopy("global/pg_control", PAGE);
	expect(await restore(dataDir, backup)).toMatch(/^1: .*add --replace/s);
	async function* withForeignFile() {
		yield* (await BackupFile.verify(backup)).entries();
		yield { header: { kind: "state", path: "foreign" } as const, content: [] };
	}
	const unusable = path.join(folder, "unusable");
	await writeBackupFile(unusable, withForeignFile());
	const output = await restore(dataDir, unusable, "--replace");
	expect(output).toMatch(/^1: .*cannot restore/s);
	expect(output).not.toContain("was interrupted");
	expect(readFileSync(path.join(dataDir, "pg18/global/pg_control"))).toEqual(PAGE);
	expect(setAside(dataDir)).toEqual([]);
});
