import {
	PRACTICE_LIMITS,
	pausedAt,
	phrase,
	SESSION_LIMITS,
	SensoctoError,
	type SessionTimeline,
	type TimedPhase,
	timelineOf,
} from "@sensocto/protocol";
import type { PlannedPhase } from "@sensocto/protocol/schemas";
import type { PracticeStore } from "./practice-store.ts";
import {
	ended,
	type SampleChunk,
	type SampleValue,
	type SignalDescription,
	type StoredPractice,
	timesFrom,
} from "./stored-practice.ts";
import type { ClockReading } from "./true-start.ts";

/**
 * Runs one practice on this page: its clock, its pauses and its samples.
 *
 * 1. Its times come from the monotonic clock alone, so setting the device's clock changes nothing.
 * 2. It ends at the server's limits, so that the server never has to refuse it.
 * 3. It stops when another tab has continued, ended or removed the practice.
 */
export class PracticeRecorder {
	readonly id: string;
	readonly name: string;
	readonly #store: PracticeStore;
	readonly #readClocks: () => ClockReading;
	/** The monotonic time of the start, in ms. */
	readonly #originMs: number;
	#phases: readonly TimedPhase[];
	#sampleCount: number;
	#unsaved = new Map<string, SampleChunk>();
	#isStopped = false;
	#saving: Promise<unknown>;

	/**
	 * @param practice the practice, which is as long as `lengthMs` now
	 * @param stored resolves when the store has it
	 */
	constructor(
		store: PracticeStore,
		readClocks: () => ClockReading,
		practice: StoredPractice,
		stored: Promise<unknown>,
	) {
		this.id = practice.id;
		this.name = practice.name;
		this.#store = store;
		this.#readClocks = readClocks;
		this.#originMs = readClocks().monotonicMs - practice.lengthMs;
		this.#phases = practice.phases;
		this.#sampleCount = practice.sampleCount;
		this.#saving = stored;
	}

	/** Time since the start, with the pauses, in ms. */
	get elapsedMs(): number {
		return Math.min(PRACTICE_LIMITS.durationMs, Math.round(this.#readClocks().monotonicMs - this.#originMs));
	}

	/** The plan with its pauses so far. Each change produces a new array. */
	get phases(): readonly TimedPhase[] {
		return this.#phases;
	}

	/** Whether the practice has ended before its plan, or has left this page. */
	get isStopped(): boolean {
		const isFull = this.#sampleCount >= PRACTICE_LIMITS.samples;
		return this.#isStopped || isFull || this.elapsedMs >= PRACTICE_LIMITS.durationMs;
	}

	/** Takes the plan as the server has accepted it, and keeps the pauses. */
	setPlan(plan: readonly PlannedPhase[]): void {
		this.#phases = this.#phases.map((phase, index) => ({ ...phase, ...plan[index] }));
	}

	/** Adds a sample that was measured `ageMs` ago. */
	record(signal: SignalDescription, value: SampleValue, ageMs: number): void {
		const timeMs = Math.round(this.elapsedMs - ageMs);
		if (timeMs < 0 || this.isStopped || (typeof value === "number" && !Number.isFinite(value))) return;
		const chunk = this.#unsaved.get(signal.attribute_id) ?? { signal, times: [], values: [] };
		this.#unsaved.set(signal.attribute_id, chunk);
		chunk.times.push(timeMs);
		chunk.values.push(value);
		this.#sampleCount++;
	}

	/** Pauses or resumes the running phase. @throws SensoctoError `room_full` */
	setPaused(isPaused: boolean): void {
		if (isPaused && !mayPause(this.#phases))
			throw new SensoctoError("room_full", { limit: SESSION_LIMITS.pauses, of: phrase`pauses in a session` });
		this.#phases = withPause(this.#phases, isPaused, this.elapsedMs);
	}

	/** Ends the running phase, and starts the next one. */
	advance(): void {
		const nowMs = this.elapsedMs;
		const resumed = withPause(this.#phases, false, nowMs);
		const { end, phases } = timelineAt(resumed, nowMs);
		if (end !== null) return;
		const current = phases.length - 1;
		const actual_ms = Math.max(1, nowMs - phases[current]!.from);
		this.#phases = resumed.with(current, { ...resumed[current]!, actual_ms });
	}

	setFeelingBefore(before: number | undefined): void {
		void this.#write((practice) => ({ ...practice, feeling: { before } }));
	}

	/** Stores what has happened since the last call. */
	save(): Promise<unknown> {
		return this.#write((practice) => practice);
	}

	/** Ends the practice, so that it can be sent. */
	finish(): Promise<unknown> {
		const written = this.#write(ended);
		this.#isStopped = true;
		return written;
	}

	#write(change: (practice: StoredPractice) => StoredPractice): Promise<unknown> {
		if (this.#isStopped) return this.#saving;
		const { pageId, wallMs: savedWallMs } = this.#readClocks();
		const progress = { lengthMs: this.elapsedMs, phases: this.#phases, sampleCount: this.#sampleCount };
		const chunks = [...this.#unsaved.values()];
		this.#unsaved = new Map();
		const next = (before: StoredPractice | undefined): StoredPractice | undefined =>
			before?.state.kind === "running" && before.state.pageId === pageId
				? change({ ...before, ...progress, savedWallMs })
				: undefined;
		this.#saving = this.#saving.then(async () => {
			if ((await this.#store.update(this.id, next, chunks)) === undefined) this.#isStopped = true;
		});
		return this.#saving;
	}
}

const timelineAt = (phases: readonly TimedPhase[], atMs: number): SessionTimeline =>
	timelineOf(timesFrom(0, phases), atMs);

const mayPause = (phases: readonly TimedPhase[]): boolean =>
	phases.flatMap(({ paused = [] }) => paused).length < SESSION_LIMITS.pauses;

/** Returns the phases after a pause has started or ended. A repeated call, or one after the end, has no effect. */
function withPause(phases: readonly TimedPhase[], isPaused: boolean, atMs: number): readonly TimedPhase[] {
	const timeline = timelineAt(phases, atMs);
	const since = pausedAt(timeline);
	if (timeline.end !== null || isPaused === (since !== undefined)) return phases;
	const current = timeline.phases.length - 1;
	const { paused: earlier = [] } = phases[current]!;
	const paused =
		since === undefined
			? [...earlier, { from: atMs, to: null }]
			: earlier.with(-1, { from: since, to: atMs });
	return phases.with(current, { ...phases[current]!, paused });
}

/** Returns a practice as a page continues it: paused since it was last saved. It ends if it cannot be paused. */
export function continued(practice: StoredPractice, { pageId, wallMs }: ClockReading): StoredPractice {
	const { lengthMs, phases, savedWallMs } = practice;
	if (timelineAt(phases, lengthMs).end !== null || !mayPause(phases)) return ended(practice);
	return {
		...practice,
		phases: withPause(phases, true, lengthMs),
		lengthMs: Math.min(PRACTICE_LIMITS.durationMs, lengthMs + Math.round(Math.max(0, wallMs - savedWallMs))),
		savedWallMs: wallMs,
		state: { kind: "running", pageId },
	};
}
