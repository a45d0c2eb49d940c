import { isUnit, type JsonValue } from "@sensocto/protocol";
import { hasTextCodes } from "../recipe/apply-column.ts";
import { intervalWriter, RR } from "../recipe/beat-signals.ts";
import { unitInCell } from "../recipe/name-units.ts";
import { areIncompatible, inUnit } from "../recipe/other-units.ts";
import { BlockBuilder } from "../recording/block-builder.ts";
import type { Device, Reading, Signal } from "../recording/recording.ts";
import type { ReadNumber } from "../time/timing.ts";
import { textOfCell } from "./cells.ts";
import { positionColumns } from "./position-columns.ts";
import type { ColumnOrigin, TableLayout, ValueColumn } from "./table-layout.ts";

/** Extracts one signal's cells from each row. */
export interface RowConsumer {
	readonly builder: BlockBuilder;
	/** Adds a row's sample. Returns the offending cell if an expected number is invalid. */
	readonly take: (time: number, cells: readonly string[]) => string | undefined;
}

/** Maps columns to signals: one signal per column, except for columns that are fields of the same signal. */
export function signalsOf(
	{ columns, device, listsBeats, packet, timing: { rateHz } }: TableLayout,
	number: ReadNumber,
	reading: Reading,
): RowConsumer[] {
	const groups = new Map<string, { column: ValueColumn; field: string; read: ReadNumber }[]>();
	const single: ValueColumn[] = [];
	const position = positionColumns(columns, number, reading);
	const packed = new Set(packet);
	for (const column of columns.filter(({ index }) => !packed.has(index))) {
		const { origin } = column;
		const { field, read = number } =
			origin === undefined ? (position.get(column) ?? {}) : { field: origin.field };
		if (field === undefined) single.push(column);
		else {
			const key = origin === undefined ? "position" : `${origin.sensor_id} ${origin.attribute_id}`;
			groups.set(key, [...(groups.get(key) ?? []), { column, field, read }]);
		}
	}
	return [
		...(listsBeats ? [intervalTaker(device)] : []),
		...(packet.length > 0 ? [packetTaker(packet, device, number)] : []),
		...single.map((column) => {
			const signal = signalOf(column, device, rateHz);
			const taker = hasTextCodes(reading.columnOf(signal.name)) ? stateTaker : singleTaker;
			return taker(column, signal, number);
		}),
		...[...groups.values()].map((parts) => {
			const { origin } = parts[0]!.column;
			const fields = parts.map(({ field }) => field);
			const signal: Signal =
				origin === undefined
					? { name: "position", unit: null, rateHz, type: "geolocation", fields, ...(device && { device }) }
					: { ...originalSignal(origin), fields };
			return fieldsTaker(parts, signal);
		}),
	];
}

function signalOf({ name, origin, unit }: ValueColumn, device: Device | null, rateHz: number | null): Signal {
	if (origin !== undefined) return originalSignal(origin);
	const signal = { name, unit, rateHz, ...(device !== null && { device }) };
	// Shimmer, OpenBCI and Mind Monitor (for a Muse) imply the device or the unit in their headers.
	const [, id, words] = /^Shimmer_([\dA-F]{4})_(.+?)(?:_CAL)?$/i.exec(name) ?? [];
	if (id && words)
		return { ...signal, name: words.replaceAll("_", " "), device: { key: id, name: `Shimmer ${id}` } };
	if (/^EXG Channel \d+$/.test(name)) return { ...signal, unit: unit ?? "µV" };
	if (/^Accel Channel \d$/.test(name)) return { ...signal, unit: unit ?? "g" };
	if (!/^RAW_(?:TP9|AF7|AF8|TP10)$/.test(name)) return signal;
	return {
		name: name.slice(4),
		type: "eeg",
		unit: unit ?? "µV",
		rateHz,
		device: { key: "Muse", name: "Muse" },
	};
}

/** Computes the intervals between rows, except those with PhysioNet's symbols for rhythm changes and noise. */
function intervalTaker(device: Device | null): RowConsumer {
	const builder = new BlockBuilder({ ...RR, ...(device !== null && { device }) });
	const addBeat = intervalWriter(builder);
	const isBeat = (cells: readonly string[]): boolean => !cells.some((cell) => /^[+~|x!"[\]]$/.test(cell));
	return { builder, take: (time, cells) => void (isBeat(cells) && addBeat(time)) };
}

/** Joins the samples of a row to a list, which is later expanded like any other packet. */
function packetTaker(indices: readonly number[], device: Device | null, number: ReadNumber): RowConsumer {
	const builder = new BlockBuilder(
		{ name: "samples", unit: null, rateHz: null, ...(device && { device }) },
		"json",
	);
	const take: RowConsumer["take"] = (time, cells) => {
		const values = indices.map((index) => number(cells[index] ?? ""));
		builder.pushJson(time, JSON.stringify(values));
		return cells[indices[values.indexOf(undefined)] ?? -1];
	};
	return { builder, take };
}

/** Restores a signal from the metadata in a file written by Sensocto. */
export function originalSignal(origin: ColumnOrigin): Signal {
	return {
		name: origin.display_name ?? origin.attribute_id,
		attributeId: origin.attribute_id,
		type: origin.attribute_type,
		unit: origin.unit,
		rateHz: origin.sampling_rate_hz,
		device: {
			key: origin.sensor_id,
			name: origin.sensor_name,
			...(typeof origin.source === "string" && { source: origin.source }),
		},
	};
}

/** Handles a column that starts empty, such as event markers. Its first value determines its type. */
function lateTaker(column: ValueColumn, signal: Signal, number: ReadNumber): RowConsumer {
	const taker = {
		builder: new BlockBuilder(signal, "json"),
		take: (time: number, cells: readonly string[]): string | undefined => {
			const cell = cells[column.index] ?? "";
			const value = cell === "" ? Number.NaN : number(cell);
			if (Number.isNaN(value)) return undefined;
			const kind = value === undefined ? "text" : "number";
			return Object.assign(taker, singleTaker({ ...column, kind }, signal, number)).take(time, cells);
		},
	};
	return taker;
}

/** Returns the number in a cell, or else its text, which may be one of the column's states. */
export function numberOrText(cell: string, number: ReadNumber): number | string {
	const value = number(cell) ?? Number.NaN;
	return Number.isNaN(value) ? cell.trim() : value;
}

function stateTaker({ index }: ValueColumn, signal: Signal, number: ReadNumber): RowConsumer {
	const builder = new BlockBuilder(signal, "json");
	const take: RowConsumer["take"] = (time, cells) => {
		if (cells[index]) builder.pushJson(time, numberOrText(cells[index], number));
		return undefined;
	};
	return { builder, take };
}

function singleTaker(column: ValueColumn, signal: Signal, number: ReadNumber): RowConsumer {
	const { index, kind, unitIndex } = column;
	if (kind === "unknown") return lateTaker(column, signal, number);
	const builder = new BlockBuilder(signal, kind === "number" ? "numbers" : "json");
	if (kind !== "number")
		return {
			builder,
			take: (time, cells) => {
				const cell = cells[index];
				if (cell !== undefined && cell !== "")
					builder.pushJson(time, kind === "json" ? valueOfCell(cell) : textOfCell(cell.trim()));
				return undefined;
			},
		};
	return {
		builder,
		take: (time, cells) => {
			const cell = cells[index];
			if (cell === undefined || cell === "") return undefined;
			const value = number(cell);
			if (value === undefined) return cell;
			const beside = unitIndex === undefined ? undefined : cells[unitIndex]?.trim();
			const stated = signal.unit !== null && mayHaveUnit(cell) ? unitInCell(cell) : beside || undefined;
			if (stated !== undefined && contradictsHeader(stated, signal.unit!)) return cell;
			// "NaN" is a stored gap and is preserved. Other missing-value markers produce no sample.
			if (!Number.isNaN(value) || cell === "NaN")
				builder.pushNumber(time, inUnit(value, stated, signal.unit));
			return undefined;
		},
	};
}

/** Returns whether a cell's unit is certainly not its column's. A cell may shorten that, as `20°` does for °C. */
const contradictsHeader = (stated: string, header: string): boolean =>
	!header.startsWith(stated) && areIncompatible(stated, header) && isUnit(header);

/** Nearly all cells end with a digit, and need no search for a unit. */
const mayHaveUnit = (cell: string): boolean => cell.charCodeAt(cell.length - 1) > 57 || cell.endsWith("%");

function fieldsTaker(
	parts: readonly { column: ValueColumn; read: ReadNumber }[],
	signal: Signal,
): RowConsumer {
	const builder = new BlockBuilder(signal);
	const sample = new Float64Array(parts.length);
	return {
		builder,
		take: (time, cells) => {
			let isEmpty = true;
			let wrong: string | undefined;
			for (let at = 0; at < parts.length; at++) {
				const { column, read } = parts[at]!;
				const cell = cells[column.index] ?? "";
				const value = cell === "" ? Number.NaN : read(cell);
				if (cell !== "") isEmpty = false;
				if (value === undefined) wrong = cell;
				sample[at] = value ?? Number.NaN;
			}
			if (!isEmpty) builder.pushFields(time, sample);
			return wrong;
		},
	};
}

/** Returns a cell's JSON value, or its text if it is not valid JSON. */
export function valueOfCell(cell: string): JsonValue {
	const text = textOfCell(cell);
	if (!/^(?:[[{"]|-?\d|(?:true|false|null)$)/.test(text)) return text;
	try {
		return JSON.parse(text) as JsonValue;
	} catch {
		return text; // For example, `12:30` starts like JSON.
	}
}
