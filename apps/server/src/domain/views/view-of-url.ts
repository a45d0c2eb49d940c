import {
	type AttributeSummary,
	filterSignals,
	fromViewLane,
	hasLabels,
	isDescription,
	isEntityId,
	type Lane,
	orderedAttributes,
	readSignalKey,
	readText,
	readViewQuery,
	type SensorSummary,
	toViewLane,
	typeOfAttribute,
	VIEW_LIMITS,
	type ViewLane,
} from "@sensocto/protocol";
import type { NewView } from "@sensocto/protocol/schemas";

/** Returns a sensor with the signals that the view's owner may know, or undefined if they may not see it. */
export type FindSensor = (sensorId: string) => Promise<SensorSummary | undefined>;

const VIEWER_PATH = /^\/(?:compare|sensors\/([^/\\?#]+))(?:\?([^#]*))?(?:#|$)/;

/** Whether a value is the URL of Compare or of a sensor's page. */
export const isViewerUrl = (url: unknown): url is string => typeof url === "string" && VIEWER_PATH.test(url);

/** Returns the view that shows what a URL of the viewer shows. */
export async function viewOfUrl(name: string, url: string, findSensor: FindSensor): Promise<NewView> {
	const [, encodedId, search] = VIEWER_PATH.exec(url)!;
	const query = new URLSearchParams(search);
	const sensorId = encodedId && readSignalKey(`${encodedId}/_`)?.sensorId;
	const view = readViewQuery(query, sensorId);
	if (view.lanes.length === 0 && isEntityId(sensorId))
		view.lanes = allLanesOf(sensorId, await findSensor(sensorId));
	if (query.get("axis") === "one") view.lanes = await byUnit(view.lanes, findSensor);
	return {
		name: readText(name, VIEW_LIMITS.nameLength) ?? "View",
		...view,
		...(query.get("wall") === "1" && { wall: true }),
	};
}

/** Returns the lanes of a sensor's page. A missing sensor gets one lane, which reports that it is unavailable. */
function allLanesOf(sensor_id: string, sensor: SensorSummary | undefined): ViewLane[] {
	const shown = sensor
		? orderedAttributes(sensor).filter((each) => !isDescription(each, sensor.attributes))
		: [];
	const ids = shown.length === 0 ? ["value"] : shown.map(({ attribute_id }) => attribute_id);
	return ids.map((attribute_id) => ({ sensor_id, attribute_id }));
}

/** Overlays the lines that have the same unit and filter. The first signal's settings apply. */
async function byUnit(viewLanes: readonly ViewLane[], findSensor: FindSensor): Promise<ViewLane[]> {
	const groups = new Map<string, Lane>();
	for (const lane of viewLanes.map(fromViewLane))
		for (const key of lane.signals) {
			const { attributeId, sensorId } = readSignalKey(key)!;
			const attribute = (await findSensor(sensorId))?.attributes.find(
				(each) => each.attribute_id === attributeId,
			);
			const isLine = attribute !== undefined && lane.kind === null && !hasLabels(attribute);
			const group = isLine ? JSON.stringify([unitOf(attribute), lane.filter]) : key;
			const first = groups.get(group) ?? filterSignals([lane], (each) => each === key)[0]!;
			groups.set(group, { ...first, signals: [...new Set([...first.signals, key])] });
		}
	return [...groups.values()].map(toViewLane);
}

const unitOf = (attribute: AttributeSummary): string =>
	typeOfAttribute(attribute).fields[0]?.unit ?? attribute.unit ?? "";
