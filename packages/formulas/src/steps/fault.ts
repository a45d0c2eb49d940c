import { ChannelJudge } from "@sensocto/signals";
import type { Step } from "./step.ts";

/** The results of `fault`. A worse fault has a higher code, so a decimated plot keeps it as the maximum. */
export const FAULT_CODES = { good: 0, hum50: 1, hum60: 2, railed: 3, flat: 4 } as const;

/** Reports the verdicts of a {@link ChannelJudge} as codes. */
export class Fault implements Step {
	readonly #operand: Float64Array;
	readonly #judge: ChannelJudge;

	constructor(operand: Float64Array, rateHz: number) {
		this.#operand = operand;
		this.#judge = new ChannelJudge(rateHz);
	}

	run(times: Float64Array, count: number, out: Float64Array): void {
		const judge = this.#judge;
		for (let row = 0; row < count; row++) {
			const value = this.#operand[row]!;
			const fault = judge.push(times[row]!, value);
			if (Number.isNaN(value) || !judge.hasVerdict) out[row] = Number.NaN;
			else if (fault === undefined) out[row] = FAULT_CODES.good;
			else if (fault === "hum") out[row] = judge.humHz === 50 ? FAULT_CODES.hum50 : FAULT_CODES.hum60;
			else out[row] = FAULT_CODES[fault];
		}
	}
}
