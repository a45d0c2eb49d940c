export { BaudSearch } from "./baud-search.ts";
export type {
	BoardOutput,
	BoardSignal,
} from "./board-reader.ts";
export { BoardStream } from "./board-stream.ts";
export { BAUD_RATES, BOARD_LIMITS } from "./limits.ts";
export { printable } from "./lines/line-splitter.ts";
export { problemOf } from "./problems.ts";
