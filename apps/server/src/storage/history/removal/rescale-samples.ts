import { HOUR_MS, phrase, type Scale, SensoctoError, scaled } from "@sensocto/protocol";
import type pg from "pg";
import { uuidV7 } from "../../../infrastructure/database/uuid-v7.ts";
import { afterEdit } from "../edit-layers.ts";
import { type HourChunk, inSlices, readWithin } from "../hours/hour-chunks.ts";
import { strideOf } from "../hours/merge-chunks.ts";
import { storePieces } from "../hours/split-chunks.ts";
import { sentDecimal } from "../packing/sent-decimal.ts";
import { addEdit, type Edit, type EditTransaction, markUndone, nextLayer } from "./edit-list.ts";
import { discardRollups, type EditableRange } from "./editable-range.ts";
import {
	type EditedSeries,
	extentOf,
	leaveLayers,
	openRanges,
	retained,
	seriesOfSensor,
} from "./edited-series.ts";
import { deleteSeries, type RemovalRange } from "./move-samples.ts";

/** Multiplies the numbers of one attribute in a time range by a factor, and adds an offset. */
export interface Rescale extends RemovalRange, Scale {
	readonly attributeId: string;
}

/** Maximum number of rescalings of one signal that can be undone. Each stores a copy, which no quota counts. */
const MAX_COPIES = 5;

/**
 * Rescales all samples in a range, including the hidden ones, and adds the entry for it. Rounding has no inverse, so a
 * hidden series keeps the original values until `undoUntil`.
 *
 * @throws SensoctoError `attribute_not_found`, `conflict`
 */
export async function rescaleSamples(
	transaction: EditTransaction,
	rescale: Rescale,
	undoUntil: number,
): Promise<Edit> {
	const { client, now } = transaction;
	const all = await seriesOfSensor(transaction);
	const copies = all.filter(
		({ attributeId, role }) => attributeId === rescale.attributeId && role === "originals",
	);
	if (copies.length >= MAX_COPIES)
		throw new SensoctoError("conflict", {
			received: phrase`this signal has just been rescaled ${MAX_COPIES} times: undo one of them, or try again in ten minutes`,
		});
	const series = samplesOf(all, rescale.attributeId);
	if (series.length === 0)
		throw new SensoctoError("attribute_not_found", { attribute_id: rescale.attributeId });
	const ranges = await openRanges(transaction, series, await retained(transaction, series, rescale));
	const extent = await extentOf(ranges);
	const keptAs = await newSeriesId(client);
	let samples = 0;
	for (const { range, role } of ranges) {
		const layer = await nextLayer(client);
		await rewrite(transaction, range, extent, async (chunks) => {
			const originals = chunks.map((chunk) => afterEdit(chunk, layer));
			await storePieces(client, keptAs, originals);
			if (role === "visible") for (const { dt } of chunks) samples += dt.length;
			return mapInSlices(originals, (chunk) => ({
				...chunk,
				numbers: chunk.numbers!.map((value) => rescaled(value, chunk, rescale)),
			}));
		});
	}
	if (samples === 0)
		throw new SensoctoError("conflict", { received: phrase`the time range has no samples with numbers` });
	const entry = { id: uuidV7(now), kind: "rescale", keptAs, samples, undoUntil } as const;
	return addEdit(transaction, { ...rescale, ...extent, ...entry });
}

/**
 * Gives the samples of a rescaling their original values, wherever later edits have moved or hidden them.
 *
 * @returns the times of the samples
 */
export async function undoRescale(transaction: EditTransaction, edit: Edit): Promise<RemovalRange> {
	const { client } = transaction;
	const keptAs = edit.kept_as!;
	const series = samplesOf(await seriesOfSensor(transaction), edit.attribute_id!);
	const { rows } = await client.query<{ first: Date; last: Date }>(
		"select min(hour) as first, max(hour) as last from history_hours where series_id = $1",
		[keptAs],
	);
	const times = { fromMs: rows[0]!.first.getTime(), toMs: rows[0]!.last.getTime() + HOUR_MS - 1 };
	const kept = { id: keptAs, attributeId: edit.attribute_id!, role: "originals" } as const;
	await openRanges(transaction, [kept], times);
	const scale = { factor: edit.factor!, offset: edit.value_offset! };
	for (const { range } of await openRanges(transaction, series, times))
		await rewrite(transaction, range, times, async (chunks) => {
			const hour = Math.floor(chunks[0]!.t0 / HOUR_MS) * HOUR_MS;
			const originals = await readWithin(client, keptAs, hour, hour + HOUR_MS);
			return mapInSlices(chunks, (chunk) => withOriginals(chunk, originals, scale));
		});
	await deleteSeries(client, [keptAs]);
	await markUndone(transaction, edit.id);
	await leaveLayers(transaction, series, times);
	return times;
}

/** Deletes the original values of the rescalings that can no longer be undone. */
export async function purgeOriginals(client: pg.ClientBase, nowMs: number): Promise<void> {
	const { rows } = await client.query<{ kept_as: number }>(
		"select kept_as from sample_edits where kept_as is not null and undo_until <= $1 for update skip locked",
		[new Date(nowMs)],
	);
	if (rows.length === 0) return;
	const ids = rows.map(({ kept_as }) => kept_as);
	await deleteSeries(client, ids);
	await client.query("delete from sample_edits where kept_as = any($1) and sensor_id = ''", [ids]);
	await client.query("update sample_edits set kept_as = null where kept_as = any($1)", [ids]);
}

/** Returns a chunk in which each rescaled sample has its original value. */
function withOriginals(chunk: HourChunk, originals: readonly HourChunk[], scale: Scale): HourChunk {
	const stride = strideOf(chunk);
	const sources = originals.filter((each) => each.layer === chunk.layer && strideOf(each) === stride);
	const numbers = chunk.numbers!.slice();
	for (const source of sources) {
		if (source.t0 > lastTime(chunk) || chunk.t0 > lastTime(source)) continue;
		let index = 0;
		for (const [at, ms] of source.dt.entries()) {
			const t = source.t0 + ms;
			const original = source.numbers!.subarray(at * stride, (at + 1) * stride);
			const result = original.map((value) => rescaled(value, chunk, scale));
			while (chunk.t0 + chunk.dt[index]! < Math.floor(t)) index++;
			// Either sample can have been displaced within its millisecond, so the exact time only decides between several.
			let match = -1;
			for (let each = index; chunk.t0 + chunk.dt[each]! < Math.floor(t) + 1; each++) {
				const isBetter = match < 0 || chunk.t0 + chunk.dt[each]! === t;
				if (isBetter && hasValues(chunk, each * stride, result)) match = each;
			}
			if (match >= 0) numbers.set(original, match * stride);
		}
	}
	return { ...chunk, numbers };
}

function lastTime({ dt, t0 }: HourChunk): number {
	return t0 + dt.at(-1)!;
}

function hasValues({ numbers }: HourChunk, start: number, values: Float64Array): boolean {
	return values.every((value, field) => value === numbers![start + field] || Number.isNaN(value));
}

/** Returns the visible and the hidden series of an attribute. */
function samplesOf(series: readonly EditedSeries[], attributeId: string): EditedSeries[] {
	return series.filter((each) => each.attributeId === attributeId && each.role !== "originals");
}

/** Replaces the chunks with numbers, hour by hour, and discards the rollups of `times`. */
async function rewrite(
	{ client, now }: EditTransaction,
	range: EditableRange,
	times: RemovalRange | undefined,
	change: (chunks: HourChunk[]) => Promise<HourChunk[]>,
): Promise<void> {
	if (times === undefined) return;
	for await (const chunks of range.hours("oldest first")) {
		const numeric = chunks.filter(({ numbers }) => numbers !== undefined);
		if (numeric.length === 0) continue;
		const structured = chunks.filter(({ numbers }) => numbers === undefined);
		await range.replace(chunks, [...(await change(numeric)), ...structured]);
	}
	await discardRollups(client, range.seriesId, times, now);
}

async function mapInSlices(
	chunks: readonly HourChunk[],
	change: (chunk: HourChunk) => HourChunk,
): Promise<HourChunk[]> {
	const changed: HourChunk[] = [];
	await inSlices(chunks, (chunk) => changed.push(change(chunk)));
	return changed;
}

/** Returns the number that would be stored if a recipe with this scale had read the device's value. */
function rescaled(value: number, { kind }: HourChunk, scale: Scale): number {
	if (!Number.isFinite(value)) return value;
	const result = kind === 32 ? Math.fround(scaled(sentDecimal(value), scale)) : scaled(value, scale);
	if (Number.isFinite(result)) return result;
	throw new SensoctoError("conflict", { received: phrase`a rescaled value is too large to be stored` });
}

async function newSeriesId(client: pg.ClientBase): Promise<number> {
	const { rows } = await client.query<{ id: number }>(
		"select nextval(pg_get_serial_sequence('sensor_attributes', 'series_id')) as id",
	);
	return rows[0]!.id;
}
