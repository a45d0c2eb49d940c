import type { Clock, Scope, Worker } from "@sensocto/supervision";
import type { DatabaseLogger, DatabaseRef } from "../../infrastructure/database/database.ts";
import { uuidV7 } from "../../infrastructure/database/uuid-v7.ts";
import { HISTORY } from "./history-limits.ts";

/** Dependencies of {@link ServerRuns}. */
export interface ServerRunsOptions {
	readonly database: DatabaseRef;
	readonly clock: Clock;
	readonly logger: DatabaseLogger;
}

/**
 * Records this server's uptime in the database, so that gaps between two runs can be attributed to downtime.
 *
 * It starts last and stops first, so a run covers the time in which devices can connect.
 * A heartbeat that fails because the database is down is not retried, since the next one supersedes it. After a crash,
 * the run ends at its last heartbeat, at most `HISTORY.heartbeatMs` too early.
 */
export class ServerRuns implements Worker {
	readonly #options: ServerRunsOptions;
	readonly #id: string;
	readonly #startedAt: number;

	constructor(options: ServerRunsOptions) {
		this.#options = options;
		this.#startedAt = options.clock.now();
		this.#id = uuidV7(this.#startedAt);
	}

	start(scope: Scope): void {
		const next = async () => {
			await this.#heartbeat();
			if (!scope.signal.aborted) scope.after(HISTORY.heartbeatMs, next);
		};
		scope.after(0, next);
	}

	/** Writes the final heartbeat, which ends the run. */
	async stop(): Promise<void> {
		await this.#heartbeat();
	}

	async #heartbeat(): Promise<void> {
		const { clock, database, logger } = this.#options;
		try {
			await database.get().pool.query(
				`insert into server_runs (id, started_at, alive_at) values ($1, $2::timestamptz, $3::timestamptz)
				on conflict (id) do update set alive_at = greatest(server_runs.alive_at, excluded.alive_at)`,
				[this.#id, new Date(this.#startedAt).toISOString(), new Date(clock.now()).toISOString()],
			);
		} catch (error) {
			logger.warn({ error: (error as Error).message }, "failed to store the server heartbeat");
		}
	}
}
