import {
	type AttributeSummary,
	type AttributeType,
	type Lane,
	type LaneKind,
	orderedAttributes,
	plainKey,
	type SensorSummary,
	type SignalId,
	signalKey,
} from "@sensocto/protocol";
import { catalogued } from "../../../charts/readout/primary-attribute.ts";
import { signalLabels } from "../../../charts/readout/signal-labels.ts";
import { componentToken, seriesStyle } from "../../../charts/series-color.ts";
import { hasLabels } from "../../../charts/trend/data/signal-event.ts";
import { distinctTokens } from "../../../charts/trend/line-style.ts";
import { type PanelGroup, panelGroups } from "../../../charts/trend/panel-groups.ts";
import { distinctNames } from "../../../stores/shown-names.ts";
import { sentenceCase } from "../../../text/readable-name.ts";
import { filteredUnit } from "../filter/filtered-unit.ts";
import { isCard } from "./view.ts";

/** A signal of a view that exists, and that the user may see. */
export interface ViewerSignal extends SignalId {
	/** Identifies it within the view, where another lane may have the same signal. */
	readonly key: string;
	readonly sensor: SensorSummary;
	readonly attribute: AttributeSummary;
	readonly type: AttributeType;
	/** Its name within a sentence. No other signal of the sensor has it. */
	readonly label: string;
	/** Its name in the view, with the sensor's if the view has several, or its lane's title. */
	readonly name: string;
	readonly token: string;
	/** Its plots. A signal of states, events or structures has none. */
	readonly groups: readonly PanelGroup[];
	/** The expression in `x` whose results are shown instead of its samples. */
	readonly filter: string | null;
	/** Set if it is not shown in its own way. */
	readonly kind: Lane["kind"];
}

/** The colours of a dashboard's signals. Red is that of an alarm there, and grey that of an overdue value. */
const CALM_TOKENS = ["--s1", "--s3", "--s5", "--s2", "--s7", "--s6", "--s8"];

/** Whether a signal is shown as a map or a figure. */
export const hasFigure = (type: AttributeType): boolean =>
	type.tile === "map" || ["skeleton", "eye_gaze"].includes(type.type);

/** Whether a signal is shown as lines only, so that it can have a filter. */
export const isFilterable = ({ groups, type }: Pick<ViewerSignal, "groups" | "type">): boolean =>
	groups.length > 0 && !hasFigure(type);

/** Returns the kinds of lane that can show a signal, beside its own. */
export function kindsOf({ attribute, type }: Pick<ViewerSignal, "attribute" | "type">): LaneKind[] {
	if (hasFigure(type)) return [];
	if (hasLabels(attribute)) return ["value"];
	const kinds: LaneKind[] = ["value", "gauge", "bar", "xy", "spectrogram"];
	return type.fields.length === 1 ? [...kinds, "events", "states"] : kinds;
}

/** Returns the plots without the hidden components, unless none would remain. */
function shownGroups(groups: readonly PanelGroup[], hidden: readonly number[]): readonly PanelGroup[] {
	const shown = groups.flatMap((group) => {
		const components = group.components.filter(({ index }) => !hidden.includes(index));
		// A single line has no legend, so the title must name it.
		const isSingled = components.length === 1 && group.components.length > 1;
		const title = isSingled ? `${group.title} ${components[0]!.label}`.trim() : group.title;
		return components.length === 0 ? [] : { ...group, title, components };
	});
	return shown.length > 0 ? shown : groups;
}

/** Returns the signals that exist in `sensors`, by key, with distinct names and colours. */
export function viewerSignals(
	ids: readonly SignalId[],
	sensors: readonly SensorSummary[],
	colorOf: (sensorId: string) => string,
	lanes: ReadonlyMap<string, Lane> = new Map(),
): Map<string, ViewerSignal> {
	const wanted = new Set(ids.map(signalKey));
	const sensorNames = distinctNames(sensors.map(({ sensor_id, sensor_name }) => [sensor_id, sensor_name]));
	const signals = sensors.flatMap((sensor) => {
		const sensorId = sensor.sensor_id;
		const labels = signalLabels(sensor.attributes);
		const keyOf = ({ attribute_id }: AttributeSummary): string =>
			signalKey({ sensorId, attributeId: attribute_id });
		const shown = orderedAttributes(sensor).filter((attribute) => wanted.has(keyOf(attribute)));
		return shown.map((attribute, index): NamedSignal => {
			const attributeId = attribute.attribute_id;
			const type = catalogued(attribute);
			const label = labels.get(attributeId) ?? attributeId;
			const sensorName = sensorNames.get(sensorId) ?? sensorId;
			// "Kitchen temperature" needs no second "temperature".
			const isImplied =
				shown.length === 1 &&
				(attributeId === "value" || sensorName.toLowerCase().endsWith(` ${label.toLowerCase()}`));
			const qualified = isImplied ? sensorName : `${sensorName}: ${label}`;
			const name = sensors.length > 1 ? qualified : sentenceCase(label);
			const sensorToken = sensor.color ? seriesStyle(sensorId, sensor.color).token : colorOf(sensorId);
			const token = attribute.color
				? seriesStyle(sensorId, attribute.color).token
				: componentToken(sensorToken, index);
			return {
				key: keyOf(attribute),
				sensorId,
				attributeId,
				sensor,
				attribute,
				type,
				label,
				name,
				token,
			};
		});
	});
	// A colour that the owner has chosen takes precedence.
	const ranked = signals.toSorted((a, b) => Number(!a.attribute.color) - Number(!b.attribute.color));
	const hasCards = [...lanes.values()].some(({ kind }) => isCard(kind));
	const distinct = distinctTokens(ranked.map(({ token }) => token));
	const tokens = ranked.map(({ attribute }, index) =>
		hasCards && !attribute.color ? CALM_TOKENS[index % CALM_TOKENS.length] : distinct[index],
	);
	const keys = Map.groupBy(lanes.keys(), plainKey);
	const placed = ranked.flatMap((signal, index) =>
		(keys.get(signal.key) ?? [signal.key]).map((key) =>
			inLane({ ...signal, key, token: tokens[index] ?? signal.token }, lanes.get(key)),
		),
	);
	return new Map(placed.map((signal) => [signal.key, signal]));
}

type NamedSignal = Omit<ViewerSignal, "filter" | "groups" | "kind">;

/** Applies the settings of a lane that suit the signal. */
function inLane(signal: NamedSignal, lane: Lane | undefined): ViewerSignal {
	const { attribute, key, type } = signal;
	const kind = kindsOf(signal).find((each) => each === lane?.kind) ?? null;
	const hidden = lane?.signals[0] === key ? lane.hidden : [];
	const isLabelled = hasLabels(attribute) || kind === "events" || kind === "states";
	const groups = isLabelled ? [] : shownGroups(panelGroups(type, attribute.unit), hidden);
	const filter = isFilterable({ groups, type }) ? (lane?.filter ?? null) : null;
	const title = lane?.signals.length === 1 ? lane.title : null;
	return {
		...signal,
		name: title ?? signal.name,
		groups: groups.map((group) => ({
			...group,
			shown: filteredUnit({ attribute, filter, type }, group.components[0]!.index),
		})),
		filter,
		kind,
	};
}
