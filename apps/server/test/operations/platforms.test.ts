import { ChildProcess, spawnSync } from "node:child_process";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { Readable } from "node:stream";
import { systemClock } from "@sensocto/supervision";
import { temporaryDataDirectory } from "@sensocto/testkit";
import pino from "pino";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { findChromium } from "../../../../scripts/find-chromium.mjs";
import { asciiPath } from "../../src/infrastructure/database/embedded/ascii-path.ts";
import { installedNative } from "../../src/infrastructure/database/embedded/embedded-binaries.ts";
import { EmbeddedPostgres } from "../../src/infrastructure/database/embedded/embedded-postgres.ts";
import { claimPath } from "../../src/infrastructure/database/embedded/launch-lock.ts";
import { whenEnded } from "../../src/infrastructure/database/embedded/postgres-process.ts";
import { BlobFiles } from "../../src/storage/blobs/blob-files.ts";
import { ChangeJournal } from "../../src/storage/documents/change-journal.ts";
import { SpillDirectory } from "../../src/storage/history/spill/spill-directory.ts";
import { spillFiles } from "../../src/storage/history/spill/spill-files.ts";

// Emulates two Windows rules: a file opened with UV_FS_O_EXLOCK cannot be opened again or deleted, and an open file
// cannot be replaced.
const windows = vi.hoisted(() => {
	const locked = new Map<number, string>();
	const requireUnlocked = (target: string) => {
		if ([...locked.values()].some((file) => file === target || file.startsWith(`${target}/`)))
			throw Object.assign(new Error(`EBUSY: ${target}`), { code: "EBUSY" });
	};
	return { locked, requireUnlocked, downloading: new Set<string>() };
});
vi.mock("node:fs", async (importOriginal) => {
	const real = await importOriginal<typeof fs>();
	const EXLOCK = 0x1000_0000;
	return {
		...real,
		openSync(file: string, flags: string | number, mode?: number) {
			windows.requireUnlocked(file);
			if (typeof flags === "string" || (flags & EXLOCK) === 0) return real.openSync(file, flags, mode);
			const fd = real.openSync(file, flags & ~EXLOCK, mode);
			windows.locked.set(fd, file);
			return fd;
		},
		closeSync(fd: number) {
			windows.locked.delete(fd);
			real.closeSync(fd);
		},
	};
});
vi.mock("node:fs/promises", async (importOriginal) => {
	const real = await importOriginal<typeof fs.promises>();
	return {
		...real,
		async open(file: string, flags: string, mode?: number) {
			windows.requireUnlocked(file);
			return real.open(file, flags, mode);
		},
		async rm(target: string, options?: fs.RmOptions) {
			windows.requireUnlocked(target);
			return real.rm(target, options);
		},
		async rename(from: string, to: string) {
			if (windows.downloading.has(to)) throw Object.assign(new Error(`EPERM: ${to}`), { code: "EPERM" });
			return real.rename(from, to);
		},
	};
});

const log = pino({ level: "silent" });
const repositoryFile = (file: string): string => new URL(`../../../../${file}`, import.meta.url).href;
const setPlatform = (platform: NodeJS.Platform) =>
	vi.spyOn(process, "platform", "get").mockReturnValue(platform);
const workingDirectory = process.cwd();
let folder: string;

beforeEach(() => {
	folder = fs.mkdtempSync(path.join(tmpdir(), "pf-"));
	process.chdir(folder); // Outside Windows, the name of a named pipe is a relative path.
});
afterEach(() => {
	vi.restoreAllMocks();
	vi.unstubAllEnvs();
	process.chdir(workingDirectory);
	fs.rmSync(folder, { recursive: true });
});

describe.skipIf(process.platform === "win32")("emulated Windows", () => {
	it("gives PostgreSQL a lasting ASCII path to a folder that has no short name", () => {
		setPlatform("win32");
		const home = path.join(folder, "Jörg 张");
		fs.mkdirSync(home);
		vi.stubEnv("LOCALAPPDATA", home);
		vi.stubEnv("ProgramData", path.join(folder, "missing"));
		expect(() => asciiPath(path.join(home, "pg18"))).toThrow(/not ASCII\. Move Sensocto/);

		vi.stubEnv("ProgramData", folder);
		const alias = asciiPath(path.join(home, "pg18"));
		expect(alias).toMatch(/^[ -~]+$/);
		fs.mkdirSync(alias);
		expect(fs.readdirSync(home)).toContain("pg18");
		expect(asciiPath(path.join(home, "pg18"))).toBe(alias);
	});

	it("writes and drains a locked journal, and hides it from other servers until it is closed", async () => {
		setPlatform("win32");
		const [first, second] = [new ChangeJournal(folder, log), new ChangeJournal(folder, log)];
		const change = { roomId: "room", epoch: 1, hash: "hash", bytes: new Uint8Array([1]) };
		const store = vi.fn(async () => {});
		await first.append([change]);
		await second.drainOthers(store);
		expect(store).not.toHaveBeenCalled();
		first.close();
		await second.drainOthers(store);
		expect(store).toHaveBeenCalledExactlyOnceWith([change]);
		expect(fs.readdirSync(folder)).toEqual([]);
	});

	it("stores a blob again while it is being downloaded", async () => {
		const blobs = new BlobFiles(folder);
		await blobs.open(0);
		const blob = await blobs.write(Readable.from([Buffer.from("content")]));
		const file = path.join(folder, blobs.relativePath(blob.hash));
		fs.utimesSync(file, 0, 0);
		windows.downloading.add(file);
		await expect(blobs.write(Readable.from([Buffer.from("content")]))).resolves.toEqual(blob);
		expect(fs.statSync(file).mtimeMs).toBeGreaterThan(0);
		expect(fs.readdirSync(path.join(folder, "unfinished"))).toEqual([]);
	});

	it("stops PostgreSQL with pg_ctl instead of terminating it", async () => {
		const dataDir = temporaryDataDirectory("sensocto-platforms-");
		const embedded = new EmbeddedPostgres(dataDir, systemClock);
		const { location, programs } = await embedded.start();
		fs.chmodSync(folder, 0o755);
		for (const name of ["postgres", "initdb", "pg_ctl"]) {
			// pg_ctl may refuse to run as root, so a script with the same effect replaces it.
			const script = name === "pg_ctl" ? 'kill -s "$2" "$3"' : `exec "${programs}/${name}" "$@"`;
			fs.writeFileSync(path.join(folder, `${name}.exe`), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
		}
		const onWindows = new EmbeddedPostgres(dataDir, systemClock, { postgresBin: folder });
		await onWindows.start();
		const kill = vi.spyOn(process, "kill");
		const platform = setPlatform("win32");
		await onWindows.stop().finally(() => platform.mockRestore());
		const signals = kill.mock.calls.filter(([, signal]) => signal !== 0);
		const isRunning = fs.existsSync(path.join(location.cluster, "postmaster.pid"));
		await embedded.stop();
		fs.rmSync(dataDir, { recursive: true });
		expect({ signals, isRunning }).toEqual({ signals: [], isRunning: false });
	});

	it("takes over and removes the spill folder of a previous server, ignoring hidden files", async () => {
		const root = path.join(folder, "spill");
		fs.mkdirSync(path.join(root, "old/0"), { recursive: true });
		for (const file of ["old/0/segment", "old/.DS_Store", ".DS_Store"])
			fs.writeFileSync(path.join(root, file), "");
		setPlatform("win32");
		const spill = new SpillDirectory(root, "new", spillFiles, log);
		await spill.open(1);
		await spill.close();
		expect(fs.readdirSync(spill.shard(0))).toEqual(["segment"]);
		expect(fs.existsSync(path.join(root, "old"))).toBe(false);
	});

	it("names the missing runtime when PostgreSQL cannot load a DLL", () => {
		const [child, onEnd] = [new ChildProcess(), vi.fn()];
		whenEnded(child, onEnd);
		child.emit("close", 3_221_225_781, null);
		expect(onEnd).toHaveBeenCalledWith(expect.stringContaining("Visual C++"));
	});
});

describe.skipIf(process.platform === "win32")("emulated macOS", () => {
	it("claims a path at the first attempt after its owner was killed", async () => {
		setPlatform("darwin");
		vi.stubEnv("TMPDIR", folder);
		const release = await claimPath("spill");
		const [socket = ""] = fs.readdirSync(folder);
		await expect(claimPath("spill")).resolves.toBeUndefined();
		release?.();
		const crash = `net.createServer().listen("${socket}", () => process.kill(process.pid, "SIGKILL"))`;
		spawnSync(process.execPath, ["-e", crash]);
		expect(fs.existsSync(socket)).toBe(true);
		const claimed = await claimPath("spill");
		expect(claimed).toBeDefined();
		claimed?.();
	});

	it("ignores Finder's files in the blob store", async () => {
		fs.mkdirSync("ab");
		for (const file of [".DS_Store", "ab/.DS_Store"]) fs.writeFileSync(file, "");
		const blobs = new BlobFiles(folder);
		await blobs.open(0);
		expect(blobs.count).toBe(0);
	});
});

it("explains what to install on musl", async () => {
	vi.spyOn(process.report, "getReport").mockReturnValue({ header: {} });
	const { platformNode } = await import(repositoryFile("bin/platform-node.mjs"));
	const alpine = { platform: "linux", arch: "x64", execPath: "/usr/bin/node", report: process.report };
	expect(() => platformNode({ ...alpine, version: "v22.0.0" })).toThrow(/Alpine.*Install Node 26/);
	expect(platformNode({ ...alpine, version: "v26.0.0" })).toBe("/usr/bin/node");
	expect(() => installedNative("linux", "x64")).toThrow(/apk add postgresql18.*DATABASE_URL/);
});

it("passes arguments with spaces unchanged on Windows", async () => {
	const { run } = await import(repositoryFile("scripts/prepare.mjs"));
	const file = path.join(folder, "Program Files");
	setPlatform("win32");
	run(process.execPath, ["-e", "fs.writeFileSync(process.argv[1], '')", file]);
	expect(fs.existsSync(file)).toBe(true);
});

it("compiles resolved Windows paths into the package", async () => {
	const { isExternal } = await import(repositoryFile("scripts/is-external.mjs"));
	const ids = ["C:\\a\\b.ts", "/a/b.ts", "./b.ts", "@sensocto/client", "node:fs", "@fastify/static"];
	expect(ids.filter(isExternal)).toEqual(["node:fs", "@fastify/static"]);
});

it.each<[NodeJS.Platform, NodeJS.ProcessEnv, string[], string | undefined]>([
	["linux", { CHROMIUM: "/own" }, ["/usr/bin/chromium"], "/own"],
	["linux", { PATH: "/a:/b" }, ["/a/chromium", "/b/chromium-headless-shell"], "/b/chromium-headless-shell"],
	["linux", { CHROMIUM: "" }, [], undefined],
	["darwin", {}, [], "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome"],
	["darwin", { HOME: "/Users/a" }, [], "/Users/a/Applications/Chromium.app/Contents/MacOS/Chromium"],
	["win32", { PATH: "C:\\a;C:\\b" }, [], "C:\\b\\chromium.exe"],
	["win32", { "ProgramFiles(x86)": "C:\\P" }, [], "C:\\P\\Microsoft\\Edge\\Application\\msedge.exe"],
])("finds Chromium on %s with %o", (platform, env, others, expected) => {
	const exists = (file: string) => file === expected || others.includes(file);
	expect(findChromium({ env, exists, platform })).toBe(expected);
});
