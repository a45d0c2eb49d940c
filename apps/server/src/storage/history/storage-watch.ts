import { MINUTE_MS } from "@sensocto/protocol";
import type { StorageState } from "@sensocto/protocol/schemas";
import type { Clock, Scope, Worker } from "@sensocto/supervision";
import type { RepoReplicatorPool } from "./write/repo-replicator-pool.ts";

/** Samples normally reach the database within a second or two. */
const DELAYED_MS = 10_000;
/** How long a loss is reported as the current state. */
const LOSING_MS = 10 * MINUTE_MS;
const SAMPLE_MS = 5_000;

/** Reports whether accepted samples are reaching the database. */
export class StorageWatch implements Worker {
	readonly #pool: Pick<RepoReplicatorPool, "metrics" | "overflowed">;
	readonly #clock: Clock;
	#overflowed = 0;
	#lostAt = Number.NEGATIVE_INFINITY;

	constructor(pool: Pick<RepoReplicatorPool, "metrics" | "overflowed">, clock: Clock) {
		this.#pool = pool;
		this.#clock = clock;
	}

	start(scope: Scope): void {
		scope.every(SAMPLE_MS, () => this.#noteLoss());
	}

	get state(): StorageState {
		this.#noteLoss();
		if (this.#clock.monotonic() - this.#lostAt < LOSING_MS) return "losing";
		return this.#pool.metrics().oldestMs > DELAYED_MS ? "delayed" : "ok";
	}

	#noteLoss(): void {
		if (this.#pool.overflowed > this.#overflowed) this.#lostAt = this.#clock.monotonic();
		this.#overflowed = this.#pool.overflowed;
	}
}
