import { randomBytes } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { buffer } from "node:stream/consumers";
import { hangDisk, waitUntil } from "@sensocto/testkit";
import { beforeEach, expect, it } from "vitest";
import { DiskProcess } from "./disk-process.ts";

let folder: string;
beforeEach(() => {
	folder = mkdtempSync(path.join(tmpdir(), "disk-process-"));
	return () => rmSync(folder, { recursive: true });
});

it("writes and streams a file of several chunks, and passes on error codes", async () => {
	const disk = new DiskProcess(30_000);
	const file = path.join(folder, "file");
	const content = randomBytes(2_500_000);
	await expect(disk.call("stat", file)).rejects.toMatchObject({ code: "ENOENT" });
	await disk.call("writeFile", file, content);
	expect((await buffer(disk.read(file))).equals(content)).toBe(true);
});

it("fails all calls to a disk that does not respond, and recovers with the disk", async ({ skip }) => {
	const disk = new DiskProcess(1_500);
	const uncover = hangDisk(folder) ?? skip("mounting needs root and FUSE");
	const results = await Promise.allSettled(Array.from({ length: 10 }, () => disk.call("readdir", folder)));
	uncover();
	for (const result of results) expect(result).toMatchObject({ reason: { code: "ETIMEDOUT" } });
	expect(await waitUntil(() => disk.call("readdir", folder).catch(() => undefined))).toEqual([]);
});
