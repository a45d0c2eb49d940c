import { isDeepStrictEqual } from "node:util";
import type pg from "pg";
import { to as copyTo } from "pg-copy-streams";
import { kyselyOn } from "../../infrastructure/database/kysely-on.ts";
import { appliedMigrations, installationSchema } from "../../infrastructure/database/migrate.ts";
import type { BackupEntry, DatabaseDescription, SequenceState, TableDescription } from "./backup-entry.ts";
import { announceBackup } from "./backup-lock.ts";
import { listTables, NO_TRANSACTION_TIMEOUT, quote, TRANSACTION_SETTINGS } from "./long-transaction.ts";

/** Tables whose rows describe running processes, or the files and transactions of this particular database. */
const TRANSIENT: readonly string[] = [
	"server_lease",
	"nodes",
	"claims",
	"row_changes",
	"partition_rewrites",
	"session_results",
	"kysely_migration_lock",
];

/** Number of 8 kB pages per COPY statement. */
const SLICE_PAGES = 128;
/** Number of hashes per query. */
const BATCH = 1_000;
const MAX_ATTEMPTS = 10;
const UNDEFINED_TABLE = "42P01";

/**
 * Reads a database as of one moment, in one transaction, while servers continue to write.
 *
 * 1. Tables are locked before the snapshot is taken, because dropping or rewriting a table also affects older snapshots.
 * 2. Default partitions are the exception. A server needs an exclusive lock on one to create a day's partition, and its
 *    history waits in the meantime. They are locked only for one slice at a time; the lock on the parent protects them.
 */
export class DatabaseSnapshot {
	readonly #client: pg.ClientBase;
	readonly #schema: string;
	readonly #tables: readonly TableDescription[];

	private constructor(client: pg.ClientBase, schema: string, tables: readonly TableDescription[]) {
		this.#client = client;
		this.#schema = schema;
		this.#tables = tables.filter(({ name }) => !TRANSIENT.includes(name));
	}

	/** Starts a transaction on `client`. The caller ends it. */
	static async take(client: pg.ClientBase): Promise<DatabaseSnapshot> {
		const schema = await installationSchema(kyselyOn(client));
		if (schema === undefined) throw new Error("The database has no Sensocto tables.");
		for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
			const tables = await listTables(client, schema);
			const locked = tables
				.filter(({ bound }) => bound !== "DEFAULT")
				.map(({ name }) => `only ${quote(name)}`);
			try {
				await client.query(`begin isolation level repeatable read read only; ${TRANSACTION_SETTINGS};
					set local search_path = ${quote(schema)}; lock table ${locked.join()} in access share mode`);
				await client.query(NO_TRANSACTION_TIMEOUT);
				await announceBackup(client);
				if (isDeepStrictEqual(await listTables(client, schema), tables))
					return new DatabaseSnapshot(client, schema, tables);
			} catch (error) {
				if ((error as pg.DatabaseError).code !== UNDEFINED_TABLE) throw error;
			}
			await client.query("rollback");
		}
		throw new Error("Tables are being created or dropped continuously. Try again later.");
	}

	async describe(): Promise<DatabaseDescription> {
		const { rows } = await this.#client.query<{ name: string }>(
			"select relname as name from pg_class where relnamespace = $1::regnamespace and relkind = 'S' order by 1",
			[quote(this.#schema)],
		);
		const sequences: SequenceState[] = [];
		// Sequences ignore the snapshot. Their current values are at least those that the snapshot's rows have used.
		for (const { name } of rows) {
			const state = await this.#client.query(
				`select last_value::text as value, is_called as "isCalled" from ${quote(name)}`,
			);
			sequences.push({ name, ...state.rows[0] });
		}
		return { migrations: await appliedMigrations(kyselyOn(this.#client)), tables: this.#tables, sequences };
	}

	/** Yields the hashes of the stored files. */
	async *blobs(): AsyncGenerator<string> {
		if (!this.#tables.some(({ name }) => name === "blobs")) return;
		for (let last: string | undefined = ""; last !== undefined;) {
			const { rows }: pg.QueryResult<{ hash: string }> = await this.#client.query(
				`select hash from blobs where hash > $1 order by hash limit ${BATCH}`,
				[last],
			);
			for (const { hash } of rows) yield hash;
			last = rows.at(-1)?.hash;
		}
	}

	*tables(): Generator<BackupEntry> {
		for (const table of this.#tables)
			if (!table.isPartitioned)
				yield { header: { kind: "table", name: table.name }, content: this.#rows(table) };
	}

	async *#rows({ columns, name }: TableDescription): AsyncGenerator<Buffer> {
		const client = this.#client;
		const { rows } = await client.query<{ pages: number; file: number }>(
			`select pg_relation_size(oid) / current_setting('block_size')::int as pages, relfilenode as file
			from pg_class where oid = $1::regclass`,
			[quote(name)],
		);
		const { file, pages } = rows[0]!;
		await client.query("savepoint slice");
		for (let page = 0; page < pages; page += SLICE_PAGES) {
			yield* client.query(
				copyTo(`copy (select ${columns.map(quote).join()} from only ${quote(name)}
					where ctid >= '(${page},0)' and ctid < '(${page + SLICE_PAGES},0)') to stdout`),
			);
			// Releases the lock on a default partition. The snapshot remains.
			await client.query("rollback to slice");
		}
		await client.query("release slice");
		// The earlier query of `pg_class` returned the table's file as of the snapshot; `pg_relation_filenode` returns the
		// current one. If they differ, the table was rewritten, which moves rows between slices.
		const now = await client.query("select pg_relation_filenode($1::regclass) as file", [quote(name)]);
		if (now.rows[0].file !== file)
			throw new Error(`${name} was rewritten during the backup, for example by VACUUM FULL. Try again.`);
	}
}
