import { listDelayMs, type SensorSummary } from "@sensocto/protocol";
import {
	attributeLabel,
	batteryLevel,
	catalogued,
	primaryAttribute,
} from "../charts/readout/primary-attribute.ts";
import { liveValueOf } from "../stores/clock/sensor-clock.ts";
import { freshnessState } from "../stores/streams/freshness.ts";
import { duration } from "../text/duration.ts";

/** A battery at or below this percentage needs attention. */
export const LOW_BATTERY = 15;

/** A sensor that has been offline for longer than this is assumed to be out of use, and is not listed. */
const RECENT_MS = 15 * 60_000;

/** A sensor problem that needs the user's attention. */
export interface Concern {
	sensorId: string;
	/** The sensor's name and the problem: "Person 1, battery 8 %". */
	text: string;
	kind: "battery" | "stale" | "offline";
	/** Identifies this occurrence. A sensor that recovers and then goes stale or offline again gets a new key. */
	key: string;
}

/** Kinds by decreasing severity: online but not sending, offline, about to go offline. */
const SEVERITY_ORDER: readonly Concern["kind"][] = ["stale", "offline", "battery"];

/**
 * Returns the problems at a server time, most severe first: stale sensors, offline sensors, low batteries.
 *
 * @param delayMs delay of this client's connection, which does not count towards a sensor being stale.
 */
export function concerns(sensors: readonly SensorSummary[], now: number, delayMs = 0): Concern[] {
	const behindMs = delayMs + listDelayMs(sensors.length);
	const all = sensors.flatMap((sensor) => {
		const found: Concern[] = [];
		const battery = batteryLevel(sensor);
		const name = sensor.sensor_name;
		const about = (kind: Concern["kind"], text: string): void => {
			const sensorId = sensor.sensor_id;
			const since = kind === "battery" ? "" : ` ${sensor.last_seen_at}`;
			found.push({ sensorId, kind, text: `${name}, ${text}`, key: `${kind}${since} ${sensorId}` });
		};
		if (sensor.status === "online" && battery !== undefined && battery <= LOW_BATTERY) {
			about("battery", `battery ${Math.round(battery)} %`);
		}
		const silent = silence(sensor, now, behindMs);
		if (silent !== undefined) about(silent.kind, silent.text);
		return found;
	});
	return all.sort((a, b) => SEVERITY_ORDER.indexOf(a.kind) - SEVERITY_ORDER.indexOf(b.kind));
}

function silence(
	sensor: SensorSummary,
	now: number,
	behindMs: number,
): Pick<Concern, "kind" | "text"> | undefined {
	if (sensor.status !== "online") {
		if (sensor.put_away === true) return undefined;
		const gone = sensor.last_seen_at === null ? Number.POSITIVE_INFINITY : now - sensor.last_seen_at;
		return gone > RECENT_MS ? undefined : { kind: "offline", text: `offline for ${duration(gone)}` };
	}
	// The server paused the sensor. That is reported as a load condition, not as a sensor problem.
	if (sensor.paused === true) return undefined;
	const principal = primaryAttribute(sensor);
	const last = principal && liveValueOf(sensor, principal);
	if (principal === undefined || last === undefined) return undefined;
	const ageMs = now - last.atMs;
	const intervalMs = principal.interval_ms > 0 ? principal.interval_ms : catalogued(principal).intervalMs;
	const freshness = { online: true, ageMs: ageMs - behindMs, intervalMs, windowMs: sensor.window_ms };
	const state = freshnessState({ ...freshness, isControl: principal.control !== undefined });
	if (state !== "stale") return undefined;
	return { kind: "stale", text: `no ${attributeLabel(principal)} for ${duration(ageMs)}` };
}
