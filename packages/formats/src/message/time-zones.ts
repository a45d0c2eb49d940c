import { BoundedMap, HOUR_MS, phrase, phraseText } from "@sensocto/protocol";
import { isLocal } from "../time/date-cells.ts";
import { LocalClock } from "../time/local-clock.ts";
import { inRepeatedHour } from "../time/repeated-hour.ts";
import { zoneInField } from "../time/stated-zone.ts";
import type { Readings } from "./readings.ts";
import { readDate } from "./record-time.ts";
import type { SensorReadings } from "./sensor-readings.ts";

const MAX_DEVICES = 50_000;

/** The offsets from UTC that are in use, in ms. */
const PARTIAL_HOURS = [-3.5, -2.5, 3.5, 4.5, 5.5, 5.75, 6.5, 9.5, 10.5];
const ZONES = [...Array.from({ length: 26 }, (_, k) => k - 11), ...PARTIAL_HOURS].map((h) => h * HOUR_MS);

/** A clock that is set shows the present time of a zone within this many ms. */
const NEAR_MS = 120_000;

/** How long a clock must stay in an earlier zone, in ms. A backlog passes through that zone's time faster. */
const CONFIRM_MS = 60_000;

/** At the end of summer time, a clock shows the present time of the next zone within this many ms. */
const EXACT_MS = 5_000;

/** Returns a device's offset from UTC in ms, given how far its newest time is ahead. Null learns nothing. */
export type OffsetOf = (device: string, aheadMs: number | null) => number;

/** The time zone state of a device. Offsets and times are in ms. */
interface DeviceZone {
	offset: number;
	/** The offset to return to if the present one puts a sample into the future. */
	fallback?: number | undefined;
	/** The zone in which the last message showed the present time, and since when messages have done so. */
	next?: number | undefined;
	since?: number;
}

/** The learned offsets from UTC in ms, by device. */
export interface LearnedOffsets {
	get(device: string): number | undefined;
	set(device: string, offsetMs: number): unknown;
}

/** Returns a function that learns the zones of devices from their local times. An unknown zone is UTC. */
export function timeZones(now: () => number, learned: LearnedOffsets = new Map()): OffsetOf {
	const devices = new BoundedMap<string, DeviceZone>(MAX_DEVICES);
	return (device, aheadMs) => {
		const known = learned.get(device);
		if (aheadMs === null) return known ?? 0;
		const zone = ZONES.find((each) => Math.abs(aheadMs - each) < NEAR_MS);
		const last = devices.get(device);
		// After a restart, or if another node has learned a zone, only the offset is known.
		const isCurrent = last !== undefined && last.offset === (known ?? 0);
		const state = isCurrent ? last : { offset: known ?? zone ?? 0, next: known, since: now() };
		const wasLocal = state.next === state.offset && state.offset !== 0;
		const isAutumn = wasLocal && Math.abs(aheadMs - state.offset + HOUR_MS) < EXACT_MS;
		if (zone !== state.next) [state.next, state.since] = [zone, now()];
		const isConfirmed = now() - state.since! >= CONFIRM_MS;
		if (zone !== undefined && (isConfirmed || isAutumn || zone > state.offset)) {
			state.fallback = isAutumn ? state.offset : undefined;
			state.offset = zone;
		} else if (aheadMs - state.offset > (state.fallback === undefined ? 5 * NEAR_MS : EXACT_MS))
			// An offset that puts a sample into the future was learned from a backlog.
			state.offset = state.fallback ?? Math.max(state.offset, 0);
		devices.set(device, state);
		if (state.offset !== (known ?? 0)) learned.set(device, state.offset);
		return state.offset;
	};
}

/** Returns the zone that a message states in a field. Rows with different zones need the recipe's `zone_field`. */
function statedZoneOf({ readings }: SensorReadings): string | undefined {
	const texts = new Map(
		readings.flatMap(({ name, value }) =>
			typeof value === "string" ? [[`${name} ${value}`, { name, value }]] : [],
		),
	);
	const zones = new Set([...texts.values()].flatMap(({ name, value }) => zoneInField(name, value) ?? []));
	return zones.size === 1 ? [...zones][0] : undefined;
}

/** Replaces each date without a zone with an instant. The owner's zone comes first, then a stated and a learned one. */
export function placeTimes(sensor: SensorReadings, message: Readings, offsetOf: OffsetOf): void {
	const { arrived } = message;
	const local = sensor.readings.filter(({ measurement, time }) => measurement === undefined && isLocal(time));
	if (local.length === 0) return;
	const texts = new Set(local.map(({ time }) => time));
	const dates = new Map([...texts].map((text) => [text, readDate(text, arrived)!]));
	const chosen = sensor.recipe.time?.zone ?? sensor.parent?.recipe.time?.zone ?? statedZoneOf(sensor);
	if (chosen !== undefined || sensor.hasExactTimes) {
		const zone = chosen ?? "UTC";
		const read = (nearMs: number): number[] => {
			const clock = new LocalClock(zone, nearMs);
			return local.map(({ time }) => clock.toUtc(dates.get(time)!));
		};
		const previous = (): number | undefined => sensor.newestTime(local.map(({ name }) => name));
		const times = inRepeatedHour(read(arrived), zone, { arrived, previous }, read);
		for (const [index, reading] of local.entries()) reading.time = times[index];
		return;
	}
	const ahead = [...dates.values()].reduce((a, b) => Math.max(a, b)) - arrived;
	const before = offsetOf(sensor.id, null);
	const offset = message.isTable ? before : offsetOf(sensor.id, ahead);
	for (const reading of local) reading.time = dates.get(reading.time)! - offset;
	if (offset === 0) return;
	const zone = `UTC${offset > 0 ? "+" : ""}${offset / HOUR_MS}`;
	const guess = phrase`Times without a zone were read as ${zone}.`;
	if (offset === before) message.note(phraseText(guess));
	else sensor.misfit(null, guess);
}
