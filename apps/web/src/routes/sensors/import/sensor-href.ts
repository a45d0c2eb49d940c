import type { Import } from "../../../api/import-api.ts";
import { fittedWindow } from "../../../charts/trend/trend-window.ts";

/** Returns the URL of an imported sensor's page, with all imported samples in view. */
export function sensorHref({ from, sensor_id, to }: Import["sensors"][number]): string {
	// The import reports its end without the fraction of a millisecond.
	const { toMs, windowMs } = fittedWindow({ fromMs: Date.parse(from), toMs: Date.parse(to) + 1 }, undefined);
	return `/sensors/${encodeURIComponent(sensor_id)}?at=${Math.round(toMs)}&window=${windowMs}`;
}
