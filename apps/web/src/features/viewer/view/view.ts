import { AUTOMATIC_SCALE, filterSignals, type Lane, laneOf } from "@sensocto/protocol";

/** Appends a lane for each signal that is not in the view yet. */
export function withSignals(lanes: readonly Lane[], keys: readonly string[]): Lane[] {
	const shown = new Set(lanes.flatMap(({ signals }) => signals));
	return [...lanes, ...keys.filter((key) => !shown.has(key)).map((key) => laneOf(key))];
}

/** Removes a signal. */
export const without = (lanes: readonly Lane[], key: string): Lane[] =>
	filterSignals(lanes, (each) => each !== key);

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
const ownLane = (lane: Lane, key: string): Lane => filterSignals([lane], (each) => each === key)[0]!;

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
