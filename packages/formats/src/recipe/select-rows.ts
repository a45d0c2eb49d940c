import { formatSelector, type Selector, valueAt } from "@sensocto/protocol";

/** The position of a value in a document. */
export interface Location {
	/** The object or list that contains the value. */
	readonly holder: object;
	readonly key: string | number;
	/** Whether `[*]` matched the key. */
	readonly isWildcard: boolean;
	/** The position of the holder, unless that is the document. */
	readonly outer: Location | undefined;
}

/** A row of a document. It has no location if it is the whole document. */
export interface SelectedRow {
	readonly value: unknown;
	readonly location: Location | undefined;
}

/** Yields the rows that a recipe's path selects. The path may omit the `[*]` of the outermost list and of the last one. */
export function* selectRows(value: unknown, selector: Selector, outer?: Location): Generator<SelectedRow> {
	const omitsWildcard = selector.length === 0 || (outer === undefined && typeof selector[0] === "string");
	const [step, ...rest] = omitsWildcard && Array.isArray(value) ? [null, ...selector] : selector;
	if (step === undefined && value !== undefined) yield { value, location: outer };
	if (step === undefined || typeof value !== "object" || value === null) return;
	const isWildcard = step === null;
	for (const key of !isWildcard ? [step] : Array.isArray(value) ? value.keys() : Object.keys(value)) {
		const location = { holder: value, key, isWildcard, outer };
		const member = valueAt(value, [key]);
		if (!isWildcard || rest.length > 0) yield* selectRows(member, rest, location);
		else if (member !== undefined) yield { value: member, location };
	}
}

/** An object or list in a document. */
export interface Container {
	readonly path: string;
	readonly value: object;
	readonly parent: unknown;
}

/** Limits of the search for containers: their number, and the length of a path. */
const SEARCHED = { containers: 100, pathLength: 400 };

/** A key that identifies a row: an index, a time or a Firebase ID. */
const ROW_KEY = /^(?:-|\d+(?:$|[-/.:T ]))/;

/** Lists a document's objects and lists, outermost first. Of a list or a keyed object, only the first member is searched. */
export function containersOf(document: unknown): Container[] {
	const found: Container[] = [];
	const add = (path: string, value: unknown, parent: unknown): void => {
		const fits = found.length < SEARCHED.containers && path.length < SEARCHED.pathLength;
		if (fits && typeof value === "object" && value !== null) found.push({ path, value, parent });
	};
	add("$", document, undefined);
	for (const { path, value } of found) {
		const keys = Array.isArray(value) ? [] : Object.keys(value).slice(0, SEARCHED.containers);
		if (keys.every((key) => ROW_KEY.test(key))) add(`${path}[*]`, valueAt(value, [keys[0] ?? 0]), value);
		else for (const key of keys) add(path + formatSelector([key]).slice(1), valueAt(value, [key]), value);
	}
	return found;
}

/** Returns the paths that may select the rows of a document. */
export const rowPaths = (document: unknown): string[] => [
	"$",
	...containersOf(document).map(({ path }) => `${path}[*]`),
];
