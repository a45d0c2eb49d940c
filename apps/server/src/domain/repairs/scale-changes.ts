import { invertScale, offsetAt } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import type { Edit } from "../../storage/history/removal/edit-list.ts";
import type { Rescale } from "../../storage/history/removal/rescale-samples.ts";
import type { FormulaStore } from "../formulas/formula-store.ts";
import { RESULT_ID } from "../formulas/saved-formula.ts";
import type { Registry } from "../sensor-index/registry.ts";
import type { SensorRecord } from "../sensor-index/sensor-record.ts";
import { isSameScale, type SignalConversion } from "../thresholds/rescaled-limits.ts";
import { latestOf, shownUnit } from "../thresholds/signal-level.ts";
import type { LimitsScale, Thresholds } from "../thresholds/thresholds.ts";
import {
	type AwaitedConversion,
	AwaitedConversions,
	afterChange,
	afterConversion,
	afterUndo,
	isEmpty,
} from "./awaited-conversions.ts";

/** The conversion of a signal's stored samples to its new scale. */
export type HistoryConversion = SignalConversion & AwaitedConversion;

/** The result of a write, and the conversions that the stored samples need because of it. */
export interface Stored<Result> {
	readonly result: Result;
	readonly conversions: HistoryConversion[];
}

/** Dependencies of {@link ScaleChanges}. */
export interface ScaleChangesContext {
	readonly clock: Clock;
	readonly database: DatabaseRef;
	readonly formulas: Pick<FormulaStore, "reading">;
	readonly registry: Pick<Registry<SensorRecord>, "lookup">;
	/** Fetches the latest values of the sensors on other nodes. */
	readonly refreshSensors: () => Promise<void>;
	readonly thresholds: Pick<Thresholds, "rescale">;
}

/** Follows every change of a signal's scale: it suspends the alarm limits, and works out the conversion of the history. */
export class ScaleChanges {
	readonly #awaited: AwaitedConversions;
	readonly #context: ScaleChangesContext;

	constructor(context: ScaleChangesContext) {
		this.#context = context;
		this.#awaited = new AwaitedConversions(context.database);
	}

	/**
	 * Stores settings that convert signals.
	 *
	 * @param reportedEndOf Returns the device time of a signal's last sample in the old scale, if its sender applies the settings.
	 */
	async store<Result>(
		conversions: readonly SignalConversion[],
		write: () => Promise<Result>,
		reportedEndOf: (conversion: SignalConversion) => Promise<number | undefined>,
	): Promise<Stored<Result>> {
		const { refreshSensors } = this.#context;
		// The limits are suspended first, so that no value in the new scale is compared with them.
		for (const conversion of conversions) await this.#suspend(conversion);
		const result = await write().catch(async (error: unknown) => {
			for (const conversion of conversions) await this.#suspend(reversed(conversion));
			throw error;
		});
		if (conversions.length > 0) await refreshSensors();
		const offers: HistoryConversion[] = [];
		const newest = conversions.map((conversion) => this.#newestMs(conversion));
		for (const [index, conversion] of conversions.entries()) {
			const toMs = (await reportedEndOf(conversion)) ?? newest[index]!;
			offers.push(...(await this.#offer(conversion, Math.floor(toMs))));
		}
		return { result, conversions: offers };
	}

	/**
	 * Suspends the limits that were entered for samples that an edit has rescaled. An edit of other times is a repair, and
	 * an offered conversion only catches up with the signal's scale.
	 */
	async rescaled(edit: Edit, { fromMs, toMs }: Rescale): Promise<void> {
		const conversion = this.#conversionOf(edit);
		const { attributeId, sensorId } = conversion;
		const awaited = await this.#awaited.get(conversion);
		if (awaited !== undefined && isSameScale(awaited, conversion)) return this.#accepted(edit, awaited);
		const record = this.#context.registry.lookup(sensorId);
		const newestMs = latestOf(record, attributeId)?.time ?? Number.POSITIVE_INFINITY;
		await this.#suspend(conversion, ({ limitsSetAt, rescaling }) => {
			const setting = rescaling?.editIds === undefined ? rescaling : null;
			const followsSetting = setting !== null && (setting.isPending || isSameScale(setting, conversion));
			const enteredMs = Math.floor(
				Math.min(newestMs, limitsSetAt - offsetAt(record?.clockPeriods ?? [], limitsSetAt)),
			);
			return !followsSetting && enteredMs >= Math.floor(fromMs) && enteredMs <= toMs;
		});
	}

	/** Reverses {@link rescaled}. */
	async undone(edit: Edit): Promise<void> {
		const conversion = this.#conversionOf(edit);
		if (edit.offer_to_at !== null) {
			const awaited = await this.#awaited.get(conversion);
			await this.#awaited.set(conversion, afterUndo(awaited, conversion, edit.offer_to_at.getTime()));
		}
		await this.#suspend(
			reversed(conversion),
			({ rescaling }) => rescaling?.editIds?.includes(edit.id) === true,
		);
	}

	/** Passes a conversion to the thresholds of its signal, and to those of the formulas that read it. */
	async #suspend(conversion: SignalConversion, isReached?: (limits: LimitsScale) => boolean): Promise<void> {
		const { formulas, thresholds } = this.#context;
		await thresholds.rescale(conversion, isReached);
		for (const { inputs, sensorId } of formulas.reading(conversion.sensorId))
			for (const input of inputs) {
				if (input.sensorId !== conversion.sensorId || input.attributeId !== conversion.attributeId) continue;
				await thresholds.rescale(
					{ ...conversion, sensorId, attributeId: RESULT_ID, input: input.name },
					isReached,
				);
			}
	}

	#conversionOf({ attribute_id, factor, id, sensor_id, value_offset }: Edit): SignalConversion {
		const signal = { sensorId: sensor_id, attributeId: attribute_id ?? "" };
		const unit = shownUnit(this.#context.registry.lookup(sensor_id), signal.attributeId);
		return { ...signal, factor: factor ?? 1, offset: value_offset ?? 0, oldUnit: unit, unit, editId: id };
	}

	#newestMs({ attributeId, sensorId }: SignalConversion): number {
		const { clock, registry } = this.#context;
		const record = registry.lookup(sensorId);
		return latestOf(record, attributeId)?.time ?? clock.now() - (record?.clockOffsetMs ?? 0);
	}

	async #offer(conversion: SignalConversion, toMs: number): Promise<HistoryConversion[]> {
		const { oldUnit, unit } = conversion;
		const before = await this.#awaited.get(conversion);
		const awaited = afterChange(before, conversion, toMs);
		const isReverted =
			before?.toMs === toMs && oldUnit === unit && isSameScale(awaited, { factor: 1, offset: 0 });
		const isNeeded = !isReverted && !isEmpty(awaited);
		await this.#awaited.set(conversion, isNeeded ? awaited : afterConversion(awaited));
		return isNeeded ? [{ ...conversion, ...awaited }] : [];
	}

	async #accepted(edit: Edit, offer: AwaitedConversion): Promise<void> {
		const { kysely } = this.#context.database.get();
		await kysely
			.updateTable("sample_edits")
			.set({ offer_to_at: new Date(offer.toMs) })
			.where("id", "=", edit.id)
			.execute();
		await this.#awaited.set(this.#conversionOf(edit), afterConversion(offer));
	}
}

function reversed(conversion: SignalConversion): SignalConversion {
	return { ...conversion, ...invertScale(conversion), oldUnit: conversion.unit, unit: conversion.oldUnit };
}
