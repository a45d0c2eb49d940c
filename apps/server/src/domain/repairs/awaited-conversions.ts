import { combineScales, type Scale } from "@sensocto/protocol";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import { isSameScale, type SignalConversion } from "../thresholds/rescaled-limits.ts";

declare module "../../infrastructure/database/schema.ts" {
	interface Schema {
		/** See {@link AwaitedConversion}. */
		awaited_conversions: {
			sensor_id: string;
			attribute_id: string;
			factor: number;
			value_offset: number;
			from_at: Date | null;
			to_at: Date;
		};
	}
}

type Signal = Pick<SignalConversion, "attributeId" | "sensorId">;

/** The conversion that a range of samples awaits. Later samples are in the present scale, and the scale of earlier ones is in doubt. */
export interface AwaitedConversion extends Scale {
	/** Device time in ms from which the samples are known to be in the old scale. Null if all are. */
	readonly fromMs: number | null;
	/** Device time of the last sample in the old scale, in ms. */
	readonly toMs: number;
}

/** Returns whether the range has no samples. */
export function isEmpty({ fromMs, toMs }: AwaitedConversion): boolean {
	return fromMs !== null && fromMs > toMs;
}

/** Returns the state once the range is in the present scale. Earlier samples stay in doubt, before an empty range. */
export function afterConversion({ fromMs }: AwaitedConversion): AwaitedConversion | undefined {
	return fromMs === null ? undefined : { factor: 1, offset: 0, fromMs, toMs: fromMs - 1 };
}

/** Returns the state after a change of scale. Changes without a sample in between are one, such as the replacement of a mapping. */
export function afterChange(
	awaited: AwaitedConversion | undefined,
	{ factor, offset }: Scale,
	toMs: number,
): AwaitedConversion {
	if (awaited?.toMs === toMs) return { ...awaited, ...combineScales(awaited, { factor, offset }) };
	// An earlier offer that was not applied leaves the scale of its samples in doubt.
	const fromMs = awaited !== undefined && awaited.toMs < toMs ? awaited.toMs + 1 : null;
	return { factor, offset, fromMs, toMs };
}

/** Returns the state as if the offer that ended at `toMs` had never been applied. */
export function afterUndo(
	awaited: AwaitedConversion | undefined,
	{ factor, offset }: Scale,
	toMs: number,
): AwaitedConversion | undefined {
	const undone = { factor, offset, fromMs: awaited?.fromMs ?? null, toMs };
	if (isEmpty(undone)) return awaited;
	if (awaited === undefined || isEmpty(awaited)) return undone;
	const both = afterChange(undone, awaited, awaited.toMs);
	return isSameScale(both, { factor: 1, offset: 0 }) && both.toMs === toMs ? afterConversion(both) : both;
}

/** Stores each signal's {@link AwaitedConversion}. */
export class AwaitedConversions {
	readonly #database: DatabaseRef;

	constructor(database: DatabaseRef) {
		this.#database = database;
	}

	/** Returns undefined if all of the signal's samples are in the present scale. */
	async get({ attributeId, sensorId }: Signal): Promise<AwaitedConversion | undefined> {
		const row = await this.#kysely
			.selectFrom("awaited_conversions")
			.selectAll()
			.where("sensor_id", "=", sensorId)
			.where("attribute_id", "=", attributeId)
			.executeTakeFirst();
		if (row === undefined) return undefined;
		const fromMs = row.from_at?.getTime() ?? null;
		return { factor: row.factor, offset: row.value_offset, fromMs, toMs: row.to_at.getTime() };
	}

	async set(signal: Signal, awaited: AwaitedConversion | undefined): Promise<void> {
		if (awaited === undefined) return this.#delete(signal);
		const { factor, fromMs, offset, toMs } = awaited;
		const from_at = fromMs === null ? null : new Date(fromMs);
		const columns = { factor, value_offset: offset, from_at, to_at: new Date(toMs) };
		await this.#kysely
			.insertInto("awaited_conversions")
			.values({ sensor_id: signal.sensorId, attribute_id: signal.attributeId, ...columns })
			.onConflict((conflict) => conflict.columns(["sensor_id", "attribute_id"]).doUpdateSet(columns))
			.execute();
	}

	async #delete({ attributeId, sensorId }: Signal): Promise<void> {
		await this.#kysely
			.deleteFrom("awaited_conversions")
			.where("sensor_id", "=", sensorId)
			.where("attribute_id", "=", attributeId)
			.execute();
	}

	get #kysely() {
		return this.#database.get().kysely;
	}
}
