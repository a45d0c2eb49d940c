import type { Selectable } from "kysely";
import type pg from "pg";
import type { FetchFile } from "../files/restore-day.ts";
import type { RemovalRange } from "./move-samples.ts";
import type { SampleEditsTable } from "./tables.ts";

/** Number of edits that a sensor's list retains. */
export const MAX_EDITS = 1_000;

/** A transaction that has locked the edits of one sensor. */
export interface EditTransaction {
	readonly client: pg.ClientBase;
	readonly sensorId: string;
	/** Server time in ms. */
	readonly now: number;
	readonly obtain: FetchFile;
}

/** An entry in a sensor's list of edits. */
export type Edit = Selectable<SampleEditsTable>;

/** The content of a new entry. {@link SampleEditsTable} describes the fields. */
export interface NewEdit extends RemovalRange {
	readonly id: string;
	readonly kind: Edit["kind"];
	readonly attributeId: string | null;
	readonly samples?: number;
	readonly byMs?: number;
	readonly correctsClock?: boolean;
	readonly factor?: number;
	readonly offset?: number;
	readonly keptAs?: number;
	readonly undoUntil?: number;
}

/** Returns a number above those of all earlier edits and layers, and above the `seq` of all stored chunks. */
export async function nextLayer(client: pg.ClientBase): Promise<number> {
	const { rows } = await client.query<{ number: number }>(
		"select nextval('sensor_attribute_chunk_seq') as number",
	);
	return rows[0]!.number;
}

/** Appends an entry to the sensor's list, and drops the entries beyond {@link MAX_EDITS}. */
export async function addEdit({ client, now, sensorId }: EditTransaction, edit: NewEdit): Promise<Edit> {
	const row = {
		id: edit.id,
		sensor_id: sensorId,
		kind: edit.kind,
		attribute_id: edit.attributeId,
		from_at: new Date(edit.fromMs),
		to_at: new Date(edit.toMs),
		samples: edit.samples,
		by_ms: edit.byMs,
		factor: edit.factor,
		value_offset: edit.offset,
		is_layered: true,
		corrects_clock: edit.correctsClock ?? false,
		kept_as: edit.keptAs,
		undo_until: edit.undoUntil === undefined ? null : new Date(edit.undoUntil),
		created_at: new Date(now),
	};
	const columns = Object.keys(row);
	const { rows } = await client.query<Edit>(
		`insert into sample_edits (${columns.join()}) values (${columns.map((_, at) => `$${at + 1}`).join()}) returning *`,
		Object.values(row),
	);
	await client.query(
		`delete from sample_edits where kept_as is null
			and id in (select id from sample_edits where sensor_id = $1 order by number desc offset $2)`,
		[sensorId, MAX_EDITS],
	);
	return rows[0]!;
}

/** Returns a sensor's edits, newest first. */
export async function listEdits(database: pg.Pool | pg.ClientBase, sensorId: string): Promise<Edit[]> {
	const { rows } = await database.query<Edit>(
		"select * from sample_edits where sensor_id = $1 order by number desc",
		[sensorId],
	);
	return rows;
}

/** Records that an edit was undone. */
export async function markUndone({ client, now }: EditTransaction, id: string): Promise<void> {
	await client.query("update sample_edits set undone_at = $2, kept_as = null where id = $1", [
		id,
		new Date(now),
	]);
}

/** Returns the times of an edit's samples, after it has shifted them by `byMs`. */
export function rangeOfEdit({ from_at, to_at }: Edit, byMs = 0): RemovalRange {
	return { fromMs: from_at.getTime() + byMs, toMs: to_at.getTime() + byMs };
}
