import { DAY_MS, phrase } from "@sensocto/protocol";
import { MIN_FREE_BYTES } from "../../../infrastructure/database/embedded/disk-space.ts";
import { dataDiskUsage, sizeText } from "../../../infrastructure/disk-usage.ts";
import { backupDirectory, hasDailyBackups } from "../../../storage/backup/backup-settings.ts";
import { error, type Finding, notice, type Observations, ok, timeText, warning } from "./finding.ts";

/** How long an upgraded installation is told about its new backups. */
const ANNOUNCED_MS = 14 * DAY_MS;
const MAX_SKEW_MS = 2_000;

/** Checks that the disk of `DATA_DIR` is mounted and has free space. */
export async function checkDisk({ config: { dataDir }, missingDisk }: Observations): Promise<Finding> {
	if (missingDisk !== undefined) return error(missingDisk.message, missingDisk.advice);
	const { free, size } = await dataDiskUsage(dataDir);
	const left = sizeText(free);
	const advice = phrase`Free up disk space or enlarge the disk. To limit the history, set RETENTION_WAVEFORM_DAYS.`;
	if (free < MIN_FREE_BYTES) return error(phrase`The disk is full: ${left} are left for ${dataDir}.`, advice);
	if (free < Math.min(2e9, Math.max(256e6, size / 10)))
		return warning(phrase`The disk is nearly full: ${left} are left for ${dataDir}.`, advice);
	return ok(phrase`${left} are free for ${dataDir}.`);
}

/** Checks that samples reach the database, and that it is the intended one. */
export function checkStorage({ databaseFailure, otherDatabases = [], storage }: Observations): Finding {
	const advice = phrase`Check the disk and the database, and keep the server running until it has stored the waiting samples.`;
	if (storage?.state === "losing")
		return error(phrase`${storage.lost} samples could not be stored and are lost.`, advice);
	if (databaseFailure !== undefined)
		return error(phrase`The database is unavailable: ${databaseFailure}`, advice);
	if (storage?.state === "delayed") return error(phrase`New samples are not reaching the database.`, advice);
	if (otherDatabases.length > 0)
		return warning(
			phrase`The server does not use the existing database in ${otherDatabases.join(", ")}.`,
			phrase`If data is missing, stop the server and correct DATA_DIR or DATABASE_URL.`,
		);
	if (storage === undefined)
		return notice(phrase`No running server was found.`, phrase`Start it to check its storage.`);
	if (storage.lost > 0)
		return warning(
			phrase`${storage.lost} samples were lost earlier. New samples are being stored.`,
			phrase`The server log has the times and the cause. Check the recordings of those times.`,
		);
	return ok(phrase`Samples are being stored.`);
}

/** Checks the age of the last backup and the result of the last attempt. */
export function checkBackup({ backups: status, config, now, storage, upgradedAt }: Observations): Finding {
	const [last] = status.backups;
	const folder = backupDirectory(config);
	if (status.error)
		return error(
			phrase`The last backup failed: ${status.error}`,
			phrase`Correct the cause or set BACKUP_DIR to another folder. Then start a backup on the dashboard.`,
		);
	if (status.folder_error && (hasDailyBackups(config) || config.settings.BACKUP_DIR !== undefined))
		return error(
			phrase`The backup folder is unavailable: ${status.folder_error}`,
			phrase`Check that its disk is connected and mounted. The server resumes the backups by itself.`,
		);
	if (status.missing)
		return warning(
			phrase`The backup from ${timeText(status.missing.at)} has disappeared from ${folder}.`,
			phrase`Check that the right disk is mounted. Then start a backup on the dashboard to end this warning.`,
		);
	if (!hasDailyBackups(config))
		return notice(
			phrase`Daily backups are off.`,
			phrase`Set BACKUP_ENABLED=true, or back up the database and DATA_DIR in another way.`,
		);
	if (status.lost_files)
		return warning(
			phrase`The last backup lacks ${status.lost_files} stored files that are missing or damaged.`,
			phrase`The server log names them. Recover them from an earlier backup before it is deleted.`,
		);
	if (
		config.settings.BACKUP_ENABLED === undefined &&
		upgradedAt !== undefined &&
		now - upgradedAt < ANNOUNCED_MS
	)
		return warning(
			phrase`This version takes a backup every day, into ${folder}.`,
			phrase`Set BACKUP_ENABLED=true to confirm this, or BACKUP_ENABLED=false to turn it off.`,
		);
	// A running server replaces a missing or old backup within minutes, or reports why it cannot.
	const outdated = storage === undefined ? warning : notice;
	const advice = phrase`A running server takes one within minutes. You can also run sensocto backup FILE.`;
	if (last === undefined) return notice(phrase`There is no backup in ${folder} yet.`, advice);
	if (now - last.at > 2 * DAY_MS)
		return outdated(phrase`The last backup is from ${timeText(last.at)}.`, advice);
	return ok(phrase`The last backup is from ${timeText(last.at)}.`);
}

/** Checks the last run of each background job. */
export function checkJobs({ jobs }: Observations): Finding {
	if (jobs === undefined)
		return notice(phrase`No running server was found.`, phrase`Start it to check its background jobs.`);
	const failures = jobs.flatMap(({ last, name }) => (last?.error ? [`${name}: ${last.error}`] : []));
	if (failures.length === 0) return ok(phrase`No background job has failed.`);
	return warning(
		phrase`A background job has failed: ${failures.join("; ")}`,
		phrase`The server retries it. If this warning stays, correct the cause.`,
	);
}

/** Compares the system clock with the last run and with the database's clock. */
export function checkClock({ clockSkewMs = 0, lastRunAt, now }: Observations): Finding {
	if (lastRunAt !== undefined)
		return warning(
			phrase`The clock shows ${timeText(now)}, but the server last ran at ${timeText(lastRunAt)}.`,
			phrase`If the clock is wrong, correct it today and restart the server. Otherwise this warning ends in a day.`,
		);
	if (Math.abs(clockSkewMs) > MAX_SKEW_MS)
		return warning(
			phrase`The clocks of the server and the database differ by ${Math.round(Math.abs(clockSkewMs) / 1_000)} s.`,
			phrase`Turn on time synchronisation (NTP) on both machines.`,
		);
	return ok(phrase`The clock shows ${timeText(now)}.`);
}
