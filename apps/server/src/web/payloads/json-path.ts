/** The location of a value in a document. Undefined is the document itself. */
export type JsonPath = { readonly parent: JsonPath; readonly key: string | number } | undefined;

const PLAIN_KEY = /^[A-Za-z_]\w*$/;
const STEP = /\.([A-Za-z_]\w*)|\[(\d+)\]|\[("(?:[^"\\]|\\.)*")\]|\['([^']*)'\]/y;

/** Formats a path as a JSONPath (RFC 9535) without wildcards: `$.sensors[0]["PM2.5"]`. */
export function formatPath(path: JsonPath): string {
	if (path === undefined) return "$";
	const { key, parent } = path;
	const isPlain = typeof key === "string" && PLAIN_KEY.test(key);
	return formatPath(parent) + (isPlain ? `.${key}` : `[${JSON.stringify(key)}]`);
}

/** Parses a JSONPath without wildcards into its keys. Returns undefined if it is invalid. */
export function parsePath(text: string): (string | number)[] | undefined {
	if (!text.startsWith("$")) return undefined;
	const keys: (string | number)[] = [];
	for (STEP.lastIndex = 1; STEP.lastIndex < text.length; ) {
		const step = STEP.exec(text);
		if (step === null) return undefined;
		const [, plain, index, json, quoted] = step;
		try {
			keys.push(plain ?? quoted ?? JSON.parse((json ?? index)!));
		} catch {
			return undefined;
		}
	}
	return keys;
}

/** A placeholder in a mapping's sensor id: a level of the topic, counted from 1, or the path of a field. */
export const PLACEHOLDER = /\{([1-9]\d*|\$[^{}]*)\}/g;

/** Returns the value at these keys, or undefined if there is none. */
export function valueAt(document: unknown, keys: readonly (string | number)[]): unknown {
	let value = document;
	for (const key of keys) {
		if (typeof value !== "object" || value === null || !Object.hasOwn(value, key)) return undefined;
		value = (value as Record<string, unknown>)[key];
	}
	return value;
}
