import { sql } from "kysely";
import type { Logger } from "pino";
import { batched } from "../../../infrastructure/batched.ts";
import { type Fence, holdsFence } from "../../../infrastructure/cluster/owners.ts";
import type { DatabaseRef } from "../../../infrastructure/database/database.ts";
import { PendingWrites } from "../../../infrastructure/pending-writes.ts";

/** Number of rooms per statement. A long playlist takes a few hundred kB. */
const BATCH = 25;

interface Unwritten {
	readonly room: string;
	readonly surface: string;
	readonly state: () => object;
	readonly fence: Fence;
}

/** Persists the state of room surfaces, so that it is restored when a room becomes live again. */
export class SavedStates {
	/** States whose write is not confirmed yet, by room and surface. */
	readonly unwritten: PendingWrites<string, ReadonlyMap<string, Unwritten>>;
	readonly #database: DatabaseRef;

	constructor(database: DatabaseRef, log: Logger) {
		this.#database = database;
		this.unwritten = new PendingWrites({
			name: "Room states",
			log,
			batchSize: BATCH,
			write: async (batch) => {
				const states = [...batch.values()].flatMap((surfaces) => [...surfaces.values()]);
				const stored = await this.#store(states);
				return { rejected: [...batch.keys()].filter((roomId) => !stored.has(roomId)) };
			},
		});
	}

	/** Returns a room's saved states by surface. */
	async read(roomId: string): Promise<Readonly<Record<string, object>>> {
		// Copy the pending states first: a write may finish during the query, too late to appear in its result.
		const before = [...(this.unwritten.get(roomId)?.values() ?? [])];
		const rows = (await this.#rowsOf(roomId)) ?? [];
		const states = Object.fromEntries(rows.map(({ state, surface }) => [surface, state as object]));
		for (const { state, surface } of [...before, ...(this.unwritten.get(roomId)?.values() ?? [])])
			states[surface] = state();
		return states;
	}

	/** Schedules a write. `state` is called at write time. */
	keep(roomId: string, surface: string, state: () => object, fence: Fence = null): void {
		const surfaces = new Map(this.unwritten.get(roomId));
		surfaces.set(surface, { room: roomId, surface, state, fence });
		this.unwritten.mark(roomId, surfaces);
	}

	/**
	 * Starts writing immediately, and resolves once all of a room's states are stored. During a database outage, it keeps
	 * waiting. Resolves to false if the state was rejected, because the room was deleted or another node has taken it
	 * over.
	 */
	flush(roomId: string): Promise<boolean> {
		return this.unwritten.stored(roomId);
	}

	/**
	 * Reads a room's saved states. Queries are batched, because when a node stops, all of its rooms start on other nodes
	 * at the same time.
	 */
	readonly #rowsOf = batched(async (roomIds: string[]) => {
		const { kysely } = this.#database.get();
		const query = kysely.selectFrom("room_states").select(["room_id", "surface", "state"]);
		return Map.groupBy(await query.where("room_id", "in", roomIds).execute(), ({ room_id }) => room_id);
	});

	/** Returns the ids of the rooms whose states were stored. */
	async #store(batch: readonly Unwritten[]): Promise<Set<string>> {
		const given = storableJson(
			batch.map(({ fence, room, state, surface }) => ({ room_id: room, surface, state: state(), fence })),
		);
		// Deleted rooms are skipped. Playlist items are also stored as individual rows. Removing the last item that uses
		// an uploaded file removes the room's reference to that file.
		const { rows } = await sql<{ room_id: string }>`
			with kept as (
				insert into room_states (room_id, surface, state)
				select rooms.id, given.surface, given.state
				from jsonb_to_recordset(${given}::jsonb) as given (room_id uuid, surface text, state jsonb, fence bigint)
				join rooms on rooms.id = given.room_id
				where ${holdsFence(sql`given.fence`)}
				on conflict (room_id, surface) do update set state = excluded.state, updated_at = now()
				returning room_id, surface, state
			), entries as (
				select room_id, surface, place, item->>'id' as id, item->>'kind' as kind, item->>'title' as title,
					item->>'source' as source
				from kept, jsonb_array_elements(coalesce(state->'items', '[]')) with ordinality as items (item, place)
			), gone as (
				delete from playlist_items as old using kept
				where old.room_id = kept.room_id and old.surface = kept.surface and not exists (
					select from entries
					where entries.room_id = old.room_id and entries.surface = old.surface and entries.id = old.id
				)
				returning old.room_id, old.source
			), unneeded as (
				delete from blob_refs as file using gone
				where file.room_id = gone.room_id and file.name = gone.source and not exists (
					select from entries where entries.room_id = gone.room_id and entries.source = gone.source
				)
			), listed as (
				insert into playlist_items (room_id, id, surface, position, kind, title, source)
				select room_id, id, surface, place, kind, title, source from entries
				on conflict (room_id, surface, id) do update
					set position = excluded.position, title = excluded.title
					where (playlist_items.position, playlist_items.title) <> (excluded.position, excluded.title)
			)
			select room_id from kept`.execute(this.#database.get().kysely);
		return new Set(rows.map(({ room_id }) => room_id));
	}
}

/** Sanitises characters that PostgreSQL rejects, so that one title cannot fail a whole batch. */
function storableJson(states: object): string {
	const json = JSON.stringify(states);
	// JSON.stringify writes every such character as a Unicode escape, and almost nothing else.
	if (!json.includes("\\u")) return json;
	return JSON.stringify(states, (_key, value: unknown) =>
		typeof value === "string" ? value.toWellFormed().replaceAll("\0", "") : value,
	);
}
