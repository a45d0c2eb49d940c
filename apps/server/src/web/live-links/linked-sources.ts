import {
	type AttributeSummary,
	keepsLevel,
	type LinkedAlarm,
	type LinkedSources,
	MESSAGE_CONNECTORS,
	MINUTE_MS,
	type SensorSummary,
} from "@sensocto/protocol";
import type { Thresholds } from "../../domain/thresholds/thresholds.ts";
import type { SourceOf, TrackPlan } from "./link-plan.ts";

/**
 * Describes a link's signals as sensors, which the page's viewer reads like any others. It lists the fields that it
 * copies, so that a new field of a summary stays private.
 */
export function linkedSources(
	tracks: readonly TrackPlan[],
	sourceOf: SourceOf,
	thresholds: Pick<Thresholds, "ofSensor">,
): LinkedSources {
	const bySensor = Map.groupBy(tracks, ({ alias }) => alias.sensor_id);
	const sensors = Array.from(bySensor, ([sensor_id, own]): SensorSummary => {
		const { at, signal } = own[0]!;
		const [{ color = null, connector_name, last_seen_at, provenance, sensor_name, status, window_ms }] =
			sourceOf(signal)!;
		// A fixed range reveals nothing about the sensor's present.
		const isLive = at === undefined;
		return {
			sensor_id,
			sensor_name: own.some(({ isNamed }) => isNamed) ? sensor_name : sensor_id,
			sensor_type: "generic",
			connector_id: sensor_id,
			connector_name: MESSAGE_CONNECTORS.includes(connector_name) ? connector_name : "",
			provenance,
			source: null,
			status: isLive ? status : "offline",
			online_since: null,
			last_seen_at: at ?? (last_seen_at && Math.floor(last_seen_at / MINUTE_MS) * MINUTE_MS),
			attention_level: "medium",
			window_ms: isLive ? window_ms : 0,
			clock_offset_ms: 0,
			color,
			attributes: own.map((track) => describe(track, sourceOf(track.signal)![1])),
		};
	});
	return { sensors, alarms: tracks.flatMap((track) => alarmsOf(track, thresholds)) };
}

function describe(track: TrackPlan, attribute: AttributeSummary): AttributeSummary {
	const { attribute_type, color = null, display_name, provenance, unit } = attribute;
	const { filter, isShown } = track;
	// A fixed unit makes the type a scalar. The units of vectors have no offsets, so any result can be converted.
	const isDifference = filter !== undefined && !keepsLevel(filter) && isShown.length === 1;
	// A measured interval changes all the time.
	const intervalMs = Number(Math.max(attribute.interval_ms, track.bucketMs).toPrecision(2));
	return {
		attribute_id: track.alias.attribute_id,
		attribute_type,
		display_name: track.isNamed ? display_name : null,
		unit,
		...((isDifference || attribute.fixed_unit) && { fixed_unit: true }),
		// The values of a button are events, and no state.
		...(attribute.control?.kind === "button" && { control: { kind: "button" } }),
		...(filter === undefined && { min: attribute.min ?? null, max: attribute.max ?? null }),
		color,
		sampling_rate: 1_000 / intervalMs,
		interval_ms: intervalMs,
		rate_hz: track.at === undefined && attribute.rate_hz > 0 ? 1_000 / intervalMs : 0,
		provenance,
		derived_from: null,
		last_value: null,
	};
}

function alarmsOf(
	{ alias, filter, lanes, owner, signal }: TrackPlan,
	thresholds: Pick<Thresholds, "ofSensor">,
): LinkedAlarm[] {
	if (filter !== undefined || !lanes.some(({ show }) => show === "gauge" || show === "bar")) return [];
	return thresholds
		.ofSensor(signal.sensorId)
		.filter((each) => each.owner === owner && each.attributeId === signal.attributeId)
		.filter(({ rescaling }) => !rescaling?.isPending)
		.map(({ above, below }) => ({ ...alias, above, below }));
}
