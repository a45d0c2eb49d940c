import type pg from "pg";
import { intersectRanges, mergeRanges, type ReadableRange } from "../../../policy/grants.ts";
import type { RemovalRange } from "./move-samples.ts";

/** How long a sample affects the values that are computed from it, in ms. No window may be longer. */
export const REACH_MS = 120_000;

/** The same for the attribute types in {@link SHORT_WINDOW_TYPES}. */
export const SHORT_REACH_MS = 15_000;

const SHORT_WINDOW_TYPES: readonly string[] = ["rr", "heartrate", "signal_quality"];

/** The attribute types from which the values of computed sensors come. */
const SOURCE_TYPES: readonly string[] = ["respiration", "rr"];

/** The samples that a user has selected for removal. */
export interface SelectedSamples extends RemovalRange {
	readonly sensorId: string;
	/** Null for all attributes. */
	readonly attributeId: string | null;
	/** The lowest and the highest offset of these samples: server time minus device time, in ms. Default: 0. */
	readonly offsetMs?: number;
	readonly maxOffsetMs?: number;
}

/** The latest supported date. */
export const FOR_EVER = Date.UTC(9999, 11, 31);

const later = (timeMs: number, byMs: number): number => Math.min(FOR_EVER, Math.ceil(timeMs + byMs));

/** A signal, and the one from which it is computed. */
export interface SignalSource {
	readonly attribute_id: string;
	readonly derived_from: string | null;
}

/** Selected samples, with the result of {@link derivedIds} for them. */
export interface EditedSamples extends SelectedSamples {
	readonly derivedIds: readonly string[];
}

interface Signal {
	readonly attribute_id: string;
	readonly attribute_type: string;
}

/**
 * Returns the IDs of the signals that are computed from an attribute, directly or through others.
 *
 * @param attributeId Null for all attributes.
 */
export function derivedIds(attributeId: string | null, signals: readonly SignalSource[]): string[] {
	const derived = signals.filter(({ derived_from }) => derived_from !== null);
	if (attributeId === null) return derived.map(({ attribute_id }) => attribute_id);
	const bySource = Map.groupBy(derived, ({ derived_from }) => derived_from);
	const reached = new Set([attributeId]);
	for (const id of reached) for (const { attribute_id } of bySource.get(id) ?? []) reached.add(attribute_id);
	return [...reached].slice(1);
}

/** Returns the times that a signal loses with the selected samples of its sensor, or undefined if it loses none. */
export function affectedRange(edited: EditedSamples, signal: Signal): RemovalRange | undefined {
	const { attributeId, fromMs, toMs } = edited;
	if (edited.derivedIds.includes(signal.attribute_id))
		return {
			fromMs,
			toMs: later(toMs, SHORT_WINDOW_TYPES.includes(signal.attribute_type) ? SHORT_REACH_MS : REACH_MS),
		};
	return attributeId === null || attributeId === signal.attribute_id ? { fromMs, toMs } : undefined;
}

/**
 * Returns the selected samples and all stored values that were computed from them, by series id.
 *
 * @param parts the times of the samples, if they do not fill the selected range
 */
export async function affectedSeries(
	client: pg.ClientBase,
	selected: SelectedSamples,
	parts: readonly RemovalRange[] = [selected],
): Promise<Map<number, RemovalRange[]>> {
	const { offsetMs = 0, maxOffsetMs = offsetMs, sensorId } = selected;
	const { rows: signals } = await client.query<Signal & SignalSource & { series_id: number }>(
		`select a.series_id, a.attribute_id, a.attribute_type, a.derived_from
		from sensor_attributes a join sensors s on s.id = a.sensor_id where s.external_id = $1 order by a.series_id`,
		[sensorId],
	);
	const edited = { ...selected, derivedIds: derivedIds(selected.attributeId, signals) };
	const affected = new Map<number, RemovalRange[]>();
	for (const signal of signals) {
		const ranges = parts.flatMap(
			({ fromMs, toMs }) => affectedRange({ ...edited, fromMs, toMs }, signal) ?? [],
		);
		if (ranges.length > 0) affected.set(signal.series_id, ranges);
	}
	if (!signals.some((each) => affected.has(each.series_id) && SOURCE_TYPES.includes(each.attribute_type)))
		return affected;

	const { rows: periods } = await client.query<ReadableRange & { series_id: number }>(
		`select a.series_id, c.from_ms as "from", coalesce(
			(select min(n.from_ms) - 1 from computed_sources n where n.sensor_id = c.sensor_id and n.from_ms > c.from_ms),
			'infinity') as "to"
		from computed_sources c join sensors s on s.external_id = c.sensor_id join sensor_attributes a on a.sensor_id = s.id
		where $1 = any(c.source_ids) order by a.series_id`,
		[sensorId],
	);
	// A backlog looks like a slow clock, so the range covers both readings of the offset.
	const reach = mergeRanges(
		parts.map(({ fromMs, toMs }) => ({
			from: Math.floor(fromMs + Math.min(offsetMs, 0)),
			to: later(toMs, Math.max(maxOffsetMs, 0) + REACH_MS),
		})),
	);
	for (const [seriesId, own] of Map.groupBy(periods, ({ series_id }) => series_id)) {
		const ranges = intersectRanges(mergeRanges(own), reach);
		affected.set(
			seriesId,
			ranges.map(({ from, to }) => ({ fromMs: from, toMs: to })),
		);
	}
	return affected;
}
