import type pg from "pg";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import { inTransaction } from "../../infrastructure/database/in-transaction.ts";
import type { StoredImport } from "./import-store.ts";

type ImportedSensor = StoredImport["sensors"][number];

/** Converts the time of an old sample to that of its successor, in ms. */
type MapTime = (timeMs: number) => number;

/**
 * Gives a sensor the notes and beat corrections of the one that it replaces, at the times that their samples now have.
 *
 * @param hasSameSamples Whether both imports have the same number of samples.
 */
export type CopyNotes = (old: ImportedSensor, next: ImportedSensor, hasSameSamples: boolean) => Promise<void>;

/** The old sensor keeps its own notes, because it can be restored. */
export function notesCopier(database: DatabaseRef, newId: () => string): CopyNotes {
	return (old, next, hasSameSamples) =>
		inTransaction(database.get().pool, async (client) => {
			const imported = await beforeShifts(client, old.sensor_id);
			const reread = betweenReadings(old, next, hasSameSamples);
			const copy = { client, newId, next, old, map: (timeMs: number) => reread(imported(timeMs)) };
			await copyAnnotations(copy);
			await copyCorrections(copy);
		});
}

interface Copy {
	readonly client: pg.ClientBase;
	readonly newId: () => string;
	readonly old: ImportedSensor;
	readonly next: ImportedSensor;
	readonly map: MapTime;
}

/** The new import lacks the shifts that the owner has applied to the old one. */
async function beforeShifts(client: pg.ClientBase, sensorId: string): Promise<MapTime> {
	const { rows } = await client.query<{ from_at: Date; to_at: Date; by_ms: number }>(
		`select from_at, to_at, by_ms::float8 from sample_edits
		where sensor_id = $1 and kind = 'shift' and undone_at is null order by number desc`,
		[sensorId],
	);
	return (timeMs) =>
		rows.reduce(
			(ms, { by_ms, from_at, to_at }) =>
				ms - by_ms >= +from_at && ms - by_ms < +to_at + 1 ? ms - by_ms : ms,
			timeMs,
		);
}

/** Another zone or start moves a recording, and another rate stretches it. If it has other rows, its times have stayed. */
function betweenReadings(old: ImportedSensor, next: ImportedSensor, hasSameSamples: boolean): MapTime {
	const lengthOf = ({ from, to }: ImportedSensor): number => Date.parse(to) - Date.parse(from);
	const stretch = lengthOf(old) === lengthOf(next) ? 1 : lengthOf(next) / lengthOf(old);
	if (stretch !== 1 && !(hasSameSamples && Number.isFinite(stretch))) return (timeMs) => timeMs;
	return (timeMs) => Date.parse(next.from) + (timeMs - Date.parse(old.from)) * stretch;
}

async function copyAnnotations({ client, map, newId, next, old }: Copy): Promise<void> {
	const { rows } = await client.query<{
		note: { at: string; data: { follows_samples?: true; until?: number } };
	}>("select to_jsonb(a) as note from room_annotations a where sensor_id = $1 and removal_id is null", [
		old.sensor_id,
	]);
	const copies = rows.map(({ note }) => {
		const { data } = note;
		// Other annotations record when something happened.
		const move: MapTime = (timeMs) => (data.follows_samples ? Math.round(map(timeMs)) : timeMs);
		const at = new Date(move(Date.parse(note.at)));
		const until = data.until === undefined ? undefined : move(data.until);
		return { ...note, id: newId(), sensor_id: next.sensor_id, at, data: { ...data, until } };
	});
	await client.query(
		`with copies as (
			insert into room_annotations select * from jsonb_populate_recordset(null::room_annotations, $1) returning *
		)
		insert into annotation_sensors (room_id, annotation_id, sensor_id)
		select room_id, id, sensor_id from copies where has_sensor_list`,
		[JSON.stringify(copies)],
	);
}

async function copyCorrections({ client, map, newId, next, old }: Copy): Promise<void> {
	const { rows } = await client.query<{ attribute_id: string; from_ms: number; to_ms: number }>(
		"select * from beat_corrections where sensor_id = $1 order by id",
		[old.sensor_id],
	);
	const [before, after] = [old, next].map(({ attributes }) => attributes.map((id) => id.replace(/_rr$/, "")));
	// A renamed signal keeps its place.
	const successorOf = (id: string): string =>
		after!.includes(id) || after!.length !== before!.length ? id : (after![before!.indexOf(id)] ?? id);
	// Corrections apply in the order of their ids.
	const ids = rows.map(newId).sort();
	const copies = rows.map((row, index) => ({
		...row,
		id: ids[index],
		sensor_id: next.sensor_id,
		attribute_id: successorOf(row.attribute_id),
		from_ms: map(row.from_ms),
		to_ms: map(row.to_ms),
	}));
	await client.query(
		"insert into beat_corrections select * from jsonb_populate_recordset(null::beat_corrections, $1)",
		[JSON.stringify(copies)],
	);
}
