import { type Backoff, backoffMs, type DashboardMetric } from "@sensocto/protocol";
import type { Release, Scope, Worker } from "@sensocto/supervision";
import type { Logger } from "pino";
import { coalesce } from "./coalesce.ts";
import { isOutage } from "./database/is-outage.ts";
import { getOrInsert } from "./get-or-insert.ts";
import { messageOf } from "./message-of.ts";

const DEFAULT_DELAY_MS = 1_000;
const DEFAULT_BATCH_SIZE = 200;

/** The maximum is short, because a crash after an outage loses the changes that are still pending. */
const RETRY: Backoff = { firstMs: 500, maxMs: 2_000 };

/**
 * A flush ends after this many consecutive failed writes, because the cause is then unlikely to be one key. Finding one
 * invalid key among 200 takes nine.
 */
export const MAX_FAILURES_IN_A_ROW = 16;

interface Entry<Change> {
	readonly change: Change;
	/** Whether a write of only this change has failed, for another reason than an outage. */
	hasFailedAlone: boolean;
}

/** The keys that a successful write has not stored. */
export interface Unstored<Key> {
	/** Keys that can never be stored, for example because their row was deleted. */
	readonly rejected?: readonly Key[];
	/** Keys that cannot be stored yet. They stay pending. */
	readonly postponed?: readonly Key[];
}

/** Options of {@link PendingWrites}. */
export interface PendingWritesOptions<Key, Change> {
	/** Name on the dashboard and in the log, e.g. "Room states". */
	readonly name: string;
	readonly log: Pick<Logger, "info" | "warn">;
	/** Time for which changes are collected before a write, in ms. With 0, each change starts a write. */
	readonly delayMs?: number;
	/** Maximum number of keys per call of `write`. */
	readonly batchSize?: number;
	/** Stores a batch. It must be idempotent, because it is repeated after a failure, possibly in parts. */
	write(batch: ReadonlyMap<Key, Change>): Promise<Unstored<Key> | undefined> | Promise<void>;
}

/** The side of {@link PendingWrites} that the dashboard reads. */
export interface ReportsPendingWrites {
	view(): DashboardMetric;
}

/**
 * Stores changes that already apply in memory.
 *
 * 1. A key is pending until a write that started after its last change has succeeded.
 * 2. Writes never overlap. Different keys are stored in any order, and not atomically.
 * 3. A failed batch is split, so that an invalid change delays no other. During an outage, a flush tries one batch.
 * 4. A failure is logged when it first occurs, and the dashboard shows it until a write succeeds.
 * 5. `stop` writes once more.
 *
 * Create it in an object that outlives the worker that starts it, so that a crash of that worker loses nothing.
 */
export class PendingWrites<Key, Change = void> implements Worker, ReportsPendingWrites {
	readonly #options: PendingWritesOptions<Key, Change>;
	/** Each `mark` creates a new entry, so that a write can detect a later change. */
	readonly #entries = new Map<Key, Entry<Change>>();
	readonly #waiters = new Map<Key, PromiseWithResolvers<boolean>>();
	#scope: Scope | undefined;
	#cancelTimer: Release | undefined;
	#failure: { readonly message: string; readonly retries: number } | undefined;

	constructor(options: PendingWritesOptions<Key, Change>) {
		this.#options = options;
	}

	start(scope: Scope): void {
		this.#scope = scope;
		this.#cancelTimer = undefined;
		this.#schedule();
	}

	async stop(): Promise<void> {
		await this.tryFlush();
		if (this.#failure === undefined) return;
		const { log, name } = this.#options;
		log.warn({ writes: name, pending: this.size }, "stopped with changes that are not stored");
	}

	get size(): number {
		return this.#entries.size;
	}

	has(key: Key): boolean {
		return this.#entries.has(key);
	}

	get(key: Key): Change | undefined {
		return this.#entries.get(key)?.change;
	}

	keys(): Key[] {
		return [...this.#entries.keys()];
	}

	/** Schedules a write. The change replaces the key's pending one. */
	mark(key: Key, change: Change): void {
		this.#entries.set(key, { change, hasFailedAlone: false });
		if (this.#options.delayMs === 0) void this.tryFlush();
		else this.#schedule();
	}

	/** Drops a change that is obsolete, or that the caller has stored itself. */
	delete(key: Key): void {
		this.#settle(key, false);
		if (this.size === 0) this.#failure = undefined;
	}

	/** Writes all pending changes now. @throws the first error of `write` */
	readonly flush = coalesce(async (): Promise<void> => {
		this.#cancelTimer?.();
		this.#cancelTimer = undefined;
		const errors = await this.#writeAll();
		this.#report(errors);
		this.#schedule();
		if (errors.length > 0) throw errors[0];
	});

	/** Like {@link flush}, for a caller that continues after a failure. */
	async tryFlush(): Promise<void> {
		try {
			await this.flush();
		} catch {
			// `flush` has reported the failure, and has scheduled a retry.
		}
	}

	/** Writes now, and waits until a key is no longer pending, also through an outage. Returns false if it was not stored. */
	stored(key: Key): Promise<boolean> {
		if (!this.has(key)) return Promise.resolve(true);
		const waiter = getOrInsert(this.#waiters, key, () => Promise.withResolvers<boolean>());
		void this.tryFlush();
		return waiter.promise;
	}

	view(): DashboardMetric {
		const metric = { name: this.#options.name, value: this.size };
		if (this.#failure === undefined) return metric;
		return { ...metric, warning: this.#failure.message };
	}

	/** The timer runs only while changes are pending, so that an idle server does not wake up. */
	#schedule(): void {
		if (this.size === 0) return;
		const delayMs = this.#options.delayMs ?? DEFAULT_DELAY_MS;
		const waitMs = this.#failure === undefined ? delayMs : backoffMs(RETRY, this.#failure.retries);
		this.#cancelTimer ??= this.#scope?.after(waitMs, () => this.tryFlush());
	}

	/** Returns the errors of the batches that failed. */
	async #writeAll(): Promise<unknown[]> {
		const batches = this.#batches();
		const errors: unknown[] = [];
		let failuresInARow = 0;
		while (batches.length > 0 && failuresInARow < MAX_FAILURES_IN_A_ROW) {
			const entries = this.#pendingOf(batches.shift() ?? []);
			if (entries.size === 0) continue;
			try {
				await this.#writeBatch(entries);
				failuresInARow = 0;
			} catch (error) {
				errors.push(error);
				failuresInARow += 1;
				const keys = [...entries.keys()];
				this.#moveToEnd(keys);
				if (isOutage(error)) break;
				if (keys.length > 1) batches.unshift(...inBatches(keys, Math.ceil(keys.length / 2)));
				else for (const entry of entries.values()) entry.hasFailedAlone = true;
			}
		}
		return errors;
	}

	/** Each change that has failed alone gets its own batch, after all others. */
	#batches(): Key[][] {
		const { batchSize = DEFAULT_BATCH_SIZE } = this.#options;
		const failed: Key[] = [];
		const others: Key[] = [];
		for (const [key, { hasFailedAlone }] of this.#entries) (hasFailedAlone ? failed : others).push(key);
		return [...inBatches(others, batchSize), ...inBatches(failed, 1)];
	}

	#pendingOf(keys: readonly Key[]): Map<Key, Entry<Change>> {
		const pending = new Map<Key, Entry<Change>>();
		for (const key of keys) {
			const entry = this.#entries.get(key);
			if (entry !== undefined) pending.set(key, entry);
		}
		return pending;
	}

	/** Lets the next flush start with other keys. */
	#moveToEnd(keys: readonly Key[]): void {
		for (const [key, entry] of this.#pendingOf(keys)) {
			this.#entries.delete(key);
			this.#entries.set(key, entry);
		}
	}

	async #writeBatch(entries: ReadonlyMap<Key, Entry<Change>>): Promise<void> {
		const batch = new Map(Array.from(entries, ([key, { change }]) => [key, change]));
		const { postponed = [], rejected = [] } = (await this.#options.write(batch)) ?? {};
		for (const [key, entry] of entries) {
			if (this.#entries.get(key) !== entry || postponed.includes(key)) continue;
			this.#settle(key, !rejected.includes(key));
		}
	}

	#settle(key: Key, isStored: boolean): void {
		this.#entries.delete(key);
		this.#waiters.get(key)?.resolve(isStored);
		this.#waiters.delete(key);
	}

	#report(errors: readonly unknown[]): void {
		const { log, name } = this.#options;
		const before = this.#failure;
		if (errors.length === 0 || this.size === 0) {
			this.#failure = undefined;
			if (before !== undefined) log.info({ writes: name }, "stored the pending changes");
			return;
		}
		const error = errors.find((each) => messageOf(each) === before?.message) ?? errors[0];
		const message = messageOf(error);
		this.#failure = { message, retries: before === undefined ? 0 : before.retries + 1 };
		if (message === before?.message) return;
		log.warn({ err: error, writes: name, pending: this.size }, "failed to store changes; retrying");
	}
}

function inBatches<Key>(keys: readonly Key[], size: number): Key[][] {
	const batches: Key[][] = [];
	for (let start = 0; start < keys.length; start += size) batches.push(keys.slice(start, start + size));
	return batches;
}
