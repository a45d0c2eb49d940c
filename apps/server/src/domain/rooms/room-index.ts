import { SetIndex } from "../../infrastructure/set-index.ts";
import type { Sharing } from "../../policy/grants.ts";
import type { Room } from "./room.ts";

/** The properties that few rooms have, and by which requests and periodic jobs look for rooms. */
const TRAITS = {
	public: (room: Room): boolean => room.isPublic,
	remote: (room: Room): boolean => room.ledElsewhere !== null,
	"join requests": (room: Room): boolean => room.joinRequests.size > 0,
	visitors: (room: Room): boolean => room.visitors.size > 0,
} as const;

/** A property by which rooms are indexed. */
export type RoomTrait = keyof typeof TRAITS;

/** The fields of a room that only {@link RoomIndex.rekey} may change. */
type RoomKeys = Pick<Room, "details" | "joinCode" | "joinRequests" | "ledElsewhere" | "practiceOf">;

/**
 * The rooms in memory, except the lobby.
 *
 * Everyone who has practised has a practice room, so no lookup scans all rooms.
 */
export class RoomIndex {
	readonly #byId = new Map<string, Room>();
	readonly #byCode = new Map<string, Room>();
	readonly #practiceByPerson = new SetIndex<string, Room>();
	readonly #listedByMember = new SetIndex<string, Room>();
	readonly #bySensor = new SetIndex<string, Room>();
	readonly #byTrait = new SetIndex<string, Room>();

	get size(): number {
		return this.#byId.size;
	}

	all(): Iterable<Room> {
		return this.#byId.values();
	}

	/** Returns the rooms of which a person is a member, except the practice rooms. */
	listedOf(personId: string): Room[] {
		return [...this.#listedByMember.get(personId)];
	}

	byId(id: string): Room | undefined {
		return this.#byId.get(id);
	}

	byCode(code: string): Room | undefined {
		return this.#byCode.get(code);
	}

	practiceRoomsOf(personId: string): Room[] {
		return [...this.#practiceByPerson.get(personId)];
	}

	/** Returns the rooms with which a sensor is or was shared. */
	ofSensor(sensorId: string): Room[] {
		return [...this.#bySensor.get(sensorId)];
	}

	having(trait: RoomTrait): Room[] {
		return [...this.#byTrait.get(trait)];
	}

	/** Adds a room, or replaces the room that has its id. */
	add(room: Room): void {
		this.delete(room);
		this.#byId.set(room.id, room);
		this.#indexContents(room, true);
		this.#indexKeys(room, true);
	}

	/** Removes the room that has this room's id. Returns false if it was already removed. */
	delete({ id }: Room): boolean {
		const room = this.#byId.get(id);
		if (room === undefined) return false;
		this.#byId.delete(id);
		this.#indexContents(room, false);
		this.#indexKeys(room, false);
		return true;
	}

	/** Changes the fields by which a room is indexed. */
	rekey(room: Room, keys: Partial<RoomKeys>): void {
		if (this.#has(room)) this.#indexKeys(room, false);
		Object.assign(room, keys);
		if (this.#has(room)) this.#indexKeys(room, true);
	}

	/** Changes a sensor's state in a room. */
	setSharing(room: Room, sensorId: string, sharing: Sharing | undefined): void {
		room.setSharing(sensorId, sharing);
		if (!this.#has(room)) return;
		this.#bySensor.set(sensorId, room, sharing !== undefined);
		this.#indexTraits(room, true);
	}

	#has(room: Room): boolean {
		return this.#byId.get(room.id) === room;
	}

	#indexContents(room: Room, isIndexed: boolean): void {
		for (const sensorId of room.sharing.keys()) this.#bySensor.set(sensorId, room, isIndexed);
		const isListed = isIndexed && room.offers("listing");
		const indexMember = (personId: string, isMember: boolean): void =>
			this.#listedByMember.set(personId, room, isMember);
		room.members.onChange = isListed ? indexMember : undefined;
		for (const personId of room.members.keys()) indexMember(personId, isListed);
	}

	#indexKeys(room: Room, isIndexed: boolean): void {
		const { joinCode, practiceOf } = room;
		if (isIndexed && joinCode !== "") this.#byCode.set(joinCode, room);
		else this.#byCode.delete(joinCode);
		if (practiceOf !== undefined) this.#practiceByPerson.set(practiceOf, room, isIndexed);
		this.#indexTraits(room, isIndexed);
	}

	#indexTraits(room: Room, isIndexed: boolean): void {
		for (const [trait, hasTrait] of Object.entries(TRAITS))
			this.#byTrait.set(trait, room, isIndexed && hasTrait(room));
	}
}
