import { EARLIEST_DATE_MS, isAttributeId, isFractionalSeconds, isRecord, LIMITS } from "@sensocto/protocol";
import { readDate } from "./record-time.ts";
import type { Reading, SensorEvent, SensorReadings } from "./sensor-readings.ts";

/** Columns save no time for fewer readings. */
const MIN_COLUMN_READINGS = 32;

/** Packs a sensor's readings into events for its channel. */
export function eventsOf(sensor: SensorReadings, arrived: number): SensorEvent[] {
	const { readings } = sensor;
	if (readings.length > 0 && isSnapshot(readings)) return [snapshot(readings)];
	const columns = readings.length >= MIN_COLUMN_READINGS ? columnsOf(readings, arrived) : undefined;
	if (columns !== undefined) return columns;
	const untimed = readings.filter(({ time }) => time === undefined);
	const timed = readings.filter(({ time }) => time !== undefined);
	// Values without a time stay out of the batch if they can, so that they do not disturb the device's clock.
	if (untimed.length > 0 && !isSnapshot(untimed)) return batchesOf(readings, arrived);
	const events = timed.length === 0 ? [] : isSnapshot(timed) ? [snapshot(timed)] : batchesOf(timed, arrived);
	return [...events, ...(untimed.length === 0 ? [] : [snapshot(untimed)])];
}

/** Returns column batches, which the channel stores without reading each value, if all readings are numbers in date order. */
function columnsOf(readings: readonly Reading[], arrived: number): SensorEvent[] | undefined {
	const events: SensorEvent[] = [];
	// The columns are in ms, so they no longer show that their timestamps are to be rounded.
	const rounds = readings.some(({ time }) => isFractionalSeconds(time));
	const first = readings[0]!.time;
	// Only the sensor's clock can distinguish Unix seconds from an uptime of weeks in ms.
	if (Number.isInteger(first) && Number(first) < EARLIEST_DATE_MS) return undefined;
	let last = readDate(first, arrived) ?? 0;
	for (let from = 0; from < readings.length; from += LIMITS.batchMeasurements) {
		const t0 = last;
		const columns = new Map<string, { dt: number[]; v: number[] }>();
		for (const { measurement, name, time, value } of readings.slice(from, from + LIMITS.batchMeasurements)) {
			const date = readDate(time, arrived);
			if (date === undefined || date < last || measurement !== undefined || !Number.isFinite(value))
				return undefined;
			last = date;
			let column = columns.get(name);
			if (column === undefined) {
				if (!isAttributeId(name)) return undefined;
				column = { dt: [], v: [] };
				columns.set(name, column);
			}
			column.dt.push(date - t0);
			column.v.push(value as number);
		}
		const payload = { t0, columns: Object.fromEntries(columns), ...(rounds && { rounds }) };
		events.push({ event: "measurements_columns", payload });
	}
	return events;
}

/** The channel expects the newest measurement last, whereas exports are often grouped by signal or reversed. */
function batchesOf(readings: readonly Reading[], arrived: number): SensorEvent[] {
	const dated = readings.map((reading) => ({ reading, date: readDate(reading.time, arrived) }));
	if (dated.every(({ date, reading }) => date !== undefined && reading.measurement === undefined))
		dated.sort((a, b) => a.date! - b.date!);
	const measurements = dated.map(({ reading: { measurement, name, time = arrived, value } }) => {
		if (measurement === undefined) return { attribute_id: name, payload: value, timestamp: time };
		return isRecord(measurement) ? { ...measurement, timestamp: time } : measurement;
	});
	// A batch is stored in one turn of the event loop, so each sample of a chunk counts towards its size. But each
	// batch of uptimes is aligned with its arrival, so they stay together as far as possible.
	const hasDates = dated.every(({ date }) => date !== undefined);
	const batches: unknown[][] = [];
	let values: number = LIMITS.batchMeasurements;
	for (const [index, measurement] of measurements.entries()) {
		if (values >= LIMITS.batchMeasurements) {
			batches.push([]);
			values = 0;
		}
		batches.at(-1)!.push(measurement);
		values += hasDates ? countValues(dated[index]!.reading.value) : 1;
	}
	return batches.map((payload) => ({ event: "measurements_batch", payload }));
}

const countValues = (value: unknown): number =>
	typeof value === "object" && value !== null
		? Object.values(value).reduce((sum: number, each) => sum + countValues(each), 1)
		: 1;

/** Whether readings have one time and different names. */
function isSnapshot(readings: readonly Reading[]): boolean {
	const { time } = readings[0]!;
	return (
		readings.length <= LIMITS.attributesPerSensor &&
		readings.every((each) => each.time === time && each.measurement === undefined) &&
		new Set(readings.map(({ name }) => name)).size === readings.length
	);
}

function snapshot(readings: readonly Reading[]): SensorEvent {
	const data = Object.fromEntries(readings.map(({ name, value }) => [name, value]));
	const timestamp = readings[0]!.time;
	return { event: "data", payload: { data, ...(timestamp !== undefined && { timestamp }) } };
}
