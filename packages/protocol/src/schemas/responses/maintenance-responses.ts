import { z } from "zod";

const storedBackupSchema = z.object({
	name: z.string(),
	at: z.number().describe("Start of the backup, in ms since 1970."),
	bytes: z.number(),
});

/** A verified backup in the server's backup folder. */
export type StoredBackup = z.infer<typeof storedBackupSchema>;

/** The automatic backups and their settings. */
export const backupStatusSchema = z.object({
	daily: z.boolean().describe("Whether the server takes a backup every day."),
	folder: z.string(),
	keep: z.int().describe("Number of daily backups that are kept."),
	encrypted: z.boolean().describe("Whether new backups are encrypted."),
	running: z.boolean(),
	error: z.string().nullable().describe("Why the last attempt failed."),
	lost_files: z.int().describe("Number of stored files that the last backup found missing or damaged."),
	backups: z.array(storedBackupSchema).describe("Newest first."),
});

/** The automatic backups and their settings. */
export type BackupStatus = z.infer<typeof backupStatusSchema>;
