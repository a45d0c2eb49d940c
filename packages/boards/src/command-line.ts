import type { RecipeColumn } from "@sensocto/formats";
import { type CommandValue, isChoice } from "@sensocto/protocol";

/** A sketch's `toInt` reads no exponent. */
const PLAIN = new Intl.NumberFormat("en-US", {
	useGrouping: false,
	maximumSignificantDigits: 12,
	signDisplay: "negative",
});

/**
 * Returns a command's value as a board prints it. The server has converted a number to the board's scale already. A switch
 * is 1 or 0 after the column's scale, so a factor of -1 and an offset of 1 serve a relay that is active low.
 */
export function printedAs(value: CommandValue, { factor = 1, offset = 0 }: RecipeColumn): string {
	if (typeof value === "string") return value;
	return PLAIN.format(typeof value === "number" ? value : (Number(value) - offset) / (factor || 1));
}

/** Returns the line `name=value`. @throws Error if a part could end the line, or the name is ambiguous. */
export function commandLine(name: string, value: string): Uint8Array<ArrayBuffer> {
	if (!isChoice(name) || name.includes("=") || !isChoice(value))
		throw new Error("The name or the value cannot be written as one line.");
	return new TextEncoder().encode(`${name}=${value}\n`);
}
