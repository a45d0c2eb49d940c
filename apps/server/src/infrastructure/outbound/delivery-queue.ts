import { backoffMs, DAY_MS } from "@sensocto/protocol";
import type { Release, Scope } from "@sensocto/supervision";
import { coalesce } from "../coalesce.ts";
import { uuidV7 } from "../database/uuid-v7.ts";
import type { MessageStore } from "./message-files.ts";
import { PermanentFailure } from "./permanent-failure.ts";

const RETRY = { firstMs: 1_000, maxMs: 300_000 };

/** A message that is still undelivered after this long fails, in ms. */
const MAX_AGE_MS = DAY_MS;

/** Maximum length of a lane, so that one unreachable recipient cannot fill the disk. */
const MAX_PER_LANE = 100;

/** A queued message, as it is stored and sent to other nodes. */
export interface Entry<Message> {
	readonly id: string;
	readonly lane: string;
	readonly createdAt: number;
	/** Earliest time of the next attempt, in ms. */
	notBefore?: number;
	failures?: number;
	message: Message;
}

/** Dependencies of a {@link DeliveryQueue}. */
export interface DeliveryQueueContext<Message> {
	readonly store: MessageStore;
	/** Makes one attempt. Any error but a {@link PermanentFailure} causes a retry, not before its `retryAfterMs`. */
	readonly deliver: (message: Message) => Promise<void>;
	readonly onFailure: (message: Message, error: Error, willRetry: boolean) => void;
}

/**
 * Delivers JSON messages at least once. The queue survives restarts and works without the database.
 *
 * Messages of one lane are delivered in order. Lanes do not delay each other.
 */
export class DeliveryQueue<Message> {
	readonly #context: DeliveryQueueContext<Message>;
	readonly #scope: Scope;
	readonly #lanes = new Map<string, Entry<Message>[]>();
	/** Each lane's timer, or `busy` during an attempt. */
	readonly #timers = new Map<string, Release | "busy">();
	/** The changes that are not stored yet, by id. Undefined deletes an entry. */
	readonly #unsaved = new Map<string, Entry<Message> | undefined>();
	#isClosed = false;

	constructor(scope: Scope, context: DeliveryQueueContext<Message>) {
		this.#scope = scope;
		this.#context = context;
		scope.defer(() => (this.#isClosed = true));
	}

	/** The undelivered messages. */
	get entries(): Entry<Message>[] {
		return [...this.#lanes.values()].flat();
	}

	/** Resumes the messages that an earlier run left. */
	async open(): Promise<void> {
		for (const entry of await this.#context.store.load()) this.#insert(entry as Entry<Message>);
	}

	/** Stops delivering, and offers each message to `handOver`. The messages that it rejects remain stored. */
	async close(handOver: (entry: Entry<Message>) => Promise<boolean>): Promise<void> {
		this.#isClosed = true;
		await Promise.all(this.entries.map(async (entry) => (await handOver(entry)) && this.#remove(entry)));
		await this.#flush();
	}

	/** Takes over a message from another queue. Resolves to false if this queue is closed. */
	async adopt(entry: Entry<Message>): Promise<boolean> {
		if (this.#isClosed) return false;
		this.#insert(entry);
		await this.#save(entry.id, entry);
		return true;
	}

	add(lane: string, message: Message, delayMs = 0): void {
		const waiting = this.#lanes.get(lane) ?? [];
		if (waiting.length >= MAX_PER_LANE) {
			// Newer messages matter more, and the first one may be in progress.
			this.#context.onFailure(waiting[1]!.message, new Error("too many undelivered messages"), false);
			this.#remove(waiting[1]!);
		}
		const now = this.#scope.clock.now();
		// Strictly increasing within a lane, which is how the order is restored after a restart.
		const createdAt = Math.max(now, (waiting.at(-1)?.createdAt ?? 0) + 1);
		const entry = { id: uuidV7(createdAt), lane, createdAt, notBefore: delayMs && now + delayMs, message };
		this.#insert(entry);
		void this.#save(entry.id, entry);
	}

	/** Changes the last waiting message of a lane. Returns false if there is none, or if `change` returns false. */
	update(lane: string, change: (message: Message) => Message | false): boolean {
		const waiting = this.#lanes.get(lane)?.slice(this.#timers.get(lane) === "busy" ? 1 : 0);
		const entry = waiting?.at(-1);
		const message = entry !== undefined && change(entry.message);
		if (message !== false) void this.#save(entry!.id, Object.assign(entry!, { message }));
		return message !== false;
	}

	/** Retries a lane immediately, even if the previous recipient asked for a delay. */
	retry(lane: string): void {
		for (const entry of this.#lanes.get(lane) ?? []) delete entry.notBefore;
		this.#schedule(lane, 0);
	}

	#insert(entry: Entry<Message>): void {
		const others = this.#lanes.get(entry.lane)?.filter(({ id }) => id !== entry.id) ?? [];
		const entries = [...others, entry].sort((a, b) => a.createdAt - b.createdAt);
		this.#lanes.set(entry.lane, entries);
		// A new message ends the backoff of an earlier one.
		this.#schedule(entry.lane, 0);
	}

	#schedule(lane: string, delayMs: number): void {
		const [entry, cancel] = [this.#lanes.get(lane)?.[0], this.#timers.get(lane)];
		if (entry === undefined || cancel === "busy") return;
		cancel?.();
		const waitMs = Math.max(delayMs, (entry.notBefore ?? 0) - this.#scope.clock.now());
		const timer = this.#scope.after(waitMs, () => this.#isClosed || this.#attempt(entry));
		this.#timers.set(lane, timer);
	}

	async #attempt(entry: Entry<Message>): Promise<void> {
		const { createdAt, failures = 0, id, lane, message } = entry;
		this.#timers.set(lane, "busy");
		let willRetry = false;
		try {
			await this.#context.deliver(message);
		} catch (error) {
			if (this.#isClosed) return;
			const { retryAfterMs = 0 } = error as { retryAfterMs?: number };
			const now = this.#scope.clock.now();
			willRetry = !(error instanceof PermanentFailure) && now + retryAfterMs - createdAt < MAX_AGE_MS;
			Object.assign(entry, { failures: failures + 1, notBefore: retryAfterMs && now + retryAfterMs });
			this.#context.onFailure(message, error as Error, willRetry);
		}
		if (willRetry) void this.#save(id, entry);
		else this.#remove(entry);
		this.#timers.delete(lane);
		this.#schedule(lane, willRetry ? backoffMs(RETRY, failures) : 0);
	}

	#remove({ id, lane }: Entry<Message>): void {
		const others = this.#lanes.get(lane)?.filter((entry) => entry.id !== id) ?? [];
		if (others.length > 0) this.#lanes.set(lane, others);
		else this.#lanes.delete(lane);
		void this.#save(id, undefined);
	}

	#save(id: string, entry: Entry<Message> | undefined): Promise<unknown> {
		this.#unsaved.set(id, entry);
		return this.#flush();
	}

	readonly #flush = coalesce(() => {
		const writes = [...this.#unsaved].map(([id, entry]) => this.#context.store.save(id, entry));
		this.#unsaved.clear();
		return Promise.all(writes);
	});
}
