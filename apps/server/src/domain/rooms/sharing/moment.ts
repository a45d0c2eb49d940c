import type { Clock } from "@sensocto/supervision";
import type { ReadableRange } from "../../../policy/grants.ts";
import type { SensorStore } from "../../../storage/history/sensor-store.ts";
import type { Registry } from "../../sensor-index/registry.ts";
import type { SensorRecord } from "../../sensor-index/sensor-record.ts";

/** Tolerance for samples that are dated slightly ahead of the clock, in ms. */
const CLOCK_TOLERANCE_MS = 2_000;

/** The present, on the clocks of the server and of one sensor's device. */
export interface Moment {
	readonly serverMs: number;
	/** Server time minus device time, in ms. */
	readonly offsetMs: number;
	/** See `DeviceClock.provenOffsetMs`. Null unless the device is connected to this node. */
	readonly provenOffsetMs: number | null;
	/** Device time in ms just after the sensor's newest sample; null if there is none. */
	readonly nextDeviceMs: number | null;
	/** Device time in ms of each signal's newest sample. */
	readonly newest: ReadonlyMap<string, number>;
	/** The device times of the samples that are dated in the future, if there are any. */
	readonly future?: ReadableRange;
}

/** Dependencies of {@link momentOf}. */
export interface MomentContext {
	readonly clock: Clock;
	readonly registry: Pick<Registry<SensorRecord>, "lookup">;
	readonly stored: Pick<SensorStore, "find">;
	/** Returns the device time in ms of a sensor's first stored sample in a range, or Infinity. */
	readonly firstStored: (sensorId: string, range: ReadableRange) => Promise<number>;
}

/** Returns the present for a sensor. Works during a database outage. */
export async function momentOf(context: MomentContext, sensorId: string): Promise<Moment> {
	const { clock, firstStored, registry, stored } = context;
	const record = registry.lookup(sensorId);
	const saved = await stored.find([sensorId]).catch(() => undefined);
	const newest = new Map<string, number>();
	const add = (attributeId: string, time = Number.NEGATIVE_INFINITY): void => {
		if (time > (newest.get(attributeId) ?? Number.NEGATIVE_INFINITY)) newest.set(attributeId, time);
	};
	for (const { attributeId, futureMs, last } of saved?.[0]?.attributes ?? [])
		add(attributeId, futureMs ?? last?.timestamp);
	for (const { id, ring } of record?.store?.values() ?? []) if (ring.length > 0) add(id, ring.lastTime);
	for (const each of record?.lastSummary?.attributes ?? [])
		add(each.attribute_id, each.last_value?.timestamp);

	const serverMs = clock.now();
	const offsetMs = record?.clockOffsetMs ?? 0;
	const provenOffsetMs = record?.sensor ? (record.clock?.provenOffsetMs ?? null) : null;
	const known = { serverMs, offsetMs, provenOffsetMs, newest };
	const times = [...newest.values()];
	// Without the database, or while another node has the device, there can be unknown samples up to now.
	if (times.length === 0 ? saved === undefined : record?.remote) times.push(serverMs - offsetMs - 1);
	if (times.length === 0) return { ...known, nextDeviceMs: null };
	const to = Math.floor(Math.max(...times));
	const limit = Math.floor(serverMs - Math.min(offsetMs, 0) + CLOCK_TOLERANCE_MS);
	if (to <= limit) return { ...known, nextDeviceMs: to + 1 };

	// One sample that is dated far in the future must not move a grant's ends to that date.
	const nextDeviceMs = Math.floor(serverMs - offsetMs) + 1;
	const first = await firstStored(sensorId, { from: nextDeviceMs, to }).catch(() => nextDeviceMs);
	const from = Math.floor(Math.min(first, ...times.filter((time) => time > limit)));
	return { ...known, nextDeviceMs, future: { from, to } };
}
