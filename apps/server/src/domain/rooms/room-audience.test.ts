import { FakeClock } from "@sensocto/testkit";
import { pino } from "pino";
import { describe, expect, it } from "vitest";
import { Retries } from "../../infrastructure/retries.ts";
import { shared, user } from "../../policy/testing/fixtures.ts";
import type { OwnerRows } from "../sensor-index/owner-rows.ts";
import { Ownership } from "../sensor-index/ownership.ts";
import { Memberships } from "./memberships.ts";
import { Room } from "./room.ts";
import { DEFAULT_DETAILS } from "./room-resources.ts";
import { RoomStore, type RoomStoreContext } from "./room-store.ts";

const makeRoom = (id: string, ownerId = ""): Room =>
	new Room({ id, ownerId, joinCode: ownerId && id, details: DEFAULT_DETAILS, createdAt: new Date(0) });

function practiceRoom(personId: string): Room {
	const room = makeRoom(`practice of ${personId}`);
	room.practiceOf = personId;
	room.members.set(personId, "member");
	room.setSharing(`${personId}'s belt`, shared(personId));
	return room;
}

/** Returns a class that Ann owns and Hal co-hosts. Bob and Eve are members, and have practised. */
function classRoom(sharers: readonly string[]): Room {
	const room = makeRoom("class", "ann");
	room.members.set("ann", "owner").set("hal", "admin").set("bob", "member").set("eve", "member");
	room.setSharing("ann's strap", shared("ann"));
	for (const id of sharers) room.practiceGrants.set(id, [{ from: null, until: null }]);
	return room;
}

/** Opens a store with the class, with which Bob shares his practice, and with the practice of unrelated people. */
async function open(unrelatedPeople = 0) {
	const log = pino({ level: "silent" });
	const ownership = new Ownership({
		log,
		rows: {} as OwnerRows,
		areIdsSecret: false,
		isShared: false,
		isKnown: () => true,
		unownedVisibility: "public",
	});
	const work = { notified: [] as string[], unrelatedReads: 0 };
	const countReads = (room: Room): Room =>
		new Proxy(room, {
			get(target, key) {
				work.unrelatedReads++;
				return Reflect.get(target, key);
			},
		});
	const unrelated = Array.from({ length: unrelatedPeople }, (_, n) => practiceRoom(`person ${n}`));
	const room = classRoom(["bob"]);
	const database = { rooms: [room, practiceRoom("bob"), practiceRoom("eve"), ...unrelated.map(countReads)] };
	for (const each of database.rooms)
		for (const [id, { owner }] of each.sharing)
			ownership.adopt({ id, name: id, type: "generic", provenance: "real" }, owner, "room");
	const context = {
		log,
		ownership,
		audience: ownership.audience,
		clock: new FakeClock(),
		bytes: (count: number) => new Uint8Array(count),
		outbox: { start: () => {}, markDelivered: () => {} },
		rows: {
			read: async (id?: string) => database.rooms.filter((each) => id === undefined || each.id === id),
			departure: async () => undefined,
			setMember: async () => {},
			removeMember: async () => {},
			setDeleted: async () => true,
			grants: { endVisits: async () => {} },
		},
	} as unknown as RoomStoreContext;
	const store = new RoomStore(context);
	const memberships = new Memberships({ ...context, retries: new Retries(log), store });
	await store.start({ defer: () => {}, every: () => {} } as never);
	ownership.audience.onAnyChange((id) => work.notified.push(id));
	for (const { sharing } of unrelated)
		for (const id of sharing.keys()) {
			const sensor = ownership.resource(id);
			const { rooms } = sensor;
			Object.defineProperty(sensor, "rooms", {
				get() {
					work.unrelatedReads++;
					return rooms;
				},
			});
		}
	return { database, memberships, ownership, room, store, work };
}

type Opened = Awaited<ReturnType<typeof open>>;

/** Starts a replay of Bob's practice, and returns a function that reports whether Hal's open viewer sees it. */
async function watchReplay({ ownership }: Opened): Promise<() => boolean> {
	ownership.adopt({ id: "replay", name: "", type: "generic", provenance: "replayed" }, "hal", "room");
	await ownership.replays("replay", "bob's belt", false, { clockOffsetMs: 0, ranges: [{ from: 0, to: 1 }] });
	const visible = ownership.audience.visibleTo(user("hal"))!;
	return () => visible.sees("replay");
}

describe("a change to a room's members", () => {
	it("visits only the room's sensors and the practice that is shared with the room", async () => {
		const opened = await open(200);
		const { memberships, room, work } = opened;
		await watchReplay(opened);
		work.notified.length = 0;
		work.unrelatedReads = 0;
		await memberships.join(room, { id: "joe", isGuest: false });
		expect(work.notified.sort()).toEqual(["ann's strap", "bob's belt", "replay"]);
		await memberships.leave(room, "joe");
		expect(work.unrelatedReads).toBe(0);
	});

	const REVOCATIONS: Record<string, (opened: Opened) => unknown> = {
		"the host is demoted": ({ memberships, room }) =>
			memberships.setRole(room, { id: "hal", isGuest: false }, "member"),
		"the host leaves": ({ memberships, room }) => memberships.leave(room, "hal"),
		"the person leaves": ({ memberships, room }) => memberships.leave(room, "bob"),
		"the room is deleted": ({ room, store }) => store.remove(room),
		"the room's owner is deleted": ({ memberships }) => memberships.forgetPerson("ann"),
		"the person stops sharing": ({ database, store }) => {
			database.rooms[0] = classRoom([]);
			return store.follow("class", { kind: "practice sharing changed" });
		},
		"a reload for an earlier event finds that the person has stopped sharing": ({ database, store }) => {
			database.rooms[0] = classRoom([]);
			return store.follow("class", { kind: "changed" });
		},
	};

	it.each(Object.keys(REVOCATIONS))("hides a running replay of practice when %s", async (name) => {
		const opened = await open();
		const seesReplay = await watchReplay(opened);
		expect(seesReplay()).toBe(true);
		await REVOCATIONS[name]!(opened);
		expect(seesReplay()).toBe(false);
	});
});
