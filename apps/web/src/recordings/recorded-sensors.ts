import type { SensorSummary } from "@sensocto/protocol";

/**
 * The sensors of a recording that are still there, without those that fell silent before it began, unless all did.
 *
 * A recording of the lobby names every sensor there ever was, and only so many can be compared or played.
 */
export function recordedSensors(
	{ from, sensors }: { from: string; sensors: readonly string[] },
	find: (sensorId: string) => SensorSummary | undefined,
): SensorSummary[] {
	const fromMs = Date.parse(from);
	const known = sensors.flatMap((id) => find(id) ?? []);
	const heard = known.filter(
		({ attributes, clock_offset_ms, status }) =>
			status === "online" ||
			attributes.some(
				({ last_value }) => last_value && last_value.timestamp + (clock_offset_ms ?? 0) >= fromMs,
			),
	);
	return heard.length > 0 ? heard : known;
}
