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
	/** Listed rooms, by the id of a member and room id. */
	readonly #listedByMember = new Map<string, Map<string, Room>>();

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

	/** Returns the listed rooms of which a person is a member. */
	listedOf(personId: string): Room[] {
		return [...(this.#listedByMember.get(personId)?.values() ?? [])];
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
		if (known !== undefined) this.delete(known);
		this.#byId.set(room.id, room);
		if (room.offers("listing")) this.#list(room);
		this.#addKeys(room);
	}

	/** Removes a room. Returns false if it was already removed. */
	delete(room: Room): boolean {
		if (!this.#byId.delete(room.id)) return false;
		this.#unlist(room.id);
		this.#removeKeys(room);
		return true;
	}

	/** Changes the fields by which a room is indexed. */
	rekey(room: Room, keys: Partial<Pick<Room, "joinCode" | "practiceOf">>): void {
		this.#removeKeys(room);
		Object.assign(room, keys);
		this.#addKeys(room);
	}

	#list(room: Room): void {
		this.#listedById.set(room.id, room);
		room.members.onChange = (personId, isMember) => this.#indexMember(room, personId, isMember);
		for (const personId of room.members.keys()) this.#indexMember(room, personId, true);
	}

	#unlist(roomId: string): void {
		const room = this.#listedById.get(roomId);
		if (room === undefined) return;
		this.#listedById.delete(roomId);
		room.members.onChange = undefined;
		for (const personId of room.members.keys()) this.#indexMember(room, personId, false);
	}

	#indexMember(room: Room, personId: string, isMember: boolean): void {
		const rooms = getOrInsert(this.#listedByMember, personId, () => new Map());
		if (isMember) rooms.set(room.id, room);
		else rooms.delete(room.id);
		if (rooms.size === 0) this.#listedByMember.delete(personId);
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
