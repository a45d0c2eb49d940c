import { phrase, SensoctoError } from "@sensocto/protocol";
import type { RoomSensorType, RoomTypeSettings } from "@sensocto/protocol/schemas";
import { sql } from "kysely";
import type { DatabaseRef } from "../../../infrastructure/database/database.ts";
import type { Room } from "../room.ts";
import type { RoomRows } from "../room-rows.ts";
import type { RoomStore } from "../room-store.ts";

/** Maximum number of sensor types with settings in one room. */
const MAX_SENSOR_TYPES = 200;

/** Dependencies of {@link RoomSensorTypes}. */
export interface RoomSensorTypesContext {
	readonly database: DatabaseRef;
	readonly rows: Pick<RoomRows, "with">;
	readonly store: Pick<RoomStore, "changeSensorTypes">;
}

/** Stores each room's display settings for sensor types. */
export class RoomSensorTypes {
	readonly #context: RoomSensorTypesContext;

	constructor(context: RoomSensorTypesContext) {
		this.#context = context;
	}

	async of(roomId: string): Promise<RoomSensorType[]> {
		return this.#context.database
			.get()
			.kysely.selectFrom("room_sensor_types")
			.select(["sensor_type", "settings"])
			.where("room_id", "=", roomId)
			.orderBy("sensor_type")
			.execute();
	}

	/** Replaces the settings for a sensor type. @throws SensoctoError `room_full` */
	set(room: Room, sensorType: string, settings: RoomTypeSettings): Promise<void> {
		const { rows, store } = this.#context;
		return store.changeSensorTypes(room, async (event) => {
			const known = await this.of(room.id);
			if (known.length >= MAX_SENSOR_TYPES && !known.some(({ sensor_type }) => sensor_type === sensorType))
				throw new SensoctoError("room_full", {
					limit: MAX_SENSOR_TYPES,
					of: phrase`sensor types with settings`,
				});
			const json = JSON.stringify(settings);
			await rows
				.with(room.id, event)
				.insertInto("room_sensor_types")
				.values({ room_id: room.id, sensor_type: sensorType, settings: json })
				.onConflict((conflict) =>
					conflict
						.columns(["room_id", "sensor_type"])
						.doUpdateSet({ settings: json, updated_at: sql`now()` }),
				)
				.execute();
		});
	}

	/** Resets a sensor type to the default display. */
	forget(room: Room, sensorType: string): Promise<void> {
		const { rows, store } = this.#context;
		return store.changeSensorTypes(room, (event) =>
			rows
				.with(room.id, event)
				.deleteFrom("room_sensor_types")
				.where("room_id", "=", room.id)
				.where("sensor_type", "=", sensorType)
				.execute(),
		);
	}
}
