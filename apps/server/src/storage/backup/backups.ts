import type { Readable } from "node:stream";
import { DAY_MS, HOUR_MS, MINUTE_MS, SensoctoError } from "@sensocto/protocol";
import type { BackupStatus, StoredBackup } from "@sensocto/protocol/schemas";
import type { Scope, Worker } from "@sensocto/supervision";
import type { UpgradeGate } from "../../infrastructure/database/upgrade-gate.ts";
import { Job } from "../../infrastructure/job.ts";
import { withTimeout } from "../../infrastructure/or-aborted.ts";
import { GATE } from "../../infrastructure/upgrades/gate.ts";
import type { Base } from "../../part.ts";
import { BackupFolder } from "./backup-folder.ts";
import { runBackupProcess } from "./backup-process.ts";
import { backupDirectory, hasDailyBackups } from "./backup-settings.ts";
import { BackupWatch, hasBackupRecord } from "./backup-watch.ts";

/** Interval between checks of the folder. A server that runs for less than this takes no daily backup. */
const POLL_MS = MINUTE_MS;
const GATE_POLL_MS = 1_000;
/** Maximum time that a request or a shutdown waits for the folder. */
const PATIENCE_MS = 1_000;
/** A backup that takes longer is cancelled, so that a hung database is reported. */
const TIMEOUT_MS = 12 * HOUR_MS;

type Context = Pick<Base, "clock" | "config" | "log" | "retries">;
type Gate = Pick<UpgradeGate, "awaitsBackup" | "backedUp" | "isOpen">;

/**
 * Takes backups into `BACKUP_DIR`: daily, on request, and before the upgrade gate opens.
 *
 * 1. The age of the last backup decides when the next is due, so a server that is off at night still gets one per day.
 * 2. One backup runs at a time. Old backups are rotated only after a new one has been verified.
 * 3. Only child processes access the folder, so a disk that does not respond delays nothing but the backups.
 */
export class Backups implements Worker {
	readonly job: Job;
	readonly #context: Context;
	readonly #gate: Gate;
	readonly #watch: BackupWatch;
	#stopped = new AbortController();
	#running: { readonly done: Promise<void>; readonly cancel: AbortController } | undefined;
	#isScheduled = false;
	#lostFiles = 0;

	constructor(context: Context, gate: Gate) {
		const { clock, config, log, retries } = context;
		this.#context = context;
		this.#gate = gate;
		this.#watch = new BackupWatch(config, () => clock.now(), log, retries);
		this.job = new Job({
			name: "Back up all data",
			everyMs: DAY_MS,
			retry: { firstMs: MINUTE_MS, maxMs: HOUR_MS },
			clock,
			log: { warn: (fields) => log.error(fields, "the backup failed") },
		});
	}

	start(scope: Scope): void {
		this.#stopped = new AbortController();
		this.job.start(scope, () => this.#backUp(), { pollMs: POLL_MS, isDue: () => this.#isDue() });
		void this.#checkFolder();
		scope.every(POLL_MS, () => this.#checkFolder());
	}

	async stop(): Promise<void> {
		this.#stopped.abort();
		if (this.#running !== undefined) await this.#waitBriefly(this.#running.done);
	}

	/** Lets this process take the automatic backups, until the scope closes. */
	schedule(scope: Scope): void {
		this.#isScheduled = true;
		scope.defer(() => {
			this.#isScheduled = false;
		});
		const stopPolling = scope.every(GATE_POLL_MS, async () => {
			if (this.#gate.isOpen) stopPolling();
			else if (this.#gate.awaitsBackup) await this.job.runIfDue();
		});
	}

	/** The newest backup, which is also known while the folder is unavailable. */
	get last(): StoredBackup | null {
		return this.#watch.state.last;
	}

	/** Whether the newest backup is less than a day old. */
	get isCurrent(): boolean {
		const { last } = this;
		return last !== null && Math.abs(this.#context.clock.now() - last.at) < DAY_MS;
	}

	/** The reason why the last backup failed. */
	get error(): string | null {
		return this.job.error;
	}

	/** Whether this process takes the automatic backups. */
	get isScheduled(): boolean {
		return this.#isScheduled;
	}

	/** The state as of the last {@link refresh}. */
	get status(): BackupStatus {
		const { config } = this.#context;
		const { backups, missing, problem } = this.#watch.state;
		return {
			daily: hasDailyBackups(config),
			folder: backupDirectory(config),
			keep: config.settings.BACKUP_KEEP,
			encrypted: config.settings.BACKUP_PASSPHRASE_FILE !== undefined,
			running: this.job.isRunning,
			error: this.job.error,
			folder_error: problem,
			missing,
			lost_files: this.#lostFiles,
			backups,
		};
	}

	/** Lists the folder again. If its disk is slow, returns the previous state. */
	async refresh(): Promise<BackupStatus> {
		await this.#waitBriefly(this.#watch.refresh());
		return this.status;
	}

	/**
	 * Returns a backup with its content, or undefined if the folder has none of that name.
	 * @throws SensoctoError `unavailable` if the folder is unavailable
	 */
	async open(name: string): Promise<{ bytes: number; content: Readable } | undefined> {
		const { backups, problem } = await this.#watch.refresh();
		if (problem !== null) throw new SensoctoError("unavailable");
		const backup = backups.find((each) => each.name === name);
		return backup && { bytes: backup.bytes, content: (await this.#folder()).read(backup) };
	}

	/** Starts a backup for an admin, unless one is running. Its success ends the current warning about a missing backup. */
	request(): void {
		if (this.job.isRunning) return;
		const { missing } = this.#watch.state;
		void this.job.run(() => this.#backUp(missing));
	}

	async #isDue(): Promise<boolean> {
		if (this.job.error !== null) return true;
		if (!this.#isScheduled) return false;
		if (this.#gate.awaitsBackup) return true;
		const { last } = await this.#watch.refresh();
		if (last === null || !this.isCurrent) return true;
		this.job.plan(last.at);
		return false;
	}

	/** Cancels the running backup if two checks in a row fail. One can also fail because the backup keeps the disk busy. */
	async #checkFolder(): Promise<void> {
		const { config } = this.#context;
		if (!hasDailyBackups(config) && !hasBackupRecord(config)) return;
		const hadProblem = this.#watch.state.problem !== null;
		const { problem } = await this.#watch.refresh();
		if (hadProblem && problem !== null) this.#running?.cancel.abort(new Error(problem));
	}

	async #backUp(replaced: StoredBackup | null = null): Promise<void> {
		const cancel = new AbortController();
		const signal = AbortSignal.any([cancel.signal, this.#stopped.signal, AbortSignal.timeout(TIMEOUT_MS)]);
		this.#running = { cancel, done: this.#write(signal, replaced) };
		try {
			await this.#running.done;
		} catch (error) {
			if (!this.#stopped.signal.aborted) throw error;
		} finally {
			this.#running = undefined;
		}
	}

	async #write(signal: AbortSignal, replaced: StoredBackup | null): Promise<void> {
		const { config, log } = this.#context;
		const { problem } = await this.#watch.refresh();
		if (problem !== null) throw new Error(problem);
		const folder = await this.#folder();
		for (const name of await folder.prepare()) log.warn({ name }, "deleted an old backup to free disk space");
		const isForGate = this.#gate.awaitsBackup;
		const file = folder.newFile(isForGate ? GATE.version : undefined);
		this.#lostFiles = await runBackupProcess(file, signal, (line) => log.warn({ file }, line)).finally(() =>
			folder.removeUnfinished(),
		);
		log.info({ file }, "created and verified a backup");
		if (isForGate) this.#gate.backedUp();
		await folder.rotate(config.settings.BACKUP_KEEP);
		if (replaced !== null) this.#watch.dismissed = replaced.name;
		await this.#watch.refresh();
	}

	async #waitBriefly(work: Promise<unknown>): Promise<void> {
		// The work continues, and reports its own failure.
		await withTimeout(this.#context.clock, PATIENCE_MS, () => work).catch(() => {});
	}

	#folder(): Promise<BackupFolder> {
		const { clock, config } = this.#context;
		return BackupFolder.of(config, () => clock.now());
	}
}
