import type { Release, Scope } from "@sensocto/supervision";
import type { SensorRecord } from "../../sensor-index/sensor-record.ts";

/** Sensors per batch, which takes well under a millisecond. */
const BATCH_SIZE = 500;

/** Pause between batches in ms, so that incoming frames are processed first. */
const PAUSE_MS = 1;

/**
 * Notifies every sensor, in batches, that its pace may have changed.
 *
 * Invariant: every sensor that exists when a round starts is notified afterwards. A new round replaces a running one.
 */
export class PacingRound {
	readonly #scope: Scope;
	readonly #records: () => Iterator<SensorRecord>;
	#left: Iterator<SensorRecord>;
	#next: Release | null = null;

	constructor(scope: Scope, records: () => Iterator<SensorRecord>) {
		this.#scope = scope;
		this.#records = records;
		this.#left = records();
	}

	/** Starts a round. The first batch runs synchronously unless one is already scheduled. */
	begin(): void {
		this.#left = this.#records();
		if (this.#next === null) this.#runBatch();
	}

	#runBatch(): void {
		this.#next = null;
		for (let count = 0; count < BATCH_SIZE; count++) {
			const { done, value } = this.#left.next();
			if (done === true) return;
			value.sensor?.pacingChanged(true);
		}
		this.#next = this.#scope.after(PAUSE_MS, () => this.#runBatch());
	}
}
