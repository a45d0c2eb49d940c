import type { Readings, SensorReadings } from "@sensocto/formats/messages";
import { readDate } from "@sensocto/formats/messages";
import { type JsonValue, present, ValueReader } from "@sensocto/protocol";

/** Stored numbers may have been rounded to 32 bits. */
const RELATIVE_ERROR = 1e-6;

/** Whether a sensor's part of a retained message only repeats the sensor's last values. */
export function isRepetition({ id, readings }: SensorReadings, { arrived, known }: Readings): boolean {
	return (
		readings.length > 0 &&
		readings.every(({ name, time, value }) => {
			const attribute = known(id, name);
			if (!attribute?.last) return false;
			const { last, type, unit } = attribute;
			const date = readDate(time, arrived);
			// The stored time has lost its fraction.
			if (date !== undefined) return date < last.timestamp + 1;
			const sample = new ValueReader(type, { stated: unit }).sample(value);
			return sample !== undefined && isSame(present(type, sample), last.payload);
		})
	);
}

function isSame(a: JsonValue | undefined, b: unknown): boolean {
	if (typeof a === "number" && typeof b === "number") return Math.abs(a - b) <= RELATIVE_ERROR * Math.abs(a);
	if (typeof a !== "object" || typeof b !== "object" || a === null || b === null) return a === b;
	const [own, other] = [a as Record<string, JsonValue>, b as Record<string, unknown>];
	const keys = Object.keys(own);
	return keys.length === Object.keys(other).length && keys.every((key) => isSame(own[key], other[key]));
}
