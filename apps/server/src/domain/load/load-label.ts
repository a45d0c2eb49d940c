import { SYSTEM_LOADS, type SystemLoad } from "@sensocto/protocol";

/** Pressure thresholds of the labels above `normal`. */
const ENTER = [0.5, 0.7, 0.85] as const;

/** A label ends when the pressure is this far below its threshold. */
const HYSTERESIS = 0.08;

/** How long the pressure must stay above or below a threshold before a label starts or ends, in ms. */
const DWELL_UP_MS = 1_000;
const DWELL_DOWN_MS = 10_000;
/** A reading may be this many ms early. Otherwise, timer jitter would delay a rising label by a whole reading. */
const JITTER_MS = 20;

/**
 * Classifies the pressure into the load label that users and devices see.
 *
 * Each label above `normal` is a separate switch with hysteresis and an on and off delay. The highest switch that is on
 * determines the label.
 *
 * Invariants:
 * 1. A label starts only after the pressure has been at or above its threshold continuously for 1 s. Several labels may
 *    start together.
 * 2. A label ends only after the pressure has been more than 0.08 below its threshold continuously for 10 s.
 * 3. In an emergency, the label becomes `critical` immediately. It then ends in the normal way.
 * 4. If a switch is on, so are those below it, because their thresholds are lower.
 */
export class LoadLabel {
	readonly #switches = ENTER.map((enter) => new DelayedSwitch(enter));

	get value(): SystemLoad {
		return SYSTEM_LOADS[this.#switches.filter(({ on }) => on).length]!;
	}

	/**
	 * Applies the current pressure and returns the label.
	 *
	 * @param at time in ms.
	 * @param emergency whether frames are waiting so long that the one-second delay must be skipped.
	 */
	update(pressure: number, at: number, emergency: boolean): SystemLoad {
		for (const each of this.#switches) each.update(pressure, at, emergency);
		return this.value;
	}
}

class DelayedSwitch {
	readonly #enter: number;
	/** Time since which the pressure has called for toggling the switch. */
	#since: number | undefined;
	on = false;

	constructor(enter: number) {
		this.#enter = enter;
	}

	update(pressure: number, at: number, emergency: boolean): void {
		if (emergency) {
			this.on = true;
			this.#since = undefined;
			return;
		}
		const asks = this.on ? pressure < this.#enter - HYSTERESIS : pressure >= this.#enter;
		if (!asks) {
			this.#since = undefined;
			return;
		}
		this.#since ??= at;
		if (at - this.#since < (this.on ? DWELL_DOWN_MS : DWELL_UP_MS - JITTER_MS)) return;
		this.on = !this.on;
		this.#since = undefined;
	}
}
