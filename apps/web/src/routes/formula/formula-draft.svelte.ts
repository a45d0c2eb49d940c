import { Formula, FormulaError, inputNamesOf } from "@sensocto/formulas";
import { SvelteMap } from "svelte/reactivity";
import { Attempt } from "../../api/attempt.svelte.ts";
import { formulaApi, type NewFormula, type SavedFormula } from "../../api/formula-api.ts";
import { readSignals } from "../../charts/compare/compare-query.ts";
import { storedUnit } from "../../charts/readout/field-unit.ts";
import { catalogued } from "../../charts/readout/primary-attribute.ts";
import type { InputSignal } from "../../features/formulas/formula-text.ts";
import { directory } from "../../stores/directory.svelte.ts";
import { type InputChoice, proposeName } from "./input-choices.ts";

/** How an input is sampled. A field that the user has emptied is null. */
interface Sampling {
	max_gap_s: number | null;
	rate_hz: number | null;
}

/** The signal that a name stands for. */
export class DraftInput {
	readonly signal: InputSignal;
	readonly attempt = new Attempt();
	/** Undefined until the server has measured the signal. */
	sampling = $state<Sampling>();
	/** The values that the server has proposed. They follow the signal unless the user changes them. */
	#proposed = $state.raw<Partial<Sampling>>({});
	/** The unit that the server has last reported. */
	#knownUnit = $state<string | null>(null);

	/** The unit of the values that the expression gets, whichever unit the plots display. Empty if they have none. */
	readonly unit: string = $derived.by(() => {
		const { attribute_id: id, field, sensor_id } = this.signal;
		const attribute = directory.get(sensor_id)?.attributes.find((each) => each.attribute_id === id);
		if (attribute === undefined) return this.#knownUnit ?? "";
		const type = catalogued(attribute);
		const index = type.fields.findIndex(({ name }) => name === field);
		return storedUnit(type, Math.max(0, index), attribute.unit);
	});

	constructor(
		{ attribute_id, field, sensor_id, unit = null }: InputSignal & { readonly unit?: string | null },
		sampling?: Sampling,
		proposed: Partial<Sampling> = {},
	) {
		this.#proposed = proposed;
		this.signal = { sensor_id, attribute_id, field };
		this.#knownUnit = unit;
		this.sampling = sampling;
		if (sampling === undefined) void this.measure();
	}

	/** The values that the user has chosen. */
	get chosen(): { max_gap_s?: number; rate_hz?: number | null } {
		const { max_gap_s, rate_hz } = this.sampling!;
		return {
			...(max_gap_s !== this.#proposed.max_gap_s && { max_gap_s: max_gap_s ?? 0 }),
			...(rate_hz !== this.#proposed.rate_hz && { rate_hz }),
		};
	}

	/** Replaces the maximum gap and the rate with the server's proposal. */
	measure(): Promise<void> {
		return this.attempt.load(async () => {
			const { x } = (await formulaApi.preview({ inputs: { x: this.signal } })).inputs;
			this.sampling = x && { max_gap_s: x.max_gap_s, rate_hz: x.rate_hz };
			this.#proposed = { ...this.sampling };
			this.#knownUnit = x?.unit ?? null;
		});
	}
}

/** The parts of a formula that determine its values. */
export type Definition = Pick<NewFormula, "expression" | "inputs" | "every_ms">;

/** The state of a draft's expression and inputs. */
export type Verdict =
	| { readonly kind: "empty" }
	| { readonly kind: "unassigned" | "unmeasured"; readonly name: string }
	| { readonly kind: "invalid"; readonly error: FormulaError }
	| { readonly kind: "valid"; readonly definition: Definition; readonly hasLead: boolean };

/**
 * The formula in the editor. Its inputs are the names in the expression. A name keeps its signal while it is absent,
 * so that the user can retype it.
 */
export class FormulaDraft {
	name = $state("");
	unit = $state("");
	expression = $state("");
	everyS = $state<number | null>(null);
	readonly inputs = new SvelteMap<string, DraftInput>();
	/** Inputs that the saved expression did not name. They affect the results' times, so they stay until removed. */
	unnamed = $state.raw<readonly string[]>([]);

	readonly names: readonly string[] = $derived([
		...new Set([...inputNamesOf(this.expression), ...this.unnamed]),
	]);

	readonly verdict: Verdict = $derived.by(() => this.#check());

	/** Starts from a saved formula. An input that cannot be used any more is chosen or measured again. */
	static ofSaved(formula: SavedFormula): FormulaDraft {
		const draft = new FormulaDraft();
		draft.name = formula.name;
		draft.unit = formula.unit ?? "";
		draft.expression = formula.expression;
		draft.everyS = formula.every_ms === null ? null : formula.every_ms / 1_000;
		const named = inputNamesOf(formula.expression);
		draft.unnamed = Object.keys(formula.inputs).filter((name) => !named.includes(name));
		for (const [name, input] of Object.entries(formula.inputs)) {
			const status = name === formula.status_input ? formula.status : "ok";
			if (status === "input_deleted" || input.sensor_id === "") continue;
			const sampling = { max_gap_s: input.max_gap_s, rate_hz: input.rate_hz };
			const proposed = {
				...(input.proposed.max_gap_s && { max_gap_s: input.max_gap_s }),
				...(input.proposed.rate_hz && { rate_hz: input.rate_hz }),
			};
			draft.inputs.set(
				name,
				new DraftInput(input, status === "rate_changed" ? undefined : sampling, proposed),
			);
		}
		return draft;
	}

	/** Starts from the parameters `name`, `unit`, `expression`, `input.NAME` and `field.NAME` of a link. */
	static ofQuery(query: URLSearchParams): FormulaDraft {
		const draft = new FormulaDraft();
		draft.name = query.get("name") ?? "";
		draft.unit = query.get("unit") ?? "";
		draft.expression = query.get("expression") ?? "";
		for (const name of draft.names) {
			const [id] = readSignals(query.get(`input.${name}`));
			if (id === undefined) continue;
			const field = query.get(`field.${name}`);
			draft.assign(name, { sensor_id: id.sensorId, attribute_id: id.attributeId, field });
		}
		return draft;
	}

	assign(name: string, signal: InputSignal): void {
		this.inputs.set(name, new DraftInput(signal));
	}

	/** Returns the name of a signal's input, which is added if necessary. */
	nameOf(choice: InputChoice): string {
		const key = JSON.stringify(choice.signal);
		const used = this.names.find((name) => JSON.stringify(this.inputs.get(name)?.signal) === key);
		if (used !== undefined) return used;
		// The words of the expression include its steps.
		const words = this.expression.split(/[^\p{L}\p{M}\d_]+/u);
		const name = proposeName(choice, new Set([...words, ...this.names]));
		this.assign(name, choice.signal);
		return name;
	}

	#check(): Verdict {
		if (this.names.length === 0) return { kind: "empty" };
		const inputs = new Map<string, DraftInput>();
		for (const name of this.names) {
			const input = this.inputs.get(name);
			if (input === undefined) return { kind: "unassigned", name };
			if (input.sampling === undefined) return { kind: "unmeasured", name };
			inputs.set(name, input);
		}
		const everyMs = this.everyS === null ? null : Math.round(this.everyS * 1_000);
		const described = Array.from(inputs, ([name, { sampling, unit }]) => ({
			name,
			maxGapS: sampling!.max_gap_s ?? 0,
			rateHz: sampling!.rate_hz,
			unit,
		}));
		try {
			const { lead } = new Formula(this.expression, described, { everyMs });
			const definition = {
				expression: this.expression,
				inputs: Object.fromEntries(
					Array.from(inputs, ([name, { chosen, signal }]) => [name, { ...signal, ...chosen }]),
				),
				every_ms: everyMs,
			};
			return { kind: "valid", definition, hasLead: lead !== null };
		} catch (error) {
			if (error instanceof FormulaError) return { kind: "invalid", error };
			throw error;
		}
	}
}
