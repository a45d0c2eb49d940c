import { withoutSecrets } from "@sensocto/formats/messages";
import {
	describeRefused,
	type ErrorCode,
	isFractionalSeconds,
	isProblem,
	isRecord,
	LIMITS,
	type Measurement,
	type RefusedValue,
	readEach,
	readExactTimestamp,
	readMeasurement,
} from "@sensocto/protocol";
import type { AttributeStore } from "../../samples/attribute-store.ts";
import { frameIds } from "./frame-ids.ts";
import {
	FrameReader,
	type PastAttributes,
	type ReadSample,
	type Registration,
	type SignalSettings,
	STEP_SAMPLES,
} from "./frame-reader.ts";

/** What the sender knows about a frame. */
export interface FrameOptions {
	/** The number of measurements to report for the frame in a rejection. Default: all of them. */
	readonly count?: number;
	/** Whether its payloads may be so large that each takes a step to validate. */
	readonly isLarge?: boolean;
	/** Receives the ids under which values are stored, by name, where the two differ. */
	readonly ids?: Map<string, string>;
	/** Whether its timestamps are to be rounded although they are in ms. */
	readonly rounds?: boolean;
	/** Whether a text that its attribute cannot hold goes to the attribute `<id>_as_text`, instead of being rejected. */
	readonly keepsTexts?: boolean;
}

/** The reason why measurements were rejected. */
export interface SampleRefusal {
	readonly code: ErrorCode;
	readonly details: Readonly<Record<string, unknown>>;
	/** The individual rejected values, if the others were stored. */
	readonly refused?: readonly RefusedValue[];
}

/** Maximum number of values listed in a rejection. */
const MAX_LISTED = 10;

/** The measurements of one frame, which are validated and read in steps. That has no effect on the sensor. */
export class PendingFrame {
	/** The valid samples, and the attributes that must be registered first. */
	samples: readonly ReadSample[] = [];
	registrations: readonly Registration[] = [];
	/** The IDs of the attributes whose last value went to a further attribute because of its unit. */
	bypassed: readonly string[] = [];
	/** The values that are invalid for their attributes. */
	invalidValues: readonly RefusedValue[] = [];
	/** Whether its timestamps are rounded to whole ms instead of truncated, as fractional seconds are. */
	rounds: boolean;
	readonly #values: readonly unknown[];
	readonly #options: FrameOptions;
	readonly #measurements: Measurement[] = [];
	/** The index in the frame of each measurement. */
	readonly #positions: number[] = [];
	readonly #malformed: RefusedValue[] = [];
	#idOf: ReturnType<typeof frameIds> | undefined;

	constructor(values: readonly unknown[], options: FrameOptions = {}) {
		this.#values = values;
		this.#options = options;
		this.rounds = options.rounds ?? false;
	}

	/** The rejection of all values that are not stored, or null if there are none. */
	get refusal(): SampleRefusal | null {
		const refused = [...this.#malformed, ...this.invalidValues].sort((a, b) => a.index - b.index);
		return refusalOf(refused, this.#options.count ?? this.#values.length);
	}

	/** Whether a single step may use up a turn of the event loop. */
	get hasLongSteps(): boolean {
		if (!this.#options.isLarge) return false;
		return this.#values.some(
			(value) => isRecord(value) && typeof value.payload === "object" && value.payload !== null,
		);
	}

	/**
	 * Reads the frame against a sensor's attributes. See {@link FrameReader}.
	 *
	 * @param past Attributes that the sensor had before its processes started.
	 * @param interrupted Ids of the attributes whose numbers were followed by a gap.
	 * @returns A rejection of the entire frame if the sensor would have too many attributes.
	 */
	*read(
		store: AttributeStore,
		past: PastAttributes,
		settings?: SignalSettings,
		interrupted?: ReadonlySet<string>,
	): Generator<void, SampleRefusal | null> {
		for (const [index, value] of this.#values.entries()) {
			const measurement = this.#validate(value, index, store, past);
			if (this.#options.isLarge && typeof measurement?.payload !== "number") yield;
		}
		const reader = new FrameReader(
			store,
			past,
			this.#measurements,
			settings,
			this.#options.keepsTexts,
			interrupted,
		);
		yield* reader.read();
		const count = store.size + reader.fresh;
		if (count > LIMITS.attributesPerSensor) return { code: "too_many_attributes", details: { count } };
		this.samples = reader.samples;
		this.registrations = reader.registrations;
		if (reader.separated.size > 0) this.bypassed = [...reader.separated.keys()];
		for (const [from, id] of reader.separated) this.#options.ids?.set(from, id);
		this.invalidValues = reader.refused.map((each) => ({ ...each, index: this.#positions[each.index]! }));
		return null;
	}

	/** Divides the samples into parts that each take one step to store. */
	parts(): (readonly ReadSample[])[] {
		const parts: ReadSample[][] = [];
		let from = 0;
		let work = 0;
		for (const [index, { extraWork = 0 }] of this.samples.entries()) {
			work += 1 + extraWork;
			if (work < STEP_SAMPLES && index < this.samples.length - 1) continue;
			parts.push(this.samples.slice(from, index + 1));
			from = index + 1;
			work = 0;
		}
		return parts;
	}

	#validate(
		value: unknown,
		index: number,
		store: AttributeStore,
		past: PastAttributes,
	): Measurement | undefined {
		const read = readMeasurement(value);
		const measurement = isProblem(read) ? this.#validateNamed(value, index, store, past) : read;
		if (measurement === undefined) return undefined;
		if (measurement !== value) {
			// A copy has a timestamp in whole milliseconds.
			const { timestamp } = value as Measurement;
			measurement.timestamp = readExactTimestamp(timestamp)!;
			this.rounds ||= isFractionalSeconds(timestamp);
		}
		// The values of all transports pass here, except plain numbers for existing attributes.
		const { attribute_id: id, payload } = measurement;
		const shown = typeof payload === "number" && store.get(id) ? payload : withoutSecrets(id, payload);
		this.#measurements.push(Object.is(shown, payload) ? measurement : { ...measurement, payload: shown });
		this.#positions.push(index);
		return measurement;
	}

	/** Derives an id from the attribute's name, or records why the value is no measurement. */
	#validateNamed(
		value: unknown,
		index: number,
		store: AttributeStore,
		past: PastAttributes,
	): Measurement | undefined {
		const { ids, measurements, refused } = readEach([value]);
		for (const each of refused) this.#malformed.push({ ...each, index });
		for (const [name, derived] of ids) {
			this.#idOf ??= frameIds(
				this.#values,
				(id) => store.get(id) !== undefined || past.some(({ attribute_id }) => attribute_id === id),
			);
			measurements[0]!.attribute_id = this.#idOf(name, derived);
			this.#options.ids?.set(name, measurements[0]!.attribute_id);
		}
		return measurements[0];
	}
}

/**
 * Builds the rejection of individual values, or returns null if there are none.
 *
 * @param count Number of measurements in the frame.
 */
function refusalOf(refused: readonly RefusedValue[], count: number): SampleRefusal | null {
	const [first] = refused;
	if (first === undefined) return null;
	const details = {
		...(first.attribute_id !== undefined && { attribute_id: first.attribute_id }),
		failed_count: refused.length,
		problems: describeRefused(refused, count),
		refused: refused.slice(0, MAX_LISTED),
	};
	return { code: count > 1 ? "invalid_batch" : first.reason, details, refused };
}
