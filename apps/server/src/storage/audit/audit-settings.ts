import { integer } from "../../setting-kinds.ts";

/** Settings of the audit log. */
export const auditSettings = {
	RETENTION_AUDIT_DAYS: integer(0, 36_500)
		.default(0)
		.describe("Retention of the audit log's entries, in days; 0 keeps them forever."),
};
