import { Formula, FormulaError } from "@sensocto/formulas";
import { phrase, SensoctoError, turnOf } from "@sensocto/protocol";
import type { Overview, OverviewOptions, Signal, SignalDescription, TimeRange } from "../signal.ts";
import { type ComputedOpening, ComputedSignal } from "./computed-signal.ts";
import { throwForCaller } from "./expression-error.ts";
import { samplingOf } from "./sampling.ts";

type Filter = NonNullable<Overview["filter"]>;

/** The request for which a signal is filtered. */
export interface FilterContext extends Pick<ComputedOpening, "work"> {
	/** Server time in ms. */
	readonly nowMs: number;
	/** The end of the requested range, on the signal's clock. */
	readonly toMs?: number | undefined;
}

/**
 * Applies an expression in `x` to each field of a signal.
 *
 * @throws SensoctoError `invalid_expression`, `validation_failed` if the signal has no numbers, and those of the signal
 */
export async function filtered(
	signal: Signal,
	expression: string,
	{ nowMs, toMs, work }: FilterContext,
): Promise<Signal> {
	const stored = await signal.describe();
	if (stored.precision === "json")
		throw new SensoctoError("validation_failed", {
			received: phrase`a filter needs numbers, but ${signal.attributeId} has text or structured values`,
		});
	const compile = async (untilMs?: number): Promise<Formula> =>
		new Formula(expression, [
			{ name: "x", unit: angleUnitOf(stored), ...(await samplingOf(signal, untilMs)) },
		]);
	const formula = await compile()
		// The device may be too slow for the filter now, unlike in the requested range.
		.catch((error) =>
			error instanceof FormulaError && toMs !== undefined ? compile(toMs) : Promise.reject(error),
		)
		.catch((error) =>
			throwForCaller(error, { sensor_id: signal.sensorId, attribute_id: signal.attributeId }),
		);
	const opening = {
		work,
		formula,
		// Corrections of heartbeats apply to the stored intervals only.
		description: { ...stored, filter: expression, precision: 64, corrections: [] } as const,
		inputs: new Map([["x", { signal, followsGap: true, followsRate: true }]]),
		nowMs: nowMs - (stored.clockOffsetMs ?? 0),
	};
	return new FilteredSignal(opening, signal, expression);
}

/** Returns the unit of a signal whose fields are all angles. A filter keeps the signal's unit, so it needs no other. */
function angleUnitOf({ fields, unit }: SignalDescription): string | undefined {
	const [first = unit, ...others] = new Set(fields.map((field) => field.unit ?? unit));
	return others.length === 0 && turnOf(first) !== undefined ? first! : undefined;
}

/** Its overview states the filter, and has the clock offset and the reasons for gaps of the stored signal. */
class FilteredSignal extends ComputedSignal {
	readonly #expression: string;
	readonly #stored: Signal;

	constructor(opening: ComputedOpening, stored: Signal, expression: string) {
		super(opening);
		this.#stored = stored;
		this.#expression = expression;
	}

	get filter(): Filter {
		const { maxGapS, rateHz = null, unit } = this.latestFormula.inputs[0]!;
		return {
			expression: this.#expression,
			rate_hz: rateHz,
			max_gap_s: maxGapS,
			...(unit && { angle_unit: unit }),
		};
	}

	override async overview(range: TimeRange, options: OverviewOptions): Promise<Overview> {
		const { missing_inputs: _, ...overview } = await super.overview(range, options);
		const lastMs = Math.floor(overview.t0 + (overview.dt.at(-1) ?? range.to));
		const explained = { from: overview.gaps[0]?.from ?? lastMs, to: lastMs };
		const stored = await this.#stored.overview(explained, { maxPoints: 200 });
		const reasons = new Map(stored.gaps.map(({ from, reason }) => [from, reason]));
		const gaps = overview.gaps.map((gap) => {
			const reason = reasons.get(gap.from);
			return reason === undefined ? gap : { ...gap, reason };
		});
		return { ...overview, gaps, clock_offset_ms: stored.clock_offset_ms, filter: this.filter };
	}
}
