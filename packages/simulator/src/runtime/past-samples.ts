import { RecordingStore } from "../recordings/recording-store.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { SignalClock } from "./signal-clock.ts";
import { type PacerLookup, SourceFactory } from "./source-factory.ts";

/** The time that is generated in one go, in ms. It is within the time that an `AttributeSource` catches up. */
const STEP_MS = 4_000;

/** Options of {@link pastSamples}. Times are in ms since 1970. */
export interface PastSamplesOptions {
	readonly fromMs: number;
	readonly toMs: number;
	readonly pacer?: PacerLookup;
}

/** A payload that a simulated device would have sent. */
export interface PastSample {
	readonly sensorId: string;
	readonly attributeId: string;
	readonly timestampMs: number;
	readonly payload: unknown;
}

/**
 * Yields the samples that a scenario would have sent during a time range, a few seconds of one sensor at a time. The
 * samples of each attribute are in time order.
 */
export async function* pastSamples(
	scenario: Scenario,
	{ fromMs, pacer, toMs }: PastSamplesOptions,
): AsyncGenerator<PastSample[]> {
	const options = { recordings: new RecordingStore(), signal: new SignalClock(), pacer };
	const factory = new SourceFactory({ ...options, scenario, nowMs: fromMs, startedAtMs: fromMs });
	const sensors = await Promise.all(
		scenario.connectors.flatMap((connector) =>
			connector.sensors.map(async (sensor) => ({
				id: sensor.id,
				sources: await factory.create(connector, sensor),
			})),
		),
	);
	for (let nowMs = fromMs; nowMs < toMs; nowMs += STEP_MS)
		for (const { id: sensorId, sources } of sensors) {
			const samples: PastSample[] = [];
			for (const source of sources)
				source.due(Math.min(toMs, nowMs + STEP_MS), (payload, timestampMs) =>
					samples.push({ sensorId, attributeId: source.id, timestampMs, payload }),
				);
			yield samples;
		}
}
