import { DAY_MS, type TIME_MODES } from "@sensocto/protocol";
import { untrack } from "svelte";
import { SvelteMap } from "svelte/reactivity";
import { readExtent } from "../../../api/history-api.ts";
import { isRecording } from "../../../charts/trend/data/is-recording.ts";
import { elapsedText, instantText, momentText } from "../../../charts/trend/time-text.ts";
import type { TimeRange } from "../../../charts/trend/trend-axis.svelte.ts";
import { shiftedRange } from "../../../charts/trend/trend-window.ts";
import { changes } from "../../../stores/changes.svelte.ts";
import { clockRevision, commonLagMs } from "../../../stores/clock/sensor-clock.ts";
import { viewClock } from "../../../stores/clock/view-clock.svelte.ts";
import { router } from "../../../stores/navigation/router.svelte.ts";
import { session } from "../../../stores/session.svelte.ts";
import type { ShownView } from "../view/shown-view.svelte.ts";

/** One of {@link TIME_MODES}. */
export type TimeMode = (typeof TIME_MODES)[number];

/** A longer recording is a log, which people read by its dates. */
const MAX_ELAPSED_MS = 3 * DAY_MS;

/** The stored time ranges of a view's sensors, and their place on its axis. Create it during component initialisation. */
export class Timeline {
	readonly #view: ShownView;
	/** Null if a sensor has no readable samples. */
	readonly #extents = new SvelteMap<string, TimeRange | null>();

	#wasReady = false;

	readonly #ranges = $derived.by(() =>
		this.#view.sensorIds.flatMap((id) => {
			const range = this.#extents.get(id);
			return range ? { id, ...range } : [];
		}),
	);
	readonly #startMs = $derived(Math.min(...this.#ranges.map(({ fromMs }) => fromMs)));
	readonly #hasOnlyRecordings = $derived.by(() => this.#view.sensors.every(isRecording));

	/** Whether the view has only recordings, so that nothing in it is live. */
	readonly isRecorded: boolean = $derived(this.#hasOnlyRecordings && this.#ranges.length > 0);

	/** How far the newest samples are behind the present, because the offsets of their clocks are unconfirmed. */
	readonly lagMs: number = $derived.by(() =>
		commonLagMs(this.#view.sensors.filter((each) => !isRecording(each))),
	);

	/** Whether the window on which the view opens is known. It stays true when a sensor is added. */
	readonly isReady: boolean = $derived.by(() => {
		const isKnown = (id: string): boolean => this.#extents.has(id) && this.#view.find(id) !== undefined;
		const isLoaded = !this.#hasOnlyRecordings || this.#view.sensorIds.every(isKnown);
		this.#wasReady ||= isLoaded && this.#view.sensorIds.length > 0;
		return this.#wasReady;
	});

	/** The modes that suit the view. */
	readonly modes: readonly TimeMode[] = $derived.by(() => {
		if (!this.isRecorded) return ["clock"];
		return this.#ranges.length > 1 ? ["elapsed", "aligned", "clock"] : ["elapsed", "clock"];
	});

	readonly mode: TimeMode = $derived.by(() => {
		const isShort = this.#ranges.every(({ toMs }) => toMs - this.#startMs <= MAX_ELAPSED_MS);
		const suited = this.isRecorded && isShort ? "elapsed" : "clock";
		const wanted = router.query.get("time") ?? this.#view.saved?.time;
		return this.modes.find((mode) => mode === wanted) ?? suited;
	});

	/** The time that the axis calls 0:00; undefined if it shows the time of day. */
	readonly originMs: number | undefined = $derived(this.mode === "clock" ? undefined : this.#startMs);

	/** The range of all stored samples on the axis. A live sensor's ends where the user left the present. */
	readonly whole: TimeRange | undefined = $derived.by(() => {
		if (this.#ranges.length === 0) return undefined;
		const ends = this.#ranges.map(({ id, toMs }) => toMs - this.shiftOf(id));
		const reachesNow = !this.isRecorded && viewClock.mode === "frozen";
		if (reachesNow) ends.push(untrack(() => viewClock.present()));
		return { fromMs: Math.floor(this.#startMs), toMs: Math.ceil(Math.max(...ends, this.#startMs + 1)) };
	});

	constructor(view: ShownView) {
		this.#view = view;
		$effect(() => {
			if (session.state !== "open") return;
			for (const id of view.sensorIds) {
				// Reading a recording again or confirming a clock can change the times.
				const revision = $derived.by(() => {
					const sensor = view.find(id);
					if (!sensor) return sensor;
					return [
						isRecording(sensor) ? sensor.last_seen_at : sensor.attributes.length,
						clockRevision(sensor),
						changes.sensors.of([id]),
					].join();
				});
				$effect(() => (revision === undefined ? undefined : untrack(() => this.#load(id))));
			}
		});
	}

	/** Returns a sensor's time minus the time on the axis. It is 0 unless the recordings are aligned. */
	shiftOf(sensorId: string): number {
		const extent = this.#extents.get(sensorId);
		return this.mode === "aligned" && extent ? extent.fromMs - this.#startMs : 0;
	}

	/** Converts a range on the axis to a sensor's time. */
	rangeOf(sensorId: string, range: TimeRange): TimeRange {
		return shiftedRange(range, this.shiftOf(sensorId));
	}

	/** Returns the range of a sensor's stored samples, in its own time. */
	extentOf(sensorId: string): TimeRange | undefined {
		return this.#extents.get(sensorId) ?? undefined;
	}

	/** Formats a time on the axis, to the millisecond or to the second. */
	text(timeMs: number, stepMs: 1 | 1_000 = 1): string {
		if (this.originMs !== undefined) return elapsedText(timeMs - this.originMs, stepMs);
		return (stepMs === 1 ? instantText : momentText)(timeMs, session.serverNow());
	}

	#load(id: string): () => void {
		const request = new AbortController();
		readExtent(id, request.signal).then(
			(extent) => this.#extents.set(id, extent),
			// The lanes report why the history is unavailable, and work without its range.
			() => request.signal.aborted || this.#extents.set(id, this.#extents.get(id) ?? null),
		);
		return () => request.abort();
	}
}
