import type { AttributeSummary, SensorSummary } from "@sensocto/protocol";
import type { RangeSpectrum, RangeSummary } from "@sensocto/protocol/schemas";
import { limitAdminAccess } from "../../../api/admin-access.ts";
import { rest } from "../../../api/rest-client.ts";
import { catalogued } from "../../../charts/readout/primary-attribute.ts";
import type { TimeRange } from "../../../charts/trend/trend-axis.svelte.ts";

/** The history rounds times to microseconds. A range that ends on a sample must still include it. */
const ROUNDING_MS = 0.0005;

/** A signal in a range of server time. */
export interface Measured {
	readonly sensor: SensorSummary;
	readonly attribute: AttributeSummary;
	readonly range: TimeRange;
	readonly filter: string | null;
}

function pathOf(route: string, { attribute, filter, range, sensor }: Measured, component: number): string {
	const offsetMs = sensor.clock_offset_ms ?? 0;
	const query = new URLSearchParams({
		from: (range.fromMs - offsetMs - ROUNDING_MS).toFixed(4),
		to: (range.toMs - offsetMs + ROUNDING_MS).toFixed(4),
	});
	if (filter !== null) query.set("filter", filter);
	if (component > 0) query.set("field", catalogued(attribute).fields[component]!.name);
	const sensorId = encodeURIComponent(sensor.sensor_id);
	const attributeId = encodeURIComponent(attribute.attribute_id);
	return `/api/sensors/${sensorId}/attributes/${attributeId}/${route}?${limitAdminAccess(query)}`;
}

/** Returns the summary of a component's stored samples. */
export function readSummary(
	measured: Measured,
	component: number,
	signal: AbortSignal,
): Promise<RangeSummary> {
	return rest.request(pathOf("summary", measured, component), { signal });
}

/** Returns the spectrum of a component's stored samples. Without a segment length, the server chooses one. */
export function readSpectrum(
	measured: Measured,
	component: number,
	segment?: number,
): Promise<RangeSpectrum> {
	const path = pathOf("spectrum", measured, component);
	return rest.request(segment === undefined ? path : `${path}&segment=${segment}`);
}
