import {
	existsSync,
	mkdirSync,
	mkdtempSync,
	readFileSync,
	rmSync,
	symlinkSync,
	writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { phraseText } from "@sensocto/protocol";
import { afterEach, beforeEach, expect, it } from "vitest";
import { missingDataDisk, recordDataDisk } from "./data-disk.ts";

// e2e/calls/installed-server.extended.spec.ts unmounts the disk of a server under systemd.

/** A mount point that every account can use on Linux. */
const MOUNTED = "/dev/shm";

let folder: string;
let file: string;

beforeEach(() => {
	folder = mkdtempSync(path.join(tmpdir(), "sensocto-data-disk-"));
	file = path.join(folder, "data-disk.json");
});
afterEach(() => rmSync(folder, { recursive: true }));

const location = (dataDir: string) => ({ dataDir, settings: { DATA_DISK_FILE: file } });

/** Records a disk that is no longer mounted, and returns the data folder that was on it. */
function loseDisk(below: string): string {
	const mountPoint = path.join(folder, "disk");
	const dataDir = path.join(mountPoint, below);
	writeFileSync(file, JSON.stringify({ dataDir, mountPoint }));
	return dataDir;
}

it.runIf(existsSync(MOUNTED))(
	"records the mount point of a folder at it, below it or linked to it",
	async () => {
		symlinkSync(MOUNTED, path.join(folder, "link"));
		for (const dataDir of [MOUNTED, `${MOUNTED}/not/created/yet`, path.join(folder, "link")]) {
			await recordDataDisk(location(dataDir));
			expect(JSON.parse(readFileSync(file, "utf8"))).toEqual({ dataDir, mountPoint: MOUNTED });
			expect(await missingDataDisk(location(dataDir))).toBeUndefined();
		}
	},
);

it.each([".", "sensocto"])(
	"reports the missing disk of %s, whatever its mount point contains",
	async (below) => {
		const dataDir = loseDisk(below);
		const missing = await missingDataDisk(location(dataDir));
		expect(phraseText(missing!.message)).toContain(`No disk is mounted at ${path.join(folder, "disk")},`);
		expect(phraseText(missing!.advice)).toContain(`delete ${file}`);
		mkdirSync(path.join(dataDir, "pg18"), { recursive: true });
		expect(await missingDataDisk(location(dataDir))).toEqual(missing);
	},
);

it("accepts another DATA_DIR, a damaged record and a deleted one", async () => {
	const dataDir = loseDisk("sensocto");
	expect(await missingDataDisk(location(path.join(folder, "other")))).toBeUndefined();
	writeFileSync(file, "");
	expect(await missingDataDisk(location(dataDir))).toBeUndefined();
	rmSync(file);
	expect(await missingDataDisk(location(dataDir))).toBeUndefined();
});

it("accepts a machine that has been moved to one disk together with the record", async () => {
	const dataDir = path.join(folder, "data");
	writeFileSync(file, JSON.stringify({ dataDir, mountPoint: folder }));
	expect(await missingDataDisk(location(dataDir))).toBeUndefined();
});
