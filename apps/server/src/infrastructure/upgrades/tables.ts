import type { Generated } from "kysely";

declare module "../database/schema.ts" {
	interface Schema {
		upgrade_report: UpgradeReportTable;
	}
}

/** What upgrades have changed on this server. A row names a sensor or a setting. */
export interface UpgradeReportTable {
	kind: string;
	sensor_id: string | null;
	attribute_id: string | null;
	threshold_id: string | null;
	detail: string | null;
	setting: string | null;
	created_at: Generated<Date>;
}
