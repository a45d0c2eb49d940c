import { FormulaError } from "@sensocto/formulas";
import { SensoctoError } from "@sensocto/protocol";

/** Converts an error of the engine to `invalid_expression`, with the cause and the position. */
export function expressionError(error: FormulaError, details: object = {}): SensoctoError {
	return new SensoctoError("invalid_expression", { ...details, ...error.span, received: error.phrase });
}

/** Throws an error of the engine as {@link expressionError}, and any other error unchanged. */
export function throwForCaller(error: unknown, details: object = {}): never {
	throw error instanceof FormulaError ? expressionError(error, details) : error;
}
