import { Biquad } from "../biquad.ts";

/** Both mains frequencies, the flicker of lamps at twice these, and the third harmonics, in Hz. */
const HUM_HZ = [50, 60, 100, 120, 150, 180];
/** Hum that the sampling shifts below this frequency cannot be separated from the pulse, in Hz. */
const MIN_ALIAS_HZ = 12;
/** Width of a notch, in Hz. It allows for the drift of the mains and of the device's clock. */
const WIDTH_HZ = 4;
/** Shares of the signal's power at which a notch is switched on and off. */
const SHARE = { on: 0.05, off: 0.01 } as const;
/** Time over which the powers are averaged, in s. */
const AVERAGE_S = 2;

interface Notch {
	readonly band: Biquad;
	power: number;
	isOn: boolean;
}

/** Removes mains hum from a pulse wave without a constant level. A wave without hum passes unchanged. */
export class HumFilter {
	readonly #notches: readonly Notch[];
	readonly #gain: number;
	/** The power of the signal without the hum that is being removed. */
	#power = 0;

	constructor(samplingRateHz: number) {
		this.#gain = 1 / (AVERAGE_S * samplingRateHz);
		this.#notches = HUM_HZ.map((hz) => Math.abs(hz - samplingRateHz * Math.round(hz / samplingRateHz)))
			.filter((aliasHz) => aliasHz >= MIN_ALIAS_HZ)
			.map((aliasHz) => ({ band: Biquad.band(samplingRateHz, aliasHz, WIDTH_HZ), power: 0, isOn: false }));
	}

	/** Filters one sample. */
	push(value: number): number {
		let rest = value;
		for (const notch of this.#notches) {
			const hum = notch.band.push(rest);
			notch.power += this.#gain * (hum ** 2 - notch.power);
			notch.isOn = notch.power > (notch.isOn ? SHARE.off : SHARE.on) * this.#power;
			if (notch.isOn) rest -= hum;
		}
		this.#power += this.#gain * (rest ** 2 - this.#power);
		return rest;
	}

	/** Clears all state. */
	reset(): void {
		this.#power = 0;
		for (const notch of this.#notches) {
			notch.band.reset();
			notch.power = 0;
			notch.isOn = false;
		}
	}
}
