import { NUMERIC, SensoctoError } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import type { Work } from "../../infrastructure/heavy-work.ts";
import type { Identity } from "../../policy/identity.ts";
import { ComputedSignal } from "../reading/computed/computed-signal.ts";
import type { ComputedInput } from "../reading/computed/input-source.ts";
import type { Signal, SignalDescription } from "../reading/signal.ts";
import type { OpenFormula, SignalOpener } from "../reading/signal-opener.ts";
import { EmptySignal } from "./empty-signal.ts";
import type { FormulaStatuses } from "./formula-statuses.ts";
import type { FormulaStore } from "./formula-store.ts";
import { compile, type Definition, type Draft, RESULT_ID, resultRateHz } from "./saved-formula.ts";

/** The inputs of a formula, opened for one caller. */
export type OpenedInputs = ReadonlyMap<string, ComputedInput>;

/** Dependencies of {@link FormulaReader}. */
export interface FormulaReaderContext {
	readonly clock: Clock;
	readonly opener: Pick<SignalOpener, "open">;
	readonly statuses: Pick<FormulaStatuses, "check">;
	readonly store: Pick<FormulaStore, "ofSensor">;
}

/** Opens formulas as signals. Each input is opened for the caller, which checks the permissions and writes the audit log. */
export class FormulaReader {
	readonly #context: FormulaReaderContext;

	constructor(context: FormulaReaderContext) {
		this.#context = context;
	}

	readonly open: OpenFormula = async (who, sensorId, work) => {
		const { statuses, store } = this.#context;
		const formula = store.ofSensor(sensorId);
		if (formula === undefined) throw new SensoctoError("sensor_not_found", { sensor_id: sensorId });
		const { input } = await statuses.check(formula);
		if (input !== null) return new EmptySignal(describe(formula), input);
		return this.compute(who, store.ofSensor(sensorId) ?? formula, work);
	};

	/** Returns the results of a formula, which need not be saved. @throws SensoctoError those of {@link openInputs} */
	async compute(who: Identity, draft: Draft & { sensorId: string }, work?: Work): Promise<Signal> {
		const inputs = await this.openInputs(who, draft, work);
		return new ComputedSignal({
			work,
			inputs,
			formula: compile(draft),
			description: describe(draft),
			nowMs: this.#context.clock.now(),
		});
	}

	/**
	 * Opens the inputs. They are on the server's clock, and so are the results.
	 * @throws SensoctoError `sensor_not_found`, `attribute_not_found`, `storage_unavailable`
	 */
	async openInputs(who: Identity, definition: Definition, work?: Work): Promise<OpenedInputs> {
		const inputs = new Map<string, ComputedInput>();
		for (const { attributeId, field, followsGap, followsRate, name, sensorId } of definition.inputs) {
			const signal = await this.#context.opener.open(who, sensorId, attributeId, { clock: "server", work });
			// This throws if the signal does not exist.
			await signal.describe();
			inputs.set(name, { signal, field, followsGap, followsRate });
		}
		return inputs;
	}
}

function describe(draft: Draft & { sensorId: string }): SignalDescription {
	return {
		sensorId: draft.sensorId,
		sensorName: draft.name,
		attributeId: RESULT_ID,
		attributeType: NUMERIC.type,
		displayName: null,
		unit: draft.unit,
		rateHz: resultRateHz(draft),
		provenance: "derived",
		derivedFrom: null,
		source: null,
		clock: "server",
		clockOffsetMs: 0,
		precision: 64,
		fields: [],
		corrections: [],
	};
}
