import { getOrInsert } from "../../infrastructure/get-or-insert.ts";
import type { Room } from "./room.ts";

/**
 * The rooms in memory, except the lobby.
 *
 * Everyone who has practised has a practice room. They are indexed separately, so that no lookup has to scan them.
 */
export class RoomIndex {
	readonly #byId = new Map<string, Room>();
	readonly #listedById = new Map<string, Room>();
	readonly #byCode = new Map<string, Room>();
	/** Practice rooms, by person id and room id. */
	readonly #practiceByPerson = new Map<string, Map<string, Room>>();

	get size(): number {
		return this.#byId.size;
	}

	all(): Iterable<Room> {
		return this.#byId.values();
	}

	/** Returns all rooms except the practice rooms. */
	listed(): Room[] {
		return [...this.#listedById.values()];
	}

	byId(id: string): Room | undefined {
		return this.#byId.get(id);
	}

	byCode(code: string): Room | undefined {
		return this.#byCode.get(code);
	}

	practiceRoomsOf(personId: string): Room[] {
		return [...(this.#practiceByPerson.get(personId)?.values() ?? [])];
	}

	/** Adds a room, or replaces the room that has its id. */
	add(room: Room): void {
		const known = this.#byId.get(room.id);
		if (known !== undefined) this.#removeKeys(known);
		this.#byId.set(room.id, room);
		if (room.offers("listing")) this.#listedById.set(room.id, room);
		this.#addKeys(room);
	}

	/** Removes a room. Returns false if it was already removed. */
	delete(room: Room): boolean {
		if (!this.#byId.delete(room.id)) return false;
		this.#listedById.delete(room.id);
		this.#removeKeys(room);
		return true;
	}

	/** Changes the fields by which a room is indexed. */
	rekey(room: Room, keys: Partial<Pick<Room, "joinCode" | "practiceOf">>): void {
		this.#removeKeys(room);
		Object.assign(room, keys);
		this.#addKeys(room);
	}

	#addKeys(room: Room): void {
		const { id, joinCode, practiceOf } = room;
		if (joinCode !== "") this.#byCode.set(joinCode, room);
		if (practiceOf === undefined) return;
		getOrInsert(this.#practiceByPerson, practiceOf, () => new Map()).set(id, room);
	}

	#removeKeys({ id, joinCode, practiceOf }: Room): void {
		this.#byCode.delete(joinCode);
		if (practiceOf === undefined) return;
		const rooms = this.#practiceByPerson.get(practiceOf);
		rooms?.delete(id);
		if (rooms?.size === 0) this.#practiceByPerson.delete(practiceOf);
	}
}
