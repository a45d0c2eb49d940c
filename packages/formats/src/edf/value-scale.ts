import { shortNumber } from "../writing/number-text.ts";
import type { EdfKind } from "./edf-kind.ts";
import { SignalDetail } from "./signal-detail.ts";

/** Mapping from values to a file's integers. */
export interface ValueScale {
	/** The physical range, as written in the header. */
	readonly physicalMin: string;
	readonly physicalMax: string;
	readonly digitalMin: number;
	readonly digitalMax: number;
	/** The resting value of trigger codes, which fills their gaps. Otherwise, `digitalMin` marks a missing sample. */
	readonly resting?: number;
	readonly digitise: (value: number) => number;
}

/** Width of a numeric header field, in characters. */
const WIDTH = 8;

const MAX_DECIMALS = 6;

/**
 * Finds the range of a signal and the number of decimal places of its values.
 *
 * Values from an A/D converter lie on a grid. If the file uses the same grid, every value round-trips exactly.
 */
export class ScaleFinder {
	readonly #precision: 32 | 64;
	readonly #detail: SignalDetail;
	#min = Number.POSITIVE_INFINITY;
	#max = Number.NEGATIVE_INFINITY;
	/** Decimal places needed for all values so far; null once there are too many. */
	#decimals: number | null = 0;

	constructor(precision: 32 | 64, rateHz: number) {
		this.#precision = precision;
		this.#detail = new SignalDetail(rateHz);
	}

	/** Whether no finite value has been added. */
	get isEmpty(): boolean {
		return this.#min > this.#max;
	}

	add(value: number): void {
		if (!Number.isFinite(value)) return;
		if (value < this.#min) this.#min = value;
		if (value > this.#max) this.#max = value;
		this.#detail.add(value);
		if (this.#decimals === null || Number.isInteger(value)) return;
		const short = shortNumber(value, this.#precision);
		while (this.#decimals !== null && !fitsDecimals(short, this.#decimals))
			this.#decimals = this.#decimals === MAX_DECIMALS ? null : this.#decimals + 1;
	}

	/**
	 * Returns undefined if the kind of file would flatten the signal, or change a code.
	 *
	 * @param resting The resting value, if the signal is a trigger channel.
	 */
	scale(kind: EdfKind, resting?: number): ValueScale | undefined {
		const isInteger = this.#decimals === 0;
		if (isInteger && resting !== undefined) return this.#codeScale(kind, resting);
		const exact = this.#gridScale(kind);
		return exact !== undefined || (isInteger && this.#detail.isStepwise) ? exact : this.#rangeScale(kind);
	}

	/** Readers of BDF take a trigger's low bits without its scale, so these bits stay as they are where possible. */
	#codeScale({ digitalMax, digitalMin }: EdfKind, resting: number): ValueScale | undefined {
		const shift = [0, -digitalMin, this.#min - digitalMin].find(
			(each) => this.#min - each >= digitalMin && this.#max - each <= digitalMax,
		);
		if (shift === undefined) return undefined;
		const [physicalMin, physicalMax] = [String(digitalMin + shift), String(digitalMax + shift)];
		if (physicalMin.length > WIDTH || physicalMax.length > WIDTH) return undefined;
		return { physicalMin, physicalMax, digitalMin, digitalMax, resting, digitise: (value) => value - shift };
	}

	#gridScale({ digitalMax, digitalMin }: EdfKind): ValueScale | undefined {
		if (this.#decimals === null) return undefined;
		const power = 10 ** this.#decimals;
		const [low, high] = [Math.round(this.#min * power), Math.round(this.#max * power)];
		if (high - low >= digitalMax - digitalMin - 1) return undefined;
		// The range must span at least two values, because readers divide by its width.
		const [physicalMin, physicalMax] = [String((low - 1) / power), String(Math.max(high, low + 1) / power)];
		if (physicalMin.length > WIDTH || physicalMax.length > WIDTH || /e/.test(physicalMin + physicalMax))
			return undefined;
		return {
			physicalMin,
			physicalMax,
			digitalMin,
			digitalMax: digitalMin + Math.max(high, low + 1) - low + 1,
			digitise: (value) => digitalMin + 1 + Math.round(value * power) - low,
		};
	}

	#rangeScale({ digitalMax, digitalMin }: EdfKind): ValueScale | undefined {
		const margin = (this.#max - this.#min || 1) / (digitalMax - digitalMin - 1);
		const physicalMin = outward(this.#min - margin, Math.floor);
		const physicalMax = outward(this.#max, Math.ceil);
		const [from, to] = [Number(physicalMin), Number(physicalMax)];
		const step = (to - from) / (digitalMax - digitalMin);
		if (!this.#detail.survives(step)) return undefined;
		return {
			physicalMin,
			physicalMax,
			digitalMin,
			digitalMax,
			// `Math.round` has a branch that noisy values make unpredictable.
			digitise: (value) => digitalMin + Math.max(1, Math.floor((value - from) / step + 0.5)),
		};
	}
}

function fitsDecimals(value: number, decimals: number): boolean {
	const scaled = value * 10 ** decimals;
	return Math.abs(scaled - Math.round(scaled)) < 1e-6 * Math.max(1, Math.abs(scaled) * 1e-6);
}

/** Formats a range limit in at most eight characters, rounding outwards. */
function outward(value: number, round: (value: number) => number): string {
	for (let decimals = WIDTH - 2; decimals >= 0; decimals--) {
		const text = (round(value * 10 ** decimals) / 10 ** decimals).toFixed(decimals);
		if (text.length <= WIDTH) return text;
	}
	// The number is too large for the field, so use exponent notation.
	const size = Math.floor(Math.log10(Math.abs(value))) - 2;
	return `${round(value / 10 ** size)}E${size}`;
}
