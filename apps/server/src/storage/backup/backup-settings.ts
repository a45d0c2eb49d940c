import path from "node:path";
import { z } from "zod";

import type { Config } from "../../part.ts";
import { flag, integer } from "../../setting-kinds.ts";

/** Settings of the automatic backups. */
export const backupSettings = {
	BACKUP_ENABLED: flag
		.optional()
		.describe(
			"Whether the server backs up its data once a day. Default: true with the embedded database; false with DATABASE_URL or NODE_ENV=test.",
		),
	BACKUP_DIR: z
		.string()
		.min(1)
		.optional()
		.describe("Folder for the automatic backups, preferably on another disk. Default: DATA_DIR/backups."),
	BACKUP_KEEP: integer(1, 365).default(7).describe("Number of days for which backups are kept."),
	BACKUP_PASSPHRASE_FILE: z
		.string()
		.min(1)
		.optional()
		.describe("File whose first line encrypts the automatic backups. Default: no encryption."),
};

/** Returns whether the server takes daily backups. */
export function hasDailyBackups({ databaseUrl, environment, settings }: Config): boolean {
	return settings.BACKUP_ENABLED ?? (databaseUrl === undefined && environment !== "test");
}

/** Returns the absolute path of the folder for automatic backups. */
export function backupDirectory({ dataDir, settings }: Config): string {
	return path.resolve(settings.BACKUP_DIR ?? path.join(dataDir, "backups"));
}
