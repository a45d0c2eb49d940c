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

function add(at: number, { id = "own", bytes = 1, to = directory, upgrade = "" } = {}): string {
	const file = new BackupFolder(to, id, () => at).newFile(upgrade || undefined);
	writeFileSync(file, Buffer.alloc(bytes));
	return path.basename(file);
}
const today = (at = directory) => new BackupFolder(at, "own", () => TODAY);
const names = async (folder = today()) => (await folder.list()).map(({ name }) => name);

describe("the backup folder", () => {
	it("keeps the newest backup of each day, however old the days are", async () => {
		const ages = [10 * DAY_MS, 10 * DAY_MS + HOUR_MS, 30 * DAY_MS, 31 * DAY_MS];
		const [newest, , lastMonth] = ages.map((age) => add(TODAY - age));
		await today().rotate(2);
		expect(await names()).toEqual([newest, lastMonth]);
	});

	it("keeps every backup for the full number of days, also across midnight", async () => {
		const all = [0, 1, 2, 23, 24].map((hours) => add(TODAY - hours * HOUR_MS));
		await today().rotate(1);
		expect(await names()).toEqual(all.slice(0, 4));
	});

	it("keeps the backup from before an upgrade for 30 days", async () => {
		const all = [add(TODAY), ...[29, 30].map((days) => add(TODAY - days * DAY_MS, { upgrade: "1.3.0" }))];
		await today().rotate(1);
		expect(await names()).toEqual(all.slice(0, 2));
	});

	it("reports for each backup whether it is encrypted", async () => {
		const [newest] = [add(TODAY), add(TODAY - DAY_MS, { bytes: 100 })];
		writeFileSync(path.join(directory, newest), "age-encryption.org/v1\n");
		expect((await today().list()).map(({ encrypted }) => encrypted)).toEqual([true, false]);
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

	it("does not delete a backup of the last 24 hours for space", async ({ skip }) => {
		const disk = SmallDisk.mount(155e6) ?? skip("mounting needs root");
		onTestFinished(() => disk.unmount());
		const all = [0, 1, 23].map((hours) => add(TODAY - hours * HOUR_MS, { bytes: 7e6, to: disk.directory }));
		await expect(today(disk.directory).prepare()).rejects.toThrow("Not enough disk space");
		expect(await names(today(disk.directory))).toEqual(all);
	});
});
