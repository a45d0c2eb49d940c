/** Number of requests per measurement. */
const REQUEST_COUNT = 5;

/** The largest expected drift of a device's clock, as a fraction of the elapsed time. */
const DRIFT = 1e-4;

/** Error of a time that was not measured by a request, in ms. */
const ROUGH_MS = 1_000;

/** Resolution of the clocks, in ms. */
const RESOLUTION_MS = 1;

/**
 * Estimates the server's clock from time requests.
 *
 * The server reads its clock between the request and the response, so each round trip bounds the offset from both
 * sides. The estimate is the middle of the tightest bounds so far. A slow measurement therefore cannot make it worse.
 */
export class RoomClock {
	readonly #ask: () => Promise<number>;
	readonly #localTime: () => number;
	/** Bounds of the server time minus the local time, and the local time at which they applied. All are in ms. */
	#bounds: { readonly min: number; readonly max: number; readonly at: number } | undefined;

	/** @param ask returns the server time in ms */
	constructor(ask: () => Promise<number>, localTime: () => number) {
		this.#ask = ask;
		this.#localTime = localTime;
	}

	/** Server time in ms. */
	now(): number {
		return this.#localTime() + (this.#bounds ? (this.#bounds.min + this.#bounds.max) / 2 : 0);
	}

	/** Whether the server has responded yet. Until then, {@link now} returns this device's time. */
	get isKnown(): boolean {
		return this.#bounds !== undefined;
	}

	/** Maximum error of the estimate, in ms; infinite before the first measurement. */
	get uncertaintyMs(): number {
		return this.#bounds ? (this.#bounds.max - this.#bounds.min) / 2 : Number.POSITIVE_INFINITY;
	}

	/** Adopts a rough server time in ms, unless one has been measured. */
	assume(serverTime: number): void {
		const at = this.#localTime();
		this.#bounds ??= { min: serverTime - at - ROUGH_MS, max: serverTime - at + ROUGH_MS, at };
	}

	/** Sends several requests, and then updates the estimate. */
	async measure(): Promise<void> {
		const trips = [];
		for (let i = 0; i < REQUEST_COUNT; i++) {
			const sentAt = this.#localTime();
			const server = await this.#ask();
			const at = this.#localTime();
			trips.push({ min: server - at - RESOLUTION_MS, max: server - sentAt + RESOLUTION_MS, at });
		}
		for (const trip of trips) {
			const known = this.#bounds ?? trip;
			const driftMs = DRIFT * Math.abs(trip.at - known.at);
			const [min, max] = [Math.max(trip.min, known.min - driftMs), Math.min(trip.max, known.max + driftMs)];
			// Contradicting bounds mean that a clock has jumped, e.g. while the phone slept.
			this.#bounds = min <= max ? { min, max, at: trip.at } : trip;
		}
	}
}
