import type { AttributeDescription } from "@sensocto/client";
import type { FeedbackInput, Samples } from "@sensocto/formulas";
import { type AttributeSummary, attributeType, type Feedback, type SensorSummary } from "@sensocto/protocol";
import { attributeLabel, catalogued } from "../../charts/readout/primary-attribute.ts";
import { dwell, listenWhileHidden } from "../../stores/attention/attention.ts";
import { boardNow } from "../../stores/board-now.svelte.ts";
import { streams } from "../../stores/streams/live-streams.ts";
import { word } from "../../text/word.ts";
import { deviceSensor } from "../sensing/device-sensor.svelte.ts";
import { ArrivalTimes } from "./arrival-times.ts";
import { samplingOf } from "./sampling.ts";

/** A live signal with which a person can train. */
export interface FeedbackSource {
	readonly sensorId: string;
	readonly attributeId: string;
	/** Its attribute type. */
	readonly type: string;
	readonly label: string;
	readonly input: FeedbackInput;
	/** Whether a device of this page measures it, so that it needs no connection. */
	readonly isLocal: boolean;
	/** Passes on each new batch immediately. Returns a function that stops. */
	follow(take: (samples: Samples) => void): () => void;
}

const BODY_SOURCES = ["belt", "pulse", "breath"] as const;

/** Adding and subtracting a clock's offset can change a time by less than this, in ms. */
const SAME_TIME_MS = 0.001;

/** Returns the signals that this page's board, camera, motion sensor and chest strap measure. Reactive. */
export function localSources(): FeedbackSource[] {
	return [...boardSources(), ...deviceSources()];
}

/** Returns a sensor's signals that are single numbers. One that this page measures bypasses the server. Reactive. */
export function sourcesOf(sensor: SensorSummary): FeedbackSource[] {
	const local = localSources().filter(({ sensorId }) => sensorId === sensor.sensor_id);
	return sensor.attributes
		.filter((attribute) => catalogued(attribute).shape === "scalar")
		.map((attribute) => {
			const remote = remoteSource(sensor.sensor_id, attribute);
			const own = local.find(({ attributeId }) => attributeId === attribute.attribute_id);
			// The owner may have corrected the type and the name.
			return own ? { ...own, type: remote.type, label: remote.label } : remote;
		});
}

/** Whether a source has a feedback's type, and its channel if it names one. */
export function fitsFeedback(
	{ attributeId, type }: FeedbackSource,
	{ channel, signal_type }: Feedback,
): boolean {
	return (
		type === signal_type && (channel === undefined || channel.toLowerCase() === attributeId.toLowerCase())
	);
}

function remoteSource(sensorId: string, attribute: AttributeSummary): FeedbackSource {
	const attributeId = attribute.attribute_id;
	return {
		sensorId,
		attributeId,
		type: catalogued(attribute).type,
		label: attributeLabel(attribute),
		input: samplingOf(attribute.interval_ms, attribute.unit),
		isLocal: false,
		follow(take) {
			const { buffer, release } = streams.acquire(sensorId, attributeId, { seedMs: 0 });
			// Device times stay as they are when the estimate of the clock's offset changes.
			let readMs = buffer.lastTime - buffer.offsetMs || Number.NEGATIVE_INFINITY;
			const read = (): void => {
				const { offsetMs, ring, seededUntilMs } = buffer;
				if (ring.length === 0) return;
				const isSetBack = ring.lastTime - offsetMs < readMs - SAME_TIME_MS;
				const afterMs = isSetBack ? buffer.setBackAtMs - 1 : readMs + offsetMs;
				// A seed is the past, however recently it has arrived.
				const first = ring.indexAfter(Math.max(afterMs + SAME_TIME_MS, seededUntilMs));
				readMs = ring.lastTime - offsetMs;
				if (first === ring.length) return;
				const times = Float64Array.from(
					{ length: ring.length - first },
					(_, at) => ring.time(first + at) - offsetMs,
				);
				// The extremes of a downsampled stream would give a wrong level.
				const isComplete = buffer.columnMs === 0;
				take({ times, values: times.map((_, at) => (isComplete ? ring.value(first + at, 0) : Number.NaN)) });
			};
			const releases = [buffer.onChange(read), dwell(sensorId, attributeId), listenWhileHidden(), release];
			return () => {
				for (const each of releases) each();
			};
		},
	};
}

function boardSources(): FeedbackSource[] {
	const { sensorId = "", signals = [] } = boardNow.board ?? {};
	return signals.flatMap(({ attributeId, field, name, rateHz, role, type, unit }) => {
		if (role !== "signal" || rateHz === null || attributeType(type).shape !== "scalar") return [];
		const input = samplingOf(1_000 / rateHz, unit);
		const follow: FeedbackSource["follow"] = (take) => {
			const clock = new ArrivalTimes(input);
			return boardNow.arrivals.add((arrivals) => {
				if (boardNow.board?.sensorId !== sensorId) return;
				const values = arrivals.filter((each) => each.field === field).map(({ value }) => value);
				if (values.length > 0) take({ times: clock.timesOf(values.length, performance.now()), values });
			});
		};
		return { sensorId, attributeId, type, label: name, input, isLocal: true, follow };
	});
}

function deviceSources(): FeedbackSource[] {
	const buffers = BODY_SOURCES.flatMap((id) => deviceSensor.view(id).buffers);
	return buffers
		.filter(({ type }) => type.shape === "scalar")
		.map(({ attributeId, type }) => {
			const description: AttributeDescription = deviceSensor.describe(attributeId);
			return {
				sensorId: deviceSensor.sensorId,
				attributeId,
				type: type.type,
				label: word(type.title),
				input: samplingOf(1_000 / (description.sampling_rate ?? 1), description.unit ?? type.unit),
				isLocal: true,
				follow: (take) =>
					deviceSensor.follow((signal, value, ageMs) => {
						if (signal.attribute_id === attributeId)
							take({ times: [performance.now() - ageMs], values: [Number(value ?? Number.NaN)] });
					}),
			};
		});
}
