import { DAY_MS, HOUR_MS } from "@sensocto/protocol";
import type { Scope } from "@sensocto/supervision";
import type { DatabasePart } from "../../infrastructure/database/part.ts";
import { Job } from "../../infrastructure/job.ts";
import { type Base, worker } from "../../part.ts";
import { AuditLog } from "./audit-log.ts";

/** The audit log. */
export function auditPart(base: Base, { database }: { database: DatabasePart }) {
	const resources = {
		audit_log: { title: "Audit trail", about: "Record of changes and who made them", label: "action" },
	} as const;
	const log = new AuditLog(base, database.ref);
	const days = base.config.settings.RETENTION_AUDIT_DAYS;
	if (days === 0) return base.parts.make({ resources }, { log });
	const job = new Job({ name: "Delete expired audit entries", everyMs: HOUR_MS, ...base });
	const expire = (): Promise<number> => log.deleteBefore(database.expiryClock.now() - days * DAY_MS);
	const start = (scope: Scope): void => {
		job.start(scope, expire);
		// A server may never run for a whole hour.
		void job.run(expire);
	};
	const workers = [worker("AuditRetention", () => ({ start }))];
	return base.parts.make({ resources, workers, jobs: [job] }, { log });
}

export type AuditPart = ReturnType<typeof auditPart>;
