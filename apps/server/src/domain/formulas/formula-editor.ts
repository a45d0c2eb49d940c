import { FORMULA_LIMITS } from "@sensocto/formulas";
import { DAY_MS, phrase, SensoctoError } from "@sensocto/protocol";
import type { FormulaChange, FormulaPreviewRequest, FormulaRequest } from "@sensocto/protocol/schemas";
import type { Clock } from "@sensocto/supervision";
import type { UpgradeGate } from "../../infrastructure/database/upgrade-gate.ts";
import type { Work } from "../../infrastructure/heavy-work.ts";
import type { Identity } from "../../policy/identity.ts";
import { fieldNamesOf, numberOf } from "../reading/computed/input-source.ts";
import { samplingOf } from "../reading/computed/sampling.ts";
import { fieldIndex, type Overview, type Signal } from "../reading/signal.ts";
import type { SignalOpener } from "../reading/signal-opener.ts";
import type { Ownership } from "../sensor-index/ownership.ts";
import type { FormulaReader } from "./formula-reader.ts";
import type { FormulaStore } from "./formula-store.ts";
import { compile, type Draft, type SavedFormula, type SavedInput } from "./saved-formula.ts";

type RequestedInputs = FormulaRequest["inputs"];

/** Number of a leading input's samples that a preview shows by default. */
const PREVIEW_SAMPLES = 2_500;

/** Dependencies of {@link FormulaEditor}. */
export interface FormulaEditorContext {
	readonly clock: Clock;
	readonly gate: Pick<UpgradeGate, "require">;
	readonly opener: Pick<SignalOpener, "catalogue" | "open">;
	readonly ownership: Pick<Ownership, "resource">;
	readonly reader: Pick<FormulaReader, "compute">;
	readonly store: Pick<FormulaStore, "add" | "replace">;
}

/**
 * Checks, measures and saves the formulas that users send. Each method can throw `invalid_expression`,
 * `validation_failed`, and `sensor_not_found`, `attribute_not_found` or `history_not_shared` for an input.
 */
export class FormulaEditor {
	readonly #context: FormulaEditorContext;

	constructor(context: FormulaEditorContext) {
		this.#context = context;
	}

	/** @throws SensoctoError `too_many_formulas` */
	async create(who: Identity, owner: string, request: FormulaRequest): Promise<SavedFormula> {
		const { every_ms: everyMs = null, expression, name, unit = null } = request;
		const draft = { name, unit, expression, everyMs, inputs: await this.#measure(who, request.inputs) };
		this.#check(draft);
		return this.#context.store.add(owner, draft);
	}

	/** Sending the inputs also accepts their present units and rates. @throws SensoctoError `too_many_formulas` */
	async change(who: Identity, saved: SavedFormula, change: FormulaChange): Promise<SavedFormula> {
		const { every_ms: everyMs = saved.everyMs, expression = saved.expression } = change;
		const { name = saved.name, unit = saved.unit } = change;
		const inputs = change.inputs === undefined ? saved.inputs : await this.#measure(who, change.inputs);
		const draft = { name, unit, expression, everyMs, inputs };
		this.#check(draft);
		return this.#context.store.replace(saved, draft);
	}

	/** Measures inputs, and computes an expression over them if the request has one. */
	async preview(
		who: Identity,
		request: FormulaPreviewRequest,
		work: Work,
	): Promise<{ inputs: SavedInput[]; history: Overview | null }> {
		const { every_ms: everyMs = null, expression } = request;
		const inputs = await this.#measure(who, request.inputs);
		if (expression === undefined) return { inputs, history: null };
		const draft = { sensorId: "", name: "", unit: null, expression, everyMs, inputs };
		const signal = await this.#context.reader.compute(who, draft, work);
		const extent = await signal.extent();
		const to = request.to ?? extent?.to ?? this.#context.clock.now();
		const from = request.from ?? Math.max(to - previewMs(draft), Math.min(extent?.from ?? to, to - 1));
		if (from > to) throw new SensoctoError("invalid_range", { from, to });
		return { inputs, history: await signal.overview({ from, to }, { maxPoints: request.max_points }) };
	}

	/** The previous release cannot read an expression that requires a unit. */
	#check(draft: Draft): void {
		compile(draft);
		if (draft.expression.includes("[")) this.#context.gate.require("units in a formula");
	}

	async #measure(who: Identity, requested: RequestedInputs): Promise<SavedInput[]> {
		const entries = Object.entries(requested);
		if (entries.length === 0 || entries.length > FORMULA_LIMITS.inputs)
			throw new SensoctoError("invalid_expression", {
				received: phrase`A formula needs 1 to ${FORMULA_LIMITS.inputs} inputs.`,
			});
		await this.#context.opener.catalogue().settle();
		const inputs: SavedInput[] = [];
		for (const [name, input] of entries) inputs.push(await this.#measureInput(who, name, input));
		return inputs;
	}

	async #measureInput(who: Identity, name: string, input: RequestedInputs[string]): Promise<SavedInput> {
		const { opener, ownership } = this.#context;
		const signal = await opener.open(who, input.sensor_id, input.attribute_id);
		if (ownership.resource(signal.sensorId).formulaOf !== undefined)
			throw new SensoctoError("validation_failed", {
				received: phrase`the input ${name} is a formula; use its expression as a named step instead`,
			});
		if (signal.readable.length === 0) throw new SensoctoError("history_not_shared");
		const description = await signal.describe();
		const fields = fieldNamesOf(description);
		const field = input.field ?? null;
		if (field !== null || fields.length > 1) fieldIndex(fields, field ?? "");
		if (description.precision === "json") await checkStates(name, signal);
		const measured = await samplingOf(signal);
		const fieldUnit = description.fields.find((each) => field === null || each.name === field)?.unit;
		return {
			name,
			sensorId: signal.sensorId,
			attributeId: signal.attributeId,
			field,
			maxGapS: input.max_gap_s ?? measured.maxGapS,
			rateHz: input.rate_hz === undefined ? measured.rateHz : input.rate_hz,
			unit: description.unit,
			...(typeof fieldUnit === "string" && { fieldUnit }),
			measuredHz: measured.rateHz,
			...(input.max_gap_s === undefined && { followsGap: true }),
			...(input.rate_hz === undefined && { followsRate: true }),
		};
	}
}

/** Rejects a signal of texts or structures, unless some of them are numbers or states such as on and off. */
async function checkStates(name: string, signal: Signal): Promise<void> {
	const extent = await signal.extent();
	if (extent === null) return;
	const { v } = await signal.overview(extent, { maxPoints: 1_000 });
	if (v.some((value) => !Number.isNaN(numberOf(value)))) return;
	throw new SensoctoError("validation_failed", {
		received: phrase`the input ${name} has neither numbers nor states such as on and off`,
	});
}

/** Returns the default length of a preview. It covers the look-back, so that the effect of a window shows. */
function previewMs(draft: Draft): number {
	const formula = compile(draft);
	const { everyMs, lead } = formula;
	if (lead === null) return 2 * DAY_MS;
	const samplesMs = Math.max((PREVIEW_SAMPLES * 1_000) / lead.rateHz!, 20 * (everyMs ?? 0));
	return Math.ceil(Math.max(samplesMs, formula.lookBackMs(lead.name)));
}
