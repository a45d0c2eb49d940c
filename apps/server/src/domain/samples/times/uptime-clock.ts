import { LeastDelay } from "./least-delay.ts";
import { ON_TIME_MS } from "./sample-clock.ts";
import { SteadyDelay } from "./steady-delay.ts";

/** A counter that is ahead of its arrival by more than this (ms) is aligned again. */
const EARLY_MS = 1_000;

/** A device may resend samples up to this old (ms). If its counter goes back further, it has restarted. */
const REPEATED_MS = 60_000;

/** How long a counter must be observed before its unit can be inferred, in ms. */
const UNIT_KNOWN_MS = 500;

/** Converts timestamps that are no dates, such as an uptime, by aligning them with their arrival. Their spacing stays. */
export class UptimeClock {
	/** The time of the counter's zero, in ms since 1970. */
	addedMs = Number.NaN;
	/** The delay of the converted times, which grows if the counter is slow. */
	delay = new LeastDelay(0);
	#unitMs = 1;
	/** The highest timestamp since the alignment, and the timestamp and arrival time of the aligned frame. */
	#highest = Number.NaN;
	#aligned = Number.NaN;
	#alignedAt = Number.NaN;
	#lastArrival = Number.NaN;
	readonly #repeating: SteadyDelay;

	/** @param before The state of the device's previous connection. */
	constructor(before?: UptimeClock) {
		this.#repeating = new SteadyDelay(before === undefined ? undefined : before.#repeating);
		if (before === undefined) return;
		this.addedMs = before.addedMs;
		this.#unitMs = before.#unitMs;
		this.#highest = before.#highest;
		this.#aligned = before.#aligned;
		this.#alignedAt = before.#alignedAt;
		this.#lastArrival = before.#lastArrival;
	}

	/** Returns the date of a timestamp in ms. */
	timeOf(reported: number): number {
		return reported * this.#unitMs + this.addedMs;
	}

	/** Records the newest timestamp of a frame. Returns whether the counter was aligned again. */
	observe(reported: number, arrived: number, attributeId: string): boolean {
		// Until the counter has been seen running, it may belong to a board that sleeps, whose pace means nothing.
		const isPause = arrived - this.#lastArrival >= ON_TIME_MS;
		const mayHaveSlept = isPause && (this.#highest - this.#aligned) * this.#unitMs < ON_TIME_MS;
		const unitMs = this.#unitByPace(reported, arrived) ?? (mayHaveSlept ? 1 : this.#unitMs);
		const isAligned = unitMs !== this.#unitMs || !this.#continues(reported, arrived, mayHaveSlept);
		this.#unitMs = unitMs;
		if (isAligned) {
			this.addedMs = Math.round(arrived - reported * this.#unitMs);
			this.delay = new LeastDelay(0);
			this.#aligned = reported;
			this.#alignedAt = arrived;
			this.#repeating.reset();
		}
		this.#highest = isAligned ? reported : Math.max(this.#highest, reported);
		this.#lastArrival = arrived;
		this.delay.add(arrived - this.timeOf(reported), arrived, attributeId);
		return isAligned;
	}

	/** Returns the unit with which the counter has kept pace with its arrival. A board that sleeps matches none. */
	#unitByPace(reported: number, arrived: number): number | undefined {
		const elapsedMs = arrived - this.#alignedAt;
		const steps = reported - this.#aligned;
		const unitMs = elapsedMs < UNIT_KNOWN_MS ? undefined : unitOf(elapsedMs / steps);
		return unitMs && Math.abs(elapsedMs - steps * unitMs) < ON_TIME_MS ? unitMs : undefined;
	}

	/** Returns whether the counter has continued without a restart. Backlogs and resent samples continue it. */
	#continues(reported: number, arrived: number, mayHaveSlept: boolean): boolean {
		const delayMs = arrived - this.timeOf(reported);
		if (!(delayMs > -EARLY_MS)) return false;
		if (delayMs < ON_TIME_MS) return true;
		if (mayHaveSlept) return false;
		if (reported >= this.#highest) return true;
		const fitsRestart = reported * this.#unitMs < arrived - this.#lastArrival;
		const backMs = (this.#highest - reported) * this.#unitMs;
		return !fitsRestart && backMs < REPEATED_MS && this.#repeating.observe(delayMs, arrived) === 0;
	}
}

/** Returns by how many ms a timestamp is behind a counter of ms or µs with this uptime. Returns null if it fits neither. */
export function counterLag(reported: number, uptimeMs: number): number | null {
	const unitMs = unitOf(uptimeMs / reported);
	return unitMs === undefined || unitMs > 1 ? null : uptimeMs - reported * unitMs;
}

/** Infers a counter's unit in ms from the measured duration of one step. Returns undefined if no unit matches. */
function unitOf(stepMs: number): number | undefined {
	return [1_000, 1, 0.001].find((unitMs) => stepMs > unitMs / 3 && stepMs < unitMs * 3);
}
