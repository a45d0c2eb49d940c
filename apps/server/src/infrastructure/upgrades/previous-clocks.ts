import type { ClockPeriod } from "@sensocto/protocol";
import { type Kysely, sql } from "kysely";

/** This version gives periods to every clock that is off by this much, in ms. */
const WRONG_MS = 2_000;

/** A smaller offset may be the delay of the samples, so it applies only to the past. In ms. */
const DELAY_MS = 250;

/** A recording's offset becomes a period if it differs from the sensor's latest by this much, in ms. */
const DIFFERENT_MS = 500;

/** Number of a sensor's latest recordings whose offsets become periods. Each needs two. */
const MAX_RECORDINGS = 249;

/** Server times and the offset in ms. */
interface Recorded {
	readonly from: number;
	readonly to: number;
	readonly offsetMs: number | null;
}

/** The device times that a recording's plot has shown, in ms. */
interface Plotted {
	readonly id: string;
	readonly from: number;
	readonly to: number;
}

/**
 * Gives periods to the sensors that have none. Releases up to 1.7 showed all of a sensor's past with the offset of its
 * latest chunk, whatever the evidence for it, and a recording's report with its own. A recording gets a period only
 * where its plot was empty, so that no plot of a recording changes or mixes the samples of two times.
 *
 * @param minMs A smaller latest offset counts as 0.
 */
export async function storeClockPeriods(db: Kysely<unknown>, minMs: number): Promise<void> {
	const { rows } = await sql<{ id: string; latestMs: number | null; recordings: Recorded[] | null }>`
		with latest as (
			select distinct on (s.id) s.id, c.offset_ms
			from sensors s join sensor_attributes a on a.sensor_id = s.id
			cross join lateral (
				select max(hour) as hour from history_hours where series_id = a.series_id
				union select max(hour) from history_hours where series_id = a.series_id and hour <= now()
			) h
			cross join lateral (
				select t0, arrived_at, offset_ms from sensor_attribute_chunks
				where series_id = a.series_id and t0 >= h.hour and t0 < h.hour + interval '1 hour'
				order by t0 desc limit 1
			) c
			where s.clock is null
			order by s.id, c.arrived_at desc nulls last, c.t0 desc
		), recorded as (
			select o.key as external_id, json_agg(json_build_object(
				'from', floor(extract(epoch from r.from_at) * 1000),
				'to', ceil(extract(epoch from coalesce(r.to_at, now())) * 1000),
				-- An offset that has followed a shift of the samples is no evidence for the clock.
				'offsetMs', case when shifted.id is null then o.value end
			) order by r.from_at) as recordings
			from recordings r cross join jsonb_each(r.clock_offsets) o
			left join (
				select distinct unnest(recording_ids) as id, sensor_id from sample_edits
				where not corrects_clock and undone_at is null
			) shifted on shifted.id = r.id and shifted.sensor_id = o.key
			group by o.key
		)
		select s.id, latest.offset_ms::float8 as "latestMs", recordings
		from sensors s left join latest using (id) left join recorded using (external_id)
		where s.clock is null and (latest.offset_ms <> 0 or recordings is not null)`.execute(db);
	const clocks: [id: string, clock: object][] = [];
	for (const { id, latestMs: storedMs, recordings } of rows) {
		const latestMs = Math.abs(storedMs ?? 0) >= minMs ? Math.round(storedMs ?? 0) : 0;
		const periods = [periodOf(0, latestMs)];
		for (const { from, offsetMs, to } of differing(latestMs, recordings ?? []))
			if (!(await hasSamples(db, { id, from: from - latestMs, to: to - latestMs })))
				periods.push(periodOf(from, offsetMs), periodOf(to + 1, latestMs));
		if (latestMs !== 0 && Math.abs(latestMs) < DELAY_MS)
			periods.push({
				from: Math.max(Date.now(), periods.at(-1)!.from + 1),
				offset_ms: 0,
				source: "inferred",
			});
		if (periods.some(({ offset_ms }) => offset_ms !== 0)) clocks.push([id, { periods, edits: 0, at: 0 }]);
	}
	await sql`
		update sensors s set clock = n.clock from jsonb_each(${JSON.stringify(Object.fromEntries(clocks))}) as n (id, clock)
		where s.id = n.id::uuid and s.clock is null`.execute(db);
}

/** Gives periods to the sensors whose wrong clock only 1.7 has seen, while it ran beside this version. */
export function storeLateClockPeriods(db: Kysely<unknown>): Promise<void> {
	return storeClockPeriods(db, WRONG_MS);
}

/** Returns whether a chunk of a sensor reaches into a range. A chunk is at most an hour long. */
async function hasSamples(db: Kysely<unknown>, { from, id, to }: Plotted): Promise<boolean> {
	const [start, end] = [from, to].map((ms) => sql`to_timestamp(${ms / 1_000})`);
	const { rows } = await sql`
		select from sensor_attributes a join sensor_attribute_chunks c using (series_id)
		where a.sensor_id = ${id} and c.t0 between ${start} - interval '1 hour' and ${end}
			and c.t0 + c.dt[cardinality(c.dt)] * interval '1 millisecond' >= ${start}
		limit 1`.execute(db);
	return rows.length > 0;
}

/** Returns the recordings with another offset. Those that overlap are joined, so that each lies within one period. */
function differing(latestMs: number, recordings: readonly Recorded[]) {
	const groups: { from: number; to: number; offsetMs: number; differs: boolean }[] = [];
	for (const { from, offsetMs, to } of recordings) {
		const differs = offsetMs !== null && Math.abs(offsetMs - latestMs) >= DIFFERENT_MS;
		const last = groups.at(-1);
		if (last === undefined || from > last.to + 1) groups.push({ from, to, differs, offsetMs: offsetMs ?? 0 });
		else Object.assign(last, { to: Math.max(last.to, to), differs: last.differs && differs });
	}
	return groups.filter(({ differs }) => differs).slice(-MAX_RECORDINGS);
}

/** The offset may have been inferred, so the owner can withdraw it. */
function periodOf(from: number, offsetMs: number): ClockPeriod {
	return { from, offset_ms: Math.round(offsetMs), source: "confirmed" };
}
