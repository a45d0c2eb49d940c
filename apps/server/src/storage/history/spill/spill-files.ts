import { statSync } from "node:fs";
import * as fs from "node:fs/promises";
import path from "node:path";
import { syncDirectory } from "../../../infrastructure/sync-directory.ts";

/** The calls a spill makes on the file system; tests give others to make it fail. */
export interface SpillFiles {
	/** Adds to the end of a file, made when it is missing, and returns when bytes and name are on the disk. */
	append(file: string, parts: readonly Buffer[]): Promise<void>;
	/** Puts a file in the place of another, whole or not at all. */
	replace(file: string, parts: readonly Buffer[]): Promise<void>;
	/** Cuts a file. */
	truncate(file: string, bytes: number): Promise<void>;
	/** Reads up to `length` bytes from `at`; fewer at the end. */
	read(file: string, at: number, length: number): Promise<Buffer>;
	size(file: string): Promise<number>;
	/** Removes a file; returns when the removal is on the disk. */
	remove(file: string): Promise<void>;
	/** Moves a file to a directory, made when it is missing; returns when that is on the disk. */
	move(file: string, directory: string, name: string): Promise<void>;
	/** Names in a directory, sorted; none when it is missing. */
	list(directory: string): Promise<string[]>;
	makeDirectory(directory: string): Promise<void>;
	removeDirectory(directory: string): Promise<void>;
}

/** Most buffers the system takes in one call. */
const VECTORS = 512;

/** The real file system. */
export const spillFiles: SpillFiles = {
	async append(file, parts) {
		const before = statSync(file, { throwIfNoEntry: false })?.size ?? 0;
		await write(file, "a", parts);
		if (before === 0) await syncDirectory(path.dirname(file));
	},
	async replace(file, parts) {
		await write(`${file}.new`, "w", parts);
		await fs.rename(`${file}.new`, file);
		await syncDirectory(path.dirname(file));
	},
	truncate: (file, bytes) => fs.truncate(file, bytes),
	async read(file, at, length) {
		const handle = await fs.open(file, "r");
		try {
			const bytes = Buffer.allocUnsafe(length);
			let filled = 0;
			while (filled < length) {
				const { bytesRead } = await handle.read(bytes, filled, length - filled, at + filled);
				if (bytesRead === 0) break;
				filled += bytesRead;
			}
			return bytes.subarray(0, filled);
		} finally {
			await handle.close();
		}
	},
	size: async (file) => (await fs.stat(file)).size,
	async remove(file) {
		await fs.rm(file, { force: true });
		await syncDirectory(path.dirname(file));
	},
	async move(file, directory, name) {
		await makeDirectory(directory);
		await fs.rename(file, path.join(directory, name));
		// The new name first: whatever a power cut leaves, the file has one.
		await syncDirectory(directory);
		await syncDirectory(path.dirname(file));
	},
	async list(directory) {
		try {
			// Finder leaves `.DS_Store` in the folders that it displays.
			return (await fs.readdir(directory)).filter((name) => !name.startsWith(".")).sort();
		} catch (error) {
			if ((error as NodeJS.ErrnoException).code === "ENOENT") return [];
			throw error;
		}
	},
	makeDirectory,
	removeDirectory: (directory) => fs.rm(directory, { recursive: true, force: true }),
};

/** Makes a directory with those above it; returns when their names are on the disk. */
async function makeDirectory(directory: string): Promise<void> {
	const first = await fs.mkdir(directory, { recursive: true });
	if (first === undefined) return;
	for (let made = path.resolve(directory); made.length >= first.length; made = path.dirname(made))
		await syncDirectory(path.dirname(made));
}

async function write(file: string, flags: "a" | "w", parts: readonly Buffer[]): Promise<void> {
	const handle = await fs.open(file, flags, 0o600);
	try {
		for (let from = 0; from < parts.length; from += VECTORS) {
			const some = parts.slice(from, from + VECTORS);
			const wanted = some.reduce((sum, part) => sum + part.length, 0);
			const { bytesWritten } = await handle.writev(some);
			if (bytesWritten !== wanted) await handle.appendFile(Buffer.concat(some).subarray(bytesWritten));
		}
		await handle.datasync();
	} finally {
		await handle.close();
	}
}
