import { FakeClock } from "@sensocto/testkit";
import * as fc from "fast-check";
import { pino } from "pino";
import { expect, it } from "vitest";
import type { Identity } from "../../policy/identity.ts";
import { may } from "../../policy/may.ts";
import { GUEST, shared, user } from "../../policy/testing/fixtures.ts";
import type { OwnerRows } from "../sensor-index/owner-rows.ts";
import { Ownership } from "../sensor-index/ownership.ts";
import { Room } from "./room.ts";
import { DEFAULT_DETAILS } from "./room-resources.ts";
import { RoomStore, type RoomStoreContext } from "./room-store.ts";

const PEOPLE = ["ann", "bob", "guest_1"];
const SENSORS = ["s0", "s1", "s2", "s3"];
const ROOMS = ["r0", "r1", "r2"];
const indexOf = (roomId: string): string => `index of ${roomId}`;

const VIEWERS: readonly Identity[] = [
	user("ann"),
	user("bob"),
	user("stranger"),
	user("ann", "admin"),
	GUEST,
	{ kind: "guest", id: "guest_1", name: "Bo", restrictedTo: "r0" },
	{ kind: "view", sensors: new Set(["s0", "s1"]), person: { id: "bob", role: "user" } },
	{ kind: "view", sensors: new Set(["s2"]) },
];

const sensorState = fc.record({
	sensor: fc.constantFrom(...SENSORS),
	owner: fc.constantFrom(null, ...PEOPLE),
	visibility: fc.constantFrom("private", "room", "room", "public"),
});

const roomState = fc.record({
	room: fc.constantFrom(...ROOMS),
	isDeleted: fc.constantFrom(false, false, false, true),
	is_public: fc.boolean(),
	waiting_room: fc.constantFrom(false, false, true),
	members: fc.dictionary(fc.constantFrom(...PEOPLE), fc.constantFrom("admin", "member", "viewer")),
	sensors: fc.dictionary(fc.constantFrom(...SENSORS), fc.constantFrom("hosts", "members", "public")),
});

const replay = fc.record({ original: fc.constantFrom(...SENSORS.slice(1)), isForAll: fc.boolean() });

/** Starts the real stores on a database that is a map of rooms. The last room is Bob's practice room. */
async function open() {
	const log = pino({ level: "silent" });
	const ownership = new Ownership({
		log,
		rows: { insert: async () => {}, change: async () => {} } as unknown as OwnerRows,
		areIdsSecret: false,
		isShared: false,
		isKnown: () => true,
		unownedVisibility: "public",
	});
	const stored = new Map<string, Room>();
	const store = new RoomStore({
		log,
		ownership,
		audience: ownership.audience,
		clock: new FakeClock(),
		outbox: { markDelivered: () => {} },
		rows: { read: async (id: string) => (stored.has(id) ? [stored.get(id)] : []) },
	} as unknown as RoomStoreContext);
	ownership.audience.roomsInReach = (personId) => store.inReachOf(personId);
	ownership.describeComputed((id) => {
		const roomId = ROOMS.find((each) => indexOf(each) === id);
		if (roomId === undefined) return undefined;
		return {
			kind: "sensor",
			id,
			owner: null,
			visibility: "room",
			rooms: [[store.resource(roomId), shared(null)]],
		};
	}, indexOf);
	for (const id of [...SENSORS, ...ROOMS.slice(0, 2).map(indexOf)])
		ownership.adopt({ id, name: id, type: "generic", provenance: "real" }, null, "room");

	async function setRoom(state: typeof roomState extends fc.Arbitrary<infer State> ? State : never) {
		const { is_public, isDeleted, members, room: id, sensors, waiting_room } = state;
		const isPractice = id === ROOMS.at(-1);
		const details = { ...DEFAULT_DETAILS, is_public: is_public && !isPractice, waiting_room };
		const room = new Room({ id, ownerId: "", joinCode: id, details, createdAt: new Date(0) });
		if (isPractice) room.practiceOf = "bob";
		for (const [personId, role] of Object.entries(isPractice ? ({ bob: "member" } as const) : members))
			room.members.set(personId, role);
		for (const [sensorId, live] of Object.entries(sensors))
			room.setSharing(sensorId, shared(ownership.resource(sensorId).owner, { live }));
		if (isDeleted) stored.delete(id);
		else stored.set(id, room);
		await store.follow(id, { kind: "changed" });
	}
	return { ownership, setRoom };
}

it("gives each viewer the sensors that a check of all sensors finds", async () => {
	const steps = fc.array(fc.oneof(sensorState, roomState, roomState, replay), {
		minLength: 8,
		maxLength: 20,
	});
	await fc.assert(
		fc.property(steps, async (all) => {
			const { ownership, setRoom } = await open();
			for (const step of all) {
				if ("room" in step) await setRoom(step);
				else if ("original" in step) await ownership.replays("s0", step.original, step.isForAll);
				else await ownership.change(step.sensor, step);
				const ids = [...ownership.ids()];
				for (const who of VIEWERS) {
					const visible = ownership.audience.visibleTo(who)!;
					const expected = ids.filter((id) => may(who, "see", ownership.resource(id)));
					expect(ids.filter((id) => visible.sees(id))).toEqual(expected);
					visible.close();
				}
			}
		}),
		{ numRuns: 60 },
	);
});

it("does not consider the sensors of unrelated rooms and people", async () => {
	const { ownership, setRoom } = await open();
	const closed = { isDeleted: false, is_public: false, waiting_room: false };
	await ownership.change("s0", { owner: "ann" });
	await setRoom({ ...closed, room: "r0", members: { ann: "member" }, sensors: { s1: "members" } });
	await setRoom({ ...closed, room: "r1", members: { bob: "member" }, sensors: { s2: "members" } });
	expect(ownership.audience.candidatesFor(user("ann"))).toEqual(new Set(["s0", "s1", indexOf("r0")]));
});
