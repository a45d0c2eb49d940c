import { mkdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import path from "node:path";
import type { Logger } from "pino";
import { listOwnFiles } from "../own-files.ts";
import { syncDirectory } from "../sync-directory.ts";

/** Persistent storage of a queue's entries. No method rejects, because a full disk must not prevent a delivery. */
export interface MessageStore {
	load(): Promise<unknown[]>;
	/** Replaces an entry, or deletes it if `entry` is undefined. */
	save(id: string, entry: object | undefined): Promise<void>;
}

/** Stores each entry in a JSON file. */
export function messageFiles(directory: string, log: Logger): MessageStore {
	const save: MessageStore["save"] = async (id, entry) => {
		const file = path.join(directory, id);
		try {
			if (entry === undefined) return await rm(file, { force: true });
			await mkdir(directory, { recursive: true });
			await writeFile(`${file}.tmp`, JSON.stringify(entry), { mode: 0o600, flush: true });
			await rename(`${file}.tmp`, file);
			await syncDirectory(directory);
		} catch (error) {
			log.warn({ err: error, file }, "failed to update a queued message; a restart may lose or repeat it");
		}
	};
	const load = async (): Promise<unknown[]> => {
		const entries: unknown[] = [];
		const names = await listOwnFiles(directory).catch((error: unknown) => {
			log.warn({ err: error, directory }, "failed to list the queued messages; the next start sends them");
			return [];
		});
		for (const name of names) {
			try {
				if (name.endsWith(".tmp")) throw new Error("the write was interrupted");
				entries.push(JSON.parse(await readFile(path.join(directory, name), "utf8")));
			} catch (error) {
				log.warn({ err: error, file: name }, "removing an unreadable queued message");
				await save(name, undefined);
			}
		}
		return entries;
	};
	return { load, save };
}
