import type { AttributeSummary, AttributeType, SensorSummary } from "@sensocto/protocol";
import type { ApiError } from "../../../api/api-error.ts";
import { type HistoryQuery, type HistoryResponse, readHistory } from "../../../api/history-api.ts";
import { readSummary } from "../../../api/measure-api.ts";
import { HistoryLoader, RETRY_MS } from "../../../stores/past/history-loader.ts";
import { pulse } from "../../../stores/pulse.svelte.ts";
import { session } from "../../../stores/session.svelte.ts";
import { delivery } from "../../../stores/streams/delivery.svelte.ts";
import { SampleRing } from "../../../stores/streams/sample-ring.ts";
import type { StreamBuffer } from "../../../stores/streams/stream-buffer.ts";
import { LoadedCode } from "../../../ui/loaded-code.svelte.ts";
import { lineIntervalMs } from "../../readout/tile-facts.ts";
import { nearestSample, type PointedSample } from "../nearest-sample.ts";
import type { TimeRange } from "../trend-axis.svelte.ts";
import { heldUntil, outagesOf } from "./held-value.ts";
import { type HistoryPlan, MAX_HISTORY_POINTS } from "./history-plan.ts";
import { isRecording } from "./is-recording.ts";
import { joinSegments, type LoadedSegment } from "./join-segments.ts";
import type { LiveFilter } from "./live-filter.ts";
import { atPresentRate, liveSegment, SETTLED_MS } from "./live-segment.ts";
import { missingInputReasons, missingInputsAt } from "./missing-inputs.ts";
import { NearbySamples } from "./nearby-samples.svelte.ts";
import {
	declaredPattern,
	mayBeIrregular,
	observedPattern,
	type SamplingPattern,
} from "./sampling-pattern.ts";
import { gapSegment, silentTail } from "./silent-tail.ts";
import { TrackSource } from "./track-source.ts";
import { mergeGaps, trendData } from "./trend-data.ts";
import { GAP_INTERVALS, historySegment, type TrendGap, type TrendSegment } from "./trend-segment.ts";
import { type HistoryPiece, WindowHistory } from "./window-history.ts";

/** Maximum backlog requested from the server's memory. Older samples are read from history. */
const SEED_MS = 300_000;

/** Minimum backlog of a signal, and of a filtered one, whose live results start one look-back later. */
const MIN_SEED_MS = 10_000;
const MIN_FILTERED_SEED_MS = 40_000;

/** The sampling pattern is inferred from this many intervals before the last sample, whatever the window. */
const PATTERN_INTERVALS = 5_000;

/** If long silences leave fewer samples than this, the range for the pattern grows by at most this factor. */
const PATTERN_GROWTH = { minSamples: 1_000, maxFactor: 32 } as const;

/** Number of points from which the gaps of a range are found. */
const GAP_POINTS = 2_000;

/** A shorter gap of a fast signal may be jitter, which is then measured over at most this many intervals. */
const JITTER = { maxMs: 2_000, intervals: 100_000, margin: 1.25 } as const;

/**
 * The samples of one numeric attribute in a window: stored history joined with the live stream.
 *
 * 1. All segments are in server time.
 * 2. History ends where the live buffer starts, so no sample appears twice.
 * 3. With a filter, all segments have filtered values. Only `buffer` and the sampling pattern are those of the raw signal.
 */
export class AttributeTrack {
	readonly #source: TrackSource;
	readonly #keepsSamples: boolean;
	readonly #history: WindowHistory;
	readonly #nearby: NearbySamples;
	readonly #patternLoader = new HistoryLoader({ read: readHistory, now: () => performance.now() });
	readonly #engine: LoadedCode<typeof import("./live-filter.ts")> | undefined;
	#liveFilter: LiveFilter | undefined;
	#pattern = $state.raw<SamplingPattern | undefined>(undefined);
	/** Number of samples from which the pattern was inferred. */
	#patternSamples = 0;
	#patternIntervals = PATTERN_INTERVALS;
	#needsPattern: boolean;
	#isJitterMeasured = false;
	#historyVersion = 0;
	/** The last result of `missingInputsAt`, which stays while the next one loads. */
	#missingInputs: string[] = [];
	/** The responses that are drawn, the preferred one first. */
	#pieces = $state.raw<readonly HistoryPiece[]>([]);
	#changes = $state(0);
	#isSharp = $state(false);
	#error = $state.raw<ApiError | undefined>(undefined);

	/** @param keepsSamples whether a reduced vector consists of whole samples, as a position always does */
	constructor(
		sensor: SensorSummary,
		attribute: AttributeSummary,
		windowMs: number,
		filter: string | null = null,
		keepsSamples = false,
	) {
		this.#keepsSamples = keepsSamples;
		const seedMs = Math.max(filter === null ? MIN_SEED_MS : MIN_FILTERED_SEED_MS, windowMs);
		this.#source = new TrackSource(sensor, attribute, Math.min(SEED_MS, seedMs), filter);
		if (filter !== null && !isRecording(sensor))
			this.#engine = new LoadedCode(() => import("./live-filter.ts"));
		this.#nearby = new NearbySamples(this.#source, { followsMotion: false });
		this.#pattern = declaredPattern(attribute);
		this.#needsPattern = this.#infersPattern;
		this.#history = new WindowHistory({
			read: readHistory,
			now: () => this.#source.nowMs,
			query: (plan) => this.#query(plan),
			changed: () => this.#publish(),
		});
	}

	/** The live samples, at their live times. */
	get buffer(): StreamBuffer {
		return this.#source.buffer;
	}

	/** Catalogue entry of the attribute. */
	get type(): AttributeType {
		return this.#source.type;
	}

	get isFiltered(): boolean {
		return this.#source.filter !== null;
	}

	/** The sampling rate with which the server has applied the filter. */
	get filterRateHz(): number | null | undefined {
		return this.#pieces[0]?.response?.filter?.rate_hz;
	}

	/** Whether the first history request is still in flight. */
	get loading(): boolean {
		return !this.#isSharp && this.#pieces.length === 0;
	}

	/** The error of the last history request. Live samples are shown regardless. */
	get error(): ApiError | undefined {
		return this.#error;
	}

	/** Whether `error` is the reason why the filter cannot be applied to the window. */
	get isRejected(): boolean {
		return this.#error !== undefined && this.#history.isRejected;
	}

	/** Whether the last window is loaded at a sufficient resolution, or its request has failed. */
	get isSharp(): boolean {
		return this.#isSharp;
	}

	/** Whether each value holds until the next sample. */
	get isStepped(): boolean {
		return this.#pattern?.isStepped === true;
	}

	/** The longest silence that is not drawn as a gap, in ms. */
	get breakMs(): number {
		return Math.max(GAP_INTERVALS * this.#intervalMs, this.#pattern?.breakMs ?? 0);
	}

	/** Like {@link breakMs}, but only for a signal whose pattern makes long silences usual. It does not depend on the window. */
	get usualSilenceMs(): number | undefined {
		const hasPattern = this.isStepped || (this.#infersPattern && this.#pattern !== undefined);
		return hasPattern ? this.breakMs : undefined;
	}

	/** Whether the window is drawn from extremes instead of all samples. */
	get isDecimated(): boolean {
		return this.#pieces[0]?.response?.decimated === true;
	}

	/** Whether peaks may be missing from the window. */
	get isPartial(): boolean {
		const response = this.#pieces[0]?.response;
		return response?.partial === true || (this.#isPosition && response?.decimated === true);
	}

	/** Returns a number that changes whenever the samples change. */
	version = (): number => this.buffer.version * 4096 + this.#changes;

	/** Applies the current sensor and attribute summaries from the directory. */
	update(sensor: SensorSummary, attribute: AttributeSummary): void {
		const { lastMs } = this.#source;
		this.#source.update(sensor, attribute);
		if (isRecording(sensor) && lastMs !== this.#source.lastMs) this.#history.expire(this.#source.nowMs);
	}

	/** Returns history and live samples in server time, oldest first. */
	segments = (): TrendSegment[] => {
		const live = this.#live();
		const loaded = this.#pieces.flatMap((piece) => this.#loaded(piece) ?? []);
		if (live.length > 0)
			loaded.unshift({ segment: live, fromMs: live.time(0), toMs: Number.POSITIVE_INFINITY });
		const known = loaded.length > 0 ? joinSegments(loaded) : [live];
		const tail = this.#tail();
		return tail === undefined ? known : [...known, gapSegment(tail, live.stride)];
	};

	/**
	 * Returns the sample nearest to a time, the held value of a stepped signal, or undefined in a gap. If only decimated
	 * points are loaded, it returns one of those until the raw sample has arrived. Reactive.
	 */
	sampleAt(timeMs: number): PointedSample | undefined {
		// The live buffer is not reactive.
		if (!isRecording(this.#source.sensor)) pulse.tick;
		const drawn = nearestSample(this.segments(), timeMs);
		if (drawn === undefined || drawn.isExact) return drawn;
		// The response for the window comes first, and may have the raw sample.
		if (!this.#isSharp) return drawn;
		const response = this.#nearby.at(timeMs);
		if (response === undefined) return drawn;
		const raw = nearestSample([this.#stored(response, timeMs)], timeMs);
		// After the retention period, only summaries are left.
		return response.samples === 0 && !this.isStepped ? (raw ?? drawn) : raw;
	}

	/** Reads the gaps that a plot of exactly this range would show, whatever is loaded. */
	async readGaps({ fromMs, toMs }: TimeRange, signal: AbortSignal): Promise<TrendGap[]> {
		const response = await readHistory({ ...this.#query({ fromMs, toMs, maxPoints: GAP_POINTS }), signal });
		const stored = this.#stored(response, toMs);
		const tail = this.#tail();
		const segments = tail === undefined ? [stored] : [stored, gapSegment(tail, stored.stride)];
		return trendData(segments, { fromMs, toMs, pixelMs: (toMs - fromMs) / GAP_POINTS, stride: 1 }).gaps;
	}

	/** Returns the newest loaded sample. It is inexact if it is stored, because later ones may have been measured. */
	newest(): PointedSample | undefined {
		const live = this.#live();
		const segment = live.length > 0 ? live : this.segments().findLast(({ length }) => length > 0);
		const sample = segment && nearestSample([segment], segment.time(segment.length - 1));
		return sample && { ...sample, isExact: segment === live };
	}

	/** Returns the inputs of a formula that have no value at a time, or a few seconds before the present. Reactive. */
	missingInputsAt(timeMs: number): string[] {
		pulse.tick;
		const storedMs = (Math.floor(this.#source.nowMs / SETTLED_MS) - 1) * SETTLED_MS;
		const atMs = Math.min(timeMs, storedMs);
		const loaded = this.#pieces.find(({ fromMs, toMs }) => fromMs <= atMs && atMs <= toMs)?.response;
		const response = loaded ?? this.#nearby.at(atMs);
		if (response !== undefined) this.#missingInputs = missingInputsAt(response, atMs);
		return this.#missingInputs;
	}

	/** Requests history if it is needed to cover the window (in server time). */
	ensure(fromMs: number, toMs: number, widthPx: number): void {
		if (this.type.shape === "structured") {
			this.#isSharp = true;
			return;
		}
		const nowMs = this.#source.nowMs;
		const isLive = !isRecording(this.#source.sensor);
		// Devices deliver their backlog shortly after a restart of the server.
		if (isLive && session.state !== "open") this.#history.expire(nowMs + RETRY_MS);
		if (this.#historyVersion !== this.buffer.historyVersion) this.#history.expire(nowMs);
		this.#historyVersion = this.buffer.historyVersion;
		this.#followFilter();
		const live = this.#live();
		// A filter or a clock that was set back can start the live part at the present, before all earlier samples are stored.
		const startsLate = this.#liveFilter !== undefined || Number.isFinite(this.#source.live.afterMs);
		const settledMs = startsLate && live.length > 0 ? live.time(0) + SETTLED_MS : 0;
		if (settledMs > nowMs) this.#history.expire(settledMs);
		this.#history.ensure({
			fromMs,
			toMs,
			nowMs,
			widthPx,
			isLive,
			liveFromMs: live.length > 0 && live.time(0) <= nowMs ? live.time(0) : undefined,
			intervalMs: this.#intervalMs,
			stride: this.#isPosition ? 1 : live.stride,
		});
		if (this.#needsPattern && this.#patternLoader.isReady) this.#loadPattern(this.#source.lastMs ?? toMs);
		this.#inferPattern(liveSegment(this.#source.live, lineIntervalMs(this.#source)));
		this.#publish();
	}

	/** Releases the stream and aborts any pending request. */
	close(): void {
		this.#history.close();
		this.#nearby.close();
		this.#patternLoader.abort();
		this.#source.close();
	}

	/** Positions keep whole samples, because the extremes of latitude and longitude would combine to points off the route. */
	get #isPosition(): boolean {
		return this.type.tile === "map";
	}

	get #intervalMs(): number {
		return this.#source.attribute.interval_ms || this.type.intervalMs;
	}

	get #infersPattern(): boolean {
		const { attribute } = this.#source;
		return mayBeIrregular(attribute) && declaredPattern(attribute) === undefined;
	}

	#query(plan: HistoryPlan): HistoryQuery {
		const outages = this.isStepped || this.#infersPattern;
		return { ...this.#source.query(plan), extremes: !this.#isPosition && !this.#keepsSamples, outages };
	}

	/** Copies the state of the history into the reactive fields. */
	#publish(): void {
		const { error, isSharp, newest, sharp, widest } = this.#history;
		this.#isSharp = isSharp && !this.#needsPattern;
		this.#error = error;
		const pieces = [...new Set(sharp ? [sharp] : [newest, widest])].filter((piece) => piece !== undefined);
		if (pieces[0] === this.#pieces[0] && pieces[1] === this.#pieces[1]) return;
		this.#pieces = pieces;
		this.#changes += 1;
		if (newest?.response) this.#measureJitter(newest.response);
	}

	/** The history reports each late packet as a gap. The server can tell whether the following samples made up for it. */
	#measureJitter({ attribute_id, gaps, sensor_id }: HistoryResponse): void {
		if (this.#isJitterMeasured || this.#infersPattern || this.#pattern !== undefined) return;
		const short = gaps.find(({ from, reason, to }) => reason === undefined && to - from < JITTER.maxMs);
		if (short === undefined) return;
		this.#isJitterMeasured = true;
		const reachMs = (JITTER.intervals / 2) * this.#intervalMs;
		const range = { fromMs: Math.max(0, short.from - reachMs), toMs: short.from + reachMs };
		readSummary({ ...range, sensorId: sensor_id, attributeId: attribute_id }, this.breakMs).then(
			({ details }) => {
				if (!details || details.max_step_ms <= this.breakMs) return;
				this.#pattern = { isStepped: false, breakMs: JITTER.margin * details.max_step_ms };
				this.#changes += 1;
			},
			// The gaps stay as the history has reported them.
			() => {},
		);
	}

	/** Filters the live samples with the sampling of the latest response, so that the two parts agree. */
	#followFilter(): void {
		const applied = this.#history.newest?.response?.filter;
		const engine = this.#engine?.value;
		if (applied === undefined || engine === undefined) return;
		if (this.#liveFilter?.matches(applied, this.buffer)) return;
		this.#liveFilter = new engine.LiveFilter(applied, this.buffer);
		this.#changes += 1;
	}

	#loadPattern(toMs: number): void {
		const fromMs = Math.min(toMs, Math.max(0, toMs - this.#patternIntervals * this.#intervalMs));
		const finish = (): void => {
			this.#needsPattern = false;
			this.#publish();
		};
		const query = this.#source.query({ fromMs, toMs, maxPoints: MAX_HISTORY_POINTS });
		void this.#patternLoader.load(
			{ ...query, filter: null },
			{
				loaded: (response) => {
					this.#inferPattern(historySegment(response, this.#intervalMs));
					const { decimated, dt, samples, t0 } = response;
					const hasEarlier = dt.length > 0 && t0 < fromMs && fromMs > 0;
					if (decimated || !hasEarlier || samples >= PATTERN_GROWTH.minSamples) finish();
					else this.#patternIntervals *= Math.min(PATTERN_GROWTH.maxFactor, PATTERN_INTERVALS / samples);
				},
				missing: finish,
				failed: finish,
			},
		);
	}

	/** Infers the pattern again if these are clearly more samples than before. */
	#inferPattern(samples: TrendSegment): void {
		if (samples.decimated || samples.length <= 1.1 * this.#patternSamples || !this.#infersPattern) return;
		this.#patternSamples = samples.length;
		this.#pattern = observedPattern(this.#source.attribute, samples);
		this.#changes += 1;
	}

	#live(): TrendSegment {
		const nowMs = this.#source.nowMs;
		const live = liveSegment(this.#source.live, lineIntervalMs(this.#source), this.#liveValues());
		return this.#pattern === undefined ? atPresentRate(live, nowMs) : this.#withPattern(live, nowMs);
	}

	#liveValues(): SampleRing {
		const { ring } = this.buffer;
		if (!this.isFiltered) return ring;
		return this.#liveFilter?.results() ?? new SampleRing(ring.stride, false);
	}

	#loaded({ fromMs, reachesPresent, response, toMs }: HistoryPiece): LoadedSegment | undefined {
		const isOpen = reachesPresent && response?.outages?.at(-1)?.to !== response?.to;
		return response && { fromMs, toMs, segment: this.#stored(response, isOpen ? this.#source.nowMs : toMs) };
	}

	#stored(response: HistoryResponse, knownUntilMs: number): TrendSegment {
		const segment = { ...historySegment(response, this.#intervalMs), reasons: missingInputReasons(response) };
		const pattern = this.#pattern;
		if (pattern === undefined) return segment;
		const silences = response.gaps.filter(({ from, to }) => to - from > pattern.breakMs);
		const gaps = mergeGaps([...silences, ...outagesOf(response, this.#source.sensor)]);
		return this.#withPattern({ ...segment, gaps }, knownUntilMs);
	}

	#withPattern(segment: TrendSegment, knownUntilMs: number): TrendSegment {
		if (this.#pattern === undefined) return segment;
		const breakMs = Math.max(segment.breakMs, this.#pattern.breakMs);
		if (!this.isStepped) return { ...segment, breakMs };
		return { ...segment, breakMs, heldUntilMs: Math.min(knownUntilMs, heldUntil(this.#source.sensor)) };
	}

	/** Returns the gap since the last sample, if one is overdue. */
	#tail(): TrendGap | undefined {
		const { lastMs, sensor } = this.#source;
		if (lastMs === undefined || isRecording(sensor) || this.type.delivery === "event") return undefined;
		const nowMs = this.#source.nowMs;
		const breakMs = this.#pattern?.breakMs ?? 0;
		if (this.isStepped && nowMs - lastMs <= breakMs) {
			const from = Math.max(lastMs, heldUntil(sensor));
			return from < nowMs ? { from, to: nowMs, reason: "sensor offline" } : undefined;
		}
		if (nowMs - lastMs <= breakMs) return undefined;
		return silentTail({
			lastMs,
			nowMs,
			intervalMs: lineIntervalMs(this.#source),
			windowMs: Math.max(sensor.window_ms, delivery.notice.interval_ms),
			online: sensor.status === "online",
			connected: session.state === "open",
		});
	}
}
