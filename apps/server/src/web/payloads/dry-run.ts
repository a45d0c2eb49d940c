import type { SensorEvent } from "@sensocto/formats/messages";
import { readDate } from "@sensocto/formats/messages";
import {
	type AttributeSummary,
	columnValues,
	isColumnsProblem,
	type JsonRecord,
	present,
	readAttributeUpdate,
	readEach,
	readMeasurementColumns,
	SensoctoError,
} from "@sensocto/protocol";
import { AttributeStore } from "../../domain/samples/attribute-store.ts";
import { FrameReader } from "../../domain/sensors/live/frame-reader.ts";
import { refusalOf } from "../../domain/sensors/live/read-samples.ts";
import { registerAgain } from "../../domain/sensors/live/register-again.ts";

/** Computes what a sensor's channel would store, without storing it. A time that is no date counts as the arrival. */
export class DryRun {
	readonly attributes: Map<string, AttributeSummary>;
	/** The samples by attribute id. */
	readonly samples = new Map<string, { times: number[]; values: unknown[] }>();

	constructor(attributes: readonly AttributeSummary[]) {
		this.attributes = new Map(attributes.map((each) => [each.attribute_id, each]));
	}

	/** Reads an event. Returns the rejection of its invalid values, if it has any. */
	take(event: SensorEvent, arrived: number): SensoctoError | undefined {
		const update = readAttributeUpdate(event.payload);
		if ("metadata" in update) {
			this.#update(registerAgain(update.metadata, this.attributes.get(update.attributeId)).metadata);
			return undefined;
		}
		const { measurements, refused } = readEach(measurementsOf(event, arrived));
		const frame = new FrameReader(new AttributeStore(), [...this.attributes.values()], measurements);
		Array.from(frame.read());
		const byId = Map.groupBy(frame.samples, ({ attributeId }) => attributeId);
		for (const { metadata, type } of frame.registrations) {
			const { attribute_id } = metadata;
			const { times, values } = this.samples.get(attribute_id) ?? { times: [], values: [] };
			for (const { sample, time } of byId.get(attribute_id)!) {
				times.push(readDate(time, arrived) ?? arrived);
				values.push(present(type, sample));
			}
			this.samples.set(attribute_id, { times, values });
			const last_value = { payload: values.at(-1), timestamp: times.at(-1) };
			this.#update({ ...metadata, attribute_type: type.type, unit: metadata.unit ?? type.unit, last_value });
		}
		const refusal = refusalOf([...refused, ...frame.refused], 1);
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
		return isColumnsProblem(readMeasurementColumns(payload)) ? [] : columnValues(payload);
	if (Array.isArray(payload)) return payload;
	const { data = {}, timestamp = arrived } = payload as JsonRecord;
	return Object.entries(data as JsonRecord).map(([attribute_id, value]) => ({
		attribute_id,
		payload: value,
		timestamp,
	}));
}
