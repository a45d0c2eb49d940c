import { isEntityId } from "./ids.ts";
import { isRecord } from "./json.ts";

/** Limits on the size and update rate of a scene. */
export const SCENE_LIMITS = {
	/** Maximum number of sensors in a scene. Further sensors are omitted. */
	entities: 100,
	/** Minimum, maximum and default time between two updates, in ms. */
	minEveryMs: 100,
	maxEveryMs: 10_000,
	everyMs: 200,
} as const;

/**
 * A sensor as an object in 3D space.
 *
 * Coordinates are in metres, with x to the right, y up and z towards the viewer, as in RealityKit, ARKit and
 * three.js.
 */
export interface SceneEntity {
	sensor_id: string;
	name: string;
	/** `#rrggbb`. */
	color: string;
	/** Height in metres. It varies with the breathing signal or the sensor's first numeric value. */
	size: number;
	position: [x: number, y: number, z: number];
	/** Orientation of the device as a unit quaternion. The identity (0, 0, 0, 1) while unknown. */
	rotation: [x: number, y: number, z: number, w: number];
	/** Whether its device is connected. */
	online: boolean;
}

/** Payload pushed as `scene`. */
export interface SceneUpdate {
	/** Server time in ms since 1970. */
	at: number;
	entities: SceneEntity[];
}

/** Payload of `scene`: replaces the viewer's scene subscription. */
export interface SceneWatch {
	/** Time between two updates in ms; 0 stops the updates. */
	every_ms: number;
	/** Sensor ids in layout order. If absent, all sensors visible to the viewer. */
	sensors?: string[];
}

/** Parses a `scene` request. The interval is clamped to the limits. */
export function readSceneWatch(payload: unknown): SceneWatch | { reason: "invalid_payload" } {
	if (!isRecord(payload)) return { reason: "invalid_payload" };
	const { every_ms: requestedMs = SCENE_LIMITS.everyMs, sensors } = payload;
	if (typeof requestedMs !== "number" || !(requestedMs >= 0)) return { reason: "invalid_payload" };
	const every_ms =
		requestedMs === 0 ? 0 : Math.min(SCENE_LIMITS.maxEveryMs, Math.max(SCENE_LIMITS.minEveryMs, requestedMs));
	if (sensors === undefined || sensors === null) return { every_ms };
	if (!Array.isArray(sensors) || sensors.length > SCENE_LIMITS.entities || !sensors.every(isEntityId))
		return { reason: "invalid_payload" };
	return { every_ms, sensors: [...new Set(sensors)] };
}
