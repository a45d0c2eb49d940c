import { DAY_MS, HOUR_MS, MINUTE_MS } from "@sensocto/protocol";
import type { Clock, Scope, Worker } from "@sensocto/supervision";
import type { Logger } from "pino";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import { Job } from "../../infrastructure/job.ts";
import type { Mail } from "../../infrastructure/mail/mailbox.ts";
import { PermanentFailure } from "../../infrastructure/outbound/permanent-failure.ts";
import { type BackupDelay, readBackupDelay, storeBackupDelay } from "./backup-delay.ts";
import { type Admin, backupMail } from "./backup-mail.ts";
import type { Backups } from "./backups.ts";

/** Delay of the first check, in ms. It precedes the first backup, which may be what crashes the server. */
const FIRST_CHECK_MS = 30_000;

/** Time for which a backup may be due without an error, in ms. It exceeds the time limit of a backup. */
const OVERDUE_MS = DAY_MS;

/** Interval between reminders, in ms. */
export const REMINDER_MS = 3 * DAY_MS;

/** Dependencies of {@link BackupNotices}. */
export interface BackupNoticesContext {
	readonly admins: () => Promise<readonly Admin[]>;
	readonly backups: Pick<Backups, "error" | "isCurrent" | "last">;
	readonly clock: Clock;
	readonly database: DatabaseRef;
	readonly log: Pick<Logger, "warn">;
	readonly publicUrl: () => string;
	readonly send: (mail: Mail) => Promise<void>;
}

/**
 * Emails the admins when automatic backups fail or are overdue. It runs on the node that takes the backups.
 *
 * 1. The admins get one email, and a reminder every {@link REMINDER_MS} until a backup succeeds. The period is stored
 *    in the database, so neither a restart nor another node repeats an email.
 * 2. A backup is overdue a day after a running server found it due. A server that was switched off first catches up.
 * 3. An address that fails neither delays nor repeats the emails to the others.
 */
export class BackupNotices implements Worker {
	readonly job: Job;
	readonly #context: BackupNoticesContext;
	/** The addresses that have not received the current email. */
	readonly #waiting = new Set<string>();
	/** The period that the database should have. It prevents repeated emails while the database refuses writes. */
	#unstored: BackupDelay | undefined;

	constructor(context: BackupNoticesContext) {
		this.#context = context;
		this.job = new Job({
			name: "Notify admins of failing backups",
			everyMs: MINUTE_MS,
			retry: { firstMs: MINUTE_MS, maxMs: HOUR_MS },
			...context,
		});
	}

	start(scope: Scope): void {
		this.job.start(scope, () => this.check());
		scope.after(FIRST_CHECK_MS, () => this.job.runIfDue());
	}

	/** Sends the emails that are due. @throws the first error, after it has tried all addresses */
	async check(): Promise<void> {
		const { backups, clock, database } = this.#context;
		const { kysely } = database.get();
		const stored = await readBackupDelay(kysely);
		if (backups.isCurrent && backups.error === null) {
			this.#waiting.clear();
			this.#unstored = undefined;
			if (stored !== null) await storeBackupDelay(kysely, null);
			return;
		}
		const before = this.#unstored ?? stored ?? { since: clock.now(), notifiedAt: null };
		const isFailing = backups.error !== null || clock.now() - before.since >= OVERDUE_MS;
		const { delay, errors } = isFailing ? await this.#notify(before) : { delay: before, errors: [] };
		if (delay !== stored) {
			this.#unstored = delay;
			await storeBackupDelay(kysely, delay);
			this.#unstored = undefined;
		}
		if (errors.length > 0) throw errors[0];
	}

	async #notify(before: BackupDelay): Promise<{ delay: BackupDelay; errors: unknown[] }> {
		const { backups, clock, publicUrl, send } = this.#context;
		const problem = { error: backups.error, lastAt: backups.last?.at ?? null, publicUrl: publicUrl() };
		const admins = await this.#context.admins();
		// The last email is in the future if the clock was wrong.
		const isDue = before.notifiedAt === null || Math.abs(clock.now() - before.notifiedAt) >= REMINDER_MS;
		if (isDue) for (const { email } of admins) this.#waiting.add(email);
		let delay = before;
		const errors: unknown[] = [];
		for (const admin of admins.filter(({ email }) => this.#waiting.has(email))) {
			try {
				await send(backupMail(admin, problem));
				this.#waiting.delete(admin.email);
				if (isDue) delay = { since: before.since, notifiedAt: clock.now() };
			} catch (error) {
				if (error instanceof PermanentFailure) this.#waiting.delete(admin.email);
				errors.push(error);
			}
		}
		return { delay, errors };
	}
}
