import { createWriteStream, existsSync } from "node:fs";
import { mkdir, mkdtemp, open, readdir, rename, rm, stat, writeFile } from "node:fs/promises";
import path from "node:path";
import { pipeline } from "node:stream/promises";
import { listOwnFiles } from "../../infrastructure/own-files.ts";
import { syncDirectory } from "../../infrastructure/sync-directory.ts";
import { unlessMissing } from "../../infrastructure/unless-missing.ts";
import type { BackupEntry } from "./backup-entry.ts";

/** The files and folders in `DATA_DIR` that contain state, apart from the database and the stored files. */
export const STATE: readonly string[] = [
	"secret",
	"iroh",
	"share",
	"spill",
	"documents",
	"alarm-queue",
	"room-files",
];

/**
 * Matches the alarm queue folder of any worker process but the first. The first worker adopts these queues, so a
 * restore merges them.
 */
const WORKER_QUEUE = /^alarm-queue-\d+(?=\/|$)/;
/** Name of a marker file that exists while the state files and the database may come from different backups. */
const MARKER = "restore-unfinished";
const STAGING_PREFIX = ".restore-";

/** Returns a message if an interrupted restore has left `DATA_DIR` unusable. */
export function unfinishedRestore(dataDir: string): string | undefined {
	return existsSync(path.join(dataDir, MARKER))
		? `A restore into ${dataDir} was interrupted. Run sensocto restore FILE --replace again.`
		: undefined;
}

/**
 * Keeps servers from starting until a restore has succeeded.
 * @returns a function that lifts this again, unless a restore has begun to replace the state files
 */
export async function markRestore(dataDir: string): Promise<() => Promise<void>> {
	const marker = path.join(dataDir, MARKER);
	if (existsSync(marker)) return async () => {};
	// `StagedState.install` empties the file.
	await writeFile(marker, "prepared", { flush: true });
	await syncDirectory(dataDir);
	return async () => {
		if ((await unlessMissing(stat(marker)))?.size) await rm(marker);
	};
}

/** Yields the state files. A running server may delete a file in the meantime, once it has stored or sent the content. */
export async function* readStateFiles(
	dataDir: string,
	names?: readonly string[],
): AsyncGenerator<BackupEntry> {
	for (const name of names ?? (await stateNames(dataDir))) {
		const file = path.join(dataDir, name);
		const stats = await unlessMissing(stat(file));
		if (stats?.isDirectory()) {
			const children = (await listOwnFiles(file)).filter((child) => child !== "lock");
			yield* readStateFiles(
				dataDir,
				children.map((child) => `${name}/${child}`),
			);
		} else if (stats?.isFile()) {
			await using handle = await unlessMissing(open(file));
			if (handle)
				yield {
					header: { kind: "state", path: name.replace(WORKER_QUEUE, "alarm-queue") },
					content: handle.createReadStream(),
				};
		}
	}
}

async function stateNames(dataDir: string): Promise<string[]> {
	const entries = (await unlessMissing(readdir(dataDir))) ?? [];
	return [...STATE, ...entries.filter((name) => WORKER_QUEUE.test(name))];
}

/** Collects restored state files in a temporary folder, and then replaces the current ones. */
export class StagedState {
	/** The temporary folder. */
	readonly folder: string;
	readonly #dataDir: string;

	private constructor(dataDir: string, folder: string) {
		this.#dataDir = dataDir;
		this.folder = folder;
	}

	/** Also removes the temporary folders of killed restores. */
	static async create(dataDir: string): Promise<StagedState> {
		await mkdir(dataDir, { recursive: true });
		for (const name of await readdir(dataDir))
			if (name.startsWith(STAGING_PREFIX))
				await rm(path.join(dataDir, name), { recursive: true, force: true });
		return new StagedState(dataDir, await mkdtemp(path.join(dataDir, STAGING_PREFIX)));
	}

	async add(name: string, content: BackupEntry["content"]): Promise<void> {
		const parts = name.split(/[/\\]/);
		if (!STATE.includes(parts[0]!) || parts.includes(".."))
			throw new Error(`The backup contains ${JSON.stringify(name)}, which this version cannot restore.`);
		const file = path.join(this.folder, ...parts);
		await mkdir(path.dirname(file), { recursive: true, mode: 0o700 });
		await pipeline(content, createWriteStream(file, { flags: "wx", mode: 0o600, flush: true }));
		for (let at = path.dirname(file); at !== this.folder; at = path.dirname(at)) await syncDirectory(at);
	}

	/** Replaces the state files, or none of them if it throws. No server starts until {@link finish} is called. */
	async install(): Promise<void> {
		const marker = path.join(this.#dataDir, MARKER);
		const wasUnfinished = existsSync(marker);
		const moved: [from: string, to: string][] = [];
		const move = async (from: string, to: string): Promise<void> => {
			if (!existsSync(from)) return;
			await rename(from, to);
			moved.unshift([from, to]);
		};
		try {
			await writeFile(marker, "", { flush: true });
			await syncDirectory(this.#dataDir);
			for (const name of await stateNames(this.#dataDir)) {
				await move(path.join(this.#dataDir, name), path.join(this.folder, `${name}.replaced`));
				await move(path.join(this.folder, name), path.join(this.#dataDir, name));
			}
			await syncDirectory(this.#dataDir);
		} catch (error) {
			for (const [from, to] of moved) await rename(to, from);
			if (!wasUnfinished) await rm(marker, { force: true });
			throw error;
		}
	}

	/** Records that the database matches the installed files. */
	async finish(): Promise<void> {
		await rm(path.join(this.#dataDir, MARKER));
		await syncDirectory(this.#dataDir);
	}

	/** Removes the temporary folder, with the replaced files. */
	async discard(): Promise<void> {
		await rm(this.folder, { recursive: true, force: true });
	}
}
