import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { HOUR_MS } from "@sensocto/protocol";
import { SmallDisk } from "@sensocto/testkit";
import { beforeEach, expect, it } from "vitest";
import { readConfig } from "../../config.ts";
import { Retries } from "../../infrastructure/retries.ts";
import { BackupFolder } from "./backup-folder.ts";
import { BackupWatch } from "./backup-watch.ts";

const NOW = Date.UTC(2026, 4, 20, 12);
let dataDir: string;
beforeEach(() => {
	dataDir = mkdtempSync(path.join(tmpdir(), "backup-watch-"));
	return () => rmSync(dataDir, { recursive: true });
});

function setUp(folder: string) {
	const config = readConfig({ DATA_DIR: dataDir, BACKUP_DIR: folder });
	const add = async (at: number): Promise<string> => {
		const file = (await BackupFolder.of(config, () => at)).newFile();
		mkdirSync(folder, { recursive: true });
		writeFileSync(file, "");
		return file;
	};
	// Each call stands for a new start of the server.
	const log = { warn: () => {} };
	const restart = () => new BackupWatch(config, () => NOW, log, new Retries(log));
	return { add, restart };
}

it("reports that the last backup has disappeared, until an admin replaces it", async () => {
	const { add, restart } = setUp(path.join(dataDir, "backups"));
	const [older, last] = [await add(NOW - 2 * HOUR_MS), await add(NOW - HOUR_MS)];
	await restart().refresh();
	rmSync(older);
	expect((await restart().refresh()).missing).toBeNull();
	rmSync(last);
	const missing = { name: path.basename(last) };
	expect(await restart().refresh()).toMatchObject({ backups: [], missing });
	await add(NOW);
	const watch = restart();
	expect(await watch.refresh()).toMatchObject({ last: { at: NOW }, missing });
	watch.dismissed = missing.name;
	await watch.refresh();
	expect((await restart().refresh()).missing).toBeNull();
});

it("ends the report when the backup is back", async () => {
	const { add, restart } = setUp(path.join(dataDir, "backups"));
	const last = await add(NOW);
	await restart().refresh();
	rmSync(last);
	await restart().refresh();
	await add(NOW);
	expect((await restart().refresh()).missing).toBeNull();
});

it.for(["", "a/b"])(
	"reports a disk that is not mounted, with the subfolder %j",
	async (subfolder, { skip }) => {
		const disk = SmallDisk.mount(1e6) ?? skip("mounting needs root");
		const { add, restart } = setUp(path.join(disk.directory, subfolder));
		await add(NOW);
		await restart().refresh();
		disk.unmount();
		mkdirSync(disk.directory);
		try {
			const problem = expect.stringContaining(`No disk is mounted at ${disk.directory}.`);
			expect(await restart().refresh()).toMatchObject({ problem, last: { at: NOW } });
			// The operator has copied the backups to the first disk.
			await add(NOW);
			expect(await restart().refresh()).toMatchObject({ problem: null, missing: null });
		} finally {
			rmSync(disk.directory, { recursive: true });
		}
	},
);
