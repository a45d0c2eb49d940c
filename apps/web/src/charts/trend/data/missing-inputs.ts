import type { HistoryResponse } from "../../../api/history-api.ts";
import type { TrendGap } from "./trend-segment.ts";

type Response = Pick<HistoryResponse, "missing_inputs">;

/** Returns the reason why a formula has no value. */
export const missingInputText = (inputs: readonly string[]): string => `no value for ${inputs.join(", ")}`;

/** Returns the times in which a formula's inputs have no value, as reasons for its gaps. */
export function missingInputReasons({ missing_inputs = [] }: Response): TrendGap[] {
	return missing_inputs.map(({ from, input, to }) => ({ from, to, reason: missingInputText([input]) }));
}

/** Returns the inputs of a formula that have no value at a time. */
export function missingInputsAt({ missing_inputs = [] }: Response, timeMs: number): string[] {
	const ranges = missing_inputs.filter(({ from, to }) => from <= timeMs && timeMs < to + 1);
	return [...new Set(ranges.map(({ input }) => input))];
}
