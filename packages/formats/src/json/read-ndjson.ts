import {
	findAttributeType,
	isRecord,
	type JsonRecord,
	type JsonValue,
	parseJson,
	phrase,
	readNumberText,
	readTimestamp,
} from "@sensocto/protocol";
import { distinguishingKeys } from "../message/record-tags.ts";
import { LINE_TIME_NAMES, PERSONAL_LABEL, SIGNAL_TITLE } from "../recipe/names.ts";
import { BlockBuilder, lastBlocks } from "../recording/block-builder.ts";
import type { FileSource, Reading, SampleBlock, Signal } from "../recording/recording.ts";
import { SkippedValues } from "../recording/skipped-values.ts";
import { linesOf, textOf } from "../recording/text-stream.ts";
import { unreadable } from "../recording/unreadable.ts";
import { MAX_SIGNALS } from "../table/signal-limit.ts";
import type { ColumnOrigin } from "../table/table-layout.ts";
import { isOrigin } from "../table/table-preamble.ts";
import { originalSignal } from "../table/table-signals.ts";
import { clockOf, type LocalClock } from "../time/local-clock.ts";
import { stampReader } from "../time/read-stamps.ts";
import { unixMs } from "../time/read-time.ts";
import { isZoneField } from "../time/stated-zone.ts";
import { type Pace, steadyPace } from "../time/steady-pace.ts";
import type { TimeField } from "../time/timing.ts";

/** A date and time without a zone. */
const LOCAL_TIME = /^\d{4}-\d\d-\d\d[T ][\d:.,]+$/;

/** A local time, followed by its zone. */
const ZONED_TIME: TimeField = {
	parts: [{ kind: "cell", columns: [0] }],
	notation: { format: "ymd" },
	isPerPacket: false,
	zone: "UTC",
	zoneColumn: 1,
};

/** The fields of a measurement that are read besides its time. */
const MEASUREMENT: ReadonlySet<string> = new Set(["sensor_id", "attribute_id", "payload"]);

/** Returns whether the first line is the header of an export, or a record with an absolute time. */
export function isNdjson(lines: readonly string[]): boolean {
	const first = lines.find((line) => line.trim() !== "") ?? "";
	// Check only the prefix, because an export's header line can be longer than the text used for format detection.
	if (first.startsWith('{"exported_at"')) return true;
	const row = parse(first);
	if (row === undefined) return false;
	if (Array.isArray(row.signals) && lines.length > 1) return true;
	const time = timeOf(row[LINE_TIME_NAMES.find((name) => row[name] !== undefined) ?? ""]);
	return (
		time !== undefined &&
		(time > 1e11 || typeof row.attribute_id === "string") &&
		(lines.filter(Boolean).length > 1 || "attribute_id" in row || !Object.values(row).some(Array.isArray))
	);
}

/** Returns the property that names the signal of each record's `value`, if the first lines have several signals. */
export function signalKeyOf(lines: readonly string[]): string | undefined {
	const rows = lines.map(parse).filter((row) => typeof row?.value === "number");
	const varies = (key: string): boolean => new Set(rows.map((row) => row![key])).size > 1;
	return Object.keys(rows[0] ?? {}).find((key) => SIGNAL_TITLE.test(key) && varies(key));
}

/** Returns the properties that distinguish the first records, such as their room. */
export function tagKeysOf(lines: readonly string[]): string[] {
	const records = lines.map(parse).filter((row) => row !== undefined);
	if (records.some((row) => "attribute_id" in row || "signals" in row)) return [];
	const named = ["sensor_id", signalKeyOf(lines) ?? ""];
	return distinguishingKeys({ records, namingKeys: () => named, timeKeys: () => LINE_TIME_NAMES });
}

const isLocalTime = (value: unknown): boolean => typeof value === "string" && LOCAL_TIME.test(value);

/** Reads NDJSON. A line is either a measurement as devices send it, or an object with a time and one value per signal. */
export async function* readNdjson(
	file: FileSource,
	reading: Reading,
	signalKey?: string,
	tagKeys: readonly string[] = [],
): AsyncGenerator<SampleBlock> {
	const builders = new Map<string, BlockBuilder>();
	let origins: readonly ColumnOrigin[] = [];
	const skipped = new SkippedValues(file.name, reading);
	const unused = new Set<string>();
	let at = 0;
	let clock: LocalClock | undefined;
	let startMs: number | undefined;
	const inStatedZone = stampReader(
		{ kind: "field", field: { ...ZONED_TIME, stated: { file: file.name } } },
		Number,
	);
	const zonedTime = (value: unknown, zone: unknown): number | undefined => {
		const time = timeOf(value);
		if (time === undefined || !isLocalTime(value)) return time;
		if (zone) return inStatedZone([String(value), String(zone)]) || undefined;
		clock ??= clockOf(file.name, reading);
		return clock.toUtc(time);
	};
	const paces = new Map<string, Pace>();
	const paced = (key: string, time: number): number => {
		if (!paces.has(key)) paces.set(key, steadyPace(clock!));
		return paces.get(key)!(time);
	};
	const take = (sensor: string, name: string, time: number, value: JsonValue): BlockBuilder => {
		const key = `${sensor}\n${name}`;
		let builder = builders.get(key);
		if (builder === undefined) {
			if (builders.size >= MAX_SIGNALS) throw unreadable(file.name, phrase`more than ${MAX_SIGNALS} signals`);
			const origin = origins.find((each) => each.attribute_id === name && each.sensor_id === sensor);
			const signal: Signal =
				origin !== undefined
					? originalSignal(origin)
					: {
							name,
							unit: null,
							rateHz: null,
							...(sensor !== "" && { device: { key: sensor, name: sensor } }),
						};
			const isNumeric =
				typeof value === "number" ||
				(typeof value === "string" &&
					/^-?\d+(?:\.\d+)?$/.test(value) &&
					findAttributeType(name)?.shape === "scalar");
			const isNumber = origin === undefined ? isNumeric : origin.kind === "number";
			builder = new BlockBuilder(signal, isNumber ? "numbers" : "json");
			builders.set(key, builder);
		}
		if (builder.isJson) builder.pushJson(time, value);
		// JSON has no NaN, so null marks a gap.
		else if (typeof value === "number" || value === null) builder.pushNumber(time, value ?? Number.NaN);
		else {
			const read = typeof value === "string" ? readNumberText(value) : undefined;
			if (typeof read === "object") builder.pushNumber(time, read.value);
			else if (read !== "missing") skipped.add(at, typeof value === "string" ? value : typeof value, name);
		}
		return builder;
	};
	for await (const lines of linesOf(textOf(file), file.name))
		for (const line of lines) {
			at++;
			if (line.trim() === "") continue;
			const row = parse(line) ?? {};
			if (at === 1 && Array.isArray(row.signals)) {
				origins = (row.signals as unknown[]).filter(isOrigin);
				continue;
			}
			const timeName = LINE_TIME_NAMES.find((name) => row[name] !== undefined);
			if (reading.table.fields === undefined) reading.table = { fields: Object.keys(row) };
			const needsZone = reading.options.zone === undefined && isLocalTime(row[timeName ?? ""]);
			const zoneName = needsZone ? Object.keys(row).find(isZoneField) : undefined;
			let time = timeName === undefined ? undefined : zonedTime(row[timeName], zoneName && row[zoneName]);
			if (origins.length > 0 && typeof row.time_s === "number") {
				startMs ??= reading.startOf(file.name);
				time = startMs + 1_000 * row.time_s;
			}
			if (time === undefined) {
				skipped.add(at, line);
				continue;
			}
			const isLocal = clock !== undefined && clock.zone !== "UTC" && isLocalTime(row[timeName!]);
			const sensor = [
				typeof row.sensor_id === "string" ? row.sensor_id : "",
				...tagKeys.map((key) => row[key] ?? ""),
			]
				.filter((part) => part !== "")
				.join("/");
			const values: [string, unknown][] =
				typeof row.attribute_id === "string"
					? [[row.attribute_id, row.payload]]
					: Object.entries(row)
							.filter(
								([name]) =>
									name !== timeName && name !== "sensor_id" && name !== signalKey && !tagKeys.includes(name),
							)
							.map(([name, value]) => [
								name === "value" && signalKey ? String(row[signalKey] ?? name) : name,
								value,
							]);
			if (typeof row.attribute_id === "string" && origins.length === 0)
				for (const key in row)
					if (key !== timeName && key !== zoneName && !MEASUREMENT.has(key) && unused.size < 20)
						unused.add(key.slice(0, 40));
			if (row.attribute_id === undefined)
				for (const entry of values.flatMap(nestedNumbers)) values.push(entry);
			for (const [name, value] of values) {
				if (origins.length === 0 && PERSONAL_LABEL.test(name)) {
					reading.noteSkipped(file.name, [name]);
					continue;
				}
				// Skip a null until the signal has had a value, because null does not show whether the signal is numeric.
				if (
					value === undefined ||
					(value === null && origins.length === 0 && !builders.has(`${sensor}\n${name}`))
				)
					continue;
				const ownTime = isLocal ? paced(`${sensor}\n${name}`, time) : time;
				const builder = take(sensor, name, ownTime, value as JsonValue);
				if (!builder.isFull) continue;
				const block = builder.take();
				if (block !== undefined) yield block;
			}
		}
	skipped.end();
	reading.noteSkipped(file.name, unused);
	yield* lastBlocks(builders.values());
}

/** Returns the numbers in an object of an unknown type, which cannot be plotted as a whole. */
function nestedNumbers([name, value]: [string, unknown]): [string, unknown][] {
	if (!isRecord(value) || findAttributeType(name) || PERSONAL_LABEL.test(name)) return [];
	const numbers = Object.entries(value).filter(
		([key, field]) => typeof field === "number" && !PERSONAL_LABEL.test(key),
	);
	return numbers.map(([key, field]) => [`${name} ${key}`, field]);
}

function parse(line: string): JsonRecord | undefined {
	try {
		const row = parseJson(line);
		return isRecord(row) ? row : undefined;
	} catch {
		return undefined; // The caller reports the line.
	}
}

/** Converts a timestamp to ms since 1970, preserving fractions of a millisecond in numbers. */
function timeOf(value: unknown): number | undefined {
	return (typeof value === "number" ? unixMs(value) : undefined) ?? readTimestamp(value);
}
