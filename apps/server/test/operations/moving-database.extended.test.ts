import { existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { LOBBY_ROOM_ID } from "@sensocto/protocol";
import { CLI_PROGRAM, launchProcess } from "@sensocto/testkit";
import { expect, it, onTestFinished } from "vitest";
import { startTemporaryDatabase } from "../../src/infrastructure/database/temporary-database.ts";
import { relativePath } from "../../src/storage/blobs/blob-files.ts";
import { spawnServer, TestServer, temporaryDirectory } from "../launch-server.ts";

it("refuses an empty database, and moves to it as the manual describes", { timeout: 300_000 }, async () => {
	const folder = temporaryDirectory();
	const external = await startTemporaryDatabase();
	// Test databases are copies of one template.
	await external.database.pool.query("update store_identity set id = gen_random_uuid()");
	const FILE_STORAGE_URL = path.join(folder, "shared");
	mkdirSync(FILE_STORAGE_URL);
	let server = await TestServer.launch({ FILE_STORAGE_URL });
	onTestFinished(async () => {
		await server.stop();
		await external.stop();
		rmSync(folder, { recursive: true });
	});
	const { body } = await server.request(`/api/rooms/${LOBBY_ROOM_ID}/files?name=a.mp3`, {
		method: "POST",
		body: "song",
	});
	const { hash, url } = body as { hash: string; url: string };
	const earlier = { DATA_DIR: server.dataDir, FILE_STORAGE_URL };
	const { password, port, user } = external.database.pool.options;
	const later = { ...earlier, DATABASE_URL: `postgres://${user}:${password}@127.0.0.1:${port}/postgres` };
	async function run(env: Record<string, string>, ...args: string[]): Promise<string> {
		const command = await launchProcess(process.execPath, [CLI_PROGRAM, ...args], { cwd: folder, env });
		return `${(await command.exited).code}: ${command.output}`;
	}
	async function expectRefusal(settings: Record<string, string>, location: string): Promise<void> {
		const refused = await spawnServer(settings);
		onTestFinished(async () => void (await refused.stop()));
		await refused.waitForOutput(/ready at|The files in .*\n/, 100_000);
		expect(refused.output).toContain(`The files in ${location} belong to another database`);
		expect((await refused.exited).code).toBe(65);
	}
	expect(await run(earlier, "backup", "backup")).toMatch(/^0: /);
	await server.process.stop();

	await expectRefusal({ ...later, DATA_DIR: path.join(folder, "other") }, FILE_STORAGE_URL);
	expect(await run(later, "adopt-files")).toMatch(/^1: .*unknown to this database: 1\. .*--delete-unknown/s);
	expect(await run(later, "restore", "backup", "--replace")).toMatch(/^0: .*run sensocto adopt-files/s);
	await expectRefusal(earlier, server.dataDir);

	const orphan = path.join(server.dataDir, "blobs", relativePath("0".repeat(64)));
	mkdirSync(path.dirname(orphan));
	writeFileSync(orphan, "");
	expect(await run(later, "adopt-files", "--delete-unknown")).toMatch(/^0: /);
	server = await TestServer.launch(later);
	expect(await (await fetch(server.url + url)).text()).toBe("song");
	await fetch(`${server.url}/api/admin/resources/blobs/${hash}`, { method: "DELETE" });
	expect(existsSync(path.join(FILE_STORAGE_URL, relativePath(hash)))).toBe(false);
});
