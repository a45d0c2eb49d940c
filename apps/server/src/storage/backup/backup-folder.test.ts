import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { DAY_MS, HOUR_MS } from "@sensocto/protocol";
import { SmallDisk } from "@sensocto/testkit";
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { BackupFolder } from "./backup-folder.ts";

const TODAY = Date.UTC(2026, 4, 20, 12);
let directory: string;
beforeEach(() => {
	directory = mkdtempSync(path.join(tmpdir(), "backups-"));
});
afterEach(() => rmSync(directory, { recursive: true }));

function add(at: number, { id = "own", bytes = 1, to = directory } = {}): string {
	const file = new BackupFolder(to, id, () => at).newFile();
	writeFileSync(file, Buffer.alloc(bytes));
	return path.basename(file);
}
const today = (at = directory) => new BackupFolder(at, "own", () => TODAY);
const names = async (folder = today()) => (await folder.list()).map(({ name }) => name);

describe("the backup folder", () => {
	it("keeps the newest backup of each day, however old the days are", async () => {
		const [newest, , lastMonth] = [0, HOUR_MS, 30 * DAY_MS, 31 * DAY_MS].map((age) => add(TODAY - age));
		await today().rotate(2);
		expect(await names()).toEqual([newest, lastMonth]);
	});

	it("treats a backup from the future as the oldest", async () => {
		const [future, yesterday] = [add(TODAY + 365 * DAY_MS), add(TODAY - DAY_MS)];
		expect(await names()).toEqual([yesterday, future]);
		await today().rotate(1);
		expect(await names()).toEqual([yesterday]);
	});

	it("deletes its unfinished files, and no file of another installation or person", async () => {
		const own = add(TODAY);
		const kept = [own, add(TODAY - DAY_MS, { id: "other" }), "notes.partial", own.replace(".", " (copy).")];
		for (const name of [...kept, `${own}.partial`]) writeFileSync(path.join(directory, name), "");
		await today().removeUnfinished();
		await today().rotate(1);
		expect(readdirSync(directory).sort()).toEqual(kept.sort());
	});

	it("deletes old backups for space only if that is enough", async ({ skip }) => {
		const disk = SmallDisk.mount(155e6) ?? skip("mounting needs root");
		onTestFinished(() => disk.unmount());
		const folder = today(disk.directory);
		const all = [0, 1, 2].map((days) => add(TODAY - days * DAY_MS, { bytes: 7e6, to: disk.directory }));
		disk.fill();
		await expect(folder.prepare()).rejects.toThrow(/Not enough disk space .* 0 MB are free, and 136 MB/);
		expect(await names(folder)).toEqual(all);
		disk.free();
		expect(await folder.prepare()).toEqual([all[2]]);
		expect(await names(folder)).toEqual(all.slice(0, 2));
	});
});
