import type { Kysely } from "kysely";
import type pg from "pg";
import type { Schema } from "../schema.ts";
import type { ReadAccess, Replica } from "./replica.ts";
import { ROWS, type Subject, type WrittenPositions } from "./written-positions.ts";

/** A replica, and the log positions that it must reach before it can serve reads. */
export interface ReplicaAccess {
	readonly ref: { peek(): Replica | undefined };
	readonly written: WrittenPositions;
}

/**
 * Routes read-only queries to the replica if it has replayed all of this server's writes to the requested data,
 * otherwise to the primary.
 *
 * `work` may run twice, so it must have no side effects. Permission and ownership checks must read the primary
 * directly.
 */
export class Reads {
	readonly #primary: { get(): ReadAccess };
	readonly #replica: ReplicaAccess | undefined;
	/** Number of reads served by each server. */
	readonly counts = { replica: 0, primary: 0 };

	constructor(primary: { get(): ReadAccess }, replica?: ReplicaAccess) {
		this.#primary = primary;
		this.#replica = replica;
	}

	/**
	 * Reads the samples of one or more sensors, for at most 30 s. @throws SensoctoError `storage_unavailable`, or the error from `work`
	 */
	use<T>(work: (client: pg.PoolClient) => Promise<T>, sensorIds: string | readonly string[]): Promise<T> {
		return this.#read([sensorIds].flat(), (access) => access.use(work));
	}

	/** Reads rows with the query builder. @throws SensoctoError `storage_unavailable`, or the error from `work` */
	query<T>(work: (kysely: Kysely<Schema>) => Promise<T>): Promise<T> {
		return this.#read([ROWS], ({ kysely }) => work(kysely));
	}

	async #read<T>(subjects: readonly Subject[], work: (access: ReadAccess) => Promise<T>): Promise<T> {
		const { ref, written } = this.#replica ?? {};
		const found =
			written && (await ref?.peek()?.read(Math.max(...subjects.map((each) => written.of(each))), work));
		this.counts[found ? "replica" : "primary"] += 1;
		return found ? found.result : work(this.#primary.get());
	}
}
