import { hash } from "node:crypto";
import {
	keyedSeriesOf,
	type Point,
	type Readings,
	type SensorReadings,
	type SetupOf,
	seriesChecksum,
	seriesOf,
} from "@sensocto/formats/messages";
import { LIMITS } from "@sensocto/protocol";
import { earlierSeriesId } from "../../infrastructure/upgrades/earlier-series-id.ts";
import { sensorInOtherUnit } from "./entity-sensor.ts";

/** Length to which the id of a series is shortened, in bytes. It leaves room for a hash and for a user's suffix. */
const SHORT_ID_BYTES = 180;

/**
 * Returns the sensor of a series. If another series has the same tag values and came first, the id includes the tag keys.
 *
 * Invariant: a series that has a sensor keeps it.
 */
export function seriesSensor(point: Point, message: Readings): SensorReadings {
	const plain = message.sensor(seriesId(point, message.setupOf));
	const earlier = plain.isNew && plain.isEmpty ? sensorInOtherUnit(point, message) : undefined;
	if (earlier !== undefined) return message.sensor(earlier);
	const series = seriesChecksum(point);
	const { series: owner } = plain.recipe;
	// An existing sensor without a series belongs to the first one that arrives.
	if (owner === undefined && !plain.isNew) plain.recipe = { ...plain.recipe, series };
	if (plain.recipe.series === series) return plain;
	const keyed = keyedSeriesOf(point).join("/");
	const ids = [...(fits(keyed) ? [keyed] : []), shortened(keyed, series)];
	const own = ids.find((id) => message.setupOf(id).recipe.series === series);
	if (own !== undefined) return message.sensor(own);
	for (const id of [plain.id, ...ids]) {
		const sensor = message.sensor(id);
		if (sensor.isNew && sensor.recipe.series === undefined) sensor.recipe = { ...sensor.recipe, series };
		if (sensor.recipe.series === series) return sensor;
	}
	return message.sensor(ids.at(-1)!);
}

/** Returns the id of a series' sensor. A series for which an earlier release has created a sensor keeps it. */
function seriesId(point: Point, setupOf: SetupOf): string {
	const whole = seriesOf(point).join("/");
	const id = fits(whole) ? whole : shortened(whole, whole);
	if (!setupOf(id).isNew) return id;
	const series = seriesChecksum(point);
	const isEarlier = (each: string): boolean =>
		!setupOf(each).isNew && (setupOf(each).recipe.series ?? series) === series;
	const { masked, plain } = earlierSeriesId(point);
	if (fits(plain) && isEarlier(plain)) return plain;
	return isEarlier(shortened(masked, plain)) ? shortened(masked, plain) : id;
}

const fits = (id: string): boolean => Buffer.byteLength(id) <= LIMITS.idBytes;

function shortened(shown: string, id: string): string {
	const { read } = new TextEncoder().encodeInto(shown, new Uint8Array(SHORT_ID_BYTES));
	return `${shown.slice(0, read)}-${hash("sha256", id).slice(0, 16)}`;
}
