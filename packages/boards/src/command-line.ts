import type { RecipeColumn } from "@sensocto/formats";
import { type CommandValue, isChoice, isIdentityScale, scaled } from "@sensocto/protocol";

/** A sketch's `toInt` reads no exponent. */
const PLAIN = new Intl.NumberFormat("en-US", {
	useGrouping: false,
	maximumSignificantDigits: 12,
	signDisplay: "negative",
});

/**
 * Returns the text that a board would print for a value of a signal. On is 1. The server leaves the column to this
 * function, because a board's client also applies it.
 *
 * @throws Error if no printed number gives the value.
 */
export function printedAs(
	value: CommandValue,
	{ factor = 1, offset = 0, states = {} }: RecipeColumn,
): string {
	const number = Number(value);
	const code = Object.keys(states).find((key) => states[key] === value || Number(states[key]) === number);
	if (code !== undefined) return code;
	if (typeof value === "string" && (Number.isNaN(number) || isIdentityScale({ factor, offset })))
		return value;
	const raw = (number - offset) / factor;
	if (!Number.isFinite(raw)) throw new Error("The recipe's factor cannot be reversed.");
	// `toInt` would read the noise of the division in 0.99999999998 as 0.
	const integer = Math.round(raw);
	const isInteger = Math.abs(scaled(integer, { factor, offset }) - number) <= 1e-12 * Math.abs(number);
	return PLAIN.format(isInteger ? integer : raw);
}

/** Returns the line `name=value`. @throws Error if a part could end the line, or the name is ambiguous. */
export function commandLine(name: string, value: string): Uint8Array<ArrayBuffer> {
	if (!isChoice(name) || name.includes("=") || !isChoice(value))
		throw new Error("The name or the value cannot be written as one line.");
	return new TextEncoder().encode(`${name}=${value}\n`);
}
