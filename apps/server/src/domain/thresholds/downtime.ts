import type { Clock } from "@sensocto/supervision";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";

/** A longer time between two checks shows a sleep, and a larger jump of the wall clock shows a step, in ms. */
export const INTERRUPTION_MS = 5_000;

/** Maximum number of remembered periods. */
const MAX_PERIODS = 100;

/** A range of server times in ms. */
export interface Period {
	readonly from: number;
	readonly to: number;
}

/**
 * Knows when the server could not receive: between its runs, and while its machine slept. A forward step of the clock
 * looks like a sleep, and counts as one.
 */
export class Downtime {
	readonly #clock: Pick<Clock, "monotonic" | "now">;
	#periods: Period[] = [];
	#resumedAt: number;
	/** The readings of both clocks at the last check. */
	#wallMs: number;
	#monotonicMs: number;

	constructor(clock: Pick<Clock, "monotonic" | "now">) {
		this.#clock = clock;
		this.#wallMs = clock.now();
		this.#monotonicMs = clock.monotonic();
		this.#resumedAt = this.#wallMs;
	}

	/** Server time at which this node started, or was last interrupted. */
	get resumedAt(): number {
		return this.#resumedAt;
	}

	/** Starts with the gaps between the runs of all nodes. The time before the first known run counts as one. */
	start(runs: readonly Period[]): void {
		this.#wallMs = this.#clock.now();
		this.#monotonicMs = this.#clock.monotonic();
		this.#resumedAt = this.#wallMs;
		this.#periods = [];
		const ownRun = { from: this.#wallMs, to: this.#wallMs };
		const earlierRuns = runs.filter(({ from }) => from < ownRun.from).sort((a, b) => a.from - b.from);
		let aliveUntil = 0;
		for (const { from, to } of [...earlierRuns, ownRun]) {
			if (from > aliveUntil) this.#periods.push({ from: aliveUntil, to: from });
			aliveUntil = Math.max(aliveUntil, to);
		}
	}

	/**
	 * Detects an interruption since the last check. Call it more often than {@link INTERRUPTION_MS}.
	 *
	 * @returns the ms to add to an earlier server time, so that its age leaves the interruption out. They are negative if
	 * the clock was set back.
	 */
	check(): number {
		const now = this.#clock.now();
		const monotonicMs = this.#clock.monotonic();
		const elapsedMs = monotonicMs - this.#monotonicMs;
		// The monotonic clock stops during a sleep on some systems, and runs on during a pause of the process.
		const receivingMs = elapsedMs > INTERRUPTION_MS ? 0 : elapsedMs;
		const lostMs = Math.round(now - this.#wallMs - receivingMs);
		this.#wallMs = now;
		this.#monotonicMs = monotonicMs;
		if (Math.abs(lostMs) <= INTERRUPTION_MS) return 0;

		this.#resumedAt = now;
		if (lostMs > 0) this.#periods = [...this.#periods, { from: now - lostMs, to: now }].slice(-MAX_PERIODS);
		else this.#periods = this.#periods.map(({ from, to }) => ({ from: from + lostMs, to: to + lostMs }));
		return lostMs;
	}

	/** Returns for how many ms the server could not receive after a server time. */
	since(at: number): number {
		return this.#periods.reduce((sum, { from, to }) => sum + Math.max(0, to - Math.max(from, at)), 0);
	}
}

/** Reads the latest runs of all nodes. */
export async function readRuns(database: DatabaseRef): Promise<Period[]> {
	const rows = await database
		.get()
		.kysely.selectFrom("server_runs")
		.select(["started_at", "alive_at"])
		.orderBy("alive_at", "desc")
		.limit(MAX_PERIODS)
		.execute();
	return rows.map((row) => ({ from: row.started_at.getTime(), to: row.alive_at.getTime() }));
}
