import * as fc from "fast-check";
import { expect, it } from "vitest";
import { shared } from "../../policy/testing/fixtures.ts";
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
	action: fc.constantFrom("add", "delete", "join", "leave", "clear", "share", "visit", "withdraw", "rekey"),
	isSet: fc.boolean(),
	// Two objects have the same id, so that one can replace the other.
	room: fc.nat(2),
	person: fc.constantFrom(...PEOPLE),
});

it("finds the same rooms as a scan of all rooms", async () => {
	await fc.assert(
		fc.property(fc.array(step, { minLength: 20, maxLength: 60 }), (steps) => {
			const index = new RoomIndex();
			const rooms = ["a", "b", "b"].map(newRoom);
			for (const { action, isSet, person, room: number } of steps) {
				const room = rooms[number]!;
				if (action === "add") index.add(room);
				if (action === "delete") index.delete(room);
				if (action === "join") room.members.set(person, "member");
				if (action === "leave") room.members.delete(person);
				if (action === "clear") room.members.clear();
				if (action === "share") index.setSharing(room, person, shared(person));
				if (action === "visit") index.setSharing(room, person, { ...shared(person), isPermanent: false });
				if (action === "withdraw") index.setSharing(room, person, undefined);
				if (action === "rekey")
					index.rekey(room, {
						details: { ...room.details, is_public: isSet },
						ledElsewhere: person === "ann" ? "read" : null,
						joinRequests: new Map(person === "bob" ? [[person, {} as never]] : []),
					});
				const expectSame = (found: Room[], test: (room: Room) => boolean): void =>
					expect(found.map((each) => rooms.indexOf(each)).sort()).toEqual(
						Array.from([...index.all()].filter(test), (each) => rooms.indexOf(each)).sort(),
					);
				for (const each of PEOPLE) {
					expectSame(index.listedOf(each), ({ members }) => members.has(each));
					expectSame(index.ofSensor(each), ({ sharing }) => sharing.has(each));
				}
				expectSame(index.having("public"), ({ isPublic }) => isPublic);
				expectSame(index.having("remote"), ({ ledElsewhere }) => ledElsewhere !== null);
				expectSame(index.having("join requests"), ({ joinRequests }) => joinRequests.size > 0);
				expectSame(index.having("visitors"), ({ visitors }) => visitors.size > 0);
			}
		}),
	);
});
