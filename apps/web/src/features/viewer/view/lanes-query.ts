import { readSignals, signalKey } from "../../../charts/compare/compare-query.ts";
import { filtered, LANE_KINDS, type Lane, MAX_VIEW_SIGNALS } from "./view.ts";

/**
 * Parses the `lanes` parameter, as in `a/ecg;tall,a/temp|b/temp;min=10;max=30`. Skips invalid and repeated parts.
 * `filter=` has an expression whose `%`, `,` and `;` are percent-encoded.
 * `filter` alone repeats the last one, which keeps the URL of an EEG short.
 * `max=` limits the axis that is shown, which for a spectrogram is the frequency. `othermax=` keeps the limit of the other one.
 *
 * @param sensorId the sensor of the signals that name none
 */
export function readLanes(text: string | null, sensorId = ""): Lane[] {
	let lastFilter: string | null = null;
	const lanes = (text ?? "").split(",").map((part): Lane => {
		const [names = "", ...options] = part.split(";");
		const keys = names.split("|").map((name) => (name.includes("/") ? name : prefixOf(sensorId) + name));
		const filter = options.includes("filter") ? lastFilter : readFilter(options);
		lastFilter = filter ?? lastFilter;
		const span = readLimit(options, "span=");
		const kind = LANE_KINDS.find((each) => options.includes(each)) ?? null;
		const [highName, hertzName] = maxNamesOf(kind);
		return {
			signals: keys.flatMap((key) => readSignals(key)).map(signalKey),
			isTall: options.includes("tall"),
			low: readLimit(options, "min="),
			high: readLimit(options, highName),
			highHz: readLimit(options, hertzName),
			span: span !== null && span > 0 ? span : null,
			isLog: options.includes("log"),
			kind,
			hidden: options.flatMap((option) => /^hide=(\d{1,3})$/.exec(option)?.[1] ?? []).map(Number),
			filter,
		};
	});
	const seen = new Set<string>();
	return filtered(lanes, (key) => {
		const isNew = !seen.has(key);
		seen.add(key);
		return isNew && seen.size <= MAX_VIEW_SIGNALS;
	});
}

/** Encodes lanes in the format that {@link readLanes} parses. */
export function writeLanes(lanes: readonly Lane[], sensorId = ""): string {
	const prefix = prefixOf(sensorId);
	let lastFilter: string | null = null;
	const written = lanes.map(({ filter, hidden, high, highHz, isLog, isTall, kind, low, signals, span }) => {
		const parts = [signals.map((key) => (key.startsWith(prefix) ? key.slice(prefix.length) : key)).join("|")];
		if (isTall) parts.push("tall");
		if (low !== null) parts.push(`min=${low}`);
		const [highName, hertzName] = maxNamesOf(kind);
		if (high !== null) parts.push(highName + high);
		if (highHz !== null) parts.push(hertzName + highHz);
		if (span !== null) parts.push(`span=${span}`);
		if (isLog) parts.push("log");
		if (kind !== null) parts.push(kind);
		parts.push(...hidden.map((component) => `hide=${component}`));
		if (filter !== null)
			parts.push(filter === lastFilter ? "filter" : `filter=${filter.replace(/[%,;]/g, encodeURIComponent)}`);
		lastFilter = filter ?? lastFilter;
		return parts.join(";");
	});
	return written.join(",");
}

/** Returns the names of the options for the highest value and the highest frequency. */
const maxNamesOf = (kind: Lane["kind"]): [string, string] =>
	kind === "spectrogram" ? ["othermax=", "max="] : ["max=", "othermax="];

const prefixOf = (sensorId: string): string => signalKey({ sensorId, attributeId: "" });

function readFilter(options: readonly string[]): string | null {
	const encoded = options.find((option) => option.startsWith("filter="))?.slice("filter=".length);
	return encoded?.replace(/%(?:25|2C|3B)/gi, decodeURIComponent) || null;
}

function readLimit(options: readonly string[], name: string): number | null {
	const limit = Number.parseFloat(
		options.find((option) => option.startsWith(name))?.slice(name.length) ?? "",
	);
	return Number.isFinite(limit) ? limit : null;
}
