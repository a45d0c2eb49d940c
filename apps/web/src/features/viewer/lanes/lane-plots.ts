import { unitSymbol } from "@sensocto/protocol";
import { componentToken } from "../../../charts/series-color.ts";
import { type LineStyle, lineStyles } from "../../../charts/trend/line-style.ts";
import type { PanelGroup } from "../../../charts/trend/panel-groups.ts";
import type { ViewerSignal } from "../view/viewer-signals.ts";

/** The components of a signal that have one unit. */
export interface SignalGroup {
	readonly signal: ViewerSignal;
	readonly group: PanelGroup;
}

/** One line of a plot. */
export interface LaneLine extends SignalGroup, LineStyle {
	readonly component: number;
	/** Its name in the legend; empty if the plot's title names it. */
	readonly name: string;
	/** Index of its unit in the plot. */
	readonly axis: number;
}

/** One plot of a lane. */
export interface LanePlot {
	readonly key: string;
	/** Empty for an overlay, whose legend names its signals. */
	readonly title: string;
	readonly units: readonly string[];
	readonly lines: readonly LaneLine[];
}

/** A plot has a left and a right axis. */
export const MAX_UNITS = 2;

/** Kinds whose further decimals have no meaning. */
const ROUNDED_TYPES: readonly string[] = [
	"heartrate",
	"hrv",
	"spo2",
	"signal_quality",
	"breathing_rate",
	"estimated_breathing_rate",
];

/** Identifies a group within a view. */
export const groupKey = ({ group, signal }: SignalGroup): string =>
	`${signal.key}/${group.components[0]?.index}`;

/** Returns the distinct units of some groups. */
export const unitsOf = (groups: readonly PanelGroup[]): string[] => [
	...new Set(groups.map(({ shown }) => shown.unit)),
];

/** Returns a lane's plots. One signal has a plot for each group, and overlaid signals have one for every two units. */
export function lanePlots(parts: readonly SignalGroup[]): LanePlot[] {
	const isOverlay = parts.some(({ signal }) => signal !== parts[0]?.signal);
	const allUnits = unitsOf(parts.map(({ group }) => group));
	const plotKey = (part: SignalGroup): string =>
		isOverlay ? String(Math.floor(allUnits.indexOf(part.group.shown.unit) / MAX_UNITS)) : groupKey(part);
	const titleOf = ({ group, signal }: SignalGroup): string =>
		group.title ? `${signal.name}, ${group.title}` : signal.name;
	return [...Map.groupBy(parts, plotKey)].map(([key, members]) => {
		const units = unitsOf(members.map(({ group }) => group));
		const lines = members.flatMap((part) =>
			part.group.components.map(({ index, label }, nth, { length }) => ({
				...part,
				component: index,
				name: `${isOverlay ? titleOf(part) : ""} ${length > 1 ? label : ""}`.trim(),
				axis: units.indexOf(part.group.shown.unit),
				token: componentToken(part.signal.token, nth),
			})),
		);
		const styles = lineStyles(lines.map(({ token }) => token));
		const title = isOverlay ? "" : members.map(titleOf).join();
		return { key, title, units, lines: lines.map((line, index) => ({ ...line, ...styles[index]! })) };
	});
}

/** Returns the usual decimals of a known kind in its usual unit. Waveforms, filtered values and other numbers follow their data. */
export function usualDecimals({
	group,
	signal: { attribute, filter, type },
}: SignalGroup): number | undefined {
	if (type.waveform || filter || group.shown.unit === "") return undefined;
	const hasUsualUnit = attribute.unit === null || unitSymbol(attribute.unit) === unitSymbol(type.unit ?? "");
	return hasUsualUnit ? group.digits : undefined;
}

/** Returns the decimals of a group's readings, given those that the data in view needs. */
export function readingDecimals(part: SignalGroup, neededDecimals: number): number {
	const usual = usualDecimals(part);
	const isRounded =
		part.signal.attribute.provenance === "derived" || ROUNDED_TYPES.includes(part.signal.type.type);
	if (usual !== undefined && isRounded) return usual;
	const decimals = Math.max(usual ?? 0, neededDecimals);
	// A conversion adds decimals that were never measured.
	return usual !== undefined && part.group.shown.scale !== 1 ? Math.min(decimals, usual + 1) : decimals;
}
