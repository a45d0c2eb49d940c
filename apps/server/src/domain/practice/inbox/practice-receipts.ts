import { SensoctoError } from "@sensocto/protocol";
import type pg from "pg";
import type { DatabaseRef } from "../../../infrastructure/database/database.ts";
import { MAX_RECORDINGS } from "../../quotas/max-recordings.ts";
import type { StoredPhase } from "../../recordings/tables.ts";

/** A practice that has ended. Times are in ms since 1970. */
export interface PracticeRow {
	readonly id: string;
	readonly roomId: string;
	readonly name: string;
	readonly from: number;
	readonly to: number;
	readonly phases: readonly StoredPhase[];
	/** The sensors that an announced session no longer lists. */
	readonly replacedSensors: readonly string[];
}

/** Stores each practice together with a receipt, which outlives the session. It checks no permissions. */
export class PracticeReceipts {
	readonly #database: DatabaseRef;

	constructor(database: DatabaseRef) {
		this.#database = database;
	}

	/** Returns the id of the room in which a practice was stored, or undefined if it has never arrived. */
	async roomOf(id: string): Promise<string | undefined> {
		const receipt = await this.#database
			.get()
			.kysely.selectFrom("received_practice")
			.select("room_id")
			.where("id", "=", id)
			.executeTakeFirst();
		return receipt?.room_id;
	}

	/**
	 * Stores a practice in the transaction that stores its samples. An announced session keeps its other sensors.
	 *
	 * @throws SensoctoError `too_many_recordings`, or the database's error if the practice has a receipt
	 */
	async add(client: pg.ClientBase, practice: PracticeRow): Promise<void> {
		const { from, id, name, phases, replacedSensors, roomId, to } = practice;
		await client.query("insert into received_practice (id, room_id) values ($1, $2)", [id, roomId]);
		const { rowCount } = await client.query(
			`insert into recordings (id, room_id, name, from_at, to_at, phases, sensors)
			select $1, $2, $3, $4, $5, $6, '[]'
			where (select count(*) from recordings where room_id = $2 and id <> $1) < $7
			on conflict (id) do update
				set from_at = excluded.from_at, to_at = excluded.to_at, phases = excluded.phases, updated_at = now(),
					sensors = recordings.sensors - $8::text[], clock_offsets = recordings.clock_offsets - $8::text[]
				where recordings.room_id = excluded.room_id`,
			[
				id,
				roomId,
				name,
				new Date(from),
				new Date(to),
				JSON.stringify(phases),
				MAX_RECORDINGS,
				replacedSensors,
			],
		);
		if (rowCount === 0) throw new SensoctoError("too_many_recordings", { limit: MAX_RECORDINGS });
	}

	/** Stores a receipt alone, so that a practice that is removed before its upload never arrives. */
	async close(id: string, roomId: string): Promise<void> {
		await this.#database
			.get()
			.kysely.insertInto("received_practice")
			.values({ id, room_id: roomId })
			.onConflict((conflict) => conflict.doNothing())
			.execute();
	}

	/**
	 * Adds the sensor whose samples the transaction stores to a practice. Their times are server times.
	 *
	 * @param isEmpty A sensor without samples is listed last, because programs read the first one.
	 */
	async addSensor(client: pg.ClientBase, id: string, sensorId: string, isEmpty = false): Promise<void> {
		const parts = ["jsonb_build_array($2::text)", "(sensors - $2::text)"];
		const sensors = (isEmpty ? parts.toReversed() : parts).join(" || ");
		await client.query(
			`update recordings set sensors = ${sensors},
				clock_offsets = jsonb_build_object($2::text, 0) || clock_offsets
			where id = $1`,
			[id, sensorId],
		);
		// The receipt's trigger notifies the other nodes.
		await client.query("update received_practice set room_id = room_id where id = $1", [id]);
	}
}
