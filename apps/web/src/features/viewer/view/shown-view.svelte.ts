import {
	filterSignals,
	fromViewLane,
	isDescription,
	type Lane,
	laneOf,
	orderedAttributes,
	plainKey,
	readLanes,
	readSignalKey,
	type SensorSummary,
	type SignalId,
	signalKey,
	type ViewContent,
	writeLanes,
} from "@sensocto/protocol";
import { readSignals } from "../../../charts/compare/compare-query.ts";
import { NamedSensors } from "../../../stores/named-sensors.svelte.ts";
import { router } from "../../../stores/navigation/router.svelte.ts";
import { viewColors } from "../../../tiles/view-colors.ts";
import { grouped, numbered } from "./view.ts";
import { type ViewerSignal, viewerSignals } from "./viewer-signals.ts";

/** The view in the URL, with the signals that it names. Must be created during component initialisation. */
export class ShownView {
	/** The sensor whose page this is; undefined in Compare. */
	readonly ownId: string | undefined;
	readonly #saved: () => ViewContent | undefined;
	/** The keys of the signals after the last change. */
	#keys: readonly string[] = [];
	readonly #colorOf = viewColors();

	// Directory records and the URL change several times per second. Deriving strings first stops that here.
	readonly #lanesParam = $derived(router.query.get("lanes"));
	readonly #signalsParam = $derived(router.query.get("signals"));
	readonly #isByUnit = $derived(router.query.get("axis") === "one");
	readonly #named: readonly Lane[] = $derived.by(() => numbered(this.#read(), this.#keys));
	readonly #sensors = new NamedSensors(() =>
		[this.ownId ?? [], idsOf(this.#named).map(({ sensorId }) => sensorId)].flat(),
	);
	readonly sensorIds: readonly string[] = $derived(this.#sensors.ids);

	readonly sensors: readonly SensorSummary[] = $derived(this.sensorIds.flatMap((id) => this.find(id) ?? []));

	readonly #requested: readonly Lane[] = $derived.by(() => {
		const own = this.sensors.find(({ sensor_id }) => sensor_id === this.ownId);
		if (this.#named.length > 0 || own === undefined) return this.#named;
		const shown = orderedAttributes(own).filter((attribute) => !isDescription(attribute, own.attributes));
		const keys = shown.map(({ attribute_id }) =>
			signalKey({ sensorId: own.sensor_id, attributeId: attribute_id }),
		);
		return keys.map((key) => laneOf(key));
	});

	/** The number of signals that counts towards the limit. */
	readonly size: number = $derived(this.#requested.flatMap(({ signals }) => signals).length);

	/** All signals of the view, each once, including those that are unavailable. */
	readonly ids: readonly SignalId[] = $derived(idsOf(this.#requested));

	/** The available signals by key. One that is in several lanes has a key for each; see `numbered`. */
	readonly signals: ReadonlyMap<string, ViewerSignal> = $derived(
		viewerSignals(this.ids, this.sensors, this.#colorOf, lanesByKey(this.#requested)),
	);

	/** The plain keys of the available signals. */
	readonly shownKeys: ReadonlySet<string> = $derived(new Set([...this.signals.keys()].map(plainKey)));

	/** The signals that were deleted, or that the user may not see. */
	readonly missing: readonly SignalId[] = $derived(
		this.ids.filter((id) => !this.shownKeys.has(signalKey(id)) && this.find(id.sensorId) !== undefined),
	);

	readonly #arranged: readonly Lane[] = $derived(this.#isByUnit ? this.byUnit() : this.#requested);

	/** The lanes of the available signals. Only lines can share a lane. */
	readonly lanes: readonly Lane[] = $derived(
		filterSignals(this.#arranged, (key) => this.signals.has(key)).flatMap((lane) => {
			const hasOnlyLines = lane.signals.every((key) => this.signals.get(key)?.groups.length !== 0);
			return hasOnlyLines ? lane : lane.signals.map((key) => ({ ...lane, signals: [key] }));
		}),
	);

	/** @param saved returns the view whose lanes and time range apply unless the URL has others */
	constructor(ownId: string | undefined, saved: () => ViewContent | undefined) {
		this.ownId = ownId;
		this.#saved = saved;
	}

	/** The saved view that is shown, without the changes in the URL. */
	get saved(): ViewContent | undefined {
		return this.#saved();
	}

	/** All lanes as they would be saved, including those whose signals are unavailable. */
	get allLanes(): readonly Lane[] {
		return this.#arranged;
	}

	/** Returns a sensor of the view: null if there is none, undefined until the server responds. */
	find(id: string): SensorSummary | null | undefined {
		return this.#sensors.find(id);
	}

	/** Returns one lane for each unit of the view. */
	byUnit(): Lane[] {
		return grouped(this.#requested, (key) => this.signals.get(key)?.groups[0]?.shown.unit ?? key);
	}

	/** Changes the lanes in the URL. Back undoes that. */
	change(apply: (lanes: readonly Lane[]) => readonly Lane[]): void {
		const lanes = apply(this.#arranged);
		this.#keys = lanes.flatMap(({ signals }) => signals);
		router.addEntry();
		router.setQuery({ lanes: writeLanes(lanes, this.ownId), signals: null, axis: null });
	}

	#read(): Lane[] {
		const lanes = readLanes(this.#lanesParam, this.ownId);
		if (lanes.length > 0 || this.ownId !== undefined) return lanes;
		return (
			this.saved?.lanes.map(fromViewLane) ??
			readSignals(this.#signalsParam).map((id) => laneOf(signalKey(id)))
		);
	}
}

function lanesByKey(lanes: readonly Lane[]): Map<string, Lane> {
	return new Map(lanes.flatMap((lane) => lane.signals.map((key) => [key, lane] as const)));
}

function idsOf(lanes: readonly Lane[]): SignalId[] {
	const keys = new Set(lanes.flatMap(({ signals }) => signals.map(plainKey)));
	return [...keys].flatMap((key) => readSignalKey(key) ?? []);
}
