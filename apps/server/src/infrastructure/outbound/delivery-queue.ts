import { mkdir, readdir, readFile, rm, writeFile } from "node:fs/promises";
import path from "node:path";
import type { Scope } from "@sensocto/supervision";
import type { Logger } from "pino";
import { uuidV7 } from "../database/uuid-v7.ts";
import { syncDirectory } from "../sync-directory.ts";
import { PermanentFailure } from "./permanent-failure.ts";

/** Delays between attempts in ms; the last one repeats. */
const RETRY_MS = [1_000, 2_000, 5_000, 15_000];

/** A message that is still undelivered after this long fails, in ms. */
const MAX_AGE_MS = 86_400_000;

/** Maximum length of a lane, so that one unreachable recipient cannot fill the disk. */
const MAX_PER_LANE = 100;

interface Entry<Message> {
	readonly id: string;
	readonly lane: string;
	readonly createdAt: number;
	readonly message: Message;
}

/** Dependencies of a {@link DeliveryQueue}. */
export interface DeliveryQueueContext<Message> {
	readonly directory: string;
	readonly log: Logger;
	/** Makes one attempt. Any error except a {@link PermanentFailure} causes a retry. */
	readonly deliver: (message: Message) => Promise<void>;
	readonly onFailure: (message: Message, reason: string) => void;
}

/**
 * Delivers JSON messages at least once. Each is stored in a file, so the queue survives restarts and works without the database.
 *
 * Messages of one lane are delivered in order. Lanes do not delay each other.
 */
export class DeliveryQueue<Message> {
	readonly #context: DeliveryQueueContext<Message>;
	readonly #scope: Scope;
	readonly #lanes = new Map<string, { readonly entry: Entry<Message>; readonly written: Promise<void> }[]>();

	constructor(scope: Scope, context: DeliveryQueueContext<Message>) {
		this.#scope = scope;
		this.#context = context;
	}

	/** Number of undelivered messages. */
	get size(): number {
		return [...this.#lanes.values()].reduce((sum, { length }) => sum + length, 0);
	}

	/** Resumes the messages that an earlier run left. */
	async open(): Promise<void> {
		const { directory, log } = this.#context;
		const entries: Entry<Message>[] = [];
		for (const name of await readdir(directory).catch(() => [])) {
			try {
				entries.push(JSON.parse(await readFile(path.join(directory, name), "utf8")));
			} catch (error) {
				log.warn({ err: error, file: name }, "removing an unreadable queued message");
				await this.#remove(name);
			}
		}
		for (const entry of entries.sort((a, b) => a.createdAt - b.createdAt))
			this.#enqueue(entry, Promise.resolve());
	}

	/** Waits until every queued message is on disk. */
	async flush(): Promise<void> {
		await Promise.all([...this.#lanes.values()].flat().map(({ written }) => written));
	}

	add(lane: string, message: Message): void {
		const waiting = this.#lanes.get(lane) ?? [];
		if (waiting.length >= MAX_PER_LANE)
			return this.#context.onFailure(message, "too many undelivered messages");
		// Strictly increasing within a lane, which is how the order is restored after a restart.
		const createdAt = Math.max(this.#scope.clock.now(), (waiting.at(-1)?.entry.createdAt ?? 0) + 1);
		const entry = { id: uuidV7(createdAt), lane, createdAt, message };
		this.#enqueue(entry, this.#write(entry));
	}

	#enqueue(entry: Entry<Message>, written: Promise<void>): void {
		const waiting = this.#lanes.get(entry.lane) ?? [];
		this.#lanes.set(entry.lane, waiting);
		if (waiting.push({ entry, written }) === 1) this.#scope.run(this.#attempt(entry.lane, 0));
	}

	async #attempt(lane: string, failures: number): Promise<void> {
		const waiting = this.#lanes.get(lane)!;
		const { entry, written } = waiting[0]!;
		await written;
		if (this.#scope.signal.aborted) return;
		try {
			await this.#context.deliver(entry.message);
		} catch (error) {
			if (this.#scope.signal.aborted) return;
			if (!(error instanceof PermanentFailure) && this.#scope.clock.now() - entry.createdAt < MAX_AGE_MS) {
				this.#scope.after(RETRY_MS[failures] ?? RETRY_MS.at(-1)!, () => this.#attempt(lane, failures + 1));
				return;
			}
			this.#context.onFailure(entry.message, (error as Error).message);
		}
		await this.#remove(entry.id);
		waiting.shift();
		if (waiting.length === 0) this.#lanes.delete(lane);
		else await this.#attempt(lane, 0);
	}

	/** A full disk must not prevent the delivery, so a failure is only logged. */
	async #write(entry: Entry<Message>): Promise<void> {
		const { directory, log } = this.#context;
		try {
			await mkdir(directory, { recursive: true });
			await writeFile(path.join(directory, entry.id), JSON.stringify(entry), { mode: 0o600, flush: true });
			await syncDirectory(directory);
		} catch (error) {
			log.warn({ err: error }, "failed to store a queued message; it will not survive a restart");
		}
	}

	async #remove(name: string): Promise<void> {
		const { directory, log } = this.#context;
		await rm(path.join(directory, name), { force: true }).catch((error: unknown) =>
			log.warn({ err: error, file: name }, "failed to remove a queued message"),
		);
	}
}
