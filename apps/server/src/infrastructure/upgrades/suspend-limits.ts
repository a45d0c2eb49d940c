import type { Scale } from "@sensocto/protocol";
import { type Kysely, sql } from "kysely";
import { reportUpgrade } from "./report-upgrade.ts";
import type { UpgradeChangeKind } from "./upgrade-changes.ts";

/** A signal whose values may mean something else after an upgrade. The scale converts its old values, if one is known. */
export interface ChangedSignal extends Partial<Scale> {
	/** The sensor's ID in the API. */
	readonly sensorId: string;
	readonly attributeId: string;
}

/**
 * Suspends the alarm limits of signals until their owners confirm or convert them, as a new factor does. Adds each signal
 * to the upgrade report, with its suspended alarms. Limits that are already suspended keep their conversion.
 */
export async function suspendLimits(
	db: Kysely<unknown>,
	kind: UpgradeChangeKind,
	signals: readonly ChangedSignal[],
): Promise<void> {
	const { rows } = await sql<{ sensorId: string; attributeId: string; thresholdId?: string }>`
		with signal as (
			select * from jsonb_to_recordset(${JSON.stringify(signals)}::jsonb)
				as signal ("sensorId" text, "attributeId" text, factor float8, "offset" float8)
		), suspended as (
			update thresholds set rescaling = case when (rescaling -> 'isPending') = 'true' then rescaling else
				jsonb_build_object(
					'factor', coalesce(factor, 1), 'offset', coalesce("offset", 0), 'unit', unit,
					'at', coalesce(rescaling -> 'at', '0'), 'isPending', true
				) end
			from signal
			where sensor_id = "sensorId" and attribute_id = "attributeId" and coalesce(above, below) is not null
			returning "sensorId", "attributeId", id as "thresholdId"
		)
		select * from signal left join suspended using ("sensorId", "attributeId")`.execute(db);
	await reportUpgrade(db, kind, rows);
}
