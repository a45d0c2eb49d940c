import { randomBytes } from "node:crypto";
import type pg from "pg";
import { batched } from "../batched.ts";
import { APPLICATION } from "../database/create-pool.ts";
import type { DatabaseRef } from "../database/database.ts";

/** A node's claims are valid for this long after its last renewal, in s. */
export const LEASE_S = 5;
/**
 * Query timeout in ms, so that an unresponsive connection cannot delay the next renewal until the lease has expired.
 */
const QUERY_MS = 3_000;
/** A transaction of a dead node has been idle for longer than this when the node's lease expires, in s. */
const ABANDONED_S = 3;

/** A node as the database lists it. */
export interface NodeRow {
	readonly id: string;
	readonly version: string;
	/** Host name and port, for operators. */
	readonly address: string;
	/** Derived from `SECRET_KEY_BASE`, to detect nodes that disagree about it. */
	readonly fingerprint: string;
	readonly started_at: Date;
	readonly is_expired: boolean;
}

/** The node that holds a claim. */
export interface Holder {
	readonly node: string;
	readonly epoch: number;
}

/**
 * The tables `nodes` and `claims`. Each operation is a plain statement that uses the database's clock, so it works behind
 * a transaction pooler. They bypass the circuit breaker, so that leases are renewed as soon as the database is back.
 */
export class NodeRows {
	readonly #database: DatabaseRef;
	readonly #gate: string;

	/** @param gate the newest upgrade gate that this node allows to open */
	constructor(database: DatabaseRef, gate = "") {
		this.#database = database;
		this.#gate = gate;
	}

	async register({
		address,
		fingerprint,
		id,
		version,
	}: Omit<NodeRow, "is_expired" | "started_at">): Promise<void> {
		await this.#query(
			`insert into nodes (id, version, address, fingerprint, gate, alive_until)
			values ($1, $2, $3, $4, $5, now() + ${LEASE_S} * interval '1 s')`,
			[id, version, address, fingerprint, this.#gate],
		);
	}

	/** Renews a lease and returns all nodes. If the node is missing, the others have declared it dead. */
	renew(id: string): Promise<NodeRow[]> {
		return this.#query(
			`with renewed as (update nodes set alive_until = now() + ${LEASE_S} * interval '1 s' where id = $1 returning id)
			select id, version, address, fingerprint, started_at, alive_until < now() and id <> $1 as is_expired
			from nodes where id <> $1 or exists (select from renewed) order by started_at`,
			[id],
		);
	}

	/** Deletes the given nodes and their claims if their lease has expired. Returns the ids of the deleted nodes. */
	async removeExpired(ids: readonly string[]): Promise<string[]> {
		// A hosted database may not allow the role to end its own sessions.
		await this.#endAbandonedTransactions(ids).catch(() => {});
		const rows = await this.#query<{ id: string }>(
			"delete from nodes where id = any($1) and alive_until < now() returning id",
			[ids],
		);
		return rows.map(({ id }) => id);
	}

	/**
	 * A node that freezes or loses its network leaves its transactions open, and their locks would block its removal.
	 * Connections do not identify their node, so this ends every stalled transaction that has locked rows or tables.
	 */
	async #endAbandonedTransactions(ids: readonly string[]): Promise<void> {
		await this.#query(
			`select pg_terminate_backend(pid) from pg_stat_activity
			where datname = current_database() and usename = session_user and starts_with(application_name, $2)
				and state = 'idle in transaction' and state_change < now() - ${ABANDONED_S} * interval '1 s'
				and exists (select from nodes where id = any($1) and alive_until < now())
				and pid in (
					select pid from pg_locks join pg_class on pg_class.oid = relation
					where mode <> 'AccessShareLock' and relnamespace = (select relnamespace from pg_class where oid = 'nodes'::regclass))`,
			[ids, APPLICATION],
		);
	}

	async unregister(id: string): Promise<void> {
		await this.#query("delete from nodes where id = $1", [id]);
	}

	/** Claims a name for a node unless another node has it. Returns the holder; undefined if it has just been released. */
	claim(name: string, node: string): Promise<Holder | undefined> {
		// The space is a safe separator, because node ids contain no spaces.
		return this.#claimAll(`${node} ${name}`);
	}

	async release(epoch: number): Promise<void> {
		await this.#releaseAll(epoch);
	}

	/** Returns a value that all nodes share. The first node to ask for it provides it. */
	async shared(name: string, initial = randomBytes(16).toString("hex")): Promise<string> {
		const [row] = await this.#query<{ value: string }>(
			`insert into cluster_values (name, value) values ($1, $2)
			on conflict (name) do update set value = cluster_values.value returning value`,
			[name, initial],
		);
		return row!.value;
	}

	/** Rows are locked in the order of their names, so that two nodes cannot deadlock. */
	readonly #claimAll = batched(async (requests: string[]) => {
		const rows = await this.#query<Holder & { request: string }>(
			`with asked as (
				select request, substr(request, strpos(request, ' ') + 1) as name, split_part(request, ' ', 1) as node
				from unnest($1::text[]) as request
			), claimed as (
				insert into claims (name, node) select distinct on (name) name, node from asked order by name
				on conflict (name) do update set epoch = nextval('claim_epochs') where claims.node = excluded.node
				returning name, node, epoch
			)
			select request, claimed.node, epoch from asked join claimed using (name)
			union all select request, claims.node, epoch from asked join claims using (name)
			where claims.node <> asked.node and name not in (select name from claimed)`,
			[requests],
		);
		return new Map(rows.map(({ request, ...holder }) => [request, holder]));
	});

	readonly #releaseAll = batched(async (epochs: number[]) => {
		await this.#query(
			"delete from claims where name in (select name from claims where epoch = any($1) order by name for update)",
			[epochs],
		);
		return new Map<number, never>();
	});

	async #query<Row extends pg.QueryResultRow>(text: string, values: unknown[]): Promise<Row[]> {
		const query = { text, values, query_timeout: QUERY_MS } as pg.QueryConfig;
		return (await this.#database.get().pool.query<Row>(query)).rows;
	}
}
