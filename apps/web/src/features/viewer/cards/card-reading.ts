import { rangeIn } from "@sensocto/protocol";
import { type AlarmLine, decimalsOf, type Reading, type Values } from "../../../charts/dashboard/reading.ts";
import type { ValueRange } from "../../../charts/trend/data/settled-range.ts";
import { asTyped, toShown } from "../../../text/shown-unit.ts";
import { word } from "../../../text/word.ts";
import { type SignalGroup, usualDecimals } from "../lanes/lane-plots.ts";
import type { ViewerSignal } from "../view/viewer-signals.ts";
import type { ViewerState } from "../viewer-state.svelte.ts";

/** One component of a signal. */
export interface SignalPart extends SignalGroup {
	readonly component: number;
	/** Its name, if the signal has several components. */
	readonly label: string;
}

/** Returns the components of a signal that are not hidden. */
export function partsOf(signal: ViewerSignal): SignalPart[] {
	return signal.groups.flatMap((group) =>
		group.components.map(({ index, label }, _, { length }) => ({
			signal,
			group,
			component: index,
			label: `${group.title} ${length > 1 ? label : ""}`.trim(),
		})),
	);
}

/** Returns the time that the cards show, unless it is the present. Otherwise, an old number would look current. */
export function timeNote({ axis, timeline }: ViewerState): string | undefined {
	if (axis.live && axis.cursorMs === undefined) return undefined;
	return timeline.text(axis.cursorMs ?? axis.window.toMs, 1_000);
}

/** Returns the reading of a component. `inView` are its values in the window, which decide on the decimals. */
export function readingOf(viewer: ViewerState, part: SignalPart, inView: Values): Reading {
	const reader = viewer.readers.get(part.signal.key);
	const last = reader?.lastKnown;
	const value = toShown(part.group.shown, last?.values[part.component] ?? Number.NaN);
	const needed = decimalsOf([...inView, value]);
	const usual = usualDecimals(part);
	// A type's decimals suit its usual size. They would show 0.004 V as 0.0.
	const isUsual = usual !== undefined && needed <= usual + 2;
	const reason = Number.isNaN(value) && reader?.facts?.state === "unknown" ? reader.facts.note : undefined;
	return {
		value,
		decimals: isUsual ? usual : needed,
		unit: part.group.shown.unit,
		ageMs: last?.ageMs,
		isOverdue: last?.isOverdue === true,
		note: [timeNote(viewer) ?? reason, part.signal.filter && word("Filtered")].filter(Boolean).join(" · "),
	};
}

/** Returns a lane's limit in the shown unit, or else the owner's, which does not apply to filtered values. */
export function limitOf(
	{ group, signal }: SignalGroup,
	ofLane: number | null,
	end: "min" | "max",
): number | null {
	const stored = ofLane ?? (signal.filter === null ? signal.attribute[end] : null);
	return typeof stored === "number" ? asTyped(group.shown, stored) : null;
}

/** Returns the range that values of this kind usually have, in the shown unit. */
export function usualRange({ group, signal: { attribute, type } }: SignalGroup): ValueRange | undefined {
	if (group.shown.unit === "%") return [0, 100];
	const range =
		type.fields.length === 1 && attribute.unit !== null && rangeIn(type, "display", attribute.unit);
	return range ? [asTyped(group.shown, range[0]), asTyped(group.shown, range[1])] : undefined;
}

/** Returns the lines of the user's alarms, in the shown unit. They apply to raw values. */
export function alarmLines({ thresholds }: ViewerState, { group, signal }: SignalGroup): AlarmLine[] {
	if (signal.filter !== null || signal.type.fields.length > 1) return [];
	const own = (thresholds.all ?? []).filter(
		({ attribute_id, converted_limits, sensor_id }) =>
			sensor_id === signal.sensorId && attribute_id === signal.attributeId && !converted_limits,
	);
	return own.flatMap((threshold) =>
		(["above", "below"] as const).flatMap((side) => {
			const stored = threshold[side];
			return stored === null ? [] : { side, value: asTyped(group.shown, stored) };
		}),
	);
}
