import { RESTING_CONTEXT_MS } from "@sensocto/formats";
import type { AttributeSummary, AttributeType, SensorSummary } from "@sensocto/protocol";
import { ApiError } from "../../../api/api-error.ts";
import { rest } from "../../../api/rest-client.ts";
import { RETRY_MS } from "../../../stores/past/history-loader.ts";
import { session } from "../../../stores/session.svelte.ts";
import type { StreamBuffer } from "../../../stores/streams/stream-buffer.ts";
import type { TimeRange } from "../trend-axis.svelte.ts";
import { heldUntil } from "./held-value.ts";
import { MAX_HISTORY_POINTS } from "./history-plan.ts";
import { isRecording } from "./is-recording.ts";
import type { LiveSamples } from "./live-segment.ts";
import { NearbySamples } from "./nearby-samples.svelte.ts";
import { type NumberLabels, numbersAsLabels } from "./numbers-as-labels.ts";
import { MAX_EVENTS, readValues, type StoredValues, valuesOf } from "./read-values.ts";
import {
	isRepeated,
	type LabelKind,
	labelKind,
	type SignalEvent,
	type TimedValue,
	toEvents,
	toPeriods,
	withStart,
} from "./signal-event.ts";
import { TrackSource } from "./track-source.ts";
import { mergeGaps } from "./trend-data.ts";
import { SAME_TIME_MS } from "./trend-segment.ts";

/** A live value is stored within this time, in ms. */
const STORED_MS = 3_000;

/** Minimum interval between requests, in ms. */
const PAUSE_MS = 200;

/** Structures are loaded this far ahead, so that a replay does not stall. In ms. */
const AHEAD_MS = 1_000;

/** Stored values with their range of server time. It ends at Infinity if the live stream continues it. */
type Loaded = StoredValues & TimeRange;

/**
 * The states, events or structured values of one attribute: stored history joined with the live stream.
 *
 * 1. The whole signal is loaded if it has at most MAX_EVENTS values, or about as many changes of its state.
 *    Otherwise, the range around the window is loaded.
 * 2. The first loaded sample is usually not a change, so the server finds the start of its value.
 * 3. The live stream may skip values, so the stored ones replace it shortly afterwards.
 */
export class EventTrack {
	readonly #source: TrackSource;
	readonly #nearby: NearbySamples;
	readonly #numbersAs: NumberLabels | undefined;
	#loaded = $state.raw<Loaded | undefined>(undefined);
	#kind = $state<LabelKind>("events");
	#events = $state.raw<readonly SignalEvent[]>([]);
	#isComplete = $state(false);
	#loading = $state(true);
	#error = $state.raw<ApiError | undefined>(undefined);
	#liveVersion = $state(0);
	/** The inputs from which the events were computed. */
	#inputs: readonly unknown[] = [];
	#view: { window: TimeRange; whole: TimeRange | undefined } | undefined;
	#request: { range: TimeRange; abort: AbortController } | undefined;
	#fitsWhole = true;
	#readAtMs = 0;
	#changedAtMs = 0;
	#pausedUntilMs = 0;

	/** @param numbersAs how to show a signal of single numbers */
	constructor(sensor: SensorSummary, attribute: AttributeSummary, numbersAs?: NumberLabels) {
		this.#numbersAs = numbersAs;
		this.#source = new TrackSource(sensor, attribute, 10_000);
		this.#nearby = new NearbySamples(this.#source, { followsMotion: true });
		this.#kind = numbersAs ?? labelKind(attribute, []);
	}

	/** The live values, at their live times. */
	get buffer(): StreamBuffer {
		return this.#source.buffer;
	}

	get type(): AttributeType {
		return this.#source.type;
	}

	get kind(): LabelKind {
		return this.#kind;
	}

	/** The events or periods in time order. The array is replaced when they change. */
	get events(): readonly SignalEvent[] {
		return this.#events;
	}

	/** Whether `events` covers the whole signal. */
	get isComplete(): boolean {
		return this.#isComplete;
	}

	/** Whether even the window has too many events, so that some are left out. */
	get isPartial(): boolean {
		return this.#loaded?.isThinned === true;
	}

	/** Whether the window shows nothing, because a selection would lose short states. A switch's numbers keep their extremes. */
	get hasTooManyChanges(): boolean {
		const hasTexts = this.#kind === "states" && this.type.shape === "structured";
		return this.isPartial && (hasTexts || this.#numbersAs !== undefined);
	}

	/** Whether the events of the last window have yet to arrive. */
	get loading(): boolean {
		return this.#loading;
	}

	get error(): ApiError | undefined {
		return this.#error;
	}

	/** Applies the current sensor and attribute summaries from the directory. */
	update(sensor: SensorSummary, attribute: AttributeSummary): void {
		const hasReturned = sensor.status === "online" && this.#source.sensor.status !== "online";
		if (hasReturned) this.#changedAtMs = this.#source.nowMs;
		this.#source.update(sensor, attribute);
	}

	/** Loads the events that are missing, and takes over new live values. */
	ensure(window: TimeRange, whole: TimeRange | undefined): void {
		const nowMs = this.#source.nowMs;
		this.#view = { window, whole };
		if (this.#liveVersion !== this.buffer.version || session.state !== "open") this.#changedAtMs = nowMs;
		this.#liveVersion = this.buffer.version;
		this.#publish();
		if (this.#kind === "structure" || nowMs < this.#pausedUntilMs) return;
		const needsWhole = whole !== undefined && this.#fitsWhole && !covers(this.#loaded, whole);
		if (needsWhole || !this.#hasWindow(window)) this.#loadAround(window, this.#fitsWhole ? whole : undefined);
		else this.#loadNewest(nowMs);
	}

	/** Returns the last structured value at or before a time, both in server time. Reactive. */
	valueAt(timeMs: number): TimedValue | undefined {
		this.#liveVersion;
		const isPast = ({ t }: TimedValue): boolean => t <= timeMs;
		return liveValues(this.#source.live).findLast(isPast) ?? this.#storedAround(timeMs).findLast(isPast);
	}

	/** Releases the stream and aborts any pending request. */
	close(): void {
		this.#request?.abort.abort();
		this.#nearby.close();
		this.#source.close();
	}

	#storedAround(timeMs: number): TimedValue[] {
		const lastMs = this.#source.lastMs ?? timeMs;
		const around = this.#nearby.at(Math.min(timeMs, lastMs));
		if (around !== undefined) this.#nearby.at(Math.min(timeMs + AHEAD_MS, lastMs));
		const response = around ?? this.#nearby.newest;
		return response === undefined ? [] : valuesOf(response);
	}

	#hasWindow(window: TimeRange): boolean {
		const loaded = this.#loaded;
		if (loaded === undefined) return false;
		if (this.#isComplete && isRecording(this.#source.sensor)) return true;
		if (!covers(loaded, window)) return false;
		const loadedMs = Math.min(loaded.toMs, this.#readAtMs) - loaded.fromMs;
		return !loaded.isThinned || loadedMs <= 6 * this.#marginMs(window);
	}

	/** A window within one pulse of a trigger channel does not show its resting value. */
	#marginMs({ fromMs, toMs }: TimeRange): number {
		return Math.max((toMs - fromMs) / 2, this.#numbersAs === "events" ? RESTING_CONTEXT_MS : 0);
	}

	#loadAround(window: TimeRange, whole: TimeRange | undefined): void {
		const pending = this.#request?.range;
		const isUseful = pending !== undefined && pending.fromMs <= window.toMs && pending.toMs >= window.fromMs;
		if (isUseful) return;
		const marginMs = this.#marginMs(window);
		const fromMs = Math.min(window.fromMs - marginMs, (whole ?? window).fromMs);
		const toMs = Math.max(window.toMs + marginMs, (whole ?? window).toMs);
		const reachesPresent = whole !== undefined || toMs >= this.#source.nowMs;
		const isOpen = reachesPresent && !isRecording(this.#source.sensor);
		const range = { fromMs, toMs: isOpen ? Number.POSITIVE_INFINITY : toMs };
		void this.#read(range, true, (stored) => {
			if (stored.isThinned) this.#fitsWhole = false;
			return { ...stored, ...range };
		});
	}

	/** Appends the values that were stored since the last request. */
	#loadNewest(nowMs: number): void {
		const loaded = this.#loaded;
		if (loaded?.toMs !== Number.POSITIVE_INFINITY || this.#request !== undefined) return;
		if (this.#readAtMs > this.#changedAtMs + STORED_MS || nowMs < this.#readAtMs + STORED_MS) return;
		const last = loaded.values.at(-1);
		const range = { fromMs: last ? last.t : loaded.fromMs, toMs: loaded.toMs };
		void this.#read(range, last === undefined, (stored) => {
			const all = loaded.values.concat(after(stored.values, last));
			const values = all.slice(-MAX_EVENTS);
			const isCut = values.length < all.length;
			return {
				values,
				since: isCut ? undefined : (last === undefined ? stored : loaded).since,
				fromMs: isCut ? values[0]!.t : loaded.fromMs,
				toMs: loaded.toMs,
				outages: mergeGaps([...loaded.outages, ...stored.outages]),
				silences: mergeGaps([...loaded.silences, ...stored.silences]),
				isThinned: loaded.isThinned || stored.isThinned,
				omitsRepeats: loaded.omitsRepeats,
			};
		});
	}

	/** @param since whether the range has the first of the loaded values */
	async #read(range: TimeRange, since: boolean, toLoaded: (stored: StoredValues) => Loaded): Promise<void> {
		this.#request?.abort.abort();
		this.#request = { range, abort: new AbortController() };
		const { signal } = this.#request.abort;
		const nowMs = this.#source.nowMs;
		this.#pausedUntilMs = nowMs + PAUSE_MS;
		const toMs = Number.isFinite(range.toMs) ? range.toMs : Math.max(range.fromMs, nowMs);
		const query = this.#source.query({ fromMs: range.fromMs, toMs, maxPoints: MAX_HISTORY_POINTS });
		try {
			const { attribute, sensor } = this.#source;
			const changes = this.#numbersAs !== undefined;
			const areStates = (values: readonly TimedValue[]): boolean => labelKind(attribute, values) === "states";
			const stored = await readValues(
				{ ...query, changes, outages: true, signal, since },
				sensor,
				rest,
				areStates,
			);
			if (signal.aborted) return;
			this.#loaded = toLoaded(stored);
			this.#readAtMs = nowMs;
			this.#error = undefined;
		} catch (error) {
			if (signal.aborted) return;
			this.#error = ApiError.from(error);
			this.#pausedUntilMs = this.#source.nowMs + RETRY_MS;
		}
		this.#request = undefined;
		this.#publish();
	}

	/** Updates the reactive fields. */
	#publish(): void {
		if (this.#view === undefined) return;
		const { whole, window } = this.#view;
		const { sensor } = this.#source;
		const lastMs = isRecording(sensor) && whole !== undefined ? whole.toMs : heldUntil(sensor);
		const endMs = Math.min(lastMs, this.#loaded?.toMs ?? lastMs);
		const inputs = [this.#loaded, this.#liveVersion, endMs];
		if (inputs.some((input, index) => input !== this.#inputs[index])) this.#compute(endMs);
		this.#inputs = inputs;
		this.#isComplete = whole !== undefined && covers(this.#loaded, whole) && !this.isPartial;
		this.#loading = this.#kind !== "structure" && this.#error === undefined && !this.#hasWindow(window);
	}

	#compute(endMs: number): void {
		const {
			omitsRepeats,
			outages = [],
			silences = [],
			since,
			toMs,
			values: stored = [],
		} = this.#loaded ?? {};
		const { attribute, sensor } = this.#source;
		const all = Number.isFinite(toMs)
			? stored
			: stored.concat(after(liveValues(this.#source.live), stored.at(-1)));
		this.#kind = this.#numbersAs ?? (omitsRepeats ? "states" : labelKind(attribute, all));
		const { type, values } = this.#labels(all);
		const firstMs = all[0]?.t;
		if (this.#kind === "events") {
			const events = toEvents(type, values);
			// Each marker is an event, whereas a trigger code lasts for several samples.
			this.#events = this.#numbersAs === undefined ? events : withStart(events, firstMs, since);
		} else if (this.#kind === "states") {
			// A live device may repeat its state at any time, for example with each of its other values.
			const isPeriodic = isRecording(sensor) && (omitsRepeats || isRepeated(all));
			const unknown = mergeGaps(isPeriodic ? [...outages, ...silences] : outages);
			const periods = toPeriods(type, values, { endMs, outages: unknown });
			this.#events = withStart(periods, firstMs, since);
		} else if (this.#events.length > 0) this.#events = [];
	}

	#labels(values: readonly TimedValue[]): { type: AttributeType; values: readonly TimedValue[] } {
		if (this.hasTooManyChanges) return { type: this.type, values: [] };
		if (this.#numbersAs === undefined) return { type: this.type, values };
		const labels = numbersAsLabels(this.#numbersAs, this.#source.attribute, values);
		return { type: { ...this.type, shape: "structured" }, values: labels };
	}
}

function covers(outer: TimeRange | undefined, inner: TimeRange): boolean {
	return outer !== undefined && outer.fromMs <= inner.fromMs && outer.toMs >= inner.toMs;
}

function after(values: readonly TimedValue[], last: TimedValue | undefined): readonly TimedValue[] {
	return last === undefined ? values : values.filter(({ t }) => t > last.t + SAME_TIME_MS);
}

function liveValues({ afterMs, buffer, toStored }: LiveSamples): readonly TimedValue[] {
	const { ring, structured, type } = buffer;
	if (type.shape === "structured") return structured.map(({ t, value }) => ({ t: toStored(t), value }));
	const values: TimedValue[] = [];
	const start = ring.indexAfter(afterMs);
	for (let index = start; index < ring.length; index++) {
		// A trigger channel repeats its number hundreds of times per second.
		const repeats =
			type.fields.length === 1 && index > start && ring.value(index, 0) === ring.value(index - 1, 0);
		if (!repeats)
			values.push({
				t: toStored(ring.time(index)),
				value: type.fields.map((_field, field) => ring.value(index, field)),
			});
	}
	return values;
}
