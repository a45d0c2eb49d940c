import type { PresentPerson, SensorSummary } from "@sensocto/protocol";
import type { Wearer } from "@sensocto/protocol/schemas";
import { type PersonSignals, peopleOf } from "../../lenses/people/people-of.ts";
import { withTaggedNames } from "../../text/tagged-names.ts";

/** A person in a room, with the signals of all their devices. */
export interface RoomPerson {
	/** The id of the user or guest. For a person of whom the room has only sensors, it starts with `sensor:`. */
	readonly id: string;
	readonly name: string;
	readonly isMe: boolean;
	readonly body: PersonSignals | undefined;
}

/** The user of this browser. */
export interface Self {
	readonly id: string;
	/** The id of this browser as a sensor. */
	readonly deviceId?: string;
}

/**
 * Finds a person's own heart and breath among the sensors that the viewer may see.
 * @param deviceId the person's device, for servers on which all clients share one identity
 */
export function bodyOf(
	id: string,
	deviceId: string | undefined,
	visible: readonly SensorSummary[],
): PersonSignals | undefined {
	const own = visible.filter(
		({ owner_id, provenance, sensor_id, status }) =>
			provenance === "real" &&
			status !== "offline" &&
			(owner_id === id || (deviceId !== undefined && sensor_id.startsWith(deviceId))),
	);
	const people = peopleOf(own, () => id);
	// If an account's sensors measure several people, as a researcher's do, none of them can be attributed to its owner.
	return people.length === 1 ? people[0] : undefined;
}

/** Returns the participants who are present, followed by the people of whom the room has only sensors. */
export function roomPeople(
	me: Self,
	present: readonly Pick<PresentPerson, "id" | "name" | "role">[],
	sensors: readonly SensorSummary[],
	nameOf: (ownerId: string | null) => string | undefined,
): RoomPerson[] {
	const here = present
		.filter(({ role }) => role !== "viewer")
		.map(({ id, name }) => {
			const isMe = id === me.id;
			return { id, name, isMe, body: bodyOf(id, isMe ? me.deviceId : undefined, sensors) };
		});
	const shown = new Set(here.flatMap(({ body }) => body?.sensors ?? []));
	const others = sensors.filter((sensor) => sensor.status !== "offline" && !shown.has(sensor));
	const measured = peopleOf(others).map((body) => {
		const isOwners = body.sensors.every(({ provenance }) => provenance === "real");
		const name = (isOwners && nameOf(body.ownerId)) || body.name;
		return { id: `sensor:${body.lead.sensorId}`, name, isMe: false, body };
	});
	const idOf = (person: RoomPerson): string =>
		(originOf(person) === undefined && person.body?.ownerId) || person.id;
	return withTaggedNames([...here, ...measured], idOf);
}

/** Returns sensors as if their wearers owned them. A sensor that is assigned to a name gets that name. */
export function asWorn(sensors: readonly SensorSummary[], wearers: readonly Wearer[] = []): SensorSummary[] {
	return sensors.map((sensor) => {
		const wearer = wearers.find(({ sensor_id }) => sensor_id === sensor.sensor_id);
		if (wearer === undefined) return sensor;
		const { name, user_id: owner_id } = wearer;
		// Sensors without an owner count as one person if they share a connector.
		return { ...sensor, owner_id, ...(name !== undefined && { connector_id: name, sensor_name: name }) };
	});
}

/** Returns where a person's signals come from if they are not measured now: "simulated" or "replayed". */
export function originOf({ body }: RoomPerson): string | undefined {
	return body?.sensors.find(({ provenance }) => provenance !== "real")?.provenance;
}
