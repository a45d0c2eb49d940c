import * as fc from "fast-check";
import { expect, it } from "vitest";
import { may } from "../../../policy/may.ts";
import type { SensorResource } from "../../../policy/resources.ts";
import { shared, user } from "../../../policy/testing/fixtures.ts";
import { Room } from "../room.ts";
import { DEFAULT_DETAILS } from "../room-resources.ts";
import { projectRoom } from "./project-room.ts";

function roomWith(details: Partial<Room["details"]> = {}): Room {
	const start = { id: "choir", ownerId: "ann", joinCode: "SECRET12", createdAt: new Date(5) };
	const room = new Room({ ...start, details: { ...DEFAULT_DETAILS, name: "Choir", ...details } });
	room.members.set("viewer", "viewer").set("ann", "owner");
	room.joinedAt.set("ann", 5);
	return room;
}

const sensorIn = (room: Room, more: Partial<SensorResource> = {}): SensorResource => ({
	kind: "sensor",
	id: "belt",
	owner: "ann",
	visibility: "room",
	rooms: [[room, room.sharing.get("belt")!]],
	...more,
});

it("contains the metadata, the members and the sensors, but not the code", () => {
	const room = roomWith();
	room.setSharing("belt", shared("ann"));
	expect(projectRoom(room, { resource: () => sensorIn(room) })).toEqual({
		id: "choir",
		name: "Choir",
		description: null,
		owner_id: "ann",
		is_public: false,
		created_at: 5,
		updated_at: 5,
		members: { ann: { role: "owner", joined_at: 5 }, viewer: { role: "viewer", joined_at: null } },
		sensor_ids: ["belt"],
	});
});

it("names a sensor only if everyone who can see the room may see it", async () => {
	const rarely = fc.constantFrom(false, false, false, true);
	const cases = fc.record({
		details: fc.record({
			is_public: fc.boolean(),
			waiting_room: fc.boolean(),
			live_audience: fc.constantFrom("everyone", "hosts"),
		}),
		live: fc.constantFrom("none", "hosts", "members", "public"),
		stop: fc.record({ isPaused: rarely, isHidden: rarely, leftAt: fc.constantFrom(null, null, null, 1) }),
		owner: fc.constantFrom("ann", "ann", "ann", "bob"),
		visibility: fc.constantFrom("room", "room", "private", "public"),
		isReplay: rarely,
	});
	let named = 0;
	const property = fc.property(cases, ({ details, isReplay, live, stop, ...fields }) => {
		const room = roomWith(details);
		room.members.set("uninvited", "member");
		if (room.isPublic) room.uninvited.add("uninvited");
		const sharing = shared("ann");
		room.setSharing("belt", { ...sharing, ...stop, terms: { ...sharing.terms, live } });
		const original = sensorIn(room, { visibility: "private" });
		const sensor = sensorIn(room, { ...fields, ...(isReplay && { original }) });
		if (projectRoom(room, { resource: () => sensor }).sensor_ids.length === 0) return;
		named += 1;
		const readers = ["viewer", "uninvited", "stranger"].filter((id) => may(user(id), "see", room));
		expect(readers.filter((id) => !may(user(id), "see", sensor))).toEqual([]);
		expect(stop).toEqual({ isPaused: false, isHidden: false, leftAt: null });
	});
	await fc.assert(property, { numRuns: 3_000 });
	expect(named).toBeGreaterThan(10);
});
