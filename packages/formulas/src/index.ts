export { INPUT_STEPS } from "./cost.ts";
export type { Evaluation } from "./evaluation.ts";
export { Formula } from "./formula.ts";
export { FormulaError, type Span } from "./formula-error.ts";
export { cutoffsOf } from "./language/cutoffs.ts";
export { inputNamesOf } from "./language/input-names.ts";
export { FORMULA_LIMITS } from "./limits.ts";
export { type InputSource, readFormula } from "./read-formula.ts";
export type { Block, Samples, TimeRange } from "./samples.ts";
