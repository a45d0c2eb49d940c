import type { Block } from "@sensocto/formulas";
import { clipRanges } from "../../../policy/grants.ts";
import { GapFinder } from "../../../storage/history/read/gap-finder.ts";
import { collectorOf } from "../../../storage/history/read/read-range.ts";
import {
	ALL_TIME,
	type NeighbourOptions,
	type Overview,
	type OverviewOptions,
	pointsOf,
	type SignalDescription,
	type TimeRange,
} from "../signal.ts";
import { fieldNamesOf } from "./input-source.ts";
import { timesOf } from "./last-sample.ts";
import type { ReadOptions, Results } from "./results.ts";
import { SampleBudget } from "./sample-budget.ts";
import { UnknownTimes } from "./unknown-times.ts";

type Outage = NonNullable<Overview["outages"]>[number];

/** Returns the fields for which a signal's formula runs. */
export const columnsOf = ({ fields }: SignalDescription): ReadOptions["fields"] =>
	fields.length === 0 ? [undefined] : fields.map(({ name }) => name);

/** Reduces all results of a range as the history reduces stored samples. */
export async function readOverview(
	results: Results,
	description: SignalDescription,
	range: TimeRange,
	{ keepsExtremes, maxPoints }: OverviewOptions,
): Promise<Overview> {
	const fields = columnsOf(description);
	const collector = collectorOf({ stride: fields.length }, { ...range, keepsExtremes, maxPoints }, false);
	const past = await results.untilLatest(range);
	await results.preload(past, fields);
	const missing = fields.length === 1 ? unknownTimesOf(results, past) : undefined;
	const onInput: ReadOptions["onInput"] = (name, page, maxGapS) =>
		missing?.get(name)?.add(page, 1_000 * maxGapS);
	const gaps = new ResultGaps(results);
	let samples = 0;
	for await (const block of new SampleBudget(results).read(past, { fields, onInput })) {
		collector.addChunk(0, block.times, block.values);
		gaps.add(block);
		samples += block.times.length;
	}
	const { decimated, t, v } = collector.points();
	return {
		sensor_id: description.sensorId,
		attribute_id: description.attributeId,
		attribute_type: description.attributeType,
		unit: description.unit,
		fields: fieldNamesOf(description),
		from: range.from,
		to: range.to,
		samples,
		decimated,
		...pointsOf(t),
		v: responseValues(v),
		gaps: gaps.found,
		clock_offset_ms: description.clockOffsetMs,
		missing_inputs: [...(missing ?? [])].flatMap(([input, times]) =>
			times.finish().map((each) => ({ input, ...each })),
		),
	};
}

/** Adds the nearest result on each side of an overview, within the readable range of that side. */
export async function withNeighbours(
	results: Results,
	description: SignalDescription,
	overview: Overview,
): Promise<Overview> {
	const { from, to } = overview;
	const fields = columnsOf(description);
	const around = (edge: number): TimeRange | undefined =>
		clipRanges(results.readable, ALL_TIME).find((range) => range.from <= edge && edge <= range.to);
	const [start, end] = [around(from), around(to)];
	const before = start && (await results.last({ from: start.from, to: from - 1 }, fields));
	const after = end && (await results.first({ from: to + 1, to: end.to }, fields));
	const inside = timesOf(overview);
	const steps = [
		[before?.times[0], inside[0] ?? after?.times[0]],
		[inside.at(-1), after?.times[0]],
	];
	// A decimated point can be up to one interval away from the first or last result.
	const toleranceMs = overview.decimated ? (4 * (to - from)) / inside.length : 0;
	const gaps = steps
		.flatMap(([from, to]) => (from === undefined || to === undefined ? [] : [{ from, to }]))
		.filter((step) => step.to - step.from > gapMsOf(results) + toleranceMs);
	return {
		...overview,
		...pointsOf([...(before?.times ?? []), ...inside, ...(after?.times ?? [])]),
		v: [...responseValues(before?.values ?? []), ...overview.v, ...responseValues(after?.values ?? [])],
		gaps: [...overview.gaps, ...gaps].sort((a, b) => a.from - b.from),
	};
}

/** Returns the outages of all inputs during an overview and its neighbours. */
export async function readOutages(
	{ inputs }: Results,
	overview: Overview,
	{ maxPoints }: NeighbourOptions,
): Promise<Outage[]> {
	const outages = new Map<string, Outage>();
	for (const input of inputs.values()) {
		const { attributeId, clockOffsetMs, sensorId } = await input.signal.describe();
		const asInput = {
			...overview,
			sensor_id: sensorId,
			attribute_id: attributeId,
			clock_offset_ms: clockOffsetMs,
		};
		const found = await input.signal.neighbours(asInput, { maxPoints, neighbours: false, outages: true });
		for (const outage of found.outages ?? []) outages.set(JSON.stringify(outage), outage);
	}
	return [...outages.values()].sort((a, b) => a.from - b.from);
}

/**
 * Finds the gaps between known results: where results are unknown, where the leading input has no samples, and where the
 * caller may not read. A decimated interval keeps only its known results, so a plot would otherwise bridge them.
 */
class ResultGaps {
	readonly #finder: GapFinder;
	readonly #readable: readonly TimeRange[];
	#part = 0;
	#knownMs: number | undefined;
	#isInterrupted = false;

	constructor(results: Results) {
		this.#finder = new GapFinder(gapMsOf(results), gapMsOf(results));
		this.#readable = results.readable;
	}

	get found(): TimeRange[] {
		return this.#finder.finish();
	}

	/** Adds a block, which lies within one readable range. A vector is known if any field is. */
	add({ times, values }: Block): void {
		for (; this.#readable[this.#part]!.to + 1 <= times[0]!; this.#part++) this.#isInterrupted = true;
		if (!values.includes(Number.NaN)) return this.#addKnown(times);
		const stride = values.length / times.length;
		for (let row = 0; row < times.length;) {
			const start = row;
			while (row < times.length && isKnown(values, row * stride, stride)) row++;
			if (row > start) this.#addKnown(times.subarray(start, row));
			if (row++ < times.length) this.#isInterrupted = true;
		}
	}

	#addKnown(times: Float64Array): void {
		if (this.#isInterrupted && this.#knownMs !== undefined) {
			this.#finder.found(Math.floor(this.#knownMs), Math.floor(times[0]!));
			this.#finder.move(times[0]!);
		}
		this.#finder.seeChunk(0, times);
		this.#knownMs = times.at(-1);
		this.#isInterrupted = false;
	}
}

function isKnown(values: Float64Array, at: number, stride: number): boolean {
	for (let field = 0; field < stride; field++) if (!Number.isNaN(values[at + field])) return true;
	return false;
}

/** Returns the longest interval between two results that is no gap. Without a leading input, an expiry is a result. */
function gapMsOf({ formula: { everyMs, lead } }: Results): number {
	return lead === null ? Number.POSITIVE_INFINITY : 1_000 * lead.maxGapS + (everyMs ?? 0);
}

function unknownTimesOf({ formula, inputs }: Results, range: TimeRange): Map<string, UnknownTimes> {
	return new Map(
		formula.inputs.map(({ name }) => [name, new UnknownTimes(range, inputs.get(name)!.signal.readable)]),
	);
}

function responseValues(values: ArrayLike<unknown>): (number | null)[] {
	return Array.from(values, (value) => (Number.isFinite(value) ? (value as number) : null));
}
