/** The ways in which a lane can show numbers without lines. */
export const LANE_KINDS = ["events", "states", "spectrogram"] as const;

/** One lane of a view. */
export interface Lane {
	/** The keys of its signals; see `signalKey`. Several signals are overlaid. */
	readonly signals: readonly string[];
	readonly isTall: boolean;
	/** Limits of the left value axis, in the stored unit of the first signal. A null limit is the signal's own. */
	readonly low: number | null;
	readonly high: number | null;
	/** Height of the left value axis, in the same unit. It is centred on the values, and replaces the limits. */
	readonly span: number | null;
	readonly isLog: boolean;
	/** The highest frequency of its spectrogram. Null for all. */
	readonly highHz: number | null;
	/** Null for the signal's own kind. Only a single signal can have another. */
	readonly kind: (typeof LANE_KINDS)[number] | null;
	/** Indexes of the first signal's components that are not drawn. */
	readonly hidden: readonly number[];
	/** An expression in `x` that is applied to each of its signals. */
	readonly filter: string | null;
}

/** Maximum number of signals in a view. A sensor cannot have more. */
export const MAX_VIEW_SIGNALS = 256;

/** The scale that follows the values. */
export const AUTOMATIC_SCALE = { low: null, high: null, span: null } as const;

/** Returns a lane with the default height and scale. */
export const laneOf = (...signals: string[]): Lane => ({
	signals,
	isTall: false,
	...AUTOMATIC_SCALE,
	isLog: false,
	highHz: null,
	kind: null,
	hidden: [],
	filter: null,
});

/** Appends a lane for each signal that is not in the view yet. */
export function withSignals(lanes: readonly Lane[], keys: readonly string[]): Lane[] {
	const shown = new Set(lanes.flatMap(({ signals }) => signals));
	return [...lanes, ...keys.filter((key) => !shown.has(key)).map((key) => laneOf(key))];
}

/** Keeps the signals that pass a test. A lane without its first signal loses the limits, which were in that one's unit. */
export function filtered(lanes: readonly Lane[], isKept: (key: string) => boolean): Lane[] {
	return lanes.flatMap((lane) => {
		const signals = lane.signals.filter(isKept);
		if (signals.length === 0) return [];
		return signals[0] === lane.signals[0]
			? { ...lane, signals }
			: { ...lane, signals, ...AUTOMATIC_SCALE, hidden: [] };
	});
}

/** Removes a signal. */
export const without = (lanes: readonly Lane[], key: string): Lane[] =>
	filtered(lanes, (each) => each !== key);

const indexOf = (lanes: readonly Lane[], key: string): number =>
	lanes.findIndex(({ signals }) => signals.includes(key));

/** Changes the lane of a signal. */
export function changed(lanes: readonly Lane[], key: string, change: Partial<Lane>): Lane[] {
	return lanes.map((lane) => (lane.signals.includes(key) ? { ...lane, ...change } : lane));
}

/** Sets or removes the filter of the lanes of some signals. */
export function withFilter(lanes: readonly Lane[], keys: readonly string[], filter: string | null): Lane[] {
	return lanes.map((lane) => (lane.signals.some((key) => keys.includes(key)) ? { ...lane, filter } : lane));
}

/** Sets the span of the lanes whose first signal has one in `spans`. */
export function withSpans(lanes: readonly Lane[], spans: ReadonlyMap<string, number>): Lane[] {
	return lanes.map((lane) => {
		const span = spans.get(lane.signals[0]!);
		return span === undefined ? lane : { ...lane, ...AUTOMATIC_SCALE, span: Number(span.toPrecision(3)) };
	});
}

/** Moves the lane of a signal to the position of the lane of `target`. */
export function moved(lanes: readonly Lane[], key: string, target: string): Lane[] {
	const from = indexOf(lanes, key);
	return lanes.toSpliced(from, 1).toSpliced(indexOf(lanes, target), 0, ...lanes.slice(from, from + 1));
}

/** Moves a signal into the lane of another signal, `target`. A lane has one filter, so both need the same. */
export function overlaid(lanes: readonly Lane[], key: string, target: string): Lane[] {
	return without(lanes, key).map((lane) =>
		lane.signals.includes(target) ? { ...lane, kind: null, signals: [...lane.signals, key] } : lane,
	);
}

/** Returns a lane for one signal of a lane, with the settings that apply to that signal. */
const ownLane = (lane: Lane, key: string): Lane => filtered([lane], (each) => each === key)[0]!;

/** Moves an overlaid signal into a new lane below. */
export function separated(lanes: readonly Lane[], key: string): Lane[] {
	const index = indexOf(lanes, key);
	return without(lanes, key).toSpliced(index + 1, 0, ownLane(lanes[index]!, key));
}

/** Returns one lane for each group of signals, such as for each unit. Each signal keeps its filter and its kind. */
export function grouped(lanes: readonly Lane[], groupOf: (key: string) => string): Lane[] {
	const all = lanes.flatMap((lane) => lane.signals.map((key) => ownLane(lane, key)));
	const groups = Map.groupBy(all, ({ filter, kind, signals: [key] }) =>
		JSON.stringify([groupOf(key!), filter, kind && key]),
	);
	// As in `overlaid`, the first signal's settings apply.
	return [...groups.values()].map((group) => ({
		...group[0]!,
		signals: group.flatMap(({ signals }) => signals),
	}));
}
