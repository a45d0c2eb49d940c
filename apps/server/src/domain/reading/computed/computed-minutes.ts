import type { Block } from "@sensocto/formulas";
import { DAY_MS, SPECTRUM_LIMITS } from "@sensocto/protocol";
import { yieldIfBusy } from "../../../infrastructure/time-slice.ts";
import { subtractRanges } from "../../../policy/grants.ts";
import { MinuteSummariser } from "../../../storage/history/hours/minute-summaries.ts";
import { type Field, type Minute, type Minutes, type TimeRange, touches } from "../signal.ts";
import { copyOf, type Results, within } from "./results.ts";
import { SampleBudget } from "./sample-budget.ts";

/** The results of a range, in memory or still to be computed. */
interface Part extends TimeRange {
	readonly blocks?: readonly Block[];
}

/**
 * One field's results for one statistic. The inputs have no common snapshot, so it keeps as many results as a spectrum
 * can use, and a second read of a range gets the same ones.
 */
export class ComputedMinutes implements Minutes {
	readonly field: Field;
	readonly #results: Results;
	readonly #fields: readonly [string | undefined];
	readonly #budget: SampleBudget;
	/** They do not overlap. */
	readonly #kept: Part[] = [];
	#room: number = SPECTRUM_LIMITS.maxSamples;

	/** @param column The field of the inputs. Undefined stands for each input's own. */
	constructor(results: Results, field: Field, column: string | undefined) {
		this.field = field;
		this.#results = results;
		this.#fields = [column];
		this.#budget = new SampleBudget(results);
	}

	async read(range: TimeRange, visit: (minute: Minute) => void): Promise<void> {
		const summariser = new MinuteSummariser(visit);
		for await (const { times, values } of this.#blocks(range))
			for (let row = 0; row < times.length; row++) summariser.add(times[row]!, values, row);
		summariser.finish();
	}

	async readSamples(range: TimeRange, visit: (time: number, value: number) => void): Promise<void> {
		for await (const { times, values } of this.#blocks(range))
			for (let row = 0; row < times.length; row++) visit(times[row]!, values[row]!);
	}

	async findKnown(end: "first" | "last", ranges: readonly TimeRange[]): Promise<number | undefined> {
		for (const range of end === "first" ? ranges : ranges.toReversed()) {
			const time = end === "first" ? await this.#firstKnown(range) : await this.#lastKnown(range);
			if (time !== undefined) return time;
		}
		return undefined;
	}

	async hasExpired(range: TimeRange): Promise<boolean> {
		for (const [name, { signal }] of this.#results.inputs) {
			// Text has no summaries.
			if ((await signal.describe()).precision === "json") continue;
			const needed = this.#results.neededRange(name, range);
			if (await signal.minutes(undefined, (minutes) => minutes.hasExpired(needed))) return true;
		}
		return false;
	}

	/** Searches day by day, because the budget would reject a long range as a whole. */
	async #firstKnown({ from, to }: TimeRange): Promise<number | undefined> {
		for (let start = from; start <= to;) {
			const next = await this.#results.first({ from: start, to }, this.#fields);
			if (next === undefined) break;
			const day = { from: start, to: Math.min(to, Math.floor(next.times[0]!) + DAY_MS) };
			for await (const { times, values } of this.#blocks(day)) {
				const row = values.findIndex(Number.isFinite);
				if (row !== -1) return times[row];
			}
			start = day.to + 1;
		}
		return undefined;
	}

	async #lastKnown({ from, to }: TimeRange): Promise<number | undefined> {
		for (let end = to; end >= from;) {
			const last = await this.#results.last({ from, to: end }, this.#fields);
			if (last === undefined) break;
			if (Number.isFinite(last.values[0])) return last.times[0];
			const day = { from: Math.max(from, Math.floor(last.times[0]!) - DAY_MS), to: end };
			let knownMs: number | undefined;
			for await (const { times, values } of this.#blocks(day))
				knownMs = times[values.findLastIndex(Number.isFinite)] ?? knownMs;
			if (knownMs !== undefined) return knownMs;
			end = day.from - 1;
		}
		return undefined;
	}

	async *#blocks(range: TimeRange): AsyncGenerator<Block> {
		const kept = this.#kept.filter((part) => touches(part, [range]));
		const parts: Part[] = [...kept, ...subtractRanges([range], kept)];
		for (const part of parts.sort((a, b) => a.from - b.from)) {
			if (part.blocks === undefined) yield* this.#computeAndKeep(part);
			for (const block of part.blocks ?? []) {
				await yieldIfBusy();
				yield within(block, range);
			}
		}
	}

	async *#computeAndKeep(range: TimeRange): AsyncGenerator<Block> {
		const blocks: Block[] = [];
		for await (const block of this.#budget.read(range, { fields: this.#fields })) {
			this.#room -= block.times.length;
			if (this.#room >= 0) blocks.push(copyOf(block));
			yield block;
		}
		if (this.#room >= 0) this.#kept.push({ ...range, blocks });
	}
}
