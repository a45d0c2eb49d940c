import { readFile, rename, rm, writeFile } from "node:fs/promises";
import path from "node:path";
import { MINUTE_MS } from "@sensocto/protocol";
import type { ReportedChange } from "@sensocto/protocol/schemas";
import type { Scope, Worker } from "@sensocto/supervision";
import { coalesce } from "../coalesce.ts";
import type { DatabaseRef } from "../database/database.ts";
import { readUpgradeReport } from "./read-report.ts";

const FILE = "upgrade-report.json";

/**
 * The list of what upgrades have changed on this server.
 *
 * It keeps a copy of the first page in `DATA_DIR`, which commands read without a token and without the database. The
 * copy follows the database within a minute, so it also loses the entries of erased sensors.
 */
export class UpgradeReport implements Worker {
	readonly #database: DatabaseRef;
	readonly #file: string;
	#published: string | undefined;

	constructor(database: DatabaseRef, dataDir: string) {
		this.#database = database;
		this.#file = path.join(dataDir, FILE);
	}

	async start(scope: Scope): Promise<void> {
		await this.#publish();
		scope.every(MINUTE_MS, this.#publish);
	}

	stop(): Promise<void> {
		return this.#published === "[]" ? Promise.resolve() : this.#publish();
	}

	/** See {@link readUpgradeReport}. */
	read(offset?: number): Promise<ReportedChange[]> {
		return readUpgradeReport(this.#database.get().pool, offset);
	}

	/** Removes the entries of a change that an admin has dealt with. */
	async markDone(kind: string): Promise<void> {
		await this.#database.get().kysely.deleteFrom("upgrade_report").where("kind", "=", kind).execute();
		await this.#publish();
	}

	/** During a database outage or on a full disk, the copy stays as it is. The checks report both. */
	readonly #publish = coalesce(() => this.#write().catch(() => {}));

	async #write(): Promise<void> {
		const text = JSON.stringify(await this.read());
		if (text === this.#published) return;
		const partial = `${this.#file}.${process.pid}`;
		if (text === "[]") await rm(this.#file, { force: true });
		else await writeFile(partial, text, { mode: 0o600 }).then(() => rename(partial, this.#file));
		this.#published = text;
	}
}

/** Returns the report that the server of `dataDir` has written last. */
export async function publishedReport(dataDir: string): Promise<ReportedChange[]> {
	try {
		return JSON.parse(await readFile(path.join(dataDir, FILE), "utf8"));
	} catch {
		// The file is missing, or a power cut has left it empty.
		return [];
	}
}
