export { BaudSearch } from "./baud-search.ts";
export {
	type BoardOutput,
	BoardReader,
	type BoardReaderOptions,
	type BoardSample,
	type BoardSignal,
} from "./board-reader.ts";
export { BoardStream, type BoardStreamOptions } from "./board-stream.ts";
export { BAUD_RATES, BOARD_LIMITS } from "./limits.ts";
export { printable } from "./lines/line-splitter.ts";
export type { BoardValue } from "./lines/printed-value.ts";
export { type BoardProblem, problemOf } from "./problems.ts";
