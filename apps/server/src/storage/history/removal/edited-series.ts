import { HOUR_MS, phrase, SensoctoError } from "@sensocto/protocol";
import type pg from "pg";
import { LAST } from "../hours/hour-chunks.ts";
import { timestamp } from "../read/chunk-query.ts";
import type { EditTransaction } from "./edit-list.ts";
import { EditableRange } from "./editable-range.ts";
import type { RemovalRange } from "./move-samples.ts";

/** A series that an edit of a sensor applies to. */
export interface EditedSeries {
	readonly id: number;
	readonly attributeId: string;
	/** `hidden` samples can still be restored. `originals` are the values from before a rescaling that can be undone. */
	readonly role: "visible" | "hidden" | "originals";
}

/** A time range of an {@link EditedSeries}. */
export interface SeriesRange extends EditedSeries {
	readonly range: EditableRange;
}

/** Returns all series that have samples of the sensor, and locks the hidden ones against the purge. */
export async function seriesOfSensor({ client, now, sensorId }: EditTransaction): Promise<EditedSeries[]> {
	const { rows } = await client.query<EditedSeries>(
		`with visible as (
			select series_id, attribute_id from sensor_attributes a join sensors s on s.id = a.sensor_id
			where s.external_id = $1
		), restorable as (
			select id from removals where sensor_id = $1 and purge_at > $2 for update
		), originals as (
			select kept_as, attribute_id from sample_edits
			where sensor_id = $1 and kept_as is not null and undo_until > $2 for update
		)
		select series_id as id, attribute_id as "attributeId", 'visible' as role from visible
		union all select kept_as, attribute_id, 'hidden' from removed_series join visible using (series_id)
			where removal_id in (table restorable)
		union all select kept_as, attribute_id, 'originals' from originals
		order by id`,
		[sensorId, new Date(now)],
	);
	for (const { id, role } of rows) if (role === "hidden") await listHours(client, id);
	return rows;
}

/** Adds the hours that a hidden series lacks. A removal leaves the row of a partly removed hour with the visible series. */
export async function listHours(client: pg.ClientBase, seriesId: number): Promise<void> {
	await client.query(
		`insert into history_hours (series_id, hour, dirty, span_ms)
		select $1, date_trunc('hour', t0, 'UTC'), true, ceil(extract(epoch from max(${LAST} - t0)) * 1000) + 1
		from sensor_attribute_chunks where series_id = $1 group by 2
		on conflict do nothing`,
		[seriesId],
	);
}

/** Returns the times of an edit. If it starts with the whole history, it starts after the last hour that has expired. */
export async function retained(
	{ client }: EditTransaction,
	series: readonly EditedSeries[],
	{ fromMs, toMs }: RemovalRange,
): Promise<RemovalRange> {
	if (fromMs > 0) return { fromMs, toMs };
	const { rows } = await client.query<{ hour: Date | null }>(
		"select max(hour) as hour from history_hours where series_id = any($1) and expired_at is not null",
		[series.map(({ id }) => id)],
	);
	const expired = rows[0]!.hour;
	// A range that has expired entirely stays as it is, so that the refusal names this cause.
	const isPartlyExpired = expired !== null && expired.getTime() + HOUR_MS <= toMs;
	return { fromMs: isPartlyExpired ? expired.getTime() + HOUR_MS : fromMs, toMs };
}

/**
 * Makes the samples in a range unedited again after an undo, unless another edit may have changed them. Such an edit has a
 * higher number than their layer.
 */
export async function leaveLayers(
	{ client, sensorId }: EditTransaction,
	series: readonly EditedSeries[],
	{ fromMs, toMs }: RemovalRange,
): Promise<void> {
	const visible = series.filter(({ role }) => role === "visible");
	// They precede all later writes. A visible sample at the time of a hidden one was written after it.
	await client.query(
		`update sensor_attribute_chunks set seq = case when series_id = any($5) then 1 else 0 end
		where series_id = any($1) and t0 between $2::timestamptz and $3::timestamptz and -seq > (
			select coalesce(max(number), 0) from sample_edits
			where sensor_id = $4 and kind in ('shift', 'rescale') and undone_at is null)`,
		[series.map(({ id }) => id), timestamp(fromMs), timestamp(toMs), sensorId, visible.map(({ id }) => id)],
	);
}

/** Opens the same times of several series. @throws SensoctoError `conflict` if samples at these times have expired */
export async function openRanges(
	{ client, obtain }: EditTransaction,
	series: readonly EditedSeries[],
	times: RemovalRange,
): Promise<SeriesRange[]> {
	const ranges: SeriesRange[] = [];
	for (const each of series)
		ranges.push({ ...each, range: await EditableRange.open(client, each.id, times, obtain) });
	if (ranges.some(({ range }) => range.hasExpired))
		throw new SensoctoError("conflict", {
			received: phrase`some of these times are past the retention period: choose a later time range`,
		});
	return ranges;
}

/** Returns the times of the first and the last sample in the ranges, or undefined if they are empty. */
export async function extentOf(ranges: readonly SeriesRange[]): Promise<RemovalRange | undefined> {
	const extents: RemovalRange[] = [];
	for (const { range } of ranges) {
		const extent = await range.extent();
		if (extent !== undefined) extents.push(extent);
	}
	if (extents.length === 0) return undefined;
	return {
		fromMs: Math.min(...extents.map(({ fromMs }) => fromMs)),
		toMs: Math.max(...extents.map(({ toMs }) => toMs)),
	};
}
