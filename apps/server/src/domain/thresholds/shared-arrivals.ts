import type { Scope, Worker } from "@sensocto/supervision";
import type { Logger } from "pino";
import type { Peers } from "../../infrastructure/cluster/peers.ts";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import { PendingWrites } from "../../infrastructure/pending-writes.ts";
import type { LastRequest } from "../sensor-index/last-request.ts";
import type { Intervals } from "./usual-interval.ts";

const TOPIC = "thresholds.arrivals";

/** Interval at which a node of a cluster reads the table, in case it has missed a broadcast, in ms. */
const RELOAD_MS = 60_000;

/** When a threshold's signal has arrived. Times are server times in ms. */
export interface Arrivals {
	/** Grows with each change, on any node. */
	readonly version: number;
	/** Time of the last change that counts the downtime. Unlike `version`, it follows a clock that was set back. */
	readonly changedAt?: number;
	/** The last arrival if `hasArrived`, and otherwise the time from which one would have been noticed. */
	readonly silentSince: number;
	readonly hasArrived: boolean;
	/**
	 * The silence counts from this time if it is later than `silentSince`: because of downtime, or because the signal
	 * reports only changes and its sensor has sent something else.
	 */
	readonly countsFrom?: number;
	/** When the last usable value arrived, or watching began, plus the downtime since. */
	readonly knownAt: number;
	readonly intervals: Intervals;
	/** Null unless the device has sent by HTTP. */
	readonly request: LastRequest | null;
}

/** The arrivals of one threshold's signal. */
export interface ArrivalsRow {
	readonly threshold_id: string;
	readonly sensor_id: string;
	readonly arrivals: Arrivals;
}

/** The table `threshold_arrivals`. */
export interface ArrivalsTable {
	read(): Promise<readonly ArrivalsRow[]>;
	/** Skips the rows that are older than the stored ones, and those of deleted thresholds and purged sensors. */
	write(rows: readonly ArrivalsRow[]): Promise<void>;
}

/** Dependencies of {@link SharedArrivals}. */
export interface SharedArrivalsContext {
	readonly table: ArrivalsTable;
	readonly peers: Pick<Peers, "broadcast" | "linked" | "on">;
	readonly log: Logger;
}

/** Passes the arrivals of watched signals to the other nodes, and through the database to the next run. */
export class SharedArrivals implements Worker {
	readonly writes: PendingWrites<string, ArrivalsRow>;
	readonly #context: SharedArrivalsContext;
	readonly #rows = new Map<string, ArrivalsRow>();

	constructor(context: SharedArrivalsContext) {
		const { log, table } = context;
		this.#context = context;
		this.writes = new PendingWrites({
			name: "Arrivals of watched signals",
			log,
			write: (batch) => table.write([...batch.values()]),
		});
	}

	async start(scope: Scope): Promise<void> {
		const { peers } = this.#context;
		scope.defer(peers.on<ArrivalsRow>(TOPIC, (row) => this.#receive(row)));
		await this.#load();
		this.writes.start(scope);
		scope.every(RELOAD_MS, async () => {
			// The database layer logs an outage.
			if (peers.linked.length > 0) await this.#load().catch(() => {});
		});
	}

	stop(): Promise<void> {
		return this.writes.stop();
	}

	get(thresholdId: string, sensorId: string): Arrivals | undefined {
		const row = this.#rows.get(thresholdId);
		return row?.sensor_id === sensorId ? row.arrivals : undefined;
	}

	share(row: ArrivalsRow): void {
		if (!this.#merge(row)) return;
		this.#context.peers.broadcast(TOPIC, row);
		this.writes.mark(row.threshold_id, row);
	}

	/** Evicts a threshold that was deleted, or whose sensor was purged. The database deletes its row. */
	evict(thresholdId: string): void {
		this.#rows.delete(thresholdId);
		this.writes.delete(thresholdId);
	}

	async #load(): Promise<void> {
		for (const row of await this.#context.table.read()) this.#merge(row);
	}

	/** Stores a row too, because its node may stop before the database is back. */
	#receive(row: ArrivalsRow): void {
		if (this.#merge(row)) this.writes.mark(row.threshold_id, row);
	}

	/** Returns whether the row is newer than the known one. */
	#merge(row: ArrivalsRow): boolean {
		const known = this.get(row.threshold_id, row.sensor_id);
		if (known !== undefined && known.version >= row.arrivals.version) return false;
		this.#rows.set(row.threshold_id, row);
		return true;
	}
}

/** Returns the table in the database. */
export function arrivalsTable(database: DatabaseRef): ArrivalsTable {
	return {
		read: () => database.get().kysely.selectFrom("threshold_arrivals").selectAll().execute(),
		async write(rows) {
			await database.get().pool.query(
				`insert into threshold_arrivals as stored (threshold_id, sensor_id, arrivals)
				select given.* from jsonb_to_recordset($1) as given (threshold_id uuid, sensor_id text, arrivals jsonb)
				join thresholds on thresholds.id = given.threshold_id and thresholds.sensor_id = given.sensor_id
				order by given.threshold_id
				on conflict (threshold_id) do update set sensor_id = excluded.sensor_id, arrivals = excluded.arrivals
				where excluded.arrivals -> 'version' > stored.arrivals -> 'version'`,
				[JSON.stringify(rows)],
			);
		},
	};
}
