import { type Kysely, type RawBuilder, sql } from "kysely";
import type { Schema } from "../../../infrastructure/database/schema.ts";
import type { AnnotationRow } from "./annotation-rows.ts";

type Key = Pick<AnnotationRow, "id" | "room_id">;

/** Returns whether the annotation of a query's row has an entry in `annotation_sensors` that meets a condition. */
const hasEntry = (condition: RawBuilder<unknown>) => sql<boolean>`exists (
	select from annotation_sensors s
	where (s.room_id, s.annotation_id) = (room_annotations.room_id, room_annotations.id) and ${condition})`;

/** Whether an annotation's author saw a sensor when writing. */
export const sawSensor = (sensorId: string) => hasEntry(sql`s.sensor_id = ${sensorId}`);

/** Whether an annotation's author saw any of the room's sensors when writing. */
export const SAW_ANY_SENSOR = hasEntry(sql`not s.is_removed`);

/** Whether a sensor's owner has removed an annotation from the sensor's notes. */
export const isRemovedFrom = (sensorId: string) => hasEntry(sql`s.sensor_id = ${sensorId} and s.is_removed`);

/** Removes annotations from a sensor's notes. They stay in their rooms. */
export async function removeFromSensor(
	kysely: Kysely<Schema>,
	sensorId: string,
	keys: readonly Key[],
): Promise<void> {
	const [roomIds, ids] = [keys.map(({ room_id }) => room_id), keys.map(({ id }) => id)];
	await sql`
		insert into annotation_sensors (room_id, annotation_id, sensor_id, is_removed)
		select room_id, id, ${sensorId}, true from room_annotations
		where (room_id, id) in (select * from unnest(${roomIds}::uuid[], ${ids}::uuid[])) for key share
		on conflict (room_id, annotation_id, sensor_id) do update set is_removed = true`.execute(kysely);
}

/** Replaces the sensors that an annotation's author saw. An owner's removal remains. */
export async function storeSensorsSeen(
	kysely: Kysely<Schema>,
	{ id, room_id }: Key,
	sensorIds: readonly string[],
): Promise<void> {
	await sql`
		with outdated as (
			delete from annotation_sensors
			where room_id = ${room_id} and annotation_id = ${id} and not is_removed and sensor_id <> all(${sensorIds}::text[])
		)
		insert into annotation_sensors (room_id, annotation_id, sensor_id)
		select ${room_id}::uuid, ${id}::uuid, unnest(${sensorIds}::text[]) on conflict do nothing`.execute(
		kysely,
	);
}
