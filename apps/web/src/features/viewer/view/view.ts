import {
	AUTOMATIC_SCALE,
	FULL_WIDTH,
	filterSignals,
	fitsKind,
	type Lane,
	laneOf,
	plainKey,
} from "@sensocto/protocol";

/** The width that suits each kind without a time axis. A view that has such a lane is a dashboard. */
const CARD_WIDTHS: Partial<Record<NonNullable<Lane["kind"]>, number>> = { value: 1, gauge: 1, bar: 1, xy: 2 };

/** Whether a kind of lane has no time axis. */
export const isCard = (kind: Lane["kind"]): boolean => kind !== null && kind in CARD_WIDTHS;

const suitedWidth = (kind: Lane["kind"]): number => (kind && CARD_WIDTHS[kind]) ?? FULL_WIDTH;

/**
 * Gives each signal of each lane a key of its own, by numbering the repeats: `a/b`, `a/b#2`. The functions below need that.
 *
 * @param before the keys that the same signals had, in order. They stay, so that a lane keeps its identity when it moves.
 */
export function numbered(lanes: readonly Lane[], before: readonly string[] = []): Lane[] {
	const keys = lanes.flatMap(({ signals }) => signals.map(plainKey));
	const wanted = String(before.map(plainKey)) === String(keys) ? before : keys;
	const taken = new Set<string>();
	const distinct = wanted.map((key, index) => {
		let free = key;
		// A later signal may have a key that is not taken yet.
		for (let count = 2; taken.has(free) || (free !== key && wanted.includes(free, index)); count++)
			free = `${plainKey(key)}#${count}`;
		taken.add(free);
		return free;
	});
	return lanes.map((lane) => ({ ...lane, signals: distinct.splice(0, lane.signals.length) }));
}

/** Appends a lane for each signal that is not in the view yet. */
export function withSignals(lanes: readonly Lane[], keys: readonly string[]): Lane[] {
	const shown = new Set(lanes.flatMap(({ signals }) => signals.map(plainKey)));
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

/**
 * Changes the kind of a signal's lane, and its width unless the user has chosen one.
 *
 * @param partner the vertical signal of an XY lane. It stays in its own lane too.
 */
export function shownAs(lanes: readonly Lane[], key: string, kind: Lane["kind"], partner?: string): Lane[] {
	const lane = lanes[indexOf(lanes, key)]!;
	const signals = partner === undefined ? lane.signals : [key, partner];
	const width = lane.width === suitedWidth(lane.kind) ? suitedWidth(kind) : lane.width;
	return changed(lanes, key, { kind, width, signals: fitsKind(kind, signals.length) ? signals : [key] });
}

/** Inserts a copy of a signal's lane after it. */
export function duplicated(lanes: readonly Lane[], key: string): Lane[] {
	const index = indexOf(lanes, key);
	return lanes.toSpliced(index, 0, lanes[index]!);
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

/** Moves a signal into the lane of another signal, `target`. A lane has one filter, so both need the same. A card keeps its signal. */
export function overlaid(lanes: readonly Lane[], key: string, target: string): Lane[] {
	const others = isCard(lanes[indexOf(lanes, key)]?.kind ?? null) ? lanes : without(lanes, key);
	return others.map((lane) =>
		lane.signals.includes(target) ? { ...lane, kind: null, signals: [...lane.signals, key] } : lane,
	);
}

/** Returns a lane for one signal of a lane, with the settings that apply to that signal. */
const ownLane = (lane: Lane, key: string): Lane => filterSignals([lane], (each) => each === key)[0]!;

/** Moves an overlaid signal into a new lane below. */
export function separated(lanes: readonly Lane[], key: string): Lane[] {
	const index = indexOf(lanes, key);
	return without(lanes, key).toSpliced(index + 1, 0, { ...ownLane(lanes[index]!, key), title: null });
}

/** Returns one lane for each group of signals, such as for each unit. Each signal keeps its filter and its kind. */
export function grouped(lanes: readonly Lane[], groupOf: (key: string) => string): Lane[] {
	const all = lanes.flatMap((lane) =>
		lane.kind === "xy" || lane.signals.length === 1
			? lane
			: lane.signals.map((key) => ({ ...ownLane(lane, key), title: null })),
	);
	const groups = Map.groupBy(all, ({ filter, kind, signals: [key] }) =>
		JSON.stringify([groupOf(key!), filter, kind !== null && kind !== "line" && key]),
	);
	// As in `overlaid`, the first signal's settings apply.
	return [...groups.values()].map((group) => ({
		...group[0]!,
		signals: group.flatMap(({ signals }) => signals),
	}));
}
