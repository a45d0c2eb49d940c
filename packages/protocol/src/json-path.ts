/** The location of a value in a document. Undefined is the document itself. */
export type JsonPath = { readonly parent: JsonPath; readonly key: string | number } | undefined;

const PLAIN_KEY = /^[A-Za-z_]\w*$/;
const STEP = /\.([A-Za-z_]\w*)|\[(\d+)\]|\[("(?:[^"\\]|\\.)*")\]|\['([^']*)'\]|\[\*\]|\.\*/y;

/** Formats a path as a JSONPath (RFC 9535) without wildcards: `$.sensors[0]["PM2.5"]`. */
export function formatPath(path: JsonPath): string {
	if (path === undefined) return "$";
	const { key, parent } = path;
	const isPlain = typeof key === "string" && PLAIN_KEY.test(key);
	return formatPath(parent) + (isPlain ? `.${key}` : `[${JSON.stringify(key)}]`);
}

/** Parses a JSONPath without wildcards into its keys. Returns undefined if it is invalid. */
export function parsePath(text: string): (string | number)[] | undefined {
	const steps = parseSelector(text);
	return steps?.every((step) => step !== null) ? steps : undefined;
}

/** The steps of a JSONPath. Null is the wildcard, which selects each member of a list or object. */
export type Selector = readonly (string | number | null)[];

/** Parses a JSONPath whose steps are names, indices or `[*]`. Returns undefined if it is invalid. */
export function parseSelector(text: string): Selector[number][] | undefined {
	if (!text.startsWith("$")) return undefined;
	const keys: Selector[number][] = [];
	for (STEP.lastIndex = 1; STEP.lastIndex < text.length;) {
		const step = STEP.exec(text);
		if (step === null) return undefined;
		const [, plain, index, json, quoted] = step;
		try {
			keys.push(plain ?? quoted ?? JSON.parse(json ?? index ?? "null"));
		} catch {
			return undefined;
		}
	}
	return keys;
}

/** Formats the steps of a JSONPath. */
export function formatSelector(selector: Selector): string {
	const steps = selector.map((key) =>
		key === null ? "[*]" : formatPath({ parent: undefined, key }).slice(1),
	);
	return `$${steps.join("")}`;
}

/** Returns the value at these keys, or undefined if there is none. */
export function valueAt(document: unknown, keys: readonly (string | number)[]): unknown {
	let value = document;
	for (const key of keys) {
		if (typeof value !== "object" || value === null || !Object.hasOwn(value, key)) return undefined;
		value = (value as Record<string, unknown>)[key];
	}
	return value;
}

/** A value in a document, with its location. */
export interface Selected {
	readonly keys: readonly (string | number)[];
	readonly value: unknown;
}

/** Returns the values that a JSONPath selects, in the order of the document. */
export function selectAll(document: unknown, selector: Selector): Selected[] {
	const found: Selected[] = [];
	const visit = (value: unknown, keys: Selected["keys"]): void => {
		const step = selector[keys.length];
		if (value === undefined) return;
		if (step === undefined) found.push({ keys, value });
		else if (step !== null) visit(valueAt(value, [step]), [...keys, step]);
		else if (typeof value === "object" && value !== null)
			for (const [key, member] of Array.isArray(value) ? value.entries() : Object.entries(value))
				visit(member, [...keys, key]);
	};
	visit(document, []);
	return found;
}
