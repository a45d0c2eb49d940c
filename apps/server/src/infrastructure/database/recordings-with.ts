/**
 * Returns SQL for the ids of the recordings that contain one of some sensors. Only sessions are indexed by sensor, so a
 * single condition would read every session.
 *
 * @param sensorIds An SQL expression of the type `text[]`.
 */
export const recordingsWith = (sensorIds: string): string =>
	`array(select id from recordings where room_id is not null and sensors ?| ${sensorIds}
		union all select id from recordings where room_id is null and sensors ?| ${sensorIds})`;
