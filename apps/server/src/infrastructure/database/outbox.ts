import { DAY_MS } from "@sensocto/protocol";
import type { Clock, Scope } from "@sensocto/supervision";
import { type Insertable, type Kysely, sql } from "kysely";
import { Job } from "../job.ts";
import type { DatabaseRef } from "./database.ts";
import type { OutboxTable, Schema } from "./schema.ts";
import { uuidV7 } from "./uuid-v7.ts";

/** Receives an event and the id of its subject. */
export type Deliver<Event> = (subject: string, event: Event) => Promise<void>;

/** Dependencies of {@link Outbox}. */
export interface OutboxContext {
	readonly database: DatabaseRef;
	readonly clock: Clock;
	readonly log: { warn(fields: object, message: string): void };
	/** Identifies this outbox's events. Each topic has its own outbox. */
	readonly topic: string;
}

/** Polling interval, in ms. Other servers receive an event at most this late. */
const POLL_MS = 2_000;

/** An event is still found if its transaction commits up to this long after the event was written, in ms. */
const OVERLAP_MS = 10_000;

/** Maximum number of events per query. */
const BATCH = 500;

/** Retention of events, in ms. A server that was disconnected for longer must restart. */
const RETENTION_MS = DAY_MS;

/**
 * A transactional outbox: each event is stored in the same transaction as its change, so no event is lost.
 *
 * 1. The server that made a change notifies its own listeners immediately and records that with {@link markDelivered}.
 * 2. Every other server delivers the event within {@link POLL_MS}. If the server crashes before notifying, it delivers
 *    the event after the next start.
 * 3. Events may be delivered more than once, and events of different servers may arrive out of order. An event only
 *    signals a change; the database has the current state.
 */
export class Outbox<Event extends object> {
	readonly job: Job;
	readonly #context: OutboxContext;
	/** Monotonic time in ms at which this server wrote or received each event, by id. */
	readonly #known = new Map<string, number>();
	readonly #ids = new WeakMap<Event, string[]>();
	/** Ids of events that were delivered here but are not yet marked in the database. */
	#delivered: string[] = [];
	#polledAt: number;

	constructor(context: OutboxContext) {
		this.#context = context;
		this.job = new Job({ name: "Deliver stored events", everyMs: POLL_MS, ...context });
		this.#polledAt = context.clock.monotonic();
	}

	/** Returns an event's row, to be inserted in the same transaction as the change. */
	row(subject: string, event: Event): Insertable<OutboxTable> {
		const { clock, topic } = this.#context;
		const id = uuidV7(clock.now());
		this.#ids.set(event, [...(this.#ids.get(event) ?? []), id]);
		// Polling skips this event, because the caller is about to notify the listeners itself. If that fails, polling
		// delivers the event once this entry has expired.
		this.#known.set(id, clock.monotonic());
		return { id, topic, subject, event: JSON.stringify(event) };
	}

	/** Records that this server's listeners have received an event. An event that was not stored is ignored. */
	markDelivered(event: Event): void {
		this.#delivered.push(...(this.#ids.get(event) ?? []));
	}

	/** Starts calling `deliver` with the events of other servers and with undelivered events. */
	start(scope: Scope, deliver: Deliver<Event>): void {
		this.job.start(scope, () => this.poll(deliver));
	}

	/** Polls once. */
	async poll(deliver: Deliver<Event>): Promise<void> {
		const { clock, topic } = this.#context;
		const now = clock.monotonic();
		const since = now - this.#polledAt + OVERLAP_MS;
		for (let isMore = true; isMore;) {
			await this.#mark();
			// `clock_timestamp()` is volatile, so a comparison with it cannot use the index.
			const events = await this.#kysely
				.selectFrom("outbox")
				.select(["id", "subject", "event"])
				.where("topic", "=", topic)
				.where(sql<boolean>`(not is_told or at > statement_timestamp() - ${since} * interval '1 ms')`)
				.where(sql<boolean>`id <> all(${[...this.#known.keys()]}::uuid[])`)
				.orderBy("at")
				.limit(BATCH)
				.execute();
			for (const { event, id, subject } of events) {
				await deliver(subject, event as Event);
				this.#known.set(id, now);
				this.#delivered.push(id);
			}
			isMore = events.length === BATCH;
		}
		this.#polledAt = now;
		for (const [id, at] of this.#known) if (now - at > OVERLAP_MS + since) this.#known.delete(id);
	}

	/** Deletes events older than the retention period. */
	async purge(): Promise<number> {
		const { numDeletedRows } = await this.#kysely
			.deleteFrom("outbox")
			.where("topic", "=", this.#context.topic)
			.where(sql<boolean>`at < statement_timestamp() - ${RETENTION_MS} * interval '1 ms'`)
			.executeTakeFirst();
		return Number(numDeletedRows);
	}

	async #mark(): Promise<void> {
		const delivered = this.#delivered;
		if (delivered.length === 0) return;
		await this.#kysely
			.updateTable("outbox")
			.set({ is_told: true })
			.where(sql<boolean>`id = any(${delivered}::uuid[])`)
			.where("is_told", "=", false)
			.execute();
		this.#delivered = this.#delivered.slice(delivered.length);
	}

	get #kysely(): Kysely<Schema> {
		return this.#context.database.get().kysely;
	}
}
