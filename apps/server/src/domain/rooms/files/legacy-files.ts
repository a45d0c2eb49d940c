import { createReadStream } from "node:fs";
import { readdir, rm, rmdir, stat } from "node:fs/promises";
import path from "node:path";
import type { Logger } from "pino";
import { SingleFlight } from "../../../infrastructure/single-flight.ts";

/** Dependencies of {@link LegacyFiles}. */
export interface LegacyFilesOptions {
	/** Contains one folder per room. */
	readonly folder: string;
	readonly log: Pick<Logger, "info" | "warn">;
	/** Returns the ids of all rooms, including deleted ones that can be restored. */
	readonly rooms: () => Promise<ReadonlySet<string>>;
	/** Stores a file and adds a reference to it from the room. */
	readonly store: (roomId: string, file: string, body: AsyncIterable<Buffer>) => Promise<unknown>;
}

/** Migrates room files from the per-room folders of earlier versions into the blob store. */
export class LegacyFiles {
	readonly #options: LegacyFilesOptions;
	readonly #moving = new SingleFlight<string, boolean>();

	constructor(options: LegacyFilesOptions) {
		this.#options = options;
	}

	/** Migrates all files, and deletes incomplete uploads and the files of rooms that no longer exist. */
	async moveAll(): Promise<void> {
		const { folder, log } = this.#options;
		const found = await readdir(folder).catch(() => []);
		if (found.length === 0) return;
		const rooms = await this.#options.rooms();
		let moved = 0;
		for (const room of found) {
			const own = path.join(folder, room);
			if (!rooms.has(room)) {
				await rm(own, { recursive: true, force: true });
				continue;
			}
			for (const file of await readdir(own)) {
				if (file.endsWith(".part")) await rm(path.join(own, file), { force: true });
				else if (await this.move(room, file)) moved += 1;
			}
			// Another server may have removed the folder already, or may still use it.
			await rmdir(own).catch(() => {});
		}
		await rmdir(folder).catch(() => {});
		log.info({ files: moved }, "moved room files into the blob store");
	}

	/** Migrates one file. @returns false if the file does not exist */
	move(roomId: string, file: string): Promise<boolean> {
		const place = path.join(this.#options.folder, roomId, file);
		return this.#moving.run(place, () => this.#move(roomId, file, place));
	}

	async #move(roomId: string, file: string, place: string): Promise<boolean> {
		if ((await stat(place).catch(() => undefined)) === undefined) return false;
		await this.#options.store(roomId, file, createReadStream(place));
		await rm(place, { force: true });
		return true;
	}
}
