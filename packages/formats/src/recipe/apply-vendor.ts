import { type JsonRecord, valueAt } from "@sensocto/protocol";
import { FAMILIES } from "./families/all-families.ts";
import type { VendorColumn, VendorRecipe } from "./families/family.ts";

/** A vendor's recipe, with what one device has added to it. */
export interface Vendor extends VendorRecipe {
	/** Columns by signal name that the device itself has announced. They take precedence. */
	readonly announced?: ReadonlyMap<string, VendorColumn>;
}

const WILDCARDS: Readonly<Record<string, string>> = { "**": "[^]*", "*": "[^_]*", "?": "[^_]", "#": "\\d" };

/** Compiled names by their text. They come only from {@link FAMILIES}, which limits their number. */
const PATTERNS = { whole: new Map<string, RegExp>(), ending: new Map<string, RegExp>() };

function matches(names: string, name: string, kind: keyof typeof PATTERNS): boolean {
	let pattern = PATTERNS[kind].get(names);
	if (pattern === undefined) {
		const all = names.replace(/\*\*|[*?#]/g, (sign) => WILDCARDS[sign]!).split(" ");
		const listed = all.filter((each) => each[0] !== "!").join("|");
		const excepted = all.flatMap((each) => (each[0] === "!" ? `(?!${each.slice(1)}$)` : [])).join("");
		pattern = new RegExp(kind === "whole" ? `^${excepted}(?:${listed})$` : `(?:^|_)(?:${listed})(?:_\\d+)?$`);
		PATTERNS[kind].set(names, pattern);
	}
	return pattern.test(name);
}

/** Returns whether a vendor's field is no reading. */
export const isSkipped = (vendor: Vendor | undefined, name: string): boolean =>
	vendor?.skip !== undefined && matches(vendor.skip, name, "whole");

/** Returns whether a vendor's recipe lists its readings, and a field is not among them. */
export const isUnlisted = (vendor: Vendor | undefined, name: string): boolean =>
	vendor?.only !== undefined && !matches(vendor.only, name, "whole");

/** Returns a vendor's column for a signal. */
export function vendorColumn({ columns }: Vendor, name: string): VendorColumn | undefined {
	for (const names in columns) if (matches(names, name, "ending")) return columns[names];
	return undefined;
}

const BY_CONTENT = FAMILIES.flatMap(({ recipes = [] }) => recipes).map((vendor) => {
	const tests = Object.entries(vendor.when ?? {}).map(([path, values]) => ({
		keys: path.split("."),
		values,
	}));
	return { vendor, tests };
});

/** Returns the vendor's recipe that recognises a message by its content. */
export function vendorOf(message: JsonRecord): VendorRecipe | undefined {
	return BY_CONTENT.find(({ tests }) =>
		tests.every(({ keys, values }) => {
			const value = valueAt(message, keys);
			return value !== undefined && (values === true || values.includes(value as string));
		}),
	)?.vendor;
}
