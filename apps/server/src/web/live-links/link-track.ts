import { FormulaError } from "@sensocto/formulas";
import { type LinkedTrack, MINUTE_MS, type Points, SensoctoError } from "@sensocto/protocol";
import type { RangeSpectrogram } from "@sensocto/protocol/schemas";
import type { Clock } from "@sensocto/supervision";
import type { Definition } from "../../domain/formulas/saved-formula.ts";
import { presentOffsets } from "../../domain/reading/clock/present-offsets.ts";
import { filtered } from "../../domain/reading/computed/filtered-signal.ts";
import type { Signal, TimeRange } from "../../domain/reading/signal.ts";
import type { SignalOpener } from "../../domain/reading/signal-opener.ts";
import type { Ownership } from "../../domain/sensor-index/ownership.ts";
import type { Work } from "../../infrastructure/heavy-work.ts";
import { readableRanges } from "../../policy/may.ts";
import type { Column } from "../live-values/live-sample.ts";
import { ComputedTrack, type ComputedTrackContext, definitionsOfFilter } from "./computed-track.ts";
import type { TrackPlan } from "./link-plan.ts";
import { EMPTY_WINDOW, readWindow, readWindowSpectrogram } from "./read-window.ts";
import { TrackPoints } from "./track-points.ts";

/** Dependencies of {@link LinkTrack}. */
export interface LinkTrackContext extends ComputedTrackContext {
	readonly clock: Clock;
	readonly opener: Pick<SignalOpener, "awaitQueued" | "open">;
	readonly ownership: Pick<Ownership, "resource">;
}

/** A sample may be dated this far ahead of the server's clock, in ms. A later one is shown once its time has come. */
const AHEAD_MS = 2_000;

/** Minimum time between two reads, in ms, and as a multiple of a read's duration. */
const PAUSE = { minMs: 5_000, factor: 10 } as const;

/** For this long after a read, live frames can repeat its samples, in ms. */
const OVERLAP_MS = 1_500;

/** Maximum number of live points that are kept, as a multiple of the stored ones. */
const LIVE_FACTOR = 3;

/**
 * Follows one signal for all viewers of a link.
 *
 * 1. It has no sample from outside the window or the link's grants, except the newest one of an empty rolling window.
 * 2. Anything that it cannot append, such as a backlog, makes it read the window again after a pause.
 */
export class LinkTrack {
	readonly plan: TrackPlan;
	readonly #context: LinkTrackContext;
	readonly #points: TrackPoints;
	#computed: ComputedTrack | undefined;
	#hasFailed = false;
	#isStale = true;
	/** Monotonic times in ms. The first is undefined until the first read has ended. */
	#readAt: number | undefined;
	#pausedUntil = 0;
	#isReading = false;

	constructor(context: LinkTrackContext, plan: TrackPlan) {
		this.#context = context;
		this.plan = plan;
		this.#points = new TrackPoints(plan);
	}

	/** Whether it gives the results of a filter or a formula. */
	get isComputed(): boolean {
		return this.plan.formula !== undefined || this.plan.filter !== undefined;
	}

	get isLoaded(): boolean {
		return this.#readAt !== undefined;
	}

	/** Returns true once if the window has to be read. The caller must then call {@link read} until it succeeds. */
	claimRead(): boolean {
		const { maxPoints, windowMs } = this.plan;
		const now = this.#context.clock.monotonic();
		this.#points.dropBefore(this.#range.from);
		// A sample that is too late for the ring buffer is never delivered live.
		const maxAgeMs = Math.min(Math.max(MINUTE_MS, windowMs / 20), 10 * MINUTE_MS);
		const isOld = windowMs > MINUTE_MS && now - (this.#readAt ?? now) > maxAgeMs;
		const isDue = this.#isStale || isOld || this.#points.liveCount > LIVE_FACTOR * maxPoints;
		if (this.#isReading || !isDue || now < this.#pausedUntil) return false;
		this.#isReading = true;
		return true;
	}

	/** Reads the window. @throws an error that a retry may end, such as an outage */
	async read(work: Work): Promise<void> {
		const { clock } = this.#context;
		const startedAt = clock.monotonic();
		this.#isStale = false;
		this.#hasFailed = false;
		try {
			await this.#read(work);
		} catch (error) {
			this.close();
			const isRefused = error instanceof SensoctoError && error.status < 500 && error.status !== 429;
			if (work.signal.aborted || !(isRefused || error instanceof FormulaError)) throw error;
			// A new signal has no stored samples yet.
			this.#hasFailed = (error as SensoctoError).code !== "attribute_not_found";
			this.#points.replace(EMPTY_WINDOW);
		}
		this.#readAt = clock.monotonic();
		this.#pausedUntil = this.#readAt + Math.max(PAUSE.minMs, PAUSE.factor * (this.#readAt - startedAt));
		this.#isReading = false;
	}

	/** Takes the new samples of the signal, or of an input. Returns the points to send. */
	receive(column: Column): Points | undefined {
		const { ownership, registry } = this.#context;
		const { signal, spectrograms, who } = this.plan;
		this.#isStale ||= spectrograms.length > 0 || (this.isComputed && this.#computed === undefined);
		if (this.isComputed) return this.step();
		const record = registry.lookup(signal.sensorId);
		const readable = readableRanges(who, ownership.resource(signal.sensorId), record?.clockOffsetMs ?? 0);
		const { appliedMs } = presentOffsets(record);
		this.#isStale ||= column.gap !== undefined;
		return this.#append({ ...column, t0: column.t0 + appliedMs }, (time) =>
			readable.some(({ from, to }) => from <= time - appliedMs && time - appliedMs <= to),
		);
	}

	/** Returns the new results of a filter or a formula. A window can change them without a new sample. */
	step(): Points | undefined {
		if (this.#computed === undefined) return undefined;
		const results = this.#computed.step(this.#context.clock.now());
		if (results !== undefined) return this.#append(results);
		this.close();
		this.#isStale = true;
		return undefined;
	}

	snapshot(): Omit<LinkedTrack, "track"> {
		return { ...this.#points.snapshot(this.#range.from), ...(this.#hasFailed && { failed: true }) };
	}

	/** Stops the live results, and releases their share of the quota. */
	close(): void {
		this.#computed?.close();
		this.#computed = undefined;
	}

	get #range(): TimeRange {
		const { at, windowMs } = this.plan;
		const now = Math.floor(this.#context.clock.now());
		const to = Math.min(at ?? Number.POSITIVE_INFINITY, now + AHEAD_MS);
		return { from: Math.max(0, Math.min(to, (at ?? now) - windowMs)), to };
	}

	#append(points: Points, isReadable: (timeMs: number) => boolean = () => true): Points | undefined {
		if (points.dt.length === 0) return undefined;
		const { from, to } = this.#range;
		const { at } = this.plan;
		const [firstMs, lastMs] = [points.t0 + points.dt[0]!, points.t0 + points.dt.at(-1)!];
		const isSettled =
			this.#context.clock.monotonic() - (this.#readAt ?? Number.POSITIVE_INFINITY) > OVERLAP_MS;
		const isLate = isSettled && firstMs < this.#points.lastMs && lastMs >= from;
		const isOutside = lastMs > to || (lastMs < from && lastMs > this.#points.lastMs);
		this.#isStale ||= isLate || (isOutside && at === undefined);
		const fresh = this.#points.append(points, (time) => from <= time && time <= to && isReadable(time));
		return fresh.dt.length > 0 && this.isLoaded ? fresh : undefined;
	}

	async #read(work: Work): Promise<void> {
		const { clock, opener } = this.#context;
		const { at, filter, hasLabels, maxPoints, owner, signal: id, who } = this.plan;
		await opener.awaitQueued(who, id.sensorId, this.#range.to, "server");
		const request = { range: this.#range, isRolling: at === undefined, hasLabels, maxPoints, work };
		const raw = await opener.open(who, id.sensorId, id.attributeId, { clock: "server", work });
		const context = { work, nowMs: clock.now(), toMs: request.range.to };
		const signal = filter === undefined ? raw : await filtered(raw, filter, context);
		const spectrograms: Record<number, RangeSpectrogram> = {};
		for (const each of this.plan.spectrograms)
			spectrograms[each.component] = await readWindowSpectrogram(signal, each, request);
		const window = { ...(await readWindow(signal, request)), spectrograms };
		const definitions = await this.#definitionsOf(signal);
		work.signal.throwIfAborted();
		this.close();
		this.#points.replace(window);
		const computed = definitions && ComputedTrack.reserve(this.#context, owner, definitions);
		if (!computed) return;
		try {
			const afterMs = Math.max(this.#points.lastMs, request.range.from);
			const results = await computed.start(who, afterMs, clock.now(), work);
			work.signal.throwIfAborted();
			this.#isStale ||= results === undefined;
			this.#points.append(results ?? EMPTY_WINDOW.points, (time) => time <= this.#range.to);
			this.#computed = computed;
		} finally {
			if (this.#computed !== computed) computed.close();
		}
	}

	/** Returns undefined if the live results need no evaluation, or come from repeated reads, as for a filter of a formula. */
	async #definitionsOf(signal: Signal): Promise<Definition[] | undefined> {
		const { at, filter, formula, signal: id } = this.plan;
		const isOver = at !== undefined && at < this.#context.clock.now();
		if (isOver || signal.readable.length === 0) return undefined;
		if (filter === undefined) return formula && [formula];
		return formula ? undefined : definitionsOfFilter(signal, id);
	}
}
