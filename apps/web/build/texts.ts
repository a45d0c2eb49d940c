import { readFile } from "node:fs/promises";
import path from "node:path";
import { adapter as svelte } from "@wuchale/svelte";
import { normalizePath, type Plugin } from "vite";
import type { Adapter, HeuristicFunc, Message } from "wuchale";
import { adapter as plain } from "wuchale/adapter-vanilla";

/** Patterns of strings that look like UI text but must not be translated. */
const NON_UI_PATTERNS = [
	// Protocol values. The UI translates them with `word` where it displays them.
	/^(heart rate|in sync|too few|not distinguishable from chance|you chose|tab hidden|your connection|too short|not rhythmic)$|^(keep|release|renew|request|take) control$|^cancel request$|^theme /,
	// Browser class and error names, such as `NotFoundError`, and user agent tokens.
	/^[A-Z][a-z]+[A-Z]\w*$|^RTC|^Notification$|^Macintosh$|^Android$|^Mobile$/,
	// Alphabets for generating ids.
	/^[\w-]{30,}$/,
	// Headers, URLs, selectors, SVG paths and styles.
	/^Bearer |^curl |^mosquitto_pub |^-[hpu] |^btn |^pin |^pip |^open_connection|^server\.|^[/(&?[]|^M\{0\}|^M#|\dpx|#px|\{0\}px|^[\w-]+\/[\w+-]+$|\[[\w-]+[\]=]|resize$|^input, |^a, /,
];

/** Key names that are compared with `event.key`. */
const KEYS =
	/^(Home|End|Enter|Escape|Tab|Delete|Backspace|Space|PageUp|PageDown|Arrow\w+|Shift|Control|Alt|Meta)$/;

/** Attributes whose values are not shown to users. */
const NON_UI_ATTRIBUTES =
	/^(class|kind|aria-keyshortcuts|style|d|points|viewBox|transform|autocomplete|rel|sizes|allow|accept|data-.*|id|for|href|src|type|role|pattern|sandbox|fill|stroke.*|font.*)$/;

const NO_TEXT_INSIDE = new Set(["code", "pre", "style", "script", "path", "kbd"]);
/** Functions that compare their string argument or pass it to a browser API. */
const NON_UI_CALLS =
	/^console\.|^fetch$|^Symbol$|querySelector|matchMedia|getElement|\.(?:getContext|closest|includes|startsWith|endsWith|indexOf|requestDevice)$/;

/**
 * Decides whether a string in the source is user-visible text. The library never looks inside a `throw` statement, so
 * assign a message for users to a variable first.
 */
const isUiText: HeuristicFunc = ({ details: { attribute, call, element, scope }, msgStr }) => {
	const text = msgStr.join("\n");
	if (!/\p{L}{2}/u.test(text) || text.includes("\n") || NO_TEXT_INSIDE.has(element ?? "")) return false;
	if (scope === "markup") return "message";
	if (attribute !== undefined && NON_UI_ATTRIBUTES.test(attribute)) return false;
	if (call !== undefined && NON_UI_CALLS.test(call)) return false;
	if (NON_UI_PATTERNS.some((pattern) => pattern.test(text)) || (scope === "script" && KEYS.test(text)))
		return false;
	// A single lower-case or all-caps word is treated as an identifier.
	return text.includes(" ") || /^\p{Lu}.*\p{Ll}/u.test(text) ? "message" : false;
};

/** Creates the adapters for components and for plain modules. */
const readers = (inComponents: HeuristicFunc, inModules: HeuristicFunc): [Adapter, Adapter] => [
	svelte({ heuristic: inComponents, patterns: [] }),
	plain({ heuristic: inModules, patterns: [] }),
];

/** `word` and `counted` translate their own arguments, so they must receive the English text. */
const isTranslatedByCall = ({ details }: Message): boolean =>
	details.call === "word" || details.call === "counted";
const replaced: HeuristicFunc = (message) => !isTranslatedByCall(message) && isUiText(message);
const READERS = readers(
	replaced,
	// Module-level strings are evaluated only once, so the UI translates them with `word` when it displays them.
	(message) => message.details.funcName != null && replaced(message),
);
const every: HeuristicFunc = (message) => (isTranslatedByCall(message) ? "message" : isUiText(message));
const LISTERS = readers(every, every);

/** Whether a file can contain UI text. Excludes tests, `text/`, API clients and the CSV writer. */
const hasTexts = (file: string): boolean =>
	/\/apps\/web\/src\/.*\.(svelte|ts)$/.test(file) &&
	!/\.test\.ts$|\/src\/text\/|-api\.ts$|history-csv/.test(file);

/** Excludes strings that are compared or used as keys from translation. */
const ignoreIdentifiers = (code: string): string =>
	code
		.replace(/([!=]== |\bcase |\w\[)(?="[^"\n]*")/g, "$1/* @wc-ignore */ ")
		.replace(/([{,]\s*)(?="[^"\n]+":)/g, "$1/* @wc-ignore */ ");

function read(content: string, filename: string, [components, modules]: [Adapter, Adapter]) {
	return (/\.svelte(\.ts)?$/.test(filename) ? components : modules).transform({
		content: ignoreIdentifiers(content),
		filename,
		// The library identifies texts by index. Using the English text as the index keeps the two in sync.
		index: { get: (text: string) => JSON.stringify(text) } as never,
		expr: { plain: "says_()", reactive: "says_()" },
		matchUrl: () => null,
	});
}

/** Returns the English UI texts of a source file. `{0}` and `<0>` are placeholders for values and elements. */
export async function textsOf(file: string): Promise<string[]> {
	if (!hasTexts(file.replaceAll("\\", "/"))) return [];
	const { msgs } = await read(await readFile(file, "utf8"), file, LISTERS);
	return msgs.map(({ msgStr }) => msgStr.join("\n"));
}

/** Vite plugin that replaces the English texts in the source with translation lookups at build time. */
export const texts: Plugin = {
	name: "texts",
	enforce: "pre",
	async transform(code, id) {
		if (!hasTexts(id)) return null;
		const { msgs, output } = await read(code, id, READERS);
		const cut = msgs.find(({ msgStr: [text = ""] }) => text !== text.trim());
		if (cut !== undefined)
			throw new Error(
				`A text in ${id} starts or ends with a space: "${cut.msgStr}". Write the sentence as a single string, or use word().`,
			);
		const says = normalizePath(path.join(import.meta.dirname, "../src/text/says.svelte.ts"));
		return msgs.length === 0 ? null : output(`import { says as says_ } from ${JSON.stringify(says)};`);
	},
};
