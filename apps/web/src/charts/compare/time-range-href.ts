import type { SensorSummary } from "@sensocto/protocol";
import { isViewWindow } from "@sensocto/protocol";
import { commonLagMs } from "../../stores/clock/sensor-clock.ts";
import { heartRateInstead } from "../readout/long-ecg.ts";
import { primaryAttribute } from "../readout/primary-attribute.ts";
import { compareHref, MAX_SIGNALS } from "./compare-query.ts";
import { recordedSensors } from "./recorded-sensors.ts";

/** Returns the URL that shows a time range for some sensors: the main signal of each, as many as fit on a page. */
export function timeRangeHref(
	{ from, sensors, to }: { from: string; to: string | null; sensors: readonly string[] },
	find: (sensorId: string) => SensorSummary | null | undefined,
	nowMs: number,
): string {
	const end = to === null ? Math.round(nowMs) : Date.parse(to);
	const windowMs = Math.max(1_000, end - Date.parse(from));
	const recorded = recordedSensors({ from, sensors }, find);
	const signals = recorded.flatMap((sensor) => {
		const primary = primaryAttribute(sensor);
		const attribute = primary && (heartRateInstead(sensor, primary, windowMs) ?? primary);
		return attribute ? [{ sensorId: sensor.sensor_id, attributeId: attribute.attribute_id }] : [];
	});
	// The viewer shows a sensor with an unconfirmed clock offset at its own times.
	const at = end - commonLagMs(recorded);
	const shown = isViewWindow(windowMs) ? `&window=${windowMs}&at=${at}` : `&at=${at}`;
	return compareHref(signals.slice(0, MAX_SIGNALS)) + shown;
}
