import type pg from "pg";

/**
 * Hides the notes about a deleted sensor. They belong to the removal, so they stay hidden if the device sends again, and
 * return if an undo deletes the removal's row.
 */
export async function hideNotes(
	client: pg.ClientBase,
	{ id, sensorId }: { readonly id: string; readonly sensorId: string },
): Promise<void> {
	await client.query(
		"update room_annotations set removal_id = $1 where sensor_id = $2 and removal_id is null",
		[id, sensorId],
	);
}

/** Deletes the notes of expired removals. Those that a document still contains wait for the purge of their sensor, which edits it. */
export async function purgeNotes(client: pg.ClientBase, removalIds: readonly string[]): Promise<void> {
	await client.query(
		`delete from room_annotations a where removal_id = any($1::uuid[])
			and (audience <> 'room' or not exists (select from room_docs d where d.room_id = a.room_id and needs_purge))`,
		[removalIds],
	);
}
