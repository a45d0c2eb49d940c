import {
	type BatchResult,
	isRecord,
	LIMITS,
	type Measurement,
	type ReadEach,
	type RefusedValue,
	readBatch,
	readEach,
	readShorthand,
} from "@sensocto/protocol";
import { type Sliced, yieldIfBusy } from "../../infrastructure/time-slice.ts";

type ShorthandResult = ReturnType<typeof readShorthand>;

/** The functions that validate the measurements of a frame. */
export interface MeasurementReaders {
	batch(value: unknown): Sliced<BatchResult>;
	each(values: readonly unknown[]): Sliced<ReadEach>;
	shorthand(payload: unknown, arrivalMs: number): Sliced<ShorthandResult>;
}

/** Validates a frame at once. */
export const DIRECT_READERS: MeasurementReaders = {
	batch: readBatch,
	each: readEach,
	shorthand: readShorthand,
};

/** Has the same results, but validates objects and lists in time slices, because it must measure each of them. */
export const SLICED_READERS: MeasurementReaders = {
	batch: (value) => (Array.isArray(value) && needsSlices(value) ? batchInSlices(value) : readBatch(value)),
	each: eachInSlices,
	shorthand: shorthandInSlices,
};

function needsSlices(values: readonly unknown[]): boolean {
	if (values.length > LIMITS.batchMeasurements) return false;
	return values.some((value) => isRecord(value) && typeof value.payload === "object");
}

async function batchInSlices(values: readonly unknown[]): Promise<BatchResult> {
	const ok: Measurement[] = [];
	for (const value of values) {
		await yieldIfBusy();
		const read = readBatch([value]);
		if ("ok" in read) ok.push(...read.ok);
	}
	const failedCount = values.length - ok.length;
	return failedCount === 0 ? { ok } : { failedCount, reason: "invalid_batch" };
}

async function eachInSlices(values: readonly unknown[]): Promise<ReadEach> {
	const measurements: Measurement[] = [];
	const positions: number[] = [];
	const refused: RefusedValue[] = [];
	const ids = new Map<string, string>();
	for (const [index, value] of values.entries()) {
		await yieldIfBusy();
		const read = readEach([value]);
		measurements.push(...read.measurements);
		positions.push(...read.positions.map(() => index));
		refused.push(...read.refused.map((each) => ({ ...each, index })));
		for (const [name, id] of read.ids) ids.set(name, id);
	}
	return { measurements, positions, refused, ids };
}

async function shorthandInSlices(payload: unknown, arrivalMs: number): Promise<ShorthandResult> {
	if (!isRecord(payload) || !isRecord(payload.data)) return readShorthand(payload, arrivalMs);
	const { data, timestamp } = payload;
	const ids = Object.keys(data);
	if (ids.length === 0 || ids.length > LIMITS.attributesPerSensor) return readShorthand(payload, arrivalMs);
	const measurements: Measurement[] = [];
	for (const id of ids) {
		await yieldIfBusy();
		const read = readShorthand({ data: { [id]: data[id] }, timestamp }, arrivalMs);
		if (typeof read === "string") return read;
		measurements.push(...read);
	}
	return measurements;
}
