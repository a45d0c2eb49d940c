/** The keys and indices that lead to a value in a JSON document. */
export type Keys = readonly (string | number)[];

/** A key in a line of JSON. */
export interface KeyMark {
	/** Its range in the line, with the quotes. */
	readonly from: number;
	readonly to: number;
	readonly keys: Keys;
	/** Whether its value is a list or an object. */
	readonly isContainer: boolean;
}

/** A text with the start of its value if it is a key, or a sign that opens, continues or closes a list or an object. */
const TOKEN = /("(?:[^"\\]|\\.)*")(?:\s*(:)\s*(?=(.?)))?|[[\]{},]/g;

/**
 * Finds the keys in the lines of a JSON text, which may be cut off anywhere. Returns one list per line.
 *
 * @param limit maximum number of keys
 */
export function keysIn(lines: readonly string[], limit: number): KeyMark[][] {
	const open: (string | number)[] = [];
	let count = 0;
	return lines.map((line, index) => {
		const marks: KeyMark[] = [];
		for (const { 0: token, 1: text, 2: colon, 3: next, index: from } of line.matchAll(TOKEN)) {
			if (count >= limit) break;
			const last = open.at(-1);
			if (token === "{") open.push("");
			else if (token === "[") open.push(0);
			else if (token === "}" || token === "]") open.pop();
			else if (token === "," && typeof last === "number") open[open.length - 1] = last + 1;
			else if (colon !== undefined && typeof last === "string") {
				open[open.length - 1] = decoded(text!);
				const start = next || lines[index + 1]?.trim()[0];
				const isContainer = start === "[" || start === "{";
				marks.push({ from, to: from + text!.length, keys: [...open], isContainer });
				count++;
			}
		}
		return marks;
	});
}

/** Divides a line into its keys and the texts between them. */
export function partsOf(line: string, marks: readonly KeyMark[]): { text: string; mark?: KeyMark }[] {
	const parts = marks.flatMap((mark, at) => [
		{ text: line.slice(marks[at - 1]?.to ?? 0, mark.from) },
		{ text: line.slice(mark.from, mark.to), mark },
	]);
	return [...parts, { text: line.slice(marks.at(-1)?.to ?? 0) }];
}

function decoded(text: string): string {
	try {
		return JSON.parse(text) as string;
	} catch {
		return text.slice(1, -1); // The reader reports the invalid escape.
	}
}
