import { combineScales, invertScale } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import type { Edit } from "../../storage/history/removal/edit-list.ts";
import type { Rescale } from "../../storage/history/removal/rescale-samples.ts";
import type { Registry } from "../sensor-index/registry.ts";
import type { SensorRecord } from "../sensors/live/sensor-record.ts";
import { isSameScale, type SignalConversion } from "../thresholds/rescaled-limits.ts";
import { latestOf, shownUnit } from "../thresholds/signal-level.ts";
import type { Thresholds } from "../thresholds/thresholds.ts";

declare module "../../infrastructure/database/schema.ts" {
	interface Schema {
		/** The last conversion that was offered for each signal's stored samples, until it is applied. */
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

/** The conversion of a signal's stored samples to its new scale. */
export interface HistoryConversion extends SignalConversion {
	/** Device time in ms from which the samples are known to be in the old scale. Null if all are. */
	readonly fromMs: number | null;
	/** Device time of the last sample in the old scale, in ms. */
	readonly toMs: number;
}

/** The result of a write, and the conversions that the stored samples need because of it. */
export interface Stored<Result> {
	readonly result: Result;
	readonly conversions: HistoryConversion[];
}

/** Dependencies of {@link ScaleChanges}. */
export interface ScaleChangesContext {
	readonly clock: Clock;
	readonly database: DatabaseRef;
	readonly registry: Pick<Registry<SensorRecord>, "lookup">;
	/** Fetches the latest values of the sensors on other nodes. */
	readonly refreshSensors: () => Promise<void>;
	readonly thresholds: Pick<Thresholds, "rescale">;
}

/** Follows every change of a signal's scale: it suspends the alarm limits, and works out the conversion of the history. */
export class ScaleChanges {
	readonly #context: ScaleChangesContext;

	constructor(context: ScaleChangesContext) {
		this.#context = context;
	}

	/** Stores settings that convert signals. */
	async store<Result>(
		conversions: readonly SignalConversion[],
		write: () => Promise<Result>,
	): Promise<Stored<Result>> {
		const { refreshSensors, thresholds } = this.#context;
		// The limits are suspended first, so that no value in the new scale is compared with them.
		for (const conversion of conversions) await thresholds.rescale(conversion);
		const result = await write().catch(async (error: unknown) => {
			for (const conversion of conversions) await thresholds.rescale(reversed(conversion));
			throw error;
		});
		if (conversions.length > 0) await refreshSensors();
		const offers: HistoryConversion[] = [];
		for (const conversion of conversions) offers.push(...(await this.#offer(conversion)));
		return { result, conversions: offers };
	}

	/**
	 * Suspends the limits that were entered for samples that an edit has rescaled. An edit of other times is a repair, and
	 * an offered conversion only catches up with the signal's scale.
	 */
	async rescaled(edit: Edit, { fromMs, toMs }: Rescale): Promise<void> {
		const conversion = this.#conversionOf(edit);
		const { attributeId, sensorId } = conversion;
		const awaited = await this.#awaited(conversion);
		if (awaited !== undefined && isSameScale(awaited, conversion)) return this.#settle(conversion);
		const record = this.#context.registry.lookup(sensorId);
		const newestMs = latestOf(record, attributeId)?.time ?? Number.POSITIVE_INFINITY;
		await this.#context.thresholds.rescale(conversion, ({ limitsSetAt, rescaling }) => {
			const setting = rescaling?.editIds === undefined ? rescaling : null;
			const followsSetting = setting !== null && (setting.isPending || isSameScale(setting, conversion));
			const enteredMs = Math.floor(Math.min(newestMs, limitsSetAt - (record?.clockOffsetMs ?? 0)));
			return !followsSetting && enteredMs >= Math.floor(fromMs) && enteredMs <= toMs;
		});
	}

	/** Reverses {@link rescaled}. */
	undone(edit: Edit): Promise<void> {
		return this.#context.thresholds.rescale(
			reversed(this.#conversionOf(edit)),
			({ rescaling }) => rescaling?.editIds?.includes(edit.id) === true,
		);
	}

	#conversionOf({ attribute_id, factor, id, sensor_id, value_offset }: Edit): SignalConversion {
		const signal = { sensorId: sensor_id, attributeId: attribute_id ?? "" };
		const unit = shownUnit(this.#context.registry.lookup(sensor_id), signal.attributeId);
		return { ...signal, factor: factor ?? 1, offset: value_offset ?? 0, oldUnit: unit, unit, editId: id };
	}

	/** Changes without a sample in between are one change, such as the deletion of a mapping and its replacement. */
	async #offer(conversion: SignalConversion): Promise<HistoryConversion[]> {
		const { clock, registry } = this.#context;
		const { attributeId, oldUnit, sensorId, unit } = conversion;
		const record = registry.lookup(sensorId);
		const toMs = Math.floor(
			latestOf(record, attributeId)?.time ?? clock.now() - (record?.clockOffsetMs ?? 0),
		);
		const awaited = await this.#awaited(conversion);
		const isCombined = awaited?.toMs === toMs;
		const { factor, offset } = isCombined ? combineScales(awaited, conversion) : conversion;
		if (isCombined && oldUnit === unit && isSameScale({ factor, offset }, { factor: 1, offset: 0 })) {
			await this.#settle(conversion);
			return [];
		}
		// An earlier offer that was not applied leaves the scale of its samples in doubt.
		const afterAwaitedMs = awaited !== undefined && awaited.toMs < toMs ? awaited.toMs + 1 : null;
		const fromMs = isCombined ? awaited.fromMs : afterAwaitedMs;
		const from_at = fromMs === null ? null : new Date(fromMs);
		const columns = { factor, value_offset: offset, from_at, to_at: new Date(toMs) };
		await this.#kysely
			.insertInto("awaited_conversions")
			.values({ sensor_id: sensorId, attribute_id: attributeId, ...columns })
			.onConflict((conflict) => conflict.columns(["sensor_id", "attribute_id"]).doUpdateSet(columns))
			.execute();
		return [{ ...conversion, factor, offset, fromMs, toMs }];
	}

	async #awaited({
		attributeId,
		sensorId,
	}: SignalConversion): Promise<
		Pick<HistoryConversion, "factor" | "fromMs" | "offset" | "toMs"> | undefined
	> {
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

	async #settle({ attributeId, sensorId }: SignalConversion): Promise<void> {
		await this.#kysely
			.deleteFrom("awaited_conversions")
			.where("sensor_id", "=", sensorId)
			.where("attribute_id", "=", attributeId)
			.execute();
	}

	get #kysely() {
		return this.#context.database.get().kysely;
	}
}

function reversed(conversion: SignalConversion): SignalConversion {
	return { ...conversion, ...invertScale(conversion), oldUnit: conversion.unit, unit: conversion.oldUnit };
}
