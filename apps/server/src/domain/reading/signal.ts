import type { BeatCorrection, ExportedSignal, SamplePage } from "@sensocto/formats";
import {
	type AttributeType,
	type ClockMap,
	type ClockName,
	phrase,
	SensoctoError,
	toMicroseconds,
	typeOfAttribute,
} from "@sensocto/protocol";
import type { historySchema, ResponseBody } from "@sensocto/protocol/schemas";
import type { Minute } from "../../storage/history/hours/minute-summaries.ts";
import type { TimeRange } from "../../storage/history/read/stored-hours.ts";
import type { PageSize } from "../../storage/history/read/stored-signals.ts";
import type { TailResult } from "../../storage/history/read/tail-cache.ts";

export { ALL_TIME, GAP_INTERVALS } from "../../storage/history/history-limits.ts";
export type { Minute, PageSize, TimeRange };

/**
 * One signal, opened for one caller. An implementation may read stored samples, or compute them from other signals.
 *
 * 1. All times are in ms on the signal's {@link clock}, so a consumer adds no offset. A range includes both ends.
 * 2. No sample outside {@link readable} affects a result. A method accepts any range, and reads only its readable parts.
 * 3. The permissions are those at the time of opening. A new request opens the signal again.
 * 4. Every result has the type and the unit that the owner has set.
 * 5. The audit log needs no call: opening or reading the signal writes the entry.
 * 6. Opening does not prove that the signal exists. Each method can throw `attribute_not_found`, and also `storage_busy`,
 *    `storage_unavailable` and `history_file_missing`. A computed signal can also throw `invalid_expression`, and
 *    `too_many_samples` from {@link overview} and {@link minutes}.
 * 7. If it was opened with a `Work`, its pages, minutes and computations wait in the queue of heavy work. They can then
 *    throw `too_many_analyses`, and `disconnected` once the job has ended.
 *
 * @example
 * const signal = await opener.open(who, "bathroom", "humidity");
 * for await (const { times, values } of signal.pages(range, { samples: 50_000 })) plot(times, values);
 */
export interface Signal {
	/** The actual id, which can differ from the requested one. */
	readonly sensorId: string;
	readonly attributeId: string;
	readonly clock: ClockName;
	/** Present if the times differ from those at which the samples are stored. */
	readonly timeline?: ClockMap;
	/** The times that the caller may read, in order. The first and the last end can be infinite. */
	readonly readable: readonly TimeRange[];
	/** Present if the samples are the results of a filter. */
	readonly filter?: Overview["filter"];

	/** Returns the description. Later calls return the same one. */
	describe(): Promise<SignalDescription>;

	/** Returns the range from the first to the last sample in whole ms, or null if there is no sample. */
	extent(): Promise<TimeRange | null>;

	/**
	 * Yields every sample of a range once, in time order. No page is empty. A page is read only on request, and nothing
	 * is held between pages, so the consumer may be slow or stop early.
	 */
	pages(range: TimeRange, size: PageSize): AsyncGenerator<SamplePage>;

	/**
	 * Returns the samples of a range for a plot. If there are too many, scalars keep the minimum and maximum of equal
	 * intervals, and other signals keep the last sample. Unreadable times between two points are a gap.
	 */
	overview(range: TimeRange, options: OverviewOptions): Promise<Overview>;

	/**
	 * Returns a result that depends only on the latest samples, and computes it only if they or the readable times have
	 * changed. It is absent if the signal depends on more than that, such as the periods of a clock.
	 *
	 * @param key Identifies the computation and its parameters.
	 */
	cached?<Result>(key: string, compute: () => Promise<TailResult<Result>>): Promise<Result>;

	/** Adds the nearest sample on each side, and the outages, to an overview. No search crosses an unreadable time. */
	neighbours(overview: Overview, options: NeighbourOptions): Promise<Overview>;

	/**
	 * Runs a computation on one numeric field. All of its reads see the same samples, and must end before it returns.
	 *
	 * @param field Default: the first.
	 * @throws SensoctoError `validation_failed` if the signal has no such field
	 */
	minutes<Result>(field: string | undefined, compute: (minutes: Minutes) => Promise<Result>): Promise<Result>;
}

/** The properties of a signal. Its corrections are those that touch a readable time. */
export interface SignalDescription extends Omit<ExportedSignal, "read"> {
	/** On the server's clock, `clockOffsetMs` is 0. */
	readonly clock: ClockName;
	readonly corrections: readonly BeatCorrection[];
	/** The id of the same sensor's signal from which the server derives this one. */
	readonly derivedFrom: string | null;
}

/** The points of a range, in the format of the REST response. */
export type Overview = ResponseBody<typeof historySchema>;

/** Options of {@link Signal.overview}. */
export interface OverviewOptions {
	/** Each readable part of the range gets at least two points, even beyond this number. */
	readonly maxPoints: number;
	/** Whether a vector keeps the minimum and maximum of each field. */
	readonly keepsExtremes?: boolean | undefined;
	/** Whether recent, coarser points are better than an error or no points. Such a result has `from_memory`. */
	readonly acceptsFallback?: boolean;
}

/** Options of {@link Signal.neighbours}. */
export interface NeighbourOptions {
	/** The value with which the overview was read. */
	readonly maxPoints: number;
	/** Whether to add the nearest samples. */
	readonly neighbours: boolean;
	/** Whether to add the times in which a change of the value may have been missed. */
	readonly outages: boolean;
}

/** One numeric field of a signal. */
export interface Field {
	readonly name: string;
	/** The type of the whole signal. */
	readonly type: AttributeType;
	readonly unit: string | null;
	readonly rateHz: number | null;
	/** Bit width of the numbers. */
	readonly precision: 32 | 64;
}

/** One field's summaries of minutes, with the samples for the parts that need more detail. An unknown value is NaN. */
export interface Minutes {
	readonly field: Field;
	/**
	 * Visits the minutes that have samples, in time order. No summary includes a sample from outside the range.
	 * @param edges Starts of minutes, in order. No summary has samples on both sides of one, unless they have expired.
	 */
	read(range: TimeRange, visit: (minute: Minute) => void, edges?: readonly number[]): Promise<void>;
	/** Visits each sample in time order. */
	readSamples(range: TimeRange, visit: (time: number, value: number) => void): Promise<void>;
	/** Returns a time in the first or last minute that has a known value. The ranges must be in order. */
	findKnown(end: "first" | "last", ranges: readonly TimeRange[]): Promise<number | undefined>;
	/** Returns whether only summaries remain of a part of the range. */
	hasExpired(range: TimeRange): Promise<boolean>;
}

/** Returns the entry of the attribute catalogue that applies to a signal. */
export function typeOfSignal({
	attributeId,
	attributeType,
}: Pick<ExportedSignal, "attributeId" | "attributeType">): AttributeType {
	return typeOfAttribute({ attribute_id: attributeId, attribute_type: attributeType });
}

/**
 * Returns the index of a field among a signal's fields.
 *
 * @param name Default: the first.
 * @throws SensoctoError `validation_failed`
 */
export function fieldIndex(names: readonly string[], name: string | undefined): number {
	const index = name === undefined ? 0 : names.indexOf(name);
	if (index !== -1) return index;
	const received = phrase`the field must be one of ${names.join(", ")}`;
	throw new SensoctoError("validation_failed", { received });
}

/** Returns the part of a response that states a signal's filter. It is empty for an unfiltered signal. */
export function filterOf({ filter }: Signal): Pick<Overview, "filter"> {
	return filter === undefined ? {} : { filter };
}

/** Returns ascending times in the format of an overview. */
export function pointsOf(times: readonly number[]): Pick<Overview, "dt" | "t0"> {
	const t0 = Math.floor(times[0] ?? 0);
	return { t0, dt: times.map((time) => toMicroseconds(time - t0)) };
}

/** Returns the time of a signal's first raw sample within ranges that are in order. */
export async function firstTime(signal: Signal, ranges: readonly TimeRange[]): Promise<number | undefined> {
	for (const range of ranges)
		for await (const { times } of signal.pages(range, { samples: 1 })) return times[0];
	return undefined;
}

/** Whether a range has a time in common with one of the others. */
export function touches({ from, to }: TimeRange, others: readonly TimeRange[]): boolean {
	return others.some((other) => to >= other.from && from <= other.to);
}

/** Treats a signal that does not exist as one without a result, and throws any other error. */
export function unlessAbsent(error: unknown): undefined {
	if (error instanceof SensoctoError && error.code === "attribute_not_found") return undefined;
	throw error;
}
