import { isRecord } from "@sensocto/protocol";
import type { Entry } from "./transcript.ts";

/** Fields that identify the items of a list, in order of preference. */
const IDENTIFIERS = ["attribute_id", "sensor_id", "id", "name"];

/** Maximum length of a quoted value, in characters. */
const MAX_QUOTED = 240;

/**
 * Compares the transcripts of two releases, and returns one line per difference: `LABEL PATH: BEFORE → AFTER`.
 * A new field of an object is no difference. A new item of a list is one.
 */
export function differences(before: ReadonlyMap<string, Entry>, after: ReadonlyMap<string, Entry>): string[] {
	const labels = new Set([...before.keys(), ...after.keys()]);
	return [...labels].flatMap((label) => {
		const entry = before.get(label);
		return compare(entry?.value, after.get(label)?.value, `${label} `, entry?.tolerance ?? 0);
	});
}

/** Returns whether a line of a comparison fits a pattern, in which `*` stands for any text. The pattern may omit the run. */
export function matches(pattern: string, line: string): boolean {
	const literals = pattern.split("*").map((text) => text.replace(/[$()+.?[\\\]^{|}]/g, "\\$&"));
	return new RegExp(`^(?:new: |upgraded: )?${literals.join(".*")}$`).test(line);
}

function compare(before: unknown, after: unknown, path: string, tolerance: number): string[] {
	// After another HTTP status, the bodies have nothing in common.
	if (hasStatus(before) && hasStatus(after) && before.status !== after.status)
		return [line(`${path}.status`, before.status, after.status)];
	if (isRecord(before) && isRecord(after))
		return Object.keys(before).flatMap((key) =>
			compare(before[key], after[key], `${path}.${key}`, tolerance),
		);
	if (Array.isArray(before) && Array.isArray(after)) return compareLists(before, after, path, tolerance);
	if (Object.is(before, after) || isClose(before, after, tolerance)) return [];
	if (hasLines(before) && hasLines(after)) return [compareLines(before, after, path)];
	return [line(path, before, after)];
}

function hasStatus(value: unknown): value is { status: number } {
	return isRecord(value) && typeof value.status === "number";
}

function isClose(before: unknown, after: unknown, tolerance: number): boolean {
	if (typeof before !== "number" || typeof after !== "number") return false;
	const scale = Math.max(1, Math.abs(before));
	// Another order of the same arithmetic changes the last digits. The upper bound keeps timestamps exact.
	const rounding = Math.min(1e-12 * scale, 1e-7);
	return Math.abs(before - after) <= Math.max(tolerance * scale, rounding);
}

function compareLists(before: unknown[], after: unknown[], path: string, tolerance: number): string[] {
	const key = IDENTIFIERS.find((each) => identifies(each, before) && identifies(each, after));
	if (key === undefined) {
		if (before.length !== after.length) return [line(path, before, after)];
		return before.flatMap((item, index) => compare(item, after[index], `${path}[${index}]`, tolerance));
	}
	const earlier = byField(key, before);
	const later = byField(key, after);
	const shared = [...earlier.keys()].filter((id) => later.has(id));
	const found = shared.flatMap((id) => compare(earlier.get(id), later.get(id), `${path}[${id}]`, tolerance));
	for (const id of earlier.keys()) if (!later.has(id)) found.push(`${path}[${id}]: removed`);
	for (const id of later.keys()) if (!earlier.has(id)) found.push(`${path}[${id}]: added`);
	const order = [...later.keys()].filter((id) => earlier.has(id));
	if (String(order) !== String(shared)) found.push(line(`${path} order`, shared, order));
	return found;
}

function byField(key: string, items: unknown[]): Map<unknown, unknown> {
	return new Map(items.map((item) => [isRecord(item) ? item[key] : undefined, item]));
}

function identifies(key: string, items: unknown[]): boolean {
	const ids = [...byField(key, items).keys()];
	return ids.length === items.length && ids.every((id) => typeof id === "string");
}

function hasLines(value: unknown): value is string {
	return typeof value === "string" && value.includes("\n");
}

/** Quotes the first line that differs, and counts the lines that only one text has. */
function compareLines(before: string, after: string, path: string): string {
	const earlier = before.split("\n");
	const later = after.split("\n");
	const index = earlier.findIndex((text, at) => text !== later[at]);
	const first = index === -1 ? earlier.length : index;
	const removed = new Set(earlier).difference(new Set(later)).size;
	const added = new Set(later).difference(new Set(earlier)).size;
	const counts = `-${removed} +${added} of ${earlier.length} lines`;
	return line(`${path} (${counts})`, earlier[first], later[first]);
}

function line(path: string, before: unknown, after: unknown): string {
	return `${path}: ${quote(before)} → ${quote(after)}`;
}

function quote(value: unknown): string {
	const text = JSON.stringify(value) ?? "nothing";
	return text.length > MAX_QUOTED ? `${text.slice(0, MAX_QUOTED)}…` : text;
}
