import { type Kysely, sql } from "kysely";
import type { UpgradeChangeKind } from "./upgrade-changes.ts";

/** A sensor, a signal, an alarm or a setting that a change affects. */
export type Affected =
	| {
			/** The sensor's ID in the API. */
			readonly sensorId: string;
			readonly attributeId?: string;
			/** The ID of an alarm on this sensor. */
			readonly thresholdId?: string;
			/** Shown beside the entry and not translated, such as the ID of the signal's successor. */
			readonly detail?: string;
	  }
	| { readonly setting: string };

/**
 * Adds entries to the upgrade report, in the transaction of a migration or a gate step. Repeated entries, and those for
 * sensors that do not exist, are ignored.
 */
export async function reportUpgrade<Schema>(
	db: Kysely<Schema>,
	kind: UpgradeChangeKind,
	affected: readonly Affected[],
): Promise<void> {
	await sql`
		insert into upgrade_report (kind, sensor_id, attribute_id, threshold_id, detail, setting)
		select ${kind}::text, * from jsonb_to_recordset(${JSON.stringify(affected)}::jsonb)
			as entry ("sensorId" text, "attributeId" text, "thresholdId" uuid, detail text, setting text)
		where "sensorId" is null or "sensorId" in (select external_id from sensors)
		except select kind, sensor_id, attribute_id, threshold_id, detail, setting from upgrade_report`.execute(
		db,
	);
}
