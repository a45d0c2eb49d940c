/** A number or a position in degrees. Null is a failed reading, such as `nan`. */
export type BoardValue = number | null | { readonly latitude: number; readonly longitude: number };

/** A value in a line, with the words around it. */
export interface PrintedValue {
	readonly value: BoardValue;
	/** Identifies the value's signal in every line. */
	readonly pattern: string;
	/** Patterns that omit some of the words, for the case that those do not recur. The most general one is last. */
	readonly fallbacks: readonly string[];
	/** Empty if the line does not name the value. */
	readonly label: string;
	/** Words that distinguish the value from one with the same label in another line. */
	readonly context: string;
	readonly unit: string | undefined;
	/** The value's place in a row of a table, counted from 0. */
	readonly cell?: { readonly index: number; readonly count: number };
}

/** Longest text in a pattern or name, in UTF-16 units. */
const MAX_WORDS_LENGTH = 100;

/** Shortens a text to the length that a pattern or name may contain. */
export const clipped = (text: string): string => text.slice(0, MAX_WORDS_LENGTH).toWellFormed();
