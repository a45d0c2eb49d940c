import { restingValue } from "../mean/resting-value.ts";
import { isCurve, kindOf, MIN_CHANNEL_HZ } from "../mean/signal-kind.ts";
import type { ExportedSignal } from "./exported-signals.ts";

/** Number of a trigger channel's first changes from which its resting value is found. */
const MAX_CHANGES = 10_000;

/** Returns whether a signal's numbers are the codes of events. */
export function isTrigger(signal: Omit<ExportedSignal, "read">): boolean {
	return signal.precision !== "json" && signal.fields.length === 0 && kindOf(signal) === "marker";
}

/** Returns the value that a trigger signal has between its events. It is 0 unless the signal is sampled continuously. */
export async function restingValueOf(signal: ExportedSignal): Promise<number> {
	if ((signal.rateHz ?? 0) < MIN_CHANNEL_HZ) return 0;
	const changes = { times: [] as number[], values: [] as number[] };
	let lastMs = 0;
	for await (const { times, values } of signal.read()) {
		for (let index = 0; index < times.length; index++) {
			const value = values[index] as number;
			if (Object.is(value, changes.values.at(-1))) continue;
			changes.times.push(times[index]!);
			changes.values.push(value);
		}
		lastMs = times.at(-1) ?? lastMs;
		if (changes.times.length >= MAX_CHANGES) break;
	}
	return restingValue(changes, lastMs);
}

/** Returns whether a signal only has a trigger's name; see {@link isCurve}. */
export async function isAnalog(signal: ExportedSignal): Promise<boolean> {
	for await (const { values } of signal.read()) return isCurve(values as Float64Array, signal.rateHz ?? 0);
	return false;
}
