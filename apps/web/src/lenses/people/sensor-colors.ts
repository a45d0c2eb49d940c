import { SERIES_COLORS, type SensorSummary, seriesHash } from "@sensocto/protocol";
import { seriesStyle } from "../../charts/series-color.ts";
import { groupColors } from "../../tiles/group-colors.ts";
import { type PersonSignals, peopleOf } from "./people-of.ts";

// A person's colour does not depend on who else is shown, so it is the same on every page and in every week. The server
// gives a new guest an id whose colour is free in their room. Others can have the same colour, so each view also names them.

/** The start of a report's id for a person of whom only a sensor is known. */
const SENSOR_PREFIX = "sensor:";

/** Numbered sensors, such as the belts of a class or of a simulation, get consecutive colours. */
function colorOfLoneSensor(sensorId: string): string {
	const number = /\d{1,6}$/.exec(sensorId);
	if (number === null) return seriesStyle(sensorId).token;
	const index = seriesHash(sensorId.slice(0, number.index)) + Number(number[0]);
	return `--s${(index % SERIES_COLORS.length) + 1}`;
}

function colorOfWearer({ lead, ownerId, sensors }: PersonSignals): string {
	const chosen = sensors.find(({ sensor_id }) => sensor_id === lead.sensorId)?.color;
	if (chosen) return seriesStyle(lead.sensorId, chosen).token;
	return ownerId === null ? colorOfLoneSensor(lead.sensorId) : seriesStyle(ownerId).token;
}

/** Returns the colour tokens of the sensors that a person wears, by sensor id. */
export function wearerColors(sensors: readonly SensorSummary[]): ReadonlyMap<string, string> {
	return new Map(
		peopleOf(sensors).flatMap((person) => {
			const token = colorOfWearer(person);
			return person.sensors.map(({ sensor_id }) => [sensor_id, token] as const);
		}),
	);
}

/** Returns colour tokens for sensors shown together. Those that no person wears get the colours that are left. */
export function sensorColors(sensors: readonly SensorSummary[]): ReadonlyMap<string, string> {
	const worn = wearerColors(sensors);
	const chosen = new Map(sensors.map(({ color, sensor_id }) => [sensor_id, color]));
	const others = [...chosen.keys()].filter((id) => !worn.has(id));
	return new Map([...worn, ...groupColors(others, (id) => chosen.get(id), [...worn.values()])]);
}

/**
 * Returns a colour token for each person.
 *
 * @param personIds ids of users and guests, or the ids that reports give to people
 * @param sensors the visible sensors, for the colours that their owners have chosen
 */
export function personColors(
	personIds: readonly string[],
	sensors: readonly SensorSummary[],
): ReadonlyMap<string, string> {
	const measured = new Map(
		peopleOf(sensors).map((person) => [person.ownerId ?? SENSOR_PREFIX + person.lead.sensorId, person]),
	);
	function colorOf(id: string): string {
		const person = measured.get(id);
		if (person !== undefined) return colorOfWearer(person);
		return id.startsWith(SENSOR_PREFIX)
			? colorOfLoneSensor(id.slice(SENSOR_PREFIX.length))
			: seriesStyle(id).token;
	}
	return new Map(personIds.map((id) => [id, colorOf(id)]));
}

/** Returns a key that changes whenever the sensors' colours might, but not when only their values change. */
export function colorsKey(sensors: readonly SensorSummary[]): string {
	return sensors
		.map(
			({ attributes, color, owner_id, sensor_id }) =>
				`${sensor_id} ${color} ${owner_id} ${attributes.length}`,
		)
		.join("\n");
}
