import { cannotExport, type ExportedSignal } from "@sensocto/formats";
import { type ClockName, phrase, type SensoctoError } from "@sensocto/protocol";
import { firstTime, type Signal, type TimeRange } from "../reading/signal.ts";
import type { OpenedSensor } from "../reading/signal-opener.ts";

/** Returns the range from the first to the last sample of any signal, or undefined if there is none. */
export async function extentOf(signals: readonly Signal[]): Promise<TimeRange | undefined> {
	const extents: TimeRange[] = [];
	for (const signal of signals) {
		const extent = await signal.extent();
		if (extent !== null) extents.push(extent);
	}
	if (extents.length === 0) return undefined;
	return { from: Math.min(...extents.map(({ from }) => from)), to: Math.max(...extents.map(({ to }) => to)) };
}

/** Returns whether any signal of a file has a sample. */
export async function hasRows(signals: readonly ExportedSignal[]): Promise<boolean> {
	for (const signal of signals)
		for await (const { times } of signal.read()) if (times.length > 0) return true;
	return false;
}

/** Creates the error for sensors without a readable sample. */
export function noStoredData(): SensoctoError {
	return cannotExport(phrase`These sensors have no stored data`, phrase`Choose other sensors or signals.`);
}

/** Returns the error for a range without samples, which no other format would help. Returns undefined if it has one. */
export async function emptyRangeError(
	sensors: readonly OpenedSensor[],
	range: TimeRange,
	clock: ClockName,
): Promise<SensoctoError | undefined> {
	const signals = sensors.flatMap((sensor) => sensor.signals);
	for (const signal of signals) if ((await firstTime(signal, [range])) !== undefined) return undefined;
	const extent = await extentOf(signals);
	if (extent === undefined) return noStoredData();
	const [from, to] = [extent.from, extent.to].map((ms) => new Date(ms).toISOString());
	return cannotExport(
		phrase`The time range has no samples`,
		clock === "server"
			? phrase`Choose another one. By the server's clock, the samples are between ${from!} and ${to!}.`
			: phrase`Choose another one. By the device's clock, the samples are between ${from!} and ${to!}.`,
	);
}
