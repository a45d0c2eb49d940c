import { isDeepStrictEqual } from "node:util";
import { type AttributeSummary, NUMERIC, RECORDING_CONNECTORS } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import { may } from "../../policy/may.ts";
import { presentOffsets } from "../reading/clock/present-offsets.ts";
import type { Ownership } from "../sensor-index/ownership.ts";
import type { Registry } from "../sensor-index/registry.ts";
import { type SensorIdentity, SensorRecord } from "../sensor-index/sensor-record.ts";
import type { FormulaStatuses, FormulaStatusesContext } from "./formula-statuses.ts";
import {
	compile,
	inputSensorIds,
	RESULT_ID,
	resultRateHz,
	type SavedFormula,
	type SavedInput,
} from "./saved-formula.ts";

/** Time by which results can lag, because they wait for the batches of their inputs, in ms. */
const MAX_DELAY_MS = 1_000;

/** Dependencies of {@link FormulaSensors}. */
export interface FormulaSensorsContext extends Pick<FormulaStatusesContext, "identityOf"> {
	readonly clock: Clock;
	readonly ownership: Pick<Ownership, "removeFormula" | "resource" | "setFormula">;
	readonly registry: Registry<SensorRecord>;
	readonly statuses: Pick<FormulaStatuses, "of">;
	/** Publishes a change of a sensor's state. */
	readonly changed: (record: SensorRecord) => void;
}

/**
 * Lists each formula as a sensor with one signal. Every node does so itself, so no node owns such a sensor. The signal
 * has a last value only while the formula runs.
 */
export class FormulaSensors {
	readonly #context: FormulaSensorsContext;

	constructor(context: FormulaSensorsContext) {
		this.#context = context;
	}

	/** Lists a new or changed formula. */
	set(formula: SavedFormula): void {
		const { ownership, registry } = this.#context;
		const { owner, sensorId: id } = formula;
		// The policy must know the sensor before any list has it.
		ownership.setFormula({
			kind: "sensor",
			id,
			owner,
			visibility: "private",
			rooms: [],
			formulaOf: inputSensorIds(formula),
		});
		const record = registry.register(id, (order) => new SensorRecord(id, order, identityOf(formula, [])));
		record.ownerId = owner;
		registry.setActive(id, false);
		this.update(formula);
	}

	remove({ owner, sensorId }: SavedFormula): void {
		const { changed, ownership, registry } = this.#context;
		const record = registry.lookup(sensorId)!;
		registry.unregister(sensorId);
		changed(record);
		ownership.removeFormula(sensorId, owner);
	}

	/** Makes a formula's sensor follow the state of its inputs. */
	update(formula: SavedFormula): void {
		const { changed, clock, registry, statuses } = this.#context;
		const record = registry.lookup(formula.sensorId)!;
		const { status } = statuses.of(formula);
		// An input with another unit or rate still sends, so the formula has no values, but is not offline.
		const sources =
			status === "input_deleted" || status === "input_not_readable" ? [] : this.#sourcesOf(formula);
		const seenAt = sources.flatMap((source) => seenAtOf(source) ?? []);
		const hasOneClock = inputSensorIds(formula).length === 1;
		const state = {
			formula: { formula_id: formula.id, formula_status: status },
			identity: identityOf(
				formula,
				sources.map((source) => source.record),
			),
			status: isOnline(formula, sources, clock.now()) ? "online" : "offline",
			lastSummary: {
				attributes: [resultsOf(formula)],
				window_ms: MAX_DELAY_MS,
				clock_offset_ms: hasOneClock ? presentOffsets(sources[0]?.record).inferredMs : 0,
			},
		} satisfies Partial<SensorRecord>;
		record.lastSeenAt = seenAt.length > 0 ? Math.max(...seenAt) : null;
		if (
			Object.entries(state).every(([key, value]) =>
				isDeepStrictEqual(record[key as keyof typeof state], value),
			)
		)
			return;
		if (record.status !== state.status) record.onlineSince = clock.now();
		Object.assign(record, state);
		changed(record);
	}

	/** Returns the inputs whose present state the author may see. */
	#sourcesOf({ inputs, owner }: SavedFormula): Source[] {
		const { identityOf, ownership, registry } = this.#context;
		return inputs.flatMap((input) => {
			const record = registry.lookup(input.sensorId);
			return record && may(identityOf(owner), "see", ownership.resource(record.id)) ? { input, record } : [];
		});
	}
}

interface Source {
	readonly input: SavedInput;
	readonly record: SensorRecord;
}

function isRecording({ identity, status }: SensorRecord): boolean {
	return status !== "online" && RECORDING_CONNECTORS.includes(identity.connectorId);
}

/** Returns the server time of an input's last sample in ms. A recording's samples are older than their arrival. */
function seenAtOf({ input, record }: Source): number | null {
	if (!isRecording(record)) return record.lastSeenAt;
	const signal = record.lastSummary?.attributes.find(
		({ attribute_id }) => attribute_id === input.attributeId,
	);
	return signal?.last_value?.timestamp ?? null;
}

function identityOf({ name, sensorId }: SavedFormula, sources: readonly SensorRecord[]): SensorIdentity {
	return {
		name,
		type: "formula",
		connectorId: sources.length > 0 && sources.every(isRecording) ? "import" : sensorId,
		connectorName: "Formula",
		connectorType: null,
		provenance: sources.some(({ identity }) => identity.provenance === "simulated") ? "simulated" : "real",
		source: null,
	};
}

/** Without a leading input, a formula stays online while a sample holds, because its devices may sleep in between. */
function isOnline(formula: SavedFormula, sources: readonly Source[], now: number): boolean {
	const { lead } = compile(formula);
	return sources.some(({ input, record: { identity, lastSeenAt, status } }) => {
		if (lead !== null) return input.name === lead.name && status !== "offline";
		const holds = now - (lastSeenAt ?? 0) < 1_000 * input.maxGapS;
		return status !== "offline" || (holds && !RECORDING_CONNECTORS.includes(identity.connectorId));
	});
}

function resultsOf(formula: SavedFormula): AttributeSummary {
	const rateHz = resultRateHz(formula);
	// A result holds for at most the shortest maximum gap, and viewers assume a gap after three intervals.
	const slowMs = Math.min(...formula.inputs.map(({ maxGapS }) => (1_000 * maxGapS) / 3));
	const intervalMs = rateHz === null ? Math.max(slowMs, formula.everyMs ?? 0) : 1_000 / rateHz;
	return {
		attribute_id: RESULT_ID,
		attribute_type: NUMERIC.type,
		display_name: null,
		unit: formula.unit,
		fixed_unit: true,
		sampling_rate: 1_000 / intervalMs,
		interval_ms: intervalMs,
		provenance: "derived",
		derived_from: null,
		last_value: null,
		rate_hz: 0,
	};
}
