import { DAY_MS, MINUTE_MS } from "@sensocto/protocol";
import type { Clock, Scope, Worker } from "@sensocto/supervision";
import { advance, type ConfirmedTime } from "./confirmed-time.ts";
import type { DatabaseLogger, DatabaseRef } from "./database.ts";

/** A longer jump ahead is reported. Shorter ones are normal for a server that does not run every day. */
const UNUSUAL_MS = 60 * DAY_MS;

/** Dependencies of {@link ExpiryClock}. */
export interface ExpiryClockOptions {
	readonly clock: Clock;
	readonly database: DatabaseRef;
	readonly log: Pick<DatabaseLogger, "warn">;
}

/**
 * The clock for deleting stored data because of its age. One start with a wrong system clock does not move it.
 *
 * Checks of access use the system clock instead, so an expired credential is rejected even while its row remains.
 */
export class ExpiryClock implements Worker {
	/** When an installation with data was upgraded to the version that added automatic backups and expiry. */
	upgradedAt: number | undefined;
	readonly #options: ExpiryClockOptions;
	#time: ConfirmedTime | undefined;
	#advancedAt = 0;

	constructor(options: ExpiryClockOptions) {
		this.#options = options;
	}

	/** Returns the confirmed time in ms since 1970. It is never later than the system clock, and 0 before the start. */
	now(): number {
		return Math.min(this.#advance()?.confirmedAt ?? 0, this.#options.clock.now());
	}

	/** The confirmed time, if the system clock is behind it or unusually far ahead of it. */
	get doubted(): number | undefined {
		const { confirmedAt, jump } = this.#advance() ?? {};
		if (confirmedAt === undefined || jump === undefined) return undefined;
		return jump.seenAt < confirmedAt || jump.seenAt - confirmedAt > UNUSUAL_MS ? confirmedAt : undefined;
	}

	async start(scope: Scope): Promise<void> {
		if (this.#time === undefined) await this.#load();
		await this.#save();
		scope.every(MINUTE_MS, () => this.#save());
	}

	stop(): Promise<void> {
		return this.#save();
	}

	async #load(): Promise<void> {
		const { clock, database, log } = this.#options;
		const row = await database.get().kysely.selectFrom("housekeeping").selectAll().executeTakeFirstOrThrow();
		const { confirmed_at, jumped_at, seen_at, upgraded_at } = row;
		this.upgradedAt = upgraded_at?.getTime();
		this.#advancedAt = clock.monotonic();
		this.#time = {
			confirmedAt: confirmed_at?.getTime() ?? clock.now(),
			jump: jumped_at && seen_at ? { at: jumped_at.getTime(), seenAt: seen_at.getTime() } : undefined,
		};
		const { doubted } = this;
		if (doubted !== undefined)
			log.warn(
				{ now: new Date(clock.now()), lastRun: new Date(doubted) },
				"the system clock is far from the time of the last run; check it. Until it is confirmed, it does not expire data",
			);
	}

	#advance(): ConfirmedTime | undefined {
		const { clock } = this.#options;
		const monotonic = clock.monotonic();
		this.#time &&= advance(this.#time, clock.now(), Math.round(monotonic - this.#advancedAt));
		this.#advancedAt = monotonic;
		return this.#time;
	}

	async #save(): Promise<void> {
		const { confirmedAt, jump } = this.#advance()!;
		try {
			await this.#options.database
				.get()
				.kysely.updateTable("housekeeping")
				.set({
					confirmed_at: new Date(confirmedAt),
					jumped_at: jump ? new Date(jump.at) : null,
					seen_at: jump ? new Date(jump.seenAt) : null,
				})
				.execute();
		} catch {
			// The database layer logs an outage. An older stored time only delays deletions.
		}
	}
}
