import { MINUTE_MS, packSignal } from "@sensocto/protocol";
import type { FinishedPractice } from "@sensocto/protocol/schemas";
import { continued, PracticeRecorder } from "./practice-recorder.ts";
import type { PracticeStore } from "./practice-store.ts";
import { ended, planOf, type StoredPractice, signalsOf } from "./stored-practice.ts";
import { type ClockReading, type Contact, type TrueStart, trueStart } from "./true-start.ts";

/** Time after which a practice whose page has gone can no longer be continued, in ms. */
const ABANDONED_MS = 10 * MINUTE_MS;

/** Time after a practice in which the person can still say how they feel, in ms. */
const FEELING_MS = 30 * MINUTE_MS;

/** Dependencies of {@link PracticeOutbox}. */
export interface OutboxContext {
	readonly store: PracticeStore;
	readonly readClocks: () => ClockReading;
	/** The last contact of any tab. */
	readonly contact: { get(): Contact | undefined; set(contact: Contact): void };
	/** Both requests reject if they should be repeated later. */
	readonly server: {
		time(): Promise<number>;
		/** Resolves with the reason if the server refuses the practice. */
		put(id: string, practice: FinishedPractice): Promise<{ readonly refusal: string } | "stored">;
	};
}

/** The fields of a practice that are known before its start. */
export type ChosenPractice = Pick<
	StoredPractice,
	"device" | "feeling" | "id" | "name" | "personId" | "phases"
>;

/**
 * The practice that a device has run, until the server has it.
 *
 * 1. Only the server's confirmation, or its person, removes a practice. The server ignores a repeated one, so any tab may
 *    send it at any time.
 * 2. A practice is listed and sent only for its person, and names that person to the server.
 * 3. A device runs one practice at a time.
 */
export class PracticeOutbox {
	readonly #context: OutboxContext;

	constructor(context: OutboxContext) {
		this.#context = context;
	}

	/** Returns a person's practice, oldest first. */
	async list(personId: string): Promise<StoredPractice[]> {
		return (await this.#all()).filter((practice) => practice.personId === personId);
	}

	/** Starts a practice without waiting for the store, and ends any other. */
	start(chosen: ChosenPractice): PracticeRecorder {
		const { contact, readClocks, store } = this.#context;
		const start = readClocks();
		const practice: StoredPractice = {
			...chosen,
			start,
			contact: contact.get(),
			number: 0,
			lengthMs: 0,
			sampleCount: 0,
			savedWallMs: start.wallMs,
			state: { kind: "running", pageId: start.pageId },
		};
		const add = async (): Promise<void> => {
			await this.#endRunning(() => true);
			const number = ((await this.#all()).at(-1)?.number ?? 0) + 1;
			await store.update(practice.id, () => ({ ...practice, number }));
		};
		return new PracticeRecorder(store, readClocks, practice, add());
	}

	/** Continues a person's running practice on this page, paused. Returns undefined if there is none. */
	async resume(personId: string): Promise<PracticeRecorder | undefined> {
		const { readClocks, store } = this.#context;
		await this.endAbandoned();
		const running = (await this.list(personId)).findLast(isRunning);
		if (running === undefined) return undefined;
		const practice = await store.update(running.id, (before) =>
			before && isRunning(before) ? continued(before, readClocks()) : undefined,
		);
		if (practice === undefined || !isRunning(practice)) return undefined;
		return new PracticeRecorder(store, readClocks, practice, Promise.resolve());
	}

	/** Ends the practice that its page has not saved for a long time. */
	endAbandoned(): Promise<void> {
		const { pageId, wallMs } = this.#context.readClocks();
		return this.#endRunning(
			({ savedWallMs }, owner) => owner !== pageId && Math.abs(wallMs - savedWallMs) > ABANDONED_MS,
		);
	}

	/** Whether a practice has ended so recently that its person can say how they feel. */
	isRecent({ savedWallMs }: StoredPractice): boolean {
		return Math.abs(this.#context.readClocks().wallMs - savedWallMs) < FEELING_MS;
	}

	async setFeelingAfter(id: string, after: number): Promise<void> {
		await this.#context.store.update(
			id,
			(before) => before && { ...before, feeling: { ...before.feeling, after } },
		);
	}

	/** Gives the practice of guests to the account that, according to the server, they have moved to. */
	async transfer(guestIds: readonly string[], personId: string): Promise<void> {
		if (guestIds.length === 0) return;
		for (const { id } of (await this.#all()).filter((practice) => guestIds.includes(practice.personId)))
			await this.#context.store.update(id, (before) => before && { ...before, personId });
	}

	/**
	 * Dates all practice, and sends a person's.
	 *
	 * @param isDue whether to send a refused practice again
	 * @throws the error of a request that should be repeated
	 */
	async deliver(personId: string, isDue: (id: string) => boolean): Promise<void> {
		const { store } = this.#context;
		await this.endAbandoned();
		const nowMs = await this.#date();
		for (const practice of await this.list(personId)) {
			const { feeling, id, state } = practice;
			if (state.kind === "running" || (state.kind === "refused" && !isDue(id))) continue;
			if (state.kind !== "arrived" || state.sentFeeling !== feeling.after) await this.#send(id, nowMs);
			else if (!this.isRecent(practice)) await store.remove(id);
		}
	}

	/** Asks the server for its time, and dates the practice that has started since the last contact. Returns that time. */
	async #date(): Promise<number> {
		const { contact, readClocks, server, store } = this.#context;
		const serverMs = await server.time();
		const now = { ...readClocks(), serverMs };
		let endsByMs = serverMs;
		for (const practice of (await this.#all()).reverse()) {
			const dated = practice.trueStart ?? trueStart(practice, now, endsByMs);
			if (practice.trueStart === undefined)
				await store.update(practice.id, (before) => before && { trueStart: dated, ...before });
			endsByMs = Math.min(endsByMs, dated.fromMs);
		}
		contact.set(now);
		return serverMs;
	}

	async #send(id: string, nowMs: number): Promise<void> {
		const { server, store } = this.#context;
		const chunks = await store.samples(id);
		// Another tab may have removed the practice, and its samples with it.
		const practice = (await store.list()).find((each) => each.id === id);
		if (practice?.trueStart === undefined) return;
		const outcome = await server.put(id, {
			person_id: practice.personId,
			name: practice.name,
			device: practice.device,
			...datesOf(practice.trueStart, nowMs - practice.lengthMs),
			duration_ms: practice.lengthMs,
			plan: planOf(practice),
			signals: signalsOf(practice, chunks).map(packSignal),
			feeling: practice.feeling,
		});
		const arrived = { kind: "arrived", sentFeeling: practice.feeling.after } as const;
		await store.update(id, (before) => {
			if (outcome === "stored") return before && { ...before, state: arrived };
			if (before === undefined || before.state.kind === "arrived") return undefined;
			return { ...before, state: { kind: "refused", reason: outcome.refusal } };
		});
		if (outcome === "stored") await store.removeSamples(id);
	}

	async #endRunning(applies: (practice: StoredPractice, pageId: string) => boolean): Promise<void> {
		const end = (before: StoredPractice | undefined): StoredPractice | undefined =>
			before?.state.kind === "running" && applies(before, before.state.pageId) ? ended(before) : undefined;
		for (const { id } of (await this.#all()).filter(isRunning)) await this.#context.store.update(id, end);
	}

	async #all(): Promise<StoredPractice[]> {
		return (await this.#context.store.list()).sort((a, b) => a.number - b.number);
	}
}

const isRunning = ({ state }: StoredPractice): boolean => state.kind === "running";

/** @param latestMs limits the start, because a clock that was set during a reload lengthens the pause */
function datesOf(
	{ earliestMs, fromMs }: TrueStart,
	latestMs: number,
): Pick<FinishedPractice, "earliest_from" | "from"> {
	const iso = (ms: number): string => new Date(ms).toISOString();
	return {
		from: iso(Math.min(fromMs, latestMs)),
		...(earliestMs !== undefined && { earliest_from: iso(earliestMs) }),
	};
}
