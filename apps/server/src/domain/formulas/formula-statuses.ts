import { type AttributeSummary, ListenerSet, type SensorSummary } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import type { Identity } from "../../policy/identity.ts";
import { readableRanges } from "../../policy/may.ts";
import { samplingOf } from "../reading/computed/sampling.ts";
import { unlessAbsent } from "../reading/signal.ts";
import type { SignalOpener } from "../reading/signal-opener.ts";
import type { Ownership } from "../sensor-index/ownership.ts";
import { inputSensorIds, type SavedFormula, type SavedInput } from "./saved-formula.ts";

type Status = NonNullable<SensorSummary["formula_status"]>;

/** Whether a formula has values, or else the reason and the name of the input. */
export interface FormulaStatus {
	readonly status: Status;
	readonly input: string | null;
}

/** The factor by which a rate may differ. A device's clock and the measurement are far more exact. */
const RATE_TOLERANCE = 1.15;

/** Time for which the measured rates of a formula's inputs are cached, in ms. */
const MEASURED_MS = 10_000;

/** Dependencies of {@link FormulaStatuses}. */
export interface FormulaStatusesContext {
	readonly clock: Clock;
	readonly identityOf: (personId: string) => Identity;
	readonly opener: Pick<SignalOpener, "open">;
	readonly ownership: Pick<Ownership, "resource">;
	/** Lists a sensor again if the registry has evicted it. */
	readonly recall: (sensorId: string) => Promise<unknown>;
	/** Returns a listed signal, with the unit that its owner has set. */
	readonly signalOf: (sensorId: string, attributeId: string) => AttributeSummary | undefined;
}

/** Decides whether the inputs of formulas are still those that their authors have chosen, and may read. */
export class FormulaStatuses {
	/** Called when a measurement has changed a formula's status. */
	readonly listeners = new ListenerSet<[formula: SavedFormula]>();
	readonly #context: FormulaStatusesContext;
	readonly #measuredAt = new WeakMap<SavedFormula, number>();
	readonly #withOtherRate = new WeakSet<SavedInput>();

	constructor(context: FormulaStatusesContext) {
		this.#context = context;
	}

	/** Returns the status from memory. Only {@link check} notices a changed rate. */
	of({ inputs, owner }: SavedFormula): FormulaStatus {
		const author = this.#context.identityOf(owner);
		for (const input of inputs) {
			const status = this.#ofInput(author, input);
			if (status !== "ok") return { status, input: input.name };
		}
		return { status: "ok", input: null };
	}

	/** Returns the status after measuring the inputs' rates. @throws SensoctoError `storage_unavailable` */
	async check(formula: SavedFormula): Promise<FormulaStatus> {
		const { clock, recall } = this.#context;
		for (const sensorId of inputSensorIds(formula)) await recall(sensorId);
		const before = this.of(formula);
		const isUsable = before.status === "ok" || before.status === "rate_changed";
		const ageMs = clock.monotonic() - (this.#measuredAt.get(formula) ?? Number.NEGATIVE_INFINITY);
		if (!isUsable || ageMs < MEASURED_MS) return before;
		for (const input of formula.inputs) await this.#measure(formula.owner, input);
		this.#measuredAt.set(formula, clock.monotonic());
		const after = this.of(formula);
		if (after.status !== before.status) this.listeners.emit(formula);
		return after;
	}

	/** Whether a live signal's rate contradicts the last measurement, so that {@link check} is worth its reads. */
	isInDoubt({ inputs }: SavedFormula): boolean {
		return inputs.some((input) => {
			const liveHz = this.#context.signalOf(input.sensorId, input.attributeId)?.rate_hz ?? 0;
			return liveHz > 0 && isOtherRate(input, liveHz) !== this.#withOtherRate.has(input);
		});
	}

	#ofInput(author: Identity, input: SavedInput): Status {
		const { ownership, signalOf } = this.#context;
		if (input.sensorId === "") return "input_deleted";
		if (readableRanges(author, ownership.resource(input.sensorId)).length === 0) return "input_not_readable";
		const signal = signalOf(input.sensorId, input.attributeId);
		if (signal === undefined) return "input_deleted";
		if (signal.unit && input.unit && signal.unit !== input.unit) return "unit_changed";
		return this.#withOtherRate.has(input) ? "rate_changed" : "ok";
	}

	/** Samples without an even rate change nothing, because they may be only a bad connection. */
	async #measure(owner: string, input: SavedInput): Promise<void> {
		const { identityOf, opener } = this.#context;
		if (input.rateHz === null || this.#ofInput(identityOf(owner), input) === "input_not_readable") return;
		const opened = opener.open(identityOf(owner), input.sensorId, input.attributeId);
		const rateHz = (await opened.then(samplingOf).catch(unlessAbsent))?.rateHz ?? null;
		if (rateHz === null) return;
		if (isOtherRate(input, rateHz)) this.#withOtherRate.add(input);
		else this.#withOtherRate.delete(input);
	}
}

function isOtherRate({ measuredHz, rateHz }: SavedInput, hz: number): boolean {
	if (rateHz === null) return false;
	const isNear = (other: number): boolean => Math.max(hz / other, other / hz) <= RATE_TOLERANCE;
	return !isNear(rateHz) && !isNear(measuredHz ?? rateHz);
}
