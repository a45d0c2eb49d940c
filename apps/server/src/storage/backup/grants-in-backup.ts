import type pg from "pg";
import type { Grant, LinkSharing, Sharing, Wearing } from "../../policy/grants.ts";
import { mapGrants, mapLinks, mapWornGrants } from "../../policy/map-grants.ts";
import { followShift } from "../../policy/shifted-grants.ts";
import type { Shift } from "../history/removal/shift-samples.ts";
import { readPeriods } from "../history/stored-clock.ts";

interface OwnGrants {
	readonly public_sharing: Sharing | null;
	readonly link_sharing: LinkSharing | null;
	readonly wearers: readonly Wearing[] | null;
}

/**
 * Makes a sensor's later grants cover the same samples at the times that they have in the backup. A grant follows each
 * shift, so it would otherwise cover other samples after the restore.
 */
export async function moveGrantsToBackup(
	client: pg.ClientBase,
	sensorId: string,
	shifts: readonly Shift[],
): Promise<void> {
	const offsetMs = (await readPeriods(client, sensorId)).at(-1)?.offset_ms ?? 0;
	const moved = (grant: Grant): Grant =>
		shifts.reduce(
			(each, { byMs, fromMs, toMs }) => followShift(each, { from: fromMs, to: toMs }, byMs, offsetMs),
			grant,
		);

	const inRooms = await client.query<{ room_id: string; grants: Grant[] }>(
		"select room_id, grants from sensor_grants where sensor_id = $1",
		[sensorId],
	);
	for (const { grants, room_id } of inRooms.rows)
		await client.query("update sensor_grants set grants = $3 where sensor_id = $1 and room_id = $2", [
			sensorId,
			room_id,
			JSON.stringify(grants.map(moved)),
		]);

	const { rows } = await client.query<OwnGrants>(
		"select public_sharing, link_sharing, wearers from sensors where external_id = $1",
		[sensorId],
	);
	const { link_sharing: links, public_sharing: toPublic, wearers } = rows[0]!;
	const columns = [
		toPublic && mapGrants(toPublic, moved),
		mapLinks(links ?? undefined, (each) => mapGrants(each, moved)),
		wearers?.map((each) => mapWornGrants(each, moved)),
	];
	await client.query(
		"update sensors set public_sharing = $2, link_sharing = $3, wearers = $4 where external_id = $1",
		[sensorId, ...columns.map((value) => (value ? JSON.stringify(value) : null))],
	);
}
