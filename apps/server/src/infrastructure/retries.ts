import {
	type Backoff,
	backoffMs,
	type DashboardMetric,
	HOUR_MS,
	MINUTE_MS,
	SensoctoError,
} from "@sensocto/protocol";
import type { Release, Scope, Worker } from "@sensocto/supervision";
import type { Logger } from "pino";
import { isOutage } from "./database/is-outage.ts";
import { messageOf } from "./message-of.ts";
import { withTimeout } from "./or-aborted.ts";
import type { ReportsPendingWrites } from "./pending-writes.ts";

/** Maximum number of steps that wait for a retry. Clients can cause steps throughout an outage. */
export const MAX_FAILED_STEPS = 10_000;

/** Maximum number of concurrent retries. Each may hold a connection of the pool that requests need. */
export const MAX_RUNNING_RETRIES = 4;

/** The backoff of a step that is expensive and not urgent. */
export const SLOW_BACKOFF: Backoff = { firstMs: MINUTE_MS, maxMs: HOUR_MS };

const DEFAULT_BACKOFF: Backoff = { firstMs: 500, maxMs: 2_000 };

/** Pause between two rounds of retries, in ms. */
const ROUND_MS = 500;

/** Time for which a round waits for one step before it starts the next, in ms. */
const PATIENCE_MS = 1_000;

/** Options of {@link Retries.run}. */
export interface StepOptions {
	/** Delays between the attempts. Default: from 0.5 s up to 2 s. */
	readonly backoff?: Backoff | undefined;
	/** Drops the step, for example when its worker stops. */
	readonly signal?: AbortSignal | undefined;
}

interface Step extends StepOptions {
	readonly work: () => Promise<unknown>;
}

/** A step that waits for its retry. */
interface Failure {
	step: Step;
	message: string;
	retries: number;
	/** Monotonic time of the next attempt, in ms. */
	dueAt: number;
}

/**
 * Runs background steps, and repeats each until it succeeds.
 *
 * 1. A step must be idempotent. It should read the current state when it runs, because that may be much later.
 * 2. A later step with the same name replaces one that waits for its retry, and never overlaps that retry.
 * 3. Steps with different names have no order. One that hangs occupies one of {@link MAX_RUNNING_RETRIES} places.
 * 4. During a database outage, each round tries only one step.
 * 5. A refusal with a 4xx status, such as `room_not_found`, is final. It is logged, and not repeated.
 */
export class Retries implements Worker, ReportsPendingWrites {
	readonly #log: Pick<Logger, "warn">;
	/** By name, in the order of the last attempts. */
	readonly #failed = new Map<string, Failure>();
	readonly #running = new Set<Failure>();
	#scope: Scope | undefined;
	#cancelRound: Release | undefined;

	constructor(log: Pick<Logger, "warn">) {
		this.#log = log;
	}

	start(scope: Scope): void {
		this.#scope = scope;
		this.#cancelRound = undefined;
		this.#schedule();
	}

	/** Makes no last attempt, because the workers that the steps use have stopped already. */
	stop(): void {
		this.#dropAborted();
		const steps = [...this.#failed.keys()];
		if (steps.length > 0) this.#log.warn({ steps }, "stopped with background steps that have not succeeded");
	}

	/**
	 * Runs a step now, unless one of that name waits for its retry. Resolves after that attempt, and never rejects.
	 * @param name describes the step and its subject, e.g. "load the tickets of room 12"
	 */
	async run(name: string, work: () => Promise<unknown>, options: StepOptions = {}): Promise<void> {
		const step = { work, backoff: options.backoff, signal: options.signal };
		if (step.signal?.aborted || this.#replaceWaiting(name, step)) return;
		try {
			await this.#attempt(name, step);
		} catch (error) {
			// A concurrent attempt may have failed first.
			if (this.#replaceWaiting(name, step)) return;
			const isFull = this.#failed.size >= MAX_FAILED_STEPS;
			const consequence = isFull ? "too many others wait for a retry" : "retrying";
			this.#log.warn({ err: error, step: name }, `a background step failed; ${consequence}`);
			if (isFull) return;
			this.#failed.set(name, { step, message: messageOf(error), retries: 0, dueAt: this.#dueAt(step, 0) });
			this.#schedule();
		}
	}

	view(): DashboardMetric {
		const metric = { name: "Steps to retry", value: this.#failed.size };
		const [oldest] = this.#failed;
		if (oldest === undefined) return metric;
		const [name, { message }] = oldest;
		return { ...metric, warning: `${name}: ${message}` };
	}

	/** Returns false if no step of that name waits. */
	#replaceWaiting(name: string, step: Step): boolean {
		const failure = this.#failed.get(name);
		if (failure === undefined || failure.step.signal?.aborted) return false;
		failure.step = step;
		return true;
	}

	/** The timer runs only while steps wait, so that an idle server does not wake up. */
	#schedule(): void {
		const scope = this.#scope;
		if (scope === undefined || this.#failed.size === 0) return;
		this.#cancelRound ??= scope.after(ROUND_MS, async () => {
			await this.#round(scope);
			this.#cancelRound = undefined;
			this.#schedule();
		});
	}

	async #round({ clock, signal }: Scope): Promise<void> {
		this.#dropAborted();
		for (const [name, failure] of [...this.#failed]) {
			if (signal.aborted || this.#running.size >= MAX_RUNNING_RETRIES) return;
			if (this.#running.has(failure) || failure.dueAt > clock.monotonic()) continue;
			try {
				await withTimeout(clock, PATIENCE_MS, () => this.#retry(name, failure));
			} catch (error) {
				// A step that has timed out keeps running, and `#retry` records its result.
				if (isOutage(error)) return;
			}
		}
	}

	/** @throws the step's error */
	async #retry(name: string, failure: Failure): Promise<void> {
		const { step } = failure;
		// The step may have succeeded since its round started, or have been dropped.
		const isWaiting = () => this.#failed.get(name) === failure;
		if (!isWaiting() || step.signal?.aborted) return;
		this.#running.add(failure);
		try {
			await this.#attempt(name, step);
			if (isWaiting() && failure.step === step) this.#failed.delete(name);
		} catch (error) {
			failure.message = messageOf(error);
			failure.retries += 1;
			failure.dueAt = this.#dueAt(step, failure.retries);
			if (isWaiting()) {
				// Move it to the end, so that a step that always reports an outage cannot end every round.
				this.#failed.delete(name);
				this.#failed.set(name, failure);
			}
			throw error;
		} finally {
			this.#running.delete(failure);
		}
	}

	/** @throws an error after which the step must be repeated */
	async #attempt(name: string, { signal, work }: Step): Promise<void> {
		try {
			await work();
		} catch (error) {
			// A step that its worker's stop has interrupted has not failed.
			if (signal?.aborted) return;
			const isFinal = error instanceof SensoctoError && error.status < 500 && error.status !== 429;
			if (!isFinal) throw error;
			this.#log.warn({ err: error, step: name }, "a background step was refused");
		}
	}

	#dueAt({ backoff = DEFAULT_BACKOFF }: Step, retries: number): number {
		const now = this.#scope?.clock.monotonic() ?? 0;
		return now + backoffMs(backoff, retries);
	}

	#dropAborted(): void {
		for (const [name, { step }] of this.#failed) if (step.signal?.aborted) this.#failed.delete(name);
	}
}
