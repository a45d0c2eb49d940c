import type { Scope } from "@sensocto/supervision";
import type { ClusterPart } from "../../infrastructure/cluster/part.ts";
import type { DatabasePart } from "../../infrastructure/database/part.ts";
import { type Base, worker } from "../../part.ts";
import { backupDirectory, hasDailyBackups } from "./backup-settings.ts";
import { Backups } from "./backups.ts";

/** In a cluster, the owner of this claim takes the daily backups. */
export const BACKUP_CLAIM = "backups";

/** Automatic backups. */
export function backupPart(
	base: Base,
	{ cluster, database }: { cluster: ClusterPart; database: DatabasePart },
) {
	const { config, log, parts } = base;
	const backups = new Backups(base, database.gate);
	const isDaily = hasDailyBackups(config);
	if (isDaily) database.gate.waitForBackup();
	const start = (scope: Scope): void => {
		const { BACKUP_ENABLED, BACKUP_KEEP: keep } = config.settings;
		if (BACKUP_ENABLED === undefined)
			log.info(
				{ folder: backupDirectory(config), keep },
				"daily backups are on; BACKUP_DIR selects their folder, and BACKUP_ENABLED=false turns them off",
			);
		backups.schedule(scope);
	};
	return parts.make(
		{
			workers: [
				worker("Backups", () => backups),
				...(isDaily ? cluster.singleton(BACKUP_CLAIM, [worker("BackupSchedule", () => ({ start }))]) : []),
			],
			jobs: isDaily ? [backups.job] : [],
			metrics: (telemetry) =>
				telemetry.gauge(
					"sensocto_backup_timestamp_seconds",
					"Time of the last automatic backup; 0 if there is none",
					() => (backups.last?.at ?? 0) / 1_000,
				),
		},
		{ backups },
	);
}

export type BackupPart = ReturnType<typeof backupPart>;
