import type { Annotation, RoomRole, RoomView, SensorSummary } from "@sensocto/protocol";
import type { Answer, roomSensorSchema } from "@sensocto/protocol/schemas";
import type { Ref } from "@sensocto/supervision";
import type { Ownership } from "../../domain/names/ownership.ts";
import type { Room } from "../../domain/rooms/room.ts";
import type { SensorsStateAgent } from "../../domain/sensors/listing/sensors-state-agent.ts";
import type { SensorRecord } from "../../domain/sensors/live/sensor-record.ts";
import type { Identity } from "../../policy/identity.ts";
import { may } from "../../policy/may.ts";
import type { Registry } from "../../registry/registry.ts";

/** A sensor as clients of rooms know it. */
export type RoomSensor = Answer<typeof roomSensorSchema>;

const ACTIVITY = { online: "active", disconnected: "idle", offline: "inactive" } as const;

/** What views of rooms are made from. */
export interface RoomViewsContext {
	readonly directory: Ref<SensorsStateAgent>;
	readonly ownership: Pick<Ownership, "thing">;
	readonly registry: Pick<Registry<SensorRecord>, "values">;
}

/** Rooms and their sensors as clients are told of them. */
export class RoomViews {
	readonly #context: RoomViewsContext;

	constructor(context: RoomViewsContext) {
		this.#context = context;
	}

	/** A room as one person is told of it: its code is for those who are in it, and hidden sensors are not counted. */
	room(room: Room, who: Identity, personId: string): RoomView {
		const role = room.isLobby ? roleInLobby(room, who) : (room.members.get(personId) ?? null);
		return {
			id: room.id,
			...room.details,
			owner_id: room.ownerId,
			join_code: role === null || !may(who, "share", room) || room.isLobby ? null : room.joinCode,
			my_role: role,
			led_elsewhere: room.ledElsewhere,
			member_count: room.members.size,
			sensor_count: this.#idsIn(room).filter((id) => this.sees(who, id)).length,
			created_at: room.createdAt.toISOString(),
			updated_at: room.updatedAt.toISOString(),
		};
	}

	/** The sensors of a room that somebody sees. */
	sensors(room: Room, who: Identity): RoomSensor[] {
		return this.#idsIn(room).flatMap((id) => this.sensor(id, who) ?? []);
	}

	/** Whether somebody sees a sensor. */
	sees(who: Identity, sensorId: string): boolean {
		return may(who, "see", this.#context.ownership.thing(sensorId));
	}

	/** Whether somebody sees what was noted: what is about one sensor is for those who see that. */
	seesNote(who: Identity, { sensor_id }: Pick<Annotation, "sensor_id">): boolean {
		return sensor_id === null || this.sees(who, sensor_id);
	}

	/** A sensor in a room; undefined when it is not known or not to be seen. */
	sensor(id: string, who: Identity): RoomSensor | undefined {
		if (!this.sees(who, id)) return undefined;
		const summary = this.#context.directory.peek()?.get(id);
		return summary && viewSensor(summary);
	}

	#idsIn(room: Room): string[] {
		return room.isLobby ? Array.from(this.#context.registry.values(), ({ id }) => id) : [...room.sensors];
	}
}

/** The lobby has no members: what somebody may do there says what they are. */
function roleInLobby(room: Room, who: Identity): RoomRole | null {
	if (may(who, "change", room)) return "admin";
	return may(who, "take part", room) ? "member" : null;
}

function viewSensor(sensor: SensorSummary): RoomSensor {
	return {
		sensor_id: sensor.sensor_id,
		sensor_name: sensor.sensor_name,
		sensor_type: sensor.sensor_type,
		connector_id: sensor.connector_id,
		connector_name: sensor.connector_name,
		activity_status: ACTIVITY[sensor.status],
		attributes: sensor.attributes.map(({ attribute_id, attribute_type, display_name, last_value }) => ({
			id: attribute_id,
			attribute_type,
			attribute_name: display_name ?? attribute_id,
			last_value,
			last_updated: last_value === null ? null : new Date(last_value.timestamp).toISOString(),
		})),
	};
}
