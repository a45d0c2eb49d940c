import type { SamplePage } from "@sensocto/formats";
import type { Block, Formula } from "@sensocto/formulas";
import {
	ALL_TIME,
	fieldIndex,
	type Minutes,
	type NeighbourOptions,
	type Overview,
	type OverviewOptions,
	type PageSize,
	type Signal,
	type SignalDescription,
	type TimeRange,
	typeOfSignal,
} from "../signal.ts";
import { ComputedMinutes } from "./computed-minutes.ts";
import { columnsOf, readOutages, readOverview, withNeighbours } from "./computed-overview.ts";
import { fieldNamesOf } from "./input-source.ts";
import { type Computation, copyOf, Results } from "./results.ts";

/** A formula, its opened inputs, and the description of its results. */
export interface ComputedOpening extends Computation {
	/** If it has fields, the formula runs once for each, on that field of its inputs. */
	readonly description: SignalDescription;
}

/**
 * A signal whose samples are a formula's results. It computes them from the inputs' raw samples on every read, and stores
 * nothing. An unknown result is NaN. The inputs check the permissions and write the audit log.
 */
export class ComputedSignal implements Signal {
	readonly sensorId: string;
	readonly attributeId: string;
	readonly clock: Signal["clock"];
	readonly readable: readonly TimeRange[];
	readonly #description: SignalDescription;
	readonly #results: Results;

	constructor({ description, ...computation }: ComputedOpening) {
		this.sensorId = description.sensorId;
		this.attributeId = description.attributeId;
		this.clock = description.clock;
		this.#description = description;
		this.#results = new Results(computation);
		this.readable = this.#results.readable;
	}

	/** The formula with the gaps and rates at the end of the latest read. */
	protected get latestFormula(): Formula {
		return this.#results.latestFormula;
	}

	async describe(): Promise<SignalDescription> {
		return this.#description;
	}

	/** Ends with the inputs' last sample, although windows and expiries have later results. */
	async extent(): Promise<TimeRange | null> {
		const fields = columnsOf(this.#description).slice(0, 1);
		const first = await this.#results.first(ALL_TIME, fields);
		if (first === undefined) return null;
		const to = (await this.#results.lastSampleTime(ALL_TIME)) ?? ALL_TIME.to;
		const last = (await this.#results.last({ from: ALL_TIME.from, to }, fields)) ?? first;
		return { from: Math.floor(first.times[0]!), to: Math.ceil(last.times[0]!) };
	}

	async *pages(range: TimeRange, { samples }: PageSize): AsyncGenerator<SamplePage> {
		const fields = columnsOf(this.#description);
		let blocks: Block[] = [];
		let count = 0;
		for await (const block of this.#results.read(range, { fields, pageSamples: samples })) {
			blocks.push(copyOf(block));
			count += block.times.length;
			if (count < samples) continue;
			yield joined(blocks);
			blocks = [];
			count = 0;
		}
		if (count > 0) yield joined(blocks);
	}

	overview(range: TimeRange, options: OverviewOptions): Promise<Overview> {
		return readOverview(this.#results, this.#description, range, options);
	}

	async neighbours(overview: Overview, options: NeighbourOptions): Promise<Overview> {
		const results = this.#results;
		const points = options.neighbours ? await withNeighbours(results, this.#description, overview) : overview;
		return options.outages ? { ...points, outages: await readOutages(results, points, options) } : points;
	}

	async minutes<Result>(
		name: string | undefined,
		compute: (minutes: Minutes) => Promise<Result>,
	): Promise<Result> {
		const description = this.#description;
		const names = fieldNamesOf(description);
		const index = fieldIndex(names, name);
		const unit = description.fields[index]?.unit ?? description.unit;
		const field = {
			name: names[index]!,
			type: typeOfSignal(description),
			unit,
			rateHz: description.rateHz,
			precision: description.precision === 32 ? 32 : 64,
		} as const;
		return compute(new ComputedMinutes(this.#results, field, columnsOf(description)[index]));
	}
}

function joined(blocks: readonly Block[]): SamplePage {
	return {
		times: concatenated(blocks.map(({ times }) => times)),
		values: concatenated(blocks.map(({ values }) => values)),
	};
}

function concatenated(arrays: readonly Float64Array[]): Float64Array {
	const all = new Float64Array(arrays.reduce((sum, { length }) => sum + length, 0));
	let offset = 0;
	for (const array of arrays) {
		all.set(array, offset);
		offset += array.length;
	}
	return all;
}
