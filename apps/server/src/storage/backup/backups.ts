import { DAY_MS, HOUR_MS, MINUTE_MS } from "@sensocto/protocol";
import type { BackupStatus } from "@sensocto/protocol/schemas";
import type { Scope, Worker } from "@sensocto/supervision";
import { Job } from "../../infrastructure/job.ts";
import type { Base } from "../../part.ts";
import { BackupFolder } from "./backup-folder.ts";
import { runBackupProcess } from "./backup-process.ts";
import { backupDirectory, hasDailyBackups } from "./backup-settings.ts";

/** Interval between checks whether a backup is due. A server that runs for less than this takes none. */
const POLL_MS = MINUTE_MS;
const RETRY_MS = HOUR_MS;
/** A backup that takes longer is cancelled, so that a hung disk or database is reported. */
const TIMEOUT_MS = 12 * HOUR_MS;

type Context = Pick<Base, "clock" | "config" | "log">;

/**
 * Takes backups into `BACKUP_DIR`, daily and on request.
 *
 * 1. The folder is the only record of past backups, so a server that is off at night still gets one per day.
 * 2. One backup runs at a time. Old backups are rotated only after a new one has been verified.
 */
export class Backups implements Worker {
	readonly job: Job;
	readonly #context: Context;
	#stopped = new AbortController();
	#running: Promise<void> | undefined;
	#failure: { readonly message: string; readonly at: number } | undefined;
	#lostFiles = 0;
	/** Result of the last listing, for callers that must not wait for a slow or hung disk. */
	#listed: BackupStatus["backups"] = [];

	constructor(context: Context) {
		this.#context = context;
		this.job = new Job({ name: "Back up all data", everyMs: DAY_MS, ...context });
	}

	start(scope: Scope): void {
		this.#stopped = new AbortController();
		void this.refresh();
		scope.every(POLL_MS, () => this.refresh());
	}

	async stop(): Promise<void> {
		this.#stopped.abort();
		await this.#running;
	}

	/** Takes a backup whenever one is due, until the scope closes. */
	schedule(scope: Scope): void {
		const { clock } = this.#context;
		scope.every(POLL_MS, async () => {
			if (this.#failure !== undefined && clock.monotonic() - this.#failure.at < RETRY_MS) return;
			const [newest] = (await this.refresh()).backups;
			if (newest === undefined || Math.abs(clock.now() - newest.at) >= DAY_MS) void this.backUp();
			else this.job.plan(newest.at);
		});
	}

	/** The state as of the last {@link refresh}. */
	get status(): BackupStatus {
		const { config } = this.#context;
		return {
			daily: hasDailyBackups(config),
			folder: backupDirectory(config),
			keep: config.settings.BACKUP_KEEP,
			encrypted: config.settings.BACKUP_PASSPHRASE_FILE !== undefined,
			running: this.#running !== undefined,
			error: this.#failure?.message ?? null,
			lost_files: this.#lostFiles,
			backups: this.#listed,
		};
	}

	/** Lists the folder again. An unreadable folder counts as empty; the next backup reports the cause. */
	async refresh(): Promise<BackupStatus> {
		this.#listed = await this.#folder()
			.then((folder) => folder.list())
			.catch(() => []);
		return this.status;
	}

	/** Takes a backup, unless one is running. Never rejects: {@link status} reports a failure. */
	backUp(): Promise<void> {
		const { clock, log } = this.#context;
		this.#running ??= this.job
			.run(() => this.#backUp())
			.catch(({ message }: Error) => {
				if (this.#stopped.signal.aborted) return;
				this.#failure = { message, at: clock.monotonic() };
				log.error({ error: message }, "the backup failed");
			})
			.then(async () => {
				await this.refresh();
				this.#running = undefined;
			});
		return this.#running;
	}

	async #backUp(): Promise<void> {
		const { config, log } = this.#context;
		const folder = await this.#folder();
		for (const name of await folder.prepare()) log.warn({ name }, "deleted an old backup to free disk space");
		const file = folder.newFile();
		const signal = AbortSignal.any([this.#stopped.signal, AbortSignal.timeout(TIMEOUT_MS)]);
		this.#lostFiles = await runBackupProcess(file, signal, (line) => log.warn({ file }, line)).finally(() =>
			folder.removeUnfinished(),
		);
		await folder.rotate(config.settings.BACKUP_KEEP);
		this.#failure = undefined;
		log.info({ file }, "created and verified a backup");
	}

	#folder(): Promise<BackupFolder> {
		const { clock, config } = this.#context;
		return BackupFolder.of(config, () => clock.now());
	}
}
