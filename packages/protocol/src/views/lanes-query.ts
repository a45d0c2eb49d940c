import { isAttributeId, isEntityId, readText } from "../ids.ts";
import {
	FULL_WIDTH,
	filterSignals,
	fitsKind,
	isFilterText,
	LANE_KINDS,
	type Lane,
	VIEW_LIMITS,
} from "./lane.ts";
import { plainKey, readSignalKey, signalKey } from "./signal-key.ts";

/**
 * Parses the `lanes` parameter, as in `a/ecg;tall,a/temp|b/temp;min=10;max=30,a/temp;gauge;width=1`.
 * It skips invalid parts, so the lanes always pass the schema of a view.
 * `title=` and `filter=` have a text whose `%`, `,` and `;` are percent-encoded.
 * `filter` alone repeats the last one, which keeps the URL of an EEG short.
 * `max=` limits the axis that is shown, which for a spectrogram is the frequency. `othermax=` keeps the limit of the other one.
 *
 * @param sensorId the sensor of the signals that name none
 */
export function readLanes(text: string | null, sensorId = ""): Lane[] {
	let lastFilter: string | null = null;
	const lanes = (text ?? "").split(",").map((part): Lane => {
		const [names = "", ...options] = part.split(";");
		const signals = [...new Set(names.split("|").flatMap((name) => readKey(name, sensorId) ?? []))];
		const filter = options.includes("filter") ? lastFilter : readFilter(options);
		lastFilter = filter ?? lastFilter;
		const kind = LANE_KINDS.find((each) => options.includes(each)) ?? null;
		const [highName, hertzName] = maxNamesOf(kind);
		const low = readNumber(options, "min=");
		const high = readNumber(options, highName);
		const isOrdered = low === null || high === null || low < high;
		const hidden = options.flatMap((option) => /^hide=(\d{1,3})$/.exec(option)?.[1] ?? []).map(Number);
		return {
			signals,
			kind: fitsKind(kind, signals.length) ? kind : null,
			title: readText(readEscaped(options, "title="), VIEW_LIMITS.titleLength) ?? null,
			width: [1, 2, 3].find((width) => options.includes(`width=${width}`)) ?? FULL_WIDTH,
			isTall: options.includes("tall"),
			low: isOrdered ? low : null,
			high: isOrdered ? high : null,
			span: readPositive(options, "span="),
			isLog: options.includes("log"),
			highHz: readPositive(options, hertzName),
			hidden: [...new Set(hidden)],
			filter,
		};
	});
	let count = 0;
	return filterSignals(lanes, () => ++count <= VIEW_LIMITS.signals);
}

/** Encodes lanes in the format that {@link readLanes} parses. */
export function writeLanes(lanes: readonly Lane[], sensorId = ""): string {
	const prefix = prefixOf(sensorId);
	let lastFilter: string | null = null;
	const written = lanes.map((lane) => {
		const { filter, hidden, high, highHz, isLog, isTall, kind, low, signals, span, title, width } = lane;
		const parts = [
			signals
				.map(plainKey)
				.map((key) => (key.startsWith(prefix) ? key.slice(prefix.length) : key))
				.join("|"),
		];
		if (isTall) parts.push("tall");
		if (low !== null) parts.push(`min=${low}`);
		const [highName, hertzName] = maxNamesOf(kind);
		if (high !== null) parts.push(highName + high);
		if (highHz !== null) parts.push(hertzName + highHz);
		if (span !== null) parts.push(`span=${span}`);
		if (isLog) parts.push("log");
		if (kind !== null) parts.push(kind);
		if (width !== FULL_WIDTH) parts.push(`width=${width}`);
		if (title !== null) parts.push(`title=${escaped(title)}`);
		parts.push(...hidden.map((component) => `hide=${component}`));
		if (filter !== null) parts.push(filter === lastFilter ? "filter" : `filter=${escaped(filter)}`);
		lastFilter = filter ?? lastFilter;
		return parts.join(";");
	});
	return written.join(",");
}

/** Returns the names of the options for the highest value and the highest frequency. */
const maxNamesOf = (kind: Lane["kind"]): [string, string] =>
	kind === "spectrogram" ? ["othermax=", "max="] : ["max=", "othermax="];

const prefixOf = (sensorId: string): string => signalKey({ sensorId, attributeId: "" });

function readKey(name: string, sensorId: string): string | undefined {
	const id = readSignalKey(name.includes("/") ? name : prefixOf(sensorId) + name);
	return id && isEntityId(id.sensorId) && isAttributeId(id.attributeId) ? signalKey(id) : undefined;
}

const optionOf = (options: readonly string[], name: string): string =>
	options.find((option) => option.startsWith(name))?.slice(name.length) ?? "";

const escaped = (text: string): string => text.replace(/[%,;]/g, encodeURIComponent);

const readEscaped = (options: readonly string[], name: string): string =>
	optionOf(options, name).replace(/%(?:25|2C|3B)/gi, decodeURIComponent);

function readFilter(options: readonly string[]): string | null {
	const filter = readEscaped(options, "filter=");
	return isFilterText(filter) ? filter : null;
}

function readNumber(options: readonly string[], name: string): number | null {
	const number = Number.parseFloat(optionOf(options, name));
	return Number.isFinite(number) ? number : null;
}

function readPositive(options: readonly string[], name: string): number | null {
	const number = readNumber(options, name);
	return number !== null && number > 0 ? number : null;
}
