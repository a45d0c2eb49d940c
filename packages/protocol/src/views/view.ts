import type { z } from "zod";
import { LIMITS } from "../limits.ts";
import type { viewLaneSchema, viewSchema } from "../schemas/view-schemas.ts";
import { FULL_WIDTH, type Lane, VIEW_LIMITS } from "./lane.ts";
import { readLanes, writeLanes } from "./lanes-query.ts";
import { readSignalKey, signalKey } from "./signal-key.ts";

/** A view as the API sends it: a name, a time range and lanes. */
export type View = z.infer<typeof viewSchema>;

/** A lane as the API sends it, without the settings that have their default. */
export type ViewLane = z.infer<typeof viewLaneSchema>;

/** The part of a view that its URL contains. */
export type ViewContent = Omit<View, "name">;

/** The axis shows the time of day, the time since the earliest start, or each recording from its own start. */
export const TIME_MODES = ["clock", "elapsed", "aligned"] as const;

/** Whether a view can have a window of this length. */
export function isViewWindow(ms: number): boolean {
	return Number.isSafeInteger(ms) && ms >= VIEW_LIMITS.minWindowMs && ms <= VIEW_LIMITS.maxWindowMs;
}

/** Returns the signals of a lane, with the overlays last. */
export function signalsOfLane(lane: ViewLane): { sensor_id: string; attribute_id: string }[] {
	return [{ sensor_id: lane.sensor_id, attribute_id: lane.attribute_id }, ...(lane.overlays ?? [])];
}

/** Converts a lane of the API to one of the viewer. */
export function fromViewLane(lane: ViewLane): Lane {
	return {
		signals: signalsOfLane(lane).map((id) =>
			signalKey({ sensorId: id.sensor_id, attributeId: id.attribute_id }),
		),
		kind: lane.show ?? null,
		title: lane.title ?? null,
		width: lane.width ?? FULL_WIDTH,
		isTall: lane.tall ?? false,
		low: lane.min ?? null,
		high: lane.max ?? null,
		span: lane.span ?? null,
		isLog: lane.log ?? false,
		highHz: lane.max_hz ?? null,
		hidden: lane.hidden ?? [],
		filter: lane.filter ?? null,
	};
}

/** Converts a lane of the viewer to one of the API. */
export function toViewLane(lane: Lane): ViewLane {
	const [first, ...overlays] = lane.signals.map((key) => {
		const { sensorId, attributeId } = readSignalKey(key)!;
		return { sensor_id: sensorId, attribute_id: attributeId };
	});
	return {
		...first!,
		...(lane.kind !== null && { show: lane.kind }),
		...(lane.title !== null && { title: lane.title }),
		...(lane.width !== FULL_WIDTH && { width: lane.width }),
		...(lane.low !== null && { min: lane.low }),
		...(lane.high !== null && { max: lane.high }),
		...(lane.span !== null && { span: lane.span }),
		...(lane.isLog && { log: true }),
		...(lane.isTall && { tall: true }),
		...(lane.highHz !== null && { max_hz: lane.highHz }),
		...(lane.hidden.length > 0 && { hidden: [...lane.hidden] }),
		...(lane.filter !== null && { filter: lane.filter }),
		...(overlays.length > 0 && { overlays }),
	};
}

/**
 * Parses the query of a viewer's URL, and skips what is invalid. It has no lanes if the URL names no signal.
 *
 * @param sensorId the sensor whose page the URL is
 */
export function readViewQuery(query: URLSearchParams, sensorId?: string): ViewContent {
	const named = readLanes(query.get("lanes"), sensorId);
	const lanes = named.length > 0 || sensorId !== undefined ? named : readLanes(query.get("signals"));
	const windowMs = Number(query.get("window"));
	const at = Number(query.get("at"));
	const isFixed = isViewWindow(windowMs) && Number.isInteger(at) && at > 0 && at <= LIMITS.timestampMs;
	const time = TIME_MODES.find((mode) => mode === query.get("time"));
	return {
		window_ms: isViewWindow(windowMs) ? windowMs : null,
		...(isFixed && { at }),
		...(time && { time }),
		lanes: lanes.map(toViewLane),
	};
}

/** Returns the query that {@link readViewQuery} parses. */
export function writeViewQuery({ at, lanes, time, window_ms }: ViewContent): URLSearchParams {
	const query = new URLSearchParams({ lanes: writeLanes(lanes.map(fromViewLane)) });
	if (window_ms !== null) query.set("window", String(window_ms));
	if (at !== undefined) query.set("at", String(at));
	if (time !== undefined) query.set("time", time);
	return query;
}
