import { CONSTANTS } from "./compile.ts";
import { isName, wordsOf } from "./tokenize.ts";

/**
 * Returns the names for which an expression needs inputs, in the order of their first use. The expression may be
 * incomplete or invalid, as in an editor.
 *
 * @example
 * inputNamesOf("d = inside - outside; mean(d, 1h"); // ["inside", "outside"]
 */
export function inputNamesOf(expression: string): string[] {
	const words = [";", ...wordsOf(expression)];
	const steps = new Set(words.filter((_, index) => words[index - 1] === ";" && words[index + 1] === "="));
	const values = words.filter((_, index) => words[index + 1] !== "(" && words[index + 1] !== "=");
	return [...new Set(values)].filter((word) => isName(word) && !steps.has(word) && !CONSTANTS.has(word));
}
