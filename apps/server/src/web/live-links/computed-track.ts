import { FormulaError } from "@sensocto/formulas";
import { type Points, SensoctoError, type SignalId } from "@sensocto/protocol";
import { checkLiveWork } from "../../domain/formulas/formula-quota.ts";
import { LiveEvaluation } from "../../domain/formulas/live/live-evaluation.ts";
import type { FormulasPart } from "../../domain/formulas/part.ts";
import type { Definition } from "../../domain/formulas/saved-formula.ts";
import type { Signal } from "../../domain/reading/signal.ts";
import type { Registry } from "../../domain/sensor-index/registry.ts";
import type { SensorRecord } from "../../domain/sensor-index/sensor-record.ts";
import type { Work } from "../../infrastructure/heavy-work.ts";
import type { SetIndex } from "../../infrastructure/set-index.ts";
import type { Identity } from "../../policy/identity.ts";

/** Dependencies of {@link ComputedTrack}. */
export interface ComputedTrackContext {
	readonly formulas: Pick<FormulasPart, "budgetOf" | "reader" | "store">;
	readonly registry: Pick<Registry<SensorRecord>, "lookup">;
	/** The definitions that this node evaluates for links, by creator. */
	readonly evaluated: SetIndex<string, Definition>;
}

/** Returns a definition for each field of a filtered signal, with the sampling of its latest read. */
export async function definitionsOfFilter(
	signal: Signal,
	{ attributeId, sensorId }: SignalId,
): Promise<Definition[]> {
	const { fields } = await signal.describe();
	const { angle_unit: unit = null, expression, max_gap_s: maxGapS, rate_hz: rateHz } = signal.filter!;
	const input = { name: "x", sensorId, attributeId, maxGapS, rateHz, unit, measuredHz: rateHz };
	const names = fields.length > 1 ? fields.map(({ name }) => name) : [null];
	return names.map((field) => ({ expression, everyMs: null, inputs: [{ ...input, field }] }));
}

/**
 * Computes the live results of a filter or a formula for a link. A formula's own run is of no use here: it reads as its
 * author, so its windows would contain the time of a stop.
 */
export class ComputedTrack {
	readonly #context: ComputedTrackContext;
	readonly #owner: string;
	readonly #definitions: readonly Definition[];
	readonly #evaluations: LiveEvaluation[] = [];

	private constructor(context: ComputedTrackContext, owner: string, definitions: readonly Definition[]) {
		this.#context = context;
		this.#owner = owner;
		this.#definitions = definitions;
		for (const definition of definitions) context.evaluated.add(owner, definition);
	}

	/**
	 * Reserves the work of one definition per field in the creator's quota of formulas. Call {@link close} afterwards.
	 *
	 * @returns Undefined if the quota is used up.
	 */
	static reserve(
		context: ComputedTrackContext,
		owner: string,
		definitions: readonly Definition[],
	): ComputedTrack | undefined {
		try {
			checkLiveWork([...context.formulas.store.of(owner), ...context.evaluated.get(owner), ...definitions]);
		} catch (error) {
			if (error instanceof SensoctoError) return undefined;
			throw error;
		}
		// Two lanes can show the same formula.
		const own = definitions.map((definition) => ({ ...definition }));
		return new ComputedTrack(context, owner, own);
	}

	/** Reads the look-back, and returns the results after a time. */
	async start(who: Identity, afterMs: number, now: number, work: Work): Promise<Points | undefined> {
		const { formulas, registry } = this.#context;
		const fields = this.#emptyFields();
		for (const [index, definition] of this.#definitions.entries()) {
			const inputs = await formulas.reader.openInputs(who, definition, work);
			const evaluation = new LiveEvaluation(definition, inputs, registry, formulas.budgetOf(this.#owner));
			for await (const block of evaluation.catchUp({ afterMs, isComplete: false, now, work }))
				collect(fields[index]!, block);
			this.#evaluations.push(evaluation);
		}
		return joined(fields);
	}

	/** Returns the new results, or undefined if only the history can continue them. */
	step(now: number): Points | undefined {
		const fields = this.#emptyFields();
		try {
			const progress = this.#evaluations.map((evaluation, index) =>
				evaluation.step(now, (block) => collect(fields[index]!, block)),
			);
			return progress.every((each) => each === "ok") ? joined(fields) : undefined;
		} catch (error) {
			if (error instanceof FormulaError) return undefined;
			throw error;
		}
	}

	close(): void {
		for (const definition of this.#definitions) this.#context.evaluated.delete(this.#owner, definition);
	}

	#emptyFields(): Results[] {
		return this.#definitions.map(() => ({ times: [], values: [] }));
	}
}

interface Results {
	readonly times: number[];
	readonly values: (number | null)[];
}

function collect(results: Results, { times, values }: { times: Float64Array; values: Float64Array }): void {
	for (const [index, time] of times.entries()) {
		results.times.push(time);
		results.values.push(Number.isFinite(values[index]) ? values[index]! : null);
	}
}

/** Returns undefined if the fields have results at different times. */
function joined(fields: readonly Results[]): Points | undefined {
	const { times } = fields[0]!;
	if (fields.some((each) => each.times.length !== times.length || each.times[0] !== times[0]))
		return undefined;
	return { t0: 0, dt: times, v: times.flatMap((_, index) => fields.map(({ values }) => values[index]!)) };
}
