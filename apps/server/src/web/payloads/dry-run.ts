import type { SensorEvent } from "@sensocto/formats/messages";
import {
	type AttributeSummary,
	columnValues,
	isColumnsProblem,
	type JsonRecord,
	present,
	readAttributeUpdate,
	readMeasurementColumns,
	SensoctoError,
	sampleTime,
	typeOfAttribute,
} from "@sensocto/protocol";
import { AttributeStore } from "../../domain/samples/attribute-store.ts";
import type { TimeSource } from "../../domain/samples/times/sample-clock.ts";
import type { SignalSettings } from "../../domain/sensors/live/frame-reader.ts";
import { PendingFrame } from "../../domain/sensors/live/pending-frame.ts";
import { registerAgain } from "../../domain/sensors/live/register-again.ts";
import { newAttribute, statedUnit } from "../../domain/sensors/live/type-defaults.ts";
import type { PreviewTimes } from "./preview-times.ts";

/** Computes what a sensor's channel would store, without storing it. */
export class DryRun {
	readonly attributes: Map<string, AttributeSummary>;
	/** The samples by attribute id. */
	readonly samples = new Map<string, { times: number[]; values: unknown[] }>();
	readonly #times: Pick<PreviewTimes, "assign">;
	readonly #settings: SignalSettings;

	constructor(
		attributes: readonly AttributeSummary[],
		times: Pick<PreviewTimes, "assign">,
		unitsOf: SignalSettings["unitsOf"] = () => ({}),
	) {
		this.#settings = { unitsOf, defaultsOf: () => undefined };
		this.#times = times;
		this.attributes = new Map(attributes.map((each) => [each.attribute_id, each]));
	}

	/** Reads an event. Returns the rejection of its invalid values, if it has any. */
	take(
		event: SensorEvent,
		arrived: number,
		source: TimeSource,
		keepsTexts = false,
	): SensoctoError | undefined {
		const update = readAttributeUpdate(event.payload);
		if ("metadata" in update) {
			const before = this.attributes.get(update.attributeId);
			const { chosen } = this.#settings.unitsOf(update.attributeId);
			const metadata = before
				? registerAgain(update.metadata, before, before.last_value !== null, chosen).metadata
				: newAttribute(update.metadata);
			this.#update({ ...metadata, unit: statedUnit(metadata, typeOfAttribute(metadata)) });
			return undefined;
		}
		const rounds = (event.payload as JsonRecord).rounds === true;
		const frame = new PendingFrame(measurementsOf(event, arrived), { count: 1, keepsTexts, rounds });
		Array.from(frame.read(new AttributeStore(), [...this.attributes.values()], this.#settings));
		const isUntimed = event.event === "data" && !("timestamp" in (event.payload as JsonRecord));
		const placed = this.#times.assign(frame, arrived, isUntimed ? null : source);
		const byId = Map.groupBy(placed, ({ attributeId }) => attributeId);
		for (const { metadata, type } of frame.registrations) {
			const { attribute_id } = metadata;
			const { times, values } = this.samples.get(attribute_id) ?? { times: [], values: [] };
			for (const { sample, time } of byId.get(attribute_id) ?? []) {
				times.push(time);
				values.push(present(type, sample));
			}
			this.samples.set(attribute_id, { times, values });
			const last_value = { payload: values.at(-1), timestamp: times.at(-1) };
			this.#update({ ...metadata, attribute_type: type.type, unit: statedUnit(metadata, type), last_value });
		}
		const { refusal } = frame;
		return refusal === null ? undefined : new SensoctoError(refusal.code, refusal.details);
	}

	#update<Change extends { attribute_id: string }>(change: Change): void {
		const before = this.attributes.get(change.attribute_id) ?? {
			unit: null,
			display_name: null,
			last_value: null,
		};
		this.attributes.set(change.attribute_id, { ...(before as AttributeSummary), ...change });
	}
}

function measurementsOf({ event, payload }: SensorEvent, arrived: number): unknown[] {
	if (event === "measurements_columns")
		return isColumnsProblem(readMeasurementColumns(payload)) ? [] : columnValues(payload, sampleTime);
	if (Array.isArray(payload)) return payload;
	const { data = {}, timestamp = arrived } = payload as JsonRecord;
	return Object.entries(data as JsonRecord).map(([attribute_id, value]) => ({
		attribute_id,
		payload: value,
		timestamp,
	}));
}
