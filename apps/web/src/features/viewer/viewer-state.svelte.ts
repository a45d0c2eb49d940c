import { FULL_WIDTH, type ViewContent } from "@sensocto/protocol";
import { untrack } from "svelte";
import { SvelteMap } from "svelte/reactivity";
import type { SignalEvent } from "../../charts/trend/data/signal-event.ts";
import type { Backdrop, Palette } from "../../charts/trend/plot-canvas.ts";
import { VALUE_AXIS_PX } from "../../charts/trend/plot-canvas.ts";
import { type TimeTick, timeTicks } from "../../charts/trend/time-ticks.ts";
import { TrendAxis } from "../../charts/trend/trend-axis.svelte.ts";
import { defaultWindow } from "../../charts/trend/trend-window.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { color, theme } from "../../stores/account/theme.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { ThresholdList } from "../alerts/thresholds/threshold-list.svelte.ts";
import { matching, onAxis, sparseMarks } from "./events/event-search.ts";
import { LaneArranging } from "./lanes/lane-arranging.svelte.ts";
import { LaneScales } from "./lanes/lane-scales.ts";
import type { SignalReader } from "./lanes/signal-reader.svelte.ts";
import { SensorNotes } from "./notes/sensor-notes.svelte.ts";
import { Timeline } from "./time/timeline.svelte.ts";
import { ShownView } from "./view/shown-view.svelte.ts";
import { isCard } from "./view/view.ts";
import type { ViewerSignal } from "./view/viewer-signals.ts";

/** Interval at which the limits of alarms are read again, in ms. Another tab may change them. */
const THRESHOLDS_MS = 60_000;

/** The state that the parts of the viewer share. Must be created during component initialisation. */
export class ViewerState {
	readonly view: ShownView;
	readonly timeline: Timeline;
	readonly axis: TrendAxis;
	readonly notes: SensorNotes;
	readonly scales: LaneScales;
	readonly arranging: LaneArranging;
	readonly thresholds: ThresholdList;

	/** The readers of the signals that are loaded, by key. */
	readonly readers = new SvelteMap<string, SignalReader>();
	/** The decimals that each plotted group of components is read with; see `groupKey`. */
	readonly decimals = new SvelteMap<string, number>();
	/** The text that listed and drawn events must contain. */
	eventFilter = $state("");
	/** The signal that the user has touched last. */
	touchedKey = $state<string>();
	/** Whether lanes outside the screen are drawn too, for a picture. */
	drawsAll = $state(false);
	/** Height of the panel with the statistics, in CSS pixels. */
	panelPx = $state(0);

	/** The factor by which a dashboard on a large screen enlarges its text. */
	scale = $state(1);

	readonly #isEmbedded: boolean;
	readonly isWall: boolean = $derived.by(() => this.#isEmbedded || router.query.get("wall") === "1");

	/** Whether the lanes are cards in a grid, instead of rows above one time axis. */
	readonly isDashboard: boolean = $derived.by(() =>
		this.view.lanes.some(
			({ signals, width }) => width < FULL_WIDTH || isCard(this.signalsOf(signals)[0]!.kind),
		),
	);

	/** The signals that have lines, from top to bottom. */
	readonly plotted: readonly ViewerSignal[] = $derived.by(() =>
		this.view.lanes
			.flatMap(({ signals }) => this.signalsOf(signals))
			.filter(({ groups }) => groups.length > 0),
	);

	/** The signals that have a filter. */
	readonly filtered: readonly ViewerSignal[] = $derived(this.plotted.filter(({ filter }) => filter !== null));

	/** The signal whose statistics are shown. */
	readonly measured: ViewerSignal | undefined = $derived(
		this.plotted.find(({ key }) => key === this.touchedKey) ?? this.plotted[0],
	);

	/** The window length that suits the signals. */
	readonly suitedMs: number = $derived.by(() => {
		const intervals = [...this.view.signals.values()].map(({ attribute }) => attribute.interval_ms);
		return defaultWindow(intervals);
	});

	/** The notes and phases at their times on the axis, in the order of `notes.all`. */
	readonly noteEvents: readonly SignalEvent[] = $derived.by(() =>
		this.notes.all.map((note) => {
			const namesSensor = this.view.sensorIds.length > 1 && this.notes.annotationOf(note)?.sensor_id;
			const name = untrack(() => this.view.find(note.sensorId)?.sensor_name);
			const text = namesSensor ? `${name}: ${note.text}` : note.text;
			return onAxis({ ...note, text }, this.timeline.shiftOf(note.sensorId));
		}),
	);

	readonly ticks: readonly TimeTick[] = $derived.by(() =>
		timeTicks(this.axis.window, this.axis.widthPx, this.timeline.originMs),
	);

	/** The label of the cursor on a time axis. */
	readonly cursorTick: TimeTick | undefined = $derived.by(() => {
		const atMs = this.axis.cursorMs;
		return atMs === undefined ? undefined : { atMs, text: this.timeline.text(atMs) };
	});

	/** Reading a token forces a style calculation, so each is read once per theme. */
	readonly palette: Palette = $derived.by(() => {
		theme.resolved;
		const colors: Record<string, string> = {};
		return (token) => {
			colors[token] ??= color(token);
			return colors[token];
		};
	});

	/** The events of each lane that has some. */
	readonly eventLists: readonly (readonly SignalEvent[])[] = $derived.by(() => {
		const readers = [...this.readers.values()].filter(({ labels }) => labels?.kind === "events");
		return [this.noteEvents, ...readers.map(({ events }) => events)].map((events) => this.matching(events));
	});

	readonly backdrop: Backdrop = $derived.by(() => {
		const { window } = this.axis;
		const marks = this.eventLists.flatMap((events) => sparseMarks(events, window));
		return { window, marks, ticks: this.ticks, palette: this.palette, scale: this.scale };
	});

	/**
	 * @param ownId the sensor whose signals are shown unless the URL names others
	 * @param saved returns the view whose lanes and time range apply unless the URL has others
	 * @param isEmbedded whether it is part of another page, where it has no controls, like a wall display
	 */
	constructor(ownId?: string, saved: () => ViewContent | undefined = () => undefined, isEmbedded = false) {
		this.#isEmbedded = isEmbedded;
		this.view = new ShownView(ownId, saved);
		this.arranging = new LaneArranging(this.view);
		this.timeline = new Timeline(this.view);
		this.axis = new TrendAxis(() => (this.timeline.isRecorded ? this.timeline.whole : undefined));
		const foundIds = $derived(JSON.stringify(this.view.sensors.map(({ sensor_id }) => sensor_id)));
		this.notes = new SensorNotes(() => JSON.parse(foundIds));
		this.scales = new LaneScales(this.view);
		const hasAccount = $derived(person.me?.is_guest === false && person.me.role !== "token");
		this.thresholds = new ThresholdList(() => hasAccount, THRESHOLDS_MS);
	}

	/** Returns the backdrop of a canvas that is this wide, in CSS pixels. A card has ticks of its own. */
	backdropOf(canvasPx: number): Omit<Backdrop, "ticks"> & { readonly ticks: readonly TimeTick[] } {
		const { axis, backdrop, scale, timeline } = this;
		const ticks = this.isDashboard
			? timeTicks(axis.window, canvasPx / scale - VALUE_AXIS_PX, timeline.originMs)
			: this.ticks;
		return { ...backdrop, ticks };
	}

	/** Returns the events that pass the filter of the list. */
	matching<Event extends SignalEvent>(events: readonly Event[]): readonly Event[] {
		return matching(events, this.eventFilter);
	}

	/** Returns the available signals among some keys. */
	signalsOf(keys: readonly string[]): ViewerSignal[] {
		return keys.flatMap((key) => this.view.signals.get(key) ?? []);
	}
}
