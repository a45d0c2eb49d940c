import { backoffMs } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";

/** `open`: all calls are rejected. `half-open`: one probe call at a time tests whether the dependency has recovered. */
export type CircuitState = "closed" | "open" | "half-open";

/** A snapshot of a dependency's circuit breaker. */
export interface CircuitView {
	readonly name: string;
	readonly state: CircuitState;
	/** Number of recent failures while closed; otherwise the failures that opened the breaker. */
	readonly failures: number;
	/** Server time in ms from which the next call is allowed; null unless open. */
	readonly retryAt: number | null;
}

export interface CircuitBreakerOptions {
	/** Name of the dependency in metrics and on the dashboard. */
	readonly name: string;
	readonly clock: Clock;
	/** Uniform numbers in 0..1, for the jitter of the open time. */
	readonly random: () => number;
	/** Retry delay reported while a probe is running, in ms. */
	readonly probeRetryMs: number;
	/** Creates the error for a rejected call. @param retryMs time until a call may be allowed. */
	refused(retryMs: number): Error;
	onChange?(state: CircuitState, failures: number): void;
}

/** A call that the breaker has allowed. */
export interface CircuitCall {
	/** Reports the outcome. Only the first report counts. */
	end(failed: boolean): void;
	/** Cancels the call without an outcome, for a reason unrelated to the dependency. */
	withdraw(): void;
}

/** How long the breaker stays open after each failed probe. Jitter prevents nodes from retrying together. */
const OPEN = { firstMs: 30_000, maxMs: 300_000 };
const JITTER = 0.2;

/** Successes that close a half-open breaker. */
const SUCCESSES = 3;

type Phase =
	| { readonly state: "closed"; readonly window: CircuitWindow }
	| { readonly state: "open"; readonly until: number; readonly failures: number; successes: number }
	| { readonly state: "half-open"; readonly failures: number; successes: number; probing: boolean };

/**
 * Blocks calls to a failing external dependency and detects when it recovers.
 *
 * Invariants:
 * 1. While closed, it allows every call. It opens when half of the recent calls failed (the last 20 calls within 30 s,
 *    at least 5), or after 5 consecutive failures. A timeout is a failure. A success never opens it.
 * 2. While open, it rejects every call immediately, for 30 s · 2^k up to 5 min, ± 20 %. k is the number of failed
 *    probes since it was last closed.
 * 3. It then allows one probe at a time: 3 successes close it, and a failure opens it again.
 * 4. The outcome of a call that started before the last state change is ignored.
 * 5. Outcomes of calls that bypass the breaker count too: failures while it is closed, and successes towards closing
 *    it.
 *
 * Why not a library: opossum 10 opens for a fixed time and closes on the first success, which a dependency that is
 * still starting can easily produce. cockatiel 4 can increase that time and wait for 3 successes, but it runs the 3
 * probes concurrently, makes other calls wait for them instead of rejecting them, reads the system clock, and would
 * still need custom code for rule 1.
 */
export class CircuitBreaker {
	readonly #options: CircuitBreakerOptions;
	#phase: Phase = { state: "closed", window: new CircuitWindow() };
	/** Number of consecutive failed attempts to close. */
	#attempts = 0;

	constructor(options: CircuitBreakerOptions) {
		this.#options = options;
	}

	get name(): string {
		return this.#options.name;
	}

	/** The current state. Once the open time has elapsed, this is `half-open`. */
	get state(): CircuitState {
		return this.#phase.state === "open" && this.#remainingMs() <= 0 ? "half-open" : this.#phase.state;
	}

	/** Returns a snapshot for metrics and the dashboard. */
	view(): CircuitView {
		const phase = this.#phase;
		const { state } = this;
		return {
			name: this.name,
			state,
			failures: phase.state === "closed" ? phase.window.failures : phase.failures,
			retryAt: state === "open" ? Math.ceil(this.#options.clock.now() + this.#remainingMs()) : null,
		};
	}

	/** Starts a call that enforces its own timeout. @throws the error from `refused` */
	begin(): CircuitCall {
		const phase = this.#admit();
		let open = true;
		return {
			end: (failed) => {
				if (open && phase === this.#phase) this.#settle(failed);
				open = false;
			},
			withdraw: () => {
				if (open && phase.state === "half-open") phase.probing = false;
				open = false;
			},
		};
	}

	/** Records the outcome of a call that bypassed the breaker. */
	observe(succeeded: boolean): void {
		const phase = this.#phase;
		if (phase.state === "closed") return this.#count(phase.window, !succeeded);
		phase.successes = succeeded ? phase.successes + 1 : 0;
		if (phase.successes >= SUCCESSES) this.#close();
	}

	/** Closes the breaker and discards earlier outcomes. Call it after restarting the dependency. */
	reset(): void {
		if (this.#phase.state === "closed") this.#phase = { state: "closed", window: new CircuitWindow() };
		else this.#close();
	}

	/** Allows a call or throws. Returns the phase to which the call's outcome belongs. */
	#admit(): Phase {
		const { refused } = this.#options;
		if (this.#phase.state === "open") {
			const waitMs = this.#remainingMs();
			if (waitMs > 0) throw refused(waitMs);
			const { failures } = this.#phase;
			this.#enter({ state: "half-open", failures, successes: 0, probing: false });
		}
		const phase = this.#phase;
		if (phase.state === "half-open") {
			if (phase.probing) throw refused(this.#options.probeRetryMs);
			phase.probing = true;
		}
		return phase;
	}

	#settle(failed: boolean): void {
		const phase = this.#phase;
		switch (phase.state) {
			case "closed":
				return this.#count(phase.window, failed);
			case "half-open":
				phase.probing = false;
				if (failed) {
					this.#attempts++;
					return this.#open(phase.failures + 1);
				}
				phase.successes++;
				if (phase.successes >= SUCCESSES) this.#close();
				return;
			case "open":
				return; // Nothing is called while open.
		}
	}

	#count(window: CircuitWindow, failed: boolean): void {
		window.add(failed, this.#options.clock.monotonic());
		if (failed && window.isFailing) this.#open(window.failures);
	}

	#open(failures: number): void {
		const { clock, random } = this.#options;
		const openMs = backoffMs(OPEN, this.#attempts);
		const until = clock.monotonic() + openMs * (1 + JITTER * (2 * random() - 1));
		this.#enter({ state: "open", until, failures, successes: 0 });
	}

	#close(): void {
		this.#attempts = 0;
		this.#enter({ state: "closed", window: new CircuitWindow() });
	}

	#enter(phase: Phase): void {
		this.#phase = phase;
		this.#options.onChange?.(phase.state, phase.state === "closed" ? 0 : phase.failures);
	}

	#remainingMs(): number {
		return this.#phase.state === "open" ? this.#phase.until - this.#options.clock.monotonic() : 0;
	}
}

/** Size of the sliding window: the number of calls, and their maximum age in ms. */
const CALLS = 20;
const SPAN_MS = 30_000;

/** Minimum number of calls for the failure ratio to apply. */
const MIN_CALLS = 5;
const FAILURE_RATIO = 0.5;

/** Number of consecutive failures that open the breaker, however far apart they are. */
const IN_A_ROW = 5;

/** Sliding window of a dependency's last 20 calls within 30 s. */
class CircuitWindow {
	readonly #calls: { readonly at: number; readonly failed: boolean }[] = [];
	#inARow = 0;

	/** Records the outcome of a call. @param at monotonic time, in ms. */
	add(failed: boolean, at: number): void {
		this.#calls.push({ at, failed });
		this.#inARow = failed ? this.#inARow + 1 : 0;
		if (this.#calls.length > CALLS) this.#calls.shift();
		while (this.#calls[0]!.at <= at - SPAN_MS) this.#calls.shift();
	}

	/** Number of failures in the window. */
	get failures(): number {
		return this.#calls.filter(({ failed }) => failed).length;
	}

	/** Whether the dependency counts as failing as of the last recorded call. */
	get isFailing(): boolean {
		if (this.#inARow >= IN_A_ROW) return true;
		return this.#calls.length >= MIN_CALLS && this.failures >= FAILURE_RATIO * this.#calls.length;
	}
}
