import { isRecord } from "@sensocto/protocol";
import { isComment } from "./cells.ts";
import { statedRate, statedStart, statedUnit, statedZoneName } from "./header-facts.ts";
import type { ColumnOrigin, TablePreamble } from "./table-layout.ts";

/** Returns whether a line is part of the preamble: a comment or a `sep=` directive. */
export const isPreambleLine = (line: string): boolean =>
	isComment(line.trimStart()) || /^\s*(?:%|"?sep=)/i.test(line);

/** Parses the lines above a table: labelled values, and the comments of Sensocto and OpenSignals. */
export function readPreamble(lines: readonly string[]): TablePreamble {
	const text = lines.join("\n");
	const opensignals = openSignalsOf(lines);
	const fact = (name: RegExp): string | undefined => name.exec(text)?.[1]?.trim();
	const labels = fact(/^[#%]\s*(?:labels?|columns?|channels?)\s*:=\s*(.+)$/im);
	// These labels can also describe the export or the display.
	const isVague = (line: string): number => Number(/^\W*(?:update|timestamp|date.?time)/i.test(line));
	const ranked = lines.toSorted((a, b) => isVague(a) - isVague(b));
	const starts = ranked.flatMap((line) => statedStart(line) ?? []);
	return {
		separator: /^\s*"?sep=(.)/im.exec(text)?.[1] ?? null,
		rateHz: opensignals?.rateHz ?? ranked.map(statedRate).find(Boolean) ?? null,
		start:
			opensignals?.start ?? starts.find((start) => /:|^\d{10}/.test(start)) ?? dateWithTime(starts[0], text),
		zone: lines.map(statedZoneName).find(Boolean),
		offsetMs: 0,
		names: opensignals?.names ?? labels?.split(/[,\t]/).map((name) => name.trim()) ?? null,
		unit:
			/^#\s*resolution/im.test(text) || opensignals !== null
				? "counts"
				: (lines.map(statedUnit).find(Boolean) ?? null),
		device: opensignals?.device ?? null,
		origins: lines.flatMap(originOf),
	};
}

/** Adds the start time that is stated in a line of its own to a date. */
function dateWithTime(date: string | undefined, text: string): string | null {
	const time = /^[#% ]*(?:start ?)?time[:=,;\t ]+(\d\d?:[\d:.]{2,15}(?: ?[AP]M)?)/im.exec(text)?.[1];
	return date && time ? `${date} ${time}` : (date ?? null);
}

/** Returns whether a value is Sensocto column metadata. Other applications use the same keys for other purposes. */
export function isOrigin(value: unknown): value is ColumnOrigin {
	const texts = ["column", "sensor_id", "sensor_name", "attribute_id", "attribute_type"];
	return (
		isRecord(value) &&
		texts.every((name) => typeof value[name] === "string") &&
		(value.unit === null || typeof value.unit === "string")
	);
}

function originOf(line: string): ColumnOrigin[] {
	const json = /^# column: (\{.*\})$/s.exec(line)?.[1];
	if (json === undefined) return [];
	try {
		return [JSON.parse(json)].filter(isOrigin);
	} catch {
		return []; // The comment was edited, so read the column without metadata.
	}
}

interface OpenSignals {
	readonly rateHz: number | null;
	readonly start: string;
	readonly names: readonly string[];
	readonly device: string;
}

/** Parses the JSON header line of OpenSignals (r)evolution. It has one object per device, in the order of their columns. */
function openSignalsOf(lines: readonly string[]): OpenSignals | null {
	const json = lines.map((line) => /^#\s*(\{.*"sampling rate".*\})\s*$/.exec(line)?.[1]).find(Boolean);
	if (json === undefined) return null;
	try {
		const devices = Object.entries(JSON.parse(json) as Record<string, Record<string, unknown>>);
		const [[address, facts] = ["", {}]] = devices;
		const names = devices.flatMap(([, { column, label = [], sensor = [] }]) =>
			((column ?? ["nSeq", ...(label as string[])]) as string[]).map((name) =>
				String((sensor as string[])[(label as string[]).indexOf(name)] ?? name),
			),
		);
		return {
			rateHz: Number(facts["sampling rate"]) || null,
			// Add the leading zeros that OpenSignals omits in dates and times. The fraction of a second is left unchanged.
			start: `${String(facts.date)} ${String(facts.time)}`.replace(/(?<![\d.])\d(?!\d)/g, "0$&"),
			names,
			device: String(facts.device ?? facts["device name"] ?? address),
		};
	} catch {
		return null; // The header is corrupt, so read the columns without their names.
	}
}
