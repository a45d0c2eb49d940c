import { pipeline } from "node:stream/promises";
import type pg from "pg";
import { from as copyFrom } from "pg-copy-streams";
import { MIGRATIONS } from "../../infrastructure/database/all-migrations.ts";
import { APPLICATION, applicationName } from "../../infrastructure/database/create-pool.ts";
import { kyselyOn } from "../../infrastructure/database/kysely-on.ts";
import {
	applyMigrations,
	installationSchema,
	lockMigrations,
} from "../../infrastructure/database/migrate.ts";
import { runningServer } from "../../infrastructure/database/server-lease.ts";
import type { BackupEntry, DatabaseDescription, TableDescription, TableHeader } from "./backup-entry.ts";
import { listTables, NO_TRANSACTION_TIMEOUT, quote, TRANSACTION_SETTINGS } from "./long-transaction.ts";

/** Validates a partition bound from the backup, because the bound is inserted into an SQL statement. */
const BOUND = /^(DEFAULT|FOR VALUES [\w '(),:.+-]+)$/;

/** The table that the migrator of the first releases created. */
const OBSOLETE = "kysely_migration_lock";

/** A table, view, sequence, function or type. */
interface SchemaObject {
	readonly type: string;
	/** Qualified and quoted. */
	readonly identity: string;
}

/**
 * Replaces a database's content in one transaction, without superuser rights.
 *
 * The schema is not part of a backup. It is rebuilt from the migrations that the backup lists, and the remaining
 * migrations run after the rows are loaded, as in an upgrade.
 */
export class DatabaseRestore {
	/** Whether the database already has Sensocto's tables. */
	readonly hasInstallation: boolean;
	readonly #client: pg.ClientBase;
	readonly #schema: string;
	/** The tables to load. */
	readonly #tables = new Map<string, TableDescription>();
	/** Statements that re-enable foreign keys and triggers. */
	#afterLoad: string[] = [];
	#dropped: readonly SchemaObject[] = [];

	private constructor(client: pg.ClientBase, schema: string, hasInstallation: boolean) {
		this.#client = client;
		this.#schema = schema;
		this.hasInstallation = hasInstallation;
	}

	/** Starts a transaction on `client`. The caller ends it. Servers that start in the meantime wait for it. */
	static async begin(client: pg.ClientBase): Promise<DatabaseRestore> {
		await client.query(
			`begin isolation level read committed; ${TRANSACTION_SETTINGS}; ${NO_TRANSACTION_TIMEOUT}`,
		);
		const current = await lockMigrations(kyselyOn(client));
		const existing = await installationSchema(kyselyOn(client));
		await client.query(
			`set local search_path = ${quote(existing ?? current)}; set local lock_timeout = '10s'`,
		);
		return new DatabaseRestore(client, existing ?? current, existing !== undefined);
	}

	/** Returns the address or process of a server that uses the database. */
	async user(isEmbedded: boolean): Promise<string | undefined> {
		const client = this.#client;
		const address = this.hasInstallation ? await runningServer(kyselyOn(client), this.#schema) : undefined;
		if (address !== undefined) return address;
		// The earliest releases hold no lease, so look for their connections instead. Skip this for an external database,
		// where a pooler's idle connections can still have the name of a server that has stopped.
		if (!isEmbedded) return undefined;
		const { rows } = await client.query(
			`select 'process ' || substr(application_name, length($1) + 1) as name from pg_stat_activity
			where starts_with(application_name, $1) and application_name <> $2 and datname = current_database()`,
			[APPLICATION, applicationName()],
		);
		return rows[0]?.name;
	}

	/** Replaces the schema with the empty schema of a backup. Returns the backup's tables that no migration creates. */
	async prepare({ migrations, sequences, tables }: DatabaseDescription): Promise<string[]> {
		const client = this.#client;
		if (this.hasInstallation) await this.#dropAll();
		const others = await this.#tableNames();
		await applyMigrations(
			kyselyOn(client),
			Object.fromEntries(migrations.map(({ name }) => [name, MIGRATIONS[name]!])),
		);
		const own = new Set([...(await this.#tableNames())].filter((name) => !others.has(name)));
		await client.query(`truncate ${[...own].map(quote).join()}`);
		for (const table of tables) {
			const { bound, name, parent } = table;
			if (!own.has(name) && parent !== null && own.has(parent)) {
				if (!BOUND.test(bound ?? "")) throw new Error(`The partition ${name} has an unsupported bound.`);
				await client.query(`create table ${quote(name)} partition of ${quote(parent)} ${bound}`);
				own.add(name);
			}
			if (own.has(name)) this.#tables.set(name, table);
		}
		await this.#suspendChecks([...own]);
		// `setval` is not rolled back, so it must only affect sequences that this transaction has created.
		for (const { isCalled, name, value } of sequences)
			await client.query(
				`select setval(oid, $2, $3) from pg_class
				where oid = to_regclass($1) and xmin = pg_current_xact_id()::xid`,
				[quote(name), value, isCalled],
			);
		return tables.map(({ name }) => name).filter((name) => !own.has(name));
	}

	/** Loads rows of a table, unless {@link prepare} has reported the table as unknown. */
	async load({ isBinary, name }: TableHeader, content: BackupEntry["content"]): Promise<void> {
		const table = this.#tables.get(name);
		if (table === undefined) return;
		const statement = `copy ${quote(name)} (${table.columns.map(quote).join()}) from stdin (format ${isBinary ? "binary" : "text"})`;
		await pipeline(content, this.#client.query(copyFrom(statement)));
	}

	/**
	 * Checks the foreign keys and applies the migrations that the backup lacks.
	 * @returns these migrations, and the dropped objects that this version has not recreated
	 */
	async complete(): Promise<{ migrations: string[]; unknown: string[] }> {
		const client = this.#client;
		for (const statement of this.#afterLoad) await client.query(statement);
		// Analyze first, because a newer migration may drop one of these tables.
		const roots = [...this.#tables.values()].filter(({ parent }) => parent === null);
		// A tenth of the usual sample suffices until autovacuum has analysed the tables.
		await client.query(
			`set local default_statistics_target = 10; analyze ${roots.map(({ name }) => quote(name)).join()}`,
		);
		const migrations = await applyMigrations(kyselyOn(client), MIGRATIONS);
		const present = new Set((await this.#objects()).map(({ identity }) => identity));
		const unknown = this.#dropped
			.map(({ identity }) => identity)
			.filter((identity) => !present.has(identity) && !identity.endsWith(`.${OBSOLETE}`));
		return { migrations, unknown };
	}

	/**
	 * Suspends foreign keys and triggers, because rows are loaded in any order and already reflect the triggers' effects.
	 */
	async #suspendChecks(tables: readonly string[]): Promise<void> {
		const { rows } = await this.#client.query<{ suspend: string; resume: string }>(
			`select format('alter table %s drop constraint %I', conrelid::regclass, conname) as suspend,
				format('alter table %s add constraint %I %s', conrelid::regclass, conname, pg_get_constraintdef(oid)) as resume
			from pg_constraint where conrelid = any($1::regclass[]) and contype = 'f' and conparentid = 0
			union all
			select format('alter table %s disable trigger %I', tgrelid::regclass, tgname),
				format('alter table %s enable trigger %I', tgrelid::regclass, tgname)
			from pg_trigger where tgrelid = any($1::regclass[]) and not tgisinternal and tgenabled = 'O'`,
			[tables.map(quote)],
		);
		for (const { suspend } of rows) await this.#client.query(suspend);
		this.#afterLoad = rows.map(({ resume }) => resume);
	}

	/**
	 * Drops all objects of the schema. CASCADE is not used, so that a dependent object in another schema causes an error
	 * instead of being dropped.
	 */
	async #dropAll(): Promise<void> {
		this.#dropped = await this.#objects();
		for (const type of ["materialized view", "view", "table", "sequence", "function", "procedure", "type"]) {
			const names = this.#dropped.filter((object) => object.type === type).map(({ identity }) => identity);
			if (names.length > 0) await this.#client.query(`drop ${type} ${names.join()}`);
		}
	}

	/** Lists the schema's objects, except partitions and those that belong to another object or to an extension. */
	async #objects(): Promise<SchemaObject[]> {
		const { rows } = await this.#client.query<SchemaObject>(
			`select type, identity from pg_depend d, pg_identify_object(d.classid, d.objid, 0)
			where d.refclassid = 'pg_namespace'::regclass and d.refobjid = $1::regnamespace
				and d.classid in ('pg_class'::regclass, 'pg_proc'::regclass, 'pg_type'::regclass)
				and not exists (select from pg_depend o
					where (o.classid, o.objid, o.objsubid) = (d.classid, d.objid, 0) and o.deptype in ('a', 'i', 'e')
						and (o.refclassid, o.refobjid) <> (d.classid, d.objid))
			order by identity`,
			[quote(this.#schema)],
		);
		return rows;
	}

	async #tableNames(): Promise<Set<string>> {
		return new Set((await listTables(this.#client, this.#schema)).map(({ name }) => name));
	}
}
