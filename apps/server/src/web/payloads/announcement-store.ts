import type { Logger } from "pino";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import { PendingWrites } from "../../infrastructure/pending-writes.ts";
import type { Announcements } from "./announcements.ts";

const ROWS_PER_WRITE = 1_000;

/** Persists {@link Announcements}. */
export class AnnouncementStore {
	/** The ids of the rows that are not stored yet. */
	readonly unsaved: PendingWrites<string>;
	readonly #announcements: Announcements;
	readonly #database: DatabaseRef;

	constructor(announcements: Announcements, database: DatabaseRef, log: Logger) {
		this.#announcements = announcements;
		this.#database = database;
		this.unsaved = new PendingWrites({
			name: "Device announcements",
			log,
			batchSize: ROWS_PER_WRITE,
			write: (batch) => this.#write([...batch.keys()]),
		});
		announcements.onChanged = (id) => this.unsaved.mark(id);
	}

	/** Loads the rows with these ids, or all of them. */
	async load(ids?: readonly string[]): Promise<void> {
		const all = this.#database.get().kysely.selectFrom("announcements").selectAll();
		const query = ids === undefined ? all : all.where("id", "in", ids);
		await this.#announcements.load(() => query.execute(), new Set(this.unsaved.keys()), ids);
	}

	async #write(ids: readonly string[]): Promise<void> {
		const rows = ids.flatMap((id) => this.#announcements.row(id) ?? []);
		const { kysely } = this.#database.get();
		await kysely.transaction().execute(async (transaction) => {
			await transaction.deleteFrom("announcements").where("id", "in", ids).execute();
			if (rows.length > 0) await transaction.insertInto("announcements").values(rows).execute();
		});
	}
}
