import { type Block, type Evaluation, type Formula, readFormula, type Samples } from "@sensocto/formulas";
import type { Work } from "../../../infrastructure/heavy-work.ts";
import { presentOffsets } from "../../reading/clock/present-offsets.ts";
import { inputSource } from "../../reading/computed/input-source.ts";
import type { Registry } from "../../sensor-index/registry.ts";
import type { SensorRecord } from "../../sensor-index/sensor-record.ts";
import type { OpenedInputs } from "../formula-reader.ts";
import { compile, type Definition, inputSensorIds } from "../saved-formula.ts";
import { FollowedInput } from "./followed-input.ts";
import type { LiveBudget } from "./live-budget.ts";

/** Longest time for which the results wait for a batch of another waveform, in ms. A viewed device sends every 500 ms. */
const WAVEFORM_WAIT_MS = 2_000;

/** Time for which an expiry or the tick of a window waits for samples that are on their way, in ms. */
const TICK_WAIT_MS = 1_000;

/** If a slow input's samples are later than this, the windows are computed again from the history, in ms. */
const MAX_LATE_MS = 10_000;

/** The past results that an evaluation computes at most for viewers, and by default, in ms. */
const MAX_PAST_MS = 600_000;
const DEFAULT_PAST_MS = 10_000;

/** Ends a range just before a whole millisecond, at a time that no result has. */
const JUST_BELOW_1_MS = 0.9995;

const NEVER = Number.NEGATIVE_INFINITY;

/** Options of {@link LiveEvaluation.catchUp}. */
export interface CatchUp {
	/** Server time in ms. */
	readonly now: number;
	/** Time of the last result that was sent, if the evaluation continues an earlier one. */
	readonly afterMs: number | undefined;
	/** Whether every result after `afterMs` is needed, however many there are. */
	readonly isComplete: boolean;
	/** The job with which the inputs were opened. */
	readonly work: Work;
}

/**
 * The result of a step. After `late`, the history gives better windows. After `lost`, the evaluation cannot continue.
 */
export type Progress = "ok" | "late" | "lost";

/** One evaluation of a formula, which starts with the history of its inputs and continues with their new samples. */
export class LiveEvaluation {
	readonly #definition: Definition;
	readonly #formula: Formula;
	readonly #opened: OpenedInputs;
	readonly #budget: LiveBudget;
	readonly #registry: Pick<Registry<SensorRecord>, "lookup">;
	/** The offsets with which the inputs were opened, by sensor id. */
	readonly #offsets: ReadonlyMap<string, number>;
	/** How long the results of one sensor are behind the present because of an inferred offset, in ms. */
	readonly #lagMs: number;
	#evaluation!: Evaluation;
	#inputs: readonly FollowedInput[] = [];
	/** The time up to which the results are computed, and that of the last one. */
	#throughMs = NEVER;
	#resultMs = NEVER;
	/** Server time at which the leading input last had new samples, in ms. */
	#leadArrivedAt = 0;
	/** Whether the budget has interrupted the latest step. */
	#isBehind = false;

	constructor(
		definition: Definition,
		opened: OpenedInputs,
		registry: Pick<Registry<SensorRecord>, "lookup">,
		budget: LiveBudget,
	) {
		this.#budget = budget;
		this.#definition = definition;
		this.#formula = compile(definition);
		this.#opened = opened;
		this.#registry = registry;
		const clocks = inputSensorIds(definition).map((id) => ({ id, ...presentOffsets(registry.lookup(id)) }));
		this.#offsets = new Map(clocks.map(({ appliedMs, id }) => [id, appliedMs]));
		this.#lagMs = clocks.length === 1 ? clocks[0]!.inferredMs : 0;
	}

	/** Yields the latest results from the history, including the last one, however old it is. Call it first, and once. */
	async *catchUp({ afterMs, isComplete, now, work }: CatchUp): AsyncGenerator<Block> {
		const formula = this.#formula;
		const inputs = this.#opened;
		const { lastSampleMs, throughMs } = await this.#storedUntil(now);
		const newestResultMs = Math.min(throughMs, lastSampleMs) - 1 - (formula.everyMs ?? 0);
		const from =
			afterMs === undefined
				? Math.min(newestResultMs, throughMs - DEFAULT_PAST_MS)
				: Math.min(throughMs, isComplete ? afterMs : Math.max(afterMs, throughMs - MAX_PAST_MS));
		const range = { from, until: Math.floor(throughMs) + JUST_BELOW_1_MS };
		const lastRead = new Map<string, number>();
		async function* noted(name: string, pages: AsyncIterable<Samples>): AsyncGenerator<Samples> {
			for await (const page of pages) {
				lastRead.set(name, page.times[page.times.length - 1]!);
				yield page;
			}
		}
		const open = (name: string, needed: typeof range) => {
			const { hidden, pages } = inputSource(inputs.get(name)!, needed);
			return { hidden, pages: noted(name, pages) };
		};
		work.reserve(formula.bytesAt(0));
		this.#evaluation = formula.start(from);
		for await (const block of readFormula(
			formula,
			range,
			open,
			(steps) => work.spend(steps),
			this.#evaluation,
		)) {
			this.#resultMs = block.times.at(-1)!;
			yield block;
		}
		this.#throughMs = range.until;
		this.#inputs = this.#definition.inputs.map((input) => {
			const opened = inputs.get(input.name)!;
			const readable = opened.signal.readable.at(-1);
			const isShared = readable?.to === Number.POSITIVE_INFINITY;
			// The ring buffer also has the samples of a stop, which follow the last one that was read.
			const lastMs = Math.max(lastRead.get(input.name) ?? NEVER, isShared ? readable.from - 0.5 : NEVER);
			return new FollowedInput(this.#registry, input, {
				isShared,
				lastMs,
				offsetMs: this.#offsets.get(input.sensorId)!,
			});
		});
	}

	/**
	 * Computes the results of the new samples. The next block overwrites the arrays of the one that `send` receives.
	 * While the owner's budget is used up, the samples wait in the ring buffers.
	 *
	 * @param now Server time in ms.
	 * @throws FormulaError if a window exceeds its limit
	 */
	step(now: number, send: (block: Block) => void): Progress {
		if (this.#isBehind) this.#advance(this.#throughMs, send);
		if (this.#isBehind) return "ok";
		const lead = this.#inputs.find(({ input }) => input.name === this.#formula.lead?.name);
		return lead === undefined ? this.#stepAtChanges(now, send) : this.#stepAtLead(lead, now, send);
	}

	#stepAtLead(lead: FollowedInput, now: number, send: (block: Block) => void): Progress {
		const samples = lead.take();
		if (samples === "lost") return "lost";
		if (samples !== undefined) {
			this.#evaluation.push(lead.input.name, samples);
			this.#leadArrivedAt = now;
		} else if (lead.lastMs <= this.#throughMs) return "ok";
		const overdueMs = lead.lastMs - WAVEFORM_WAIT_MS + (now - this.#leadArrivedAt);
		let throughMs = lead.lastMs;
		for (const other of this.#inputs) {
			if (other === lead) continue;
			const taken = other.take();
			if (taken === "lost") return "lost";
			if (taken !== undefined) this.#evaluation.push(other.input.name, taken);
			const isAwaited = isWaveform(other.input) && other.isSending;
			if (isAwaited) throughMs = Math.min(throughMs, Math.max(other.lastMs, overdueMs));
		}
		this.#advance(throughMs, send);
		return "ok";
	}

	#stepAtChanges(now: number, send: (block: Block) => void): Progress {
		let progress: Progress = "ok";
		let throughMs = now - this.#lagMs - TICK_WAIT_MS;
		for (const followed of this.#inputs) {
			const samples = followed.take();
			if (samples === "lost") return "lost";
			if (samples === undefined) continue;
			const { times } = samples;
			if (times.length > 1 && times[0]! < this.#resultMs - MAX_LATE_MS) progress = "late";
			// A late sample would get no result, and an alarm would miss it until the next one, which may take hours.
			times[times.length - 1] = Math.max(times.at(-1)!, this.#resultMs + 1);
			this.#evaluation.push(followed.input.name, samples);
			throughMs = Math.max(throughMs, times.at(-1)!);
		}
		this.#advance(throughMs, send);
		return progress;
	}

	#advance(throughMs: number, send: (block: Block) => void): void {
		this.#throughMs = Math.max(this.#throughMs, throughMs);
		this.#isBehind = true;
		if (!this.#budget.spend(0)) return;
		for (const block of this.#evaluation.advance(this.#throughMs)) {
			if (block.times.length > 0) {
				this.#resultMs = block.times.at(-1)!;
				send(block);
			}
			if (!this.#budget.spend(this.#evaluation.blockSteps)) return;
		}
		this.#isBehind = false;
	}

	/** Returns the time of the last sample that has a result, and the time up to which the history has all inputs. */
	async #storedUntil(now: number): Promise<{ lastSampleMs: number; throughMs: number }> {
		const { lead } = this.#formula;
		const presentMs = now - this.#lagMs - TICK_WAIT_MS;
		const ends = new Map<string, number>();
		for (const [name, input] of this.#opened) {
			const endMs = (await input.signal.extent())?.to;
			if (endMs !== undefined) ends.set(name, endMs);
		}
		if (lead === null) {
			const lastSampleMs = ends.size > 0 ? Math.max(...ends.values()) : presentMs;
			return { lastSampleMs, throughMs: Math.max(lastSampleMs, presentMs) };
		}
		const lastSampleMs = ends.get(lead.name) ?? presentMs;
		const waveformEnds = this.#definition.inputs
			.filter(isWaveform)
			.flatMap(({ name }) => ends.get(name) ?? []);
		const recentEnds = waveformEnds.filter((endMs) => endMs > lastSampleMs - WAVEFORM_WAIT_MS);
		return { lastSampleMs, throughMs: Math.min(lastSampleMs, ...recentEnds) };
	}
}

const isWaveform = ({ rateHz }: { readonly rateHz: number | null }): boolean => (rateHz ?? 0) >= 1;
