import {
	type AttributeSummary,
	type AttributeType,
	type SensorSummary,
	typeOfAttribute,
} from "@sensocto/protocol";
import { untrack } from "svelte";
import type { HistoryQuery } from "../../../api/history-api.ts";
import { directory } from "../../../stores/directory.svelte.ts";
import { streams } from "../../../stores/streams/live-streams.ts";
import { StreamBuffer } from "../../../stores/streams/stream-buffer.ts";
import type { StreamHandle } from "../../../stores/streams/streams.ts";
import type { HistoryPlan } from "./history-plan.ts";
import { isRecording } from "./is-recording.ts";

/** The signal of a track. It has a live stream, unless its sensor is a recording or is missing from the directory. */
export class TrackSource {
	sensor: SensorSummary;
	attribute: AttributeSummary;
	/** The live samples, in device time. */
	buffer: StreamBuffer;
	/** The expression that is applied to the stored samples. */
	readonly filter: string | null;
	readonly #seedMs: number;
	#handle: StreamHandle | undefined;

	constructor(
		sensor: SensorSummary,
		attribute: AttributeSummary,
		seedMs: number,
		filter: string | null = null,
	) {
		this.filter = filter;
		this.sensor = sensor;
		this.attribute = attribute;
		this.#seedMs = seedMs;
		this.buffer = new StreamBuffer(sensor.sensor_id, attribute.attribute_id, this.type);
		this.update(sensor, attribute);
	}

	get type(): AttributeType {
		return typeOfAttribute(this.attribute);
	}

	/** Server time of the newest sample that the server has reported or sent. */
	get lastMs(): number | undefined {
		const { lastTime, length, offsetMs } = this.buffer;
		const reported = this.attribute.last_value?.timestamp;
		if (length > 0) return Math.max(lastTime, reported ?? lastTime) + offsetMs;
		return reported === undefined ? undefined : reported + offsetMs;
	}

	update(sensor: SensorSummary, attribute: AttributeSummary): void {
		this.sensor = sensor;
		this.attribute = attribute;
		if (this.#handle !== undefined) return;
		this.buffer.offsetMs = sensor.clock_offset_ms ?? 0;
		if (isRecording(sensor) || untrack(() => directory.get(sensor.sensor_id)) === undefined) return;
		this.#handle = streams.acquire(sensor.sensor_id, attribute.attribute_id, { seedMs: this.#seedMs });
		this.buffer = this.#handle.buffer;
	}

	/** Returns the query for a range of server time and its neighbouring samples. */
	query({ fromMs, toMs, maxPoints }: HistoryPlan): HistoryQuery {
		const { attributeId, offsetMs, sensorId } = this.buffer;
		return {
			sensorId,
			attributeId,
			fromMs: fromMs - offsetMs,
			toMs: toMs - offsetMs,
			maxPoints,
			neighbours: true,
			filter: this.filter,
		};
	}

	close(): void {
		this.#handle?.release();
	}
}
