import { isDeepStrictEqual } from "node:util";
import type pg from "pg";
import { to as copyTo } from "pg-copy-streams";
import { MIGRATIONS } from "../../infrastructure/database/all-migrations.ts";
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
	// A restore must not send a command again that has ended since the backup.
	"commands",
	"kysely_migration_lock",
];

/** Tables that are copied in binary format. As text, each bit of a packed sample would be a character to parse. */
const BINARY: readonly (string | null)[] = ["sensor_attribute_chunks", "sensor_attribute_rollups"];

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

	/** Yields the rows of all tables. The caller must read an entry's content before it requests the next one. */
	async *tables(): AsyncGenerator<BackupEntry> {
		const applied = new Set((await appliedMigrations(kyselyOn(this.#client))).map(({ name }) => name));
		// An earlier version, which may read only text, must be able to restore a database that has not been upgraded.
		const isCurrent = Object.keys(MIGRATIONS).every((name) => applied.has(name));
		for (const table of this.#tables) {
			if (table.isPartitioned) continue;
			const header = { kind: "table", name: table.name } as const;
			if (isCurrent && BINARY.includes(table.parent))
				for await (const statement of this.#slices(table))
					yield {
						header: { ...header, isBinary: true },
						content: this.#copy([`${statement} (format binary)`]),
					};
			else yield { header, content: this.#copy(this.#slices(table)) };
		}
	}

	async *#copy(statements: AsyncIterable<string> | Iterable<string>): AsyncGenerator<Buffer> {
		for await (const statement of statements) yield* this.#client.query(copyTo(statement));
	}

	/** Yields the COPY statements for a table. Each must have finished before the next one is requested. */
	async *#slices({ columns, name }: TableDescription): AsyncGenerator<string> {
		const client = this.#client;
		const { rows } = await client.query<{ pages: number; file: number }>(
			`select pg_relation_size(oid) / current_setting('block_size')::int as pages, relfilenode as file
			from pg_class where oid = $1::regclass`,
			[quote(name)],
		);
		const { file, pages } = rows[0]!;
		await client.query("savepoint slice");
		for (let page = 0; page < pages; page += SLICE_PAGES) {
			yield `copy (select ${columns.map(quote).join()} from only ${quote(name)}
				where ctid >= '(${page},0)' and ctid < '(${page + SLICE_PAGES},0)') to stdout`;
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
