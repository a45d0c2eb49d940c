import { createHash, randomUUID } from "node:crypto";
import { readFileSync, readlinkSync } from "node:fs";
import { hostname } from "node:os";
import { setTimeout as delay } from "node:timers/promises";
import type { Scope, Worker } from "@sensocto/supervision";
import { type Kysely, sql } from "kysely";
import type { Logger } from "pino";
import { GATE } from "../upgrades/gate.ts";
import { MIGRATIONS } from "./all-migrations.ts";
import type { DatabaseRef } from "./database.ts";
import type { Schema } from "./schema.ts";
import type { UpgradeGate } from "./upgrade-gate.ts";

/** A lease that is not renewed expires after this long, in s. */
const LEASE_S = 10;
/** A lease that ends later than this was left by a server that crashed while the clock was wrong. */
const MAX_AHEAD = sql`interval '10 min'`;
const RENEW_MS = 1_000;
const POLL_MS = 200;
const INCOMPATIBLE = Object.keys(MIGRATIONS).filter((name) => !MIGRATIONS[name]!.isCompatible);
/**
 * Nodes share the lease only if they have the same incompatible migrations. An older node that was frozen or cut off
 * during an upgrade therefore finds the lease taken, and exits. The second holder applies once the upgrade gate is open.
 */
const CLUSTER_HOLDERS = [INCOMPATIBLE, [...INCOMPATIBLE, GATE.migration]].map(holderOf);
/** A starting node of the previous release uses this holder until it has seen that its own gate is open. */
const PREVIOUS_HOLDER = holderOf(INCOMPATIBLE.filter((name) => name !== GATE.previous));
/** The tables in which running servers hold leases, and their expiry columns. */
const LEASES = { nodes: "alive_until", server_lease: "expires_at" } as const;

/** Thrown if another server is using the database. */
export class DatabaseInUseError extends Error {}

/** Dependencies of a {@link ServerLease}. */
export interface ServerLeaseOptions {
	readonly database: DatabaseRef;
	readonly log: Logger;
	/** How operators can identify this server. */
	readonly address: string;
	/** How long the start waits for another server to stop, in ms. */
	readonly waitMs: number;
	/** The nodes of a cluster hold the lease together. */
	readonly isCluster: boolean;
	readonly gate: Pick<UpgradeGate, "isOpen">;
	/** Called if another server has taken over. This one must stop writing immediately. */
	readonly onLost: (error: DatabaseInUseError) => void;
}

interface Holder {
	readonly holder: string;
	readonly address: string;
	readonly machine: string;
	readonly pid: number;
}

/**
 * Ensures that only one server or one cluster uses a database. Servers cache rooms and ownership, so two would overwrite each other's changes.
 *
 * The lease is a row, not an advisory lock, so it works behind a transaction pooler. Expiry uses the database's clock.
 */
export class ServerLease implements Worker {
	readonly #options: ServerLeaseOptions;
	readonly #ids: readonly string[];
	readonly #machine: string;
	#wasAcquired = false;
	#isStopping = false;
	#renewal: Promise<Holder | undefined> = Promise.resolve(undefined);

	constructor(options: ServerLeaseOptions) {
		this.#options = options;
		this.#ids = options.isCluster ? CLUSTER_HOLDERS : [randomUUID()];
		// A cluster node uses a random machine id, so that its crash does not let another server take the lease while the
		// other nodes are still running.
		this.#machine = options.isCluster ? randomUUID() : machineId();
	}

	/** @throws DatabaseInUseError if the other server does not stop in time */
	async start(scope: Scope): Promise<void> {
		if (!this.#wasAcquired) await this.#acquire(scope);
		this.#wasAcquired = true;
		this.#isStopping = false;
		const renew = async (): Promise<void> => {
			if (this.#isStopping) return;
			// A failed renewal is ignored, because no other server can take the lease while the database is down.
			this.#renewal = this.#take(null).catch(() => undefined);
			const other = await this.#renewal;
			if (scope.signal.aborted) return;
			if (other === undefined) scope.after(RENEW_MS, renew);
			else
				this.#options.onLost(
					new DatabaseInUseError(
						`Another Sensocto server (${other.address}) has taken over the database while this one could not reach it.`,
					),
				);
		};
		scope.after(RENEW_MS, renew);
	}

	async stop(): Promise<void> {
		// A renewal that ended after the release would take the lease again.
		this.#isStopping = true;
		await this.#renewal;
		// If the database is unavailable, the lease expires by itself.
		await sql`delete from server_lease where holder = any(${this.#ids}::uuid[])
			and (${!this.#options.isCluster} or not exists (select from nodes where alive_until > now()))`
			.execute(this.#options.database.get().kysely)
			.catch(() => {});
	}

	async #acquire({ clock, signal }: Scope): Promise<void> {
		const { log, waitMs } = this.#options;
		const deadline = clock.monotonic() + waitMs;
		let isReported = false;
		for (let other = await this.#take(null); other !== undefined;) {
			const isDead = this.#isDead(other);
			if (!isDead) {
				if (clock.monotonic() >= deadline)
					throw new DatabaseInUseError(
						`Another Sensocto server (${other.address}) is using this database. Stop it first, give this server a database of its own (DATA_DIR or DATABASE_URL), or run both as a cluster (NATS_URL).`,
					);
				if (!isReported)
					log.warn(
						{ other: other.address, waitMs },
						"another server is using this database; waiting for it to stop",
					);
				isReported = true;
				await delay(POLL_MS, undefined, { signal });
			}
			other = await this.#take(isDead ? other.holder : null);
		}
	}

	/** Acquires or renews the lease. If another server holds it, returns that server. */
	async #take(deadHolder: string | null): Promise<Holder | undefined> {
		const { address, database, gate, isCluster } = this.#options;
		const id = this.#ids.at(gate.isOpen ? -1 : 0);
		const replaceable = [...this.#ids, isCluster ? PREVIOUS_HOLDER : null, deadHolder];
		const { kysely } = database.get();
		for (;;) {
			const taken = await sql`
				insert into server_lease (holder, address, machine, pid, expires_at)
				values (${id}, ${address}, ${this.#machine}, ${process.pid}, clock_timestamp() + ${LEASE_S} * interval '1 s')
				on conflict (id) do update
					set (holder, address, machine, pid, expires_at) =
						(excluded.holder, excluded.address, excluded.machine, excluded.pid, excluded.expires_at)
					where server_lease.holder = any(${replaceable}::uuid[]) or server_lease.expires_at < clock_timestamp()
						or server_lease.expires_at > clock_timestamp() + ${MAX_AHEAD}
				returning id`.execute(kysely);
			if (taken.rows.length > 0) return undefined;
			const { rows } = await sql<Holder>`select holder, address, machine, pid from server_lease`.execute(
				kysely,
			);
			// If there is no row, the other server released the lease between the two statements, so try again.
			if (rows[0] !== undefined) return rows[0];
		}
	}

	/** A server that crashed on this machine can be replaced without waiting for its lease to expire. */
	#isDead({ machine, pid }: Holder): boolean {
		if (machine !== this.#machine) return false;
		try {
			process.kill(pid, 0);
			return false;
		} catch (error) {
			return (error as NodeJS.ErrnoException).code === "ESRCH";
		}
	}
}

/** Returns the address of a running server or node of the installation in `schema`, if there is one. */
export async function runningServer(kysely: Kysely<Schema>, schema: string): Promise<string | undefined> {
	for (const [table, expiry] of Object.entries(LEASES)) {
		const exists = sql`select from pg_tables where schemaname = ${schema} and tablename = ${table}`;
		if ((await exists.execute(kysely)).rows.length === 0) continue;
		const { rows } = await sql<{ address: string }>`
			select address from ${sql.id(schema, table)} where ${sql.id(expiry)} > clock_timestamp()`.execute(
			kysely,
		);
		if (rows[0] !== undefined) return rows[0].address;
	}
	return undefined;
}

function holderOf(migrations: readonly string[]): string {
	return createHash("sha256").update(migrations.toSorted().join()).digest("hex").slice(0, 32);
}

/** Identifies the scope in which process ids are comparable. Containers can share a host name, but not a PID namespace. */
function machineId(): string {
	try {
		return `${hostname()} ${readFileSync("/proc/sys/kernel/random/boot_id", "utf8").trim()} ${readlinkSync("/proc/self/ns/pid")}`;
	} catch {
		return hostname();
	}
}
