import fc from "fast-check";
import { expect, it } from "vitest";
import { Room } from "./room.ts";
import { RoomIndex } from "./room-index.ts";
import { DEFAULT_DETAILS } from "./room-resources.ts";

const PEOPLE = ["ann", "bob", "gil"];

const newRoom = (id: string): Room =>
	new Room({
		id,
		ownerId: "",
		joinCode: id,
		details: { ...DEFAULT_DETAILS, name: id },
		createdAt: new Date(0),
	});

const step = fc.record({
	action: fc.constantFrom("add", "delete", "join", "leave", "clear"),
	// Two objects have the same id, so that one can replace the other.
	room: fc.nat(2),
	person: fc.constantFrom(...PEOPLE),
});

it("finds the same rooms of a member as a scan of all rooms", () => {
	fc.assert(
		fc.property(fc.array(step, { minLength: 20, maxLength: 60 }), (steps) => {
			const index = new RoomIndex();
			const rooms = ["a", "b", "b"].map(newRoom);
			for (const { action, person, room: number } of steps) {
				const room = rooms[number]!;
				if (action === "add") index.add(room);
				if (action === "delete") index.delete(room);
				if (action === "join") room.members.set(person, "member");
				if (action === "leave") room.members.delete(person);
				if (action === "clear") room.members.clear();
				for (const each of PEOPLE) {
					const scanned = index.listed().filter(({ members }) => members.has(each));
					expect(new Set(index.listedOf(each))).toEqual(new Set(scanned));
				}
			}
		}),
	);
});
