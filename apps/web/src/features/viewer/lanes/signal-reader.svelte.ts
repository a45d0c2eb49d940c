import { DEFAULT_OVERDUE_MS, overdueAfterMs } from "@sensocto/protocol";
import { untrack } from "svelte";
import { isSlow } from "../../../charts/readout/slow-signal.ts";
import {
	lineIntervalMs,
	payloadNumber,
	type TileFacts,
	tileFacts,
} from "../../../charts/readout/tile-facts.ts";
import { AttributeTrack } from "../../../charts/trend/data/attribute-track.svelte.ts";
import { EventTrack } from "../../../charts/trend/data/event-track.svelte.ts";
import { heldUntil } from "../../../charts/trend/data/held-value.ts";
import { isRecording } from "../../../charts/trend/data/is-recording.ts";
import { shifted } from "../../../charts/trend/data/live-segment.ts";
import type { SignalEvent } from "../../../charts/trend/data/signal-event.ts";
import type { TrendSegment } from "../../../charts/trend/data/trend-segment.ts";
import { stepSample } from "../../../charts/trend/nearest-sample.ts";
import { REACH_PX } from "../../../charts/trend/plot-canvas.ts";
import type { TrendAxis } from "../../../charts/trend/trend-axis.svelte.ts";
import { pulse } from "../../../stores/pulse.svelte.ts";
import { session } from "../../../stores/session.svelte.ts";
import { delivery } from "../../../stores/streams/delivery.svelte.ts";
import { expectedMs } from "../../../stores/streams/freshness.ts";
import { SendingWindow } from "../../../tiles/sending-window.ts";
import { onAxis } from "../events/event-search.ts";
import type { Timeline } from "../time/timeline.svelte.ts";
import type { ViewerSignal } from "../view/viewer-signals.ts";

/** The components of a sample, and whether they are those of the nearest raw sample. */
interface Reading {
	/** The time of the sample at the cursor. The latest live sample has none. */
	readonly timeMs?: number;
	readonly values: readonly number[];
	readonly isExact: boolean;
}

/** The last value that a signal had at a time. */
interface LastKnown {
	readonly values: readonly number[];
	/** The name of a state or an event. */
	readonly text?: string | undefined;
	readonly ageMs: number | undefined;
	readonly isOverdue: boolean;
}

/** Loads one signal for the window, and reads it in the time of the axis. Create it during component initialisation. */
export class SignalReader {
	readonly #signal: () => ViewerSignal;
	readonly #axis: TrendAxis;
	readonly #timeline: Timeline;
	readonly #sending = new SendingWindow();
	readonly track: AttributeTrack | EventTrack;

	/** The sensor's time minus the time on the axis. */
	readonly shiftMs: number = $derived.by(() => this.#timeline.shiftOf(this.#signal().sensorId));

	/** Changes with the samples. A moving window is redrawn anyway, so live samples need no polling then. */
	readonly version: number = $derived.by(() => {
		if (!this.#axis.isMoving) pulse.tick;
		return this.samples?.version() ?? 0;
	});

	readonly events: readonly SignalEvent[] = $derived.by(() => {
		const events = this.labels?.events ?? [];
		return this.shiftMs === 0 ? events : events.map((event) => onAxis(event, this.shiftMs));
	});

	/** The present state and value; undefined for a recording. */
	readonly facts: TileFacts | undefined = $derived.by(() => {
		const { attribute, sensor, type } = this.#signal();
		if (isRecording(sensor)) return undefined;
		pulse.tick;
		const subject = {
			sensor,
			attribute,
			type,
			buffer: this.track.buffer,
			isSlow: isSlow(sensor, attribute),
			connected: session.state === "open",
			deliveryMs: delivery.notice.interval_ms,
			gatheredMs: this.#sending.at(sensor.window_ms, performance.now()),
		};
		return tileFacts(subject, session.serverNow(), true);
	});

	/** The sensor's time at the cursor, or else at the right edge. */
	readonly timeMs: number = $derived.by(() => {
		// Numbers that change on every frame cannot be read.
		if (this.#axis.isMoving) pulse.tick;
		return (this.#axis.cursorMs ?? this.#axis.span().toMs) + this.shiftMs;
	});

	/** The sample at `timeMs`. While live, it is the latest one, unless that is too old. */
	readonly reading: Reading | undefined = $derived.by(() => {
		this.version;
		if (!this.#isPresent) return this.#sampleAt(this.timeMs);
		const isCurrent = this.facts?.state === "live" || (this.facts?.value.text ?? "—") !== "—";
		return isCurrent ? this.#newest() : undefined;
	});

	/** Like `reading`, but a value stays however old it is. */
	readonly lastKnown: LastKnown | undefined = $derived.by(() => {
		this.version;
		if (!this.#isPresent)
			return this.labels ? this.#labelAt(this.timeMs - this.shiftMs) : this.#valueAt(this.timeMs);
		const ageMs = this.facts?.ageMs;
		const isOverdue = ageMs !== undefined && this.#isOverdue(ageMs);
		const text = this.labels && (this.events.at(-1)?.text ?? this.facts?.value.text);
		return { values: this.#newest()?.values ?? [], text, ageMs, isOverdue };
	});

	constructor(signal: () => ViewerSignal, axis: TrendAxis, timeline: Timeline) {
		this.#signal = signal;
		this.#axis = axis;
		this.#timeline = timeline;
		const { attribute, filter, groups, kind, sensor, sensorId } = signal();
		this.track =
			groups.length > 0
				? new AttributeTrack(sensor, attribute, axis.windowMs, filter, kind === "xy")
				: new EventTrack(sensor, attribute, kind === "events" || kind === "states" ? kind : undefined);
		$effect(() => () => this.track.close());
		$effect(() => {
			const now = signal();
			untrack(() => this.track.update(now.sensor, now.attribute));
		});
		$effect(() => {
			pulse.tick;
			const { fromMs, toMs } = timeline.rangeOf(sensorId, axis.window);
			const { aheadMs, live, widthPx } = axis;
			const stored = isRecording(sensor) ? timeline.extentOf(sensorId) : timeline.whole;
			untrack(() => {
				this.samples?.ensure(fromMs, toMs + aheadMs, widthPx);
				this.labels?.ensure({ fromMs, toMs: toMs + aheadMs }, live ? undefined : stored);
			});
		});
	}

	/** The track of a signal that has lines. */
	get samples(): AttributeTrack | undefined {
		return this.track instanceof AttributeTrack ? this.track : undefined;
	}

	/** The track of a signal of states, events or structures. */
	get labels(): EventTrack | undefined {
		return this.track instanceof EventTrack ? this.track : undefined;
	}

	/** Whether the window is still being loaded or refined. */
	get isBusy(): boolean {
		return this.samples ? !this.samples.isSharp : this.track.loading;
	}

	/** Whether the reading has a number. */
	get hasValue(): boolean {
		return this.reading?.values.some(Number.isFinite) === true;
	}

	/** Returns the loaded samples, in the time of the axis. */
	segments(): TrendSegment[] {
		return this.samples?.segments().map((segment) => shifted(segment, -this.shiftMs)) ?? [];
	}

	get #isPresent(): boolean {
		return this.#axis.live && this.#axis.cursorMs === undefined;
	}

	#newest(): Reading | undefined {
		const { attribute, filter, type } = this.#signal();
		if (filter !== null) {
			const sample = this.samples?.newest();
			return sample && { values: sample.values, isExact: sample.isExact };
		}
		const { buffer } = this.track;
		const latest = (index: number): number =>
			buffer.length > 0 ? buffer.latest(index) : payloadNumber(type, attribute.last_value?.payload, index);
		return { values: type.fields.map((_, index) => latest(index)), isExact: true };
	}

	/** Applies the rule of the alarms. A signal that reports only changes is overdue when its sensor is gone. */
	#isOverdue(ageMs: number): boolean {
		const signal = this.#signal();
		const { sensor } = signal;
		const usualMs = expectedMs({
			intervalMs: lineIntervalMs(signal),
			windowMs: Math.max(sensor.window_ms, delivery.notice.interval_ms),
		});
		const silenceMs = this.labels ? Number.POSITIVE_INFINITY : (this.samples?.usualSilenceMs ?? 0);
		if (ageMs > Math.max(silenceMs, overdueAfterMs(usualMs, null))) return true;
		if (!this.labels && !this.samples?.isStepped) return false;
		const nowMs = session.serverNow();
		const knownUntilMs = session.state === "open" ? heldUntil(sensor) : nowMs - ageMs;
		const isSilent = Math.min(ageMs, nowMs - (sensor.last_seen_at ?? 0)) > DEFAULT_OVERDUE_MS;
		return isSilent || nowMs - knownUntilMs > overdueAfterMs(0, null);
	}

	/** In a gap, this is the sample before it. */
	#valueAt(timeMs: number): LastKnown | undefined {
		if (this.reading) return { values: this.reading.values, ageMs: undefined, isOverdue: false };
		const segments = this.samples?.segments() ?? [];
		const beforeMs = stepSample(segments, timeMs, -1);
		const sample = beforeMs === undefined ? undefined : this.samples?.sampleAt(beforeMs);
		if (sample === undefined) return undefined;
		const ageMs = timeMs - sample.timeMs;
		return {
			values: sample.values,
			ageMs,
			isOverdue: ageMs > overdueAfterMs(lineIntervalMs(this.#signal()), null),
		};
	}

	#labelAt(timeMs: number): LastKnown | undefined {
		const event = this.events.findLast(({ atMs }) => atMs <= timeMs);
		if (event === undefined) return undefined;
		const { atMs, text, untilMs } = event;
		const isOverdue = this.labels?.kind === "states" && untilMs !== null && untilMs < timeMs;
		const ageMs = timeMs - (untilMs ?? atMs);
		return { values: [], text, ageMs: ageMs > 0 ? ageMs : undefined, isOverdue };
	}

	/** A signal has no value before its first sample, however near that is. */
	#sampleAt(timeMs: number): Reading | undefined {
		const sample = this.samples?.sampleAt(timeMs);
		const reachMs = (REACH_PX * this.#axis.windowMs) / this.#axis.widthPx;
		if (sample === undefined || sample.timeMs <= timeMs + reachMs) return sample;
		return stepSample(this.samples?.segments() ?? [], timeMs, -1) === undefined ? undefined : sample;
	}
}
