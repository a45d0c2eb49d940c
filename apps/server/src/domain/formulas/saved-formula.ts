import { Formula } from "@sensocto/formulas";
import type { ClockMap } from "@sensocto/protocol";
import { throwForCaller } from "../reading/computed/expression-error.ts";
import type { DeletedSamples } from "../sensor-index/sources.ts";

/** The id of a formula's only signal. */
export const RESULT_ID = "value";

/** A signal that a formula reads. */
export interface SavedInput {
	readonly name: string;
	/** Empty after the sensor was purged. */
	readonly sensorId: string;
	readonly attributeId: string;
	readonly field: string | null;
	readonly maxGapS: number;
	readonly rateHz: number | null;
	/** The signal's unit when the input was saved. */
	readonly unit: string | null;
	/** Set if the field of a vector has a unit of its own. */
	readonly fieldUnit?: string;
	/** The signal's rate when the input was saved or updated. The author may have chosen another `rateHz`. */
	readonly measuredHz: number | null;
	/** Set until the author chooses the maximum gap, or the rate. The server then updates it from the latest samples. */
	readonly followsGap?: true;
	readonly followsRate?: true;
}

/** The parts of a formula that determine its results. */
export interface Definition {
	readonly expression: string;
	readonly inputs: readonly SavedInput[];
	readonly everyMs: number | null;
}

/** The parts of a formula that its author chooses. */
export interface Draft extends Definition {
	readonly name: string;
	readonly unit: string | null;
}

/** A user's formula. It is immutable, so a change gives a new object. */
export interface SavedFormula extends Draft {
	readonly id: string;
	/** The id of the sensor that has the results. */
	readonly sensorId: string;
	readonly owner: string;
	readonly createdAt: Date;
	readonly updatedAt: Date;
}

const compiled = new WeakMap<Definition, Formula>();

/** Returns the engine's form of a definition. @throws SensoctoError `invalid_expression` */
export function compile(definition: Definition): Formula {
	const { everyMs, expression, inputs } = definition;
	try {
		const formula = compiled.get(definition) ?? new Formula(expression, inputs.map(described), { everyMs });
		compiled.set(definition, formula);
		return formula;
	} catch (error) {
		throwForCaller(error);
	}
}

const described = (input: SavedInput) => ({
	...input,
	unit: input.fieldUnit ?? input.unit,
	isDeleted: input.sensorId === "",
});

/** Returns the ids of the sensors that a definition reads, each once. */
export function inputSensorIds({ inputs }: Pick<Definition, "inputs">): string[] {
	return [...new Set(inputs.map(({ sensorId }) => sensorId))];
}

/** Returns the rate of a definition's results in Hz, or null if no input leads. */
export function resultRateHz(definition: Definition): number | null {
	const { everyMs, lead } = compile(definition);
	if (lead === null) return null;
	return everyMs === null ? lead.rateHz! : Math.min(lead.rateHz!, 1_000 / everyMs);
}

/**
 * Returns the ranges of a formula's results that depend on deleted samples.
 *
 * @param timeline The clock of the samples' sensor. The results are on the server's.
 */
export function affectedResults(
	formula: SavedFormula,
	{ attributeId, derivedIds, fromMs, sensorId, toMs }: DeletedSamples,
	timeline: ClockMap,
): DeletedSamples[] {
	const ranges = timeline.toServerRanges({ from: fromMs, to: toMs });
	const isAffected = (input: SavedInput): boolean =>
		input.sensorId === sensorId &&
		[attributeId ?? input.attributeId, ...derivedIds].includes(input.attributeId);
	return formula.inputs.filter(isAffected).flatMap(({ name }) =>
		ranges.map(({ from, to }) => ({
			sensorId: formula.sensorId,
			attributeId: null,
			derivedIds: [],
			fromMs: from,
			toMs: to + compile(formula).lookBackMs(name),
			offsetMs: 0,
		})),
	);
}
