import type { GeneratorParams } from "../scenario/generator-params.ts";
import type { Generator } from "./generator.ts";

/** A battery's state at a point in time. */
export interface BatteryState {
	/** Level in %, unrounded. */
	level: number;
	charging: boolean;
	/** Time of this state, seconds since the simulation's epoch. */
	at_s: number;
}

/** A battery that drains and is recharged when low, starting from a known state. */
export class BatteryGenerator implements Generator {
	readonly #params: GeneratorParams<"battery">;
	readonly #known: BatteryState;

	constructor(params: GeneratorParams<"battery">, known: BatteryState) {
		this.#params = params;
		this.#known = known;
	}

	sample(_index: number, timeS: number): { level: number; charging: boolean } {
		const { level, charging } = this.state(timeS);
		return { level: Math.round(level), charging };
	}

	state(timeS: number): BatteryState {
		const { charge_below, charge_per_hour, charge_until, drain_per_hour } = this.#params;
		const span = charge_until - charge_below;
		const lap = (3600 * span) / charge_per_hour + (3600 * span) / drain_per_hour;
		let { level, charging } = this.#known;
		// Skip full charge cycles. After at most two cycles, the level is between `charge_below` and `charge_until`, and
		// each further cycle ends in the state in which it started.
		let left = Math.max(0, timeS - this.#known.at_s);
		if (left > 3 * lap) left = 2 * lap + (left % lap);
		while (left > 0) {
			const room = charging ? charge_until - level : level - charge_below;
			const perSecond = (charging ? charge_per_hour : drain_per_hour) / 3600;
			const leg = Math.max(0, room) / perSecond;
			const taken = Math.min(left, leg);
			level += (charging ? 1 : -1) * taken * perSecond;
			left -= taken;
			if (taken === leg) charging = !charging;
		}
		return { level, charging, at_s: timeS };
	}
}

/** Validates a stored battery state. Returns undefined if it is invalid. */
export function readBatteryState(value: unknown): BatteryState | undefined {
	const { level, charging, at_s } = (value ?? {}) as Partial<BatteryState>;
	if (typeof level !== "number" || !(level >= 0 && level <= 100)) return undefined;
	if (typeof charging !== "boolean" || typeof at_s !== "number" || !Number.isFinite(at_s)) return undefined;
	return { level, charging, at_s };
}
