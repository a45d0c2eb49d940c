import { DAY_MS } from "../time-units.ts";

/** The ways in which a lane can show its signal. */
export const LANE_KINDS = ["line", "events", "states", "spectrogram", "value", "gauge", "bar", "xy"] as const;

/** One of {@link LANE_KINDS}. */
export type LaneKind = (typeof LANE_KINDS)[number];

/** The width of a lane that fills a row, in quarters. */
export const FULL_WIDTH = 4;

/** The limits of a view. Lengths of texts are in UTF-16 units. */
export const VIEW_LIMITS = {
	lanes: 256,
	/** Signals of all lanes together. One that appears in two lanes counts twice. A sensor cannot have more. */
	signals: 256,
	nameLength: 80,
	titleLength: 80,
	/** The same as for a formula. */
	filterLength: 2_000,
	/** Highest index of a component. */
	component: 999,
	minWindowMs: 5,
	maxWindowMs: 50 * 366 * DAY_MS,
} as const;

/** One lane of a view, with all defaults filled in. */
export interface Lane {
	/** The keys of its signals; see `signalKey`. Several signals are overlaid. */
	readonly signals: readonly string[];
	/** Null for the signal's own kind. See {@link fitsKind}. */
	readonly kind: LaneKind | null;
	/** Null for the signal's name. */
	readonly title: string | null;
	/** Quarters of a row, from 1 to {@link FULL_WIDTH}. */
	readonly width: number;
	readonly isTall: boolean;
	/** Limits of the left value axis, in the stored unit of the first signal. A null limit is the signal's own. */
	readonly low: number | null;
	readonly high: number | null;
	/** Height of the left value axis, in the same unit. It is centred on the values, and replaces the limits. */
	readonly span: number | null;
	readonly isLog: boolean;
	/** The highest frequency of its spectrogram. Null for all. */
	readonly highHz: number | null;
	/** Indexes of the first signal's components that are not drawn. */
	readonly hidden: readonly number[];
	/** An expression in `x` that is applied to each of its signals. */
	readonly filter: string | null;
}

/** The scale that follows the values. */
export const AUTOMATIC_SCALE = { low: null, high: null, span: null } as const;

/** Returns a lane with the default kind, size and scale. */
export const laneOf = (...signals: string[]): Lane => ({
	signals,
	kind: null,
	title: null,
	width: FULL_WIDTH,
	isTall: false,
	...AUTOMATIC_SCALE,
	isLog: false,
	highHz: null,
	hidden: [],
	filter: null,
});

/** Whether a kind of lane can show this many signals: lines any number, XY two, and the others one. */
export function fitsKind(kind: LaneKind | null, signals: number): boolean {
	return kind === null || kind === "line" || signals <= (kind === "xy" ? 2 : 1);
}

/** Keeps the signals that pass a test. A lane without its first signal loses the limits, which were in that one's unit. */
export function filterSignals(lanes: readonly Lane[], isKept: (key: string) => boolean): Lane[] {
	return lanes.flatMap((lane) => {
		const signals = lane.signals.filter(isKept);
		if (signals.length === 0) return [];
		return signals[0] === lane.signals[0]
			? { ...lane, signals }
			: { ...lane, signals, ...AUTOMATIC_SCALE, hidden: [] };
	});
}

/** Whether a text can be a lane's filter. PostgreSQL stores neither NUL nor half a surrogate pair. */
export function isFilterText(text: string): boolean {
	return (
		text !== "" && text.length <= VIEW_LIMITS.filterLength && !text.includes("\0") && text.isWellFormed()
	);
}
