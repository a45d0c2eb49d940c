import { randomUUID } from "node:crypto";
import path from "node:path";
import { type RoomRole, SensoctoError } from "@sensocto/protocol";
import { FakeClock, launchProcess, type SeededRng, withSeed } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { Outbox } from "../../infrastructure/database/outbox.ts";
import {
	startTemporaryDatabase,
	type TemporaryDatabase,
} from "../../infrastructure/database/temporary-database.ts";
import { PUBLIC } from "../../policy/resources.ts";
import type { RoomResource } from "../../policy/rooms.ts";
import { readJoinCode } from "./join-code.ts";
import { Memberships } from "./memberships.ts";
import type { Room, RoomEvent } from "./room.ts";
import type { RoomDetails } from "./room-resources.ts";
import { RoomRows } from "./room-rows.ts";
import { RoomStore } from "./room-store.ts";
import { GrantStore } from "./sharing/grant-store.ts";
import { Phones } from "./sharing/practice/phones.ts";
import { PracticeSharing } from "./sharing/practice/practice-sharing.ts";
import { RoomSharing } from "./sharing/room-sharing.ts";
import { VisitingSensors } from "./visiting-sensors.ts";

const SEQUENCES = 25;
const CHANGES = 40;
const DETAILS = {
	name: "Choir",
	description: null,
	is_public: false,
	is_persisted: true,
	waiting_room: false,
	calls_enabled: true,
	media_playback_enabled: true,
	object_3d_enabled: true,
	live_audience: "everyone",
	history_audience: "everyone",
	guest_retention: "always",
} satisfies RoomDetails;
const SENSORS = ["belt", "lamp", "clock"];

let database: TemporaryDatabase;
let accounts: string[];
beforeAll(async () => {
	database = await startTemporaryDatabase();
	accounts = Array.from({ length: 4 }, () => randomUUID());
	await database
		.get()
		.kysely.insertInto("users")
		.values(accounts.map((id, n) => ({ id, name: `Person ${n}`, email: `p${n}@example.org` })))
		.execute();
});
afterAll(() => database.stop());

/** Maps sensor ids to their owners. All other sensors belong to the platform. */
const ownedBy = (owners: Readonly<Record<string, string>>) => ({
	resource: (id: string) => ({ ...PUBLIC, id, owner: owners[id] ?? null }),
});

/** Opens a store as a server does at startup. */
async function open(clock = new FakeClock(), isAlone = true) {
	const outbox = new Outbox<RoomEvent>({ clock, database, log: { warn: () => {} }, topic: "rooms" });
	const rows = new RoomRows(database, outbox);
	/** Rooms through which each sensor is shared. */
	const shared = new Map<string, Set<RoomResource>>();
	const codes: number[] = [];
	const store = new RoomStore({
		clock,
		log: { warn: () => {} },
		isAlone: () => isAlone,
		outbox,
		rows,
		bytes: (count) =>
			codes.length > 0
				? new Uint8Array(count).fill(codes.shift()!)
				: crypto.getRandomValues(new Uint8Array(count)),
		audience: { roomChanged: () => {} },
		ownership: {
			share: (sensorId, room, isShared) => {
				const rooms = shared.get(sensorId) ?? new Set();
				shared.set(sensorId, rooms);
				if (isShared) rooms.add(room);
				else rooms.delete(room);
			},
		},
	});
	await store.start({ defer: () => {}, every: () => {} } as never);
	/** Polls the outbox for changes by other servers, as a running server does every two seconds. */
	const follow = () => outbox.poll((id, event) => store.follow(id, event));
	const sensors = {
		ownership: { ...ownedBy({}), change: async () => {} },
		registry: { lookup: () => undefined },
	};
	/** The background steps, which a test runs when its outage is over. */
	const steps: (() => Promise<unknown>)[] = [];
	const retries = { run: async (_name: string, step: () => Promise<unknown>) => void steps.push(step) };
	const grants = new GrantStore({
		firstStored: async () => Number.POSITIVE_INFINITY,
		...sensors,
		clock,
		retries,
		rows: rows.grants,
		store,
		stored: { find: async () => [] },
	});
	const memberships = new Memberships({ clock, retries, rows, store });
	const phones = new Phones({ ...sensors, grants, store });
	const practice = new PracticeSharing({ clock, database, grants, phones, rows, store });
	const sharing = new RoomSharing({ ...sensors, grants, memberships, phones, practice, rows, store });
	return { clock, codes, follow, grants, memberships, rows, shared, sharing, steps, store };
}

/** Returns the fields of a room that must be equal in memory and in the database. */
const stored = (room: Room) => ({
	id: room.id,
	owner: room.ownerId,
	code: room.joinCode,
	details: room.details,
	members: new Map([...room.members].filter(([id]) => !id.startsWith("guest")).sort()),
	sensors: [...room.sensors.keys()].filter((id) => !room.visitors.has(id)).sort(),
});

const byId = (rooms: Iterable<Room>) => new Map([...rooms].map((room) => [room.id, stored(room)]));

/** A reference model of a room, which defines the expected result of every change. */
class ModelRoom {
	readonly formerViewers = new Set<string>();
	readonly members = new Map<string, RoomRole>();
	readonly sensors = new Set<string>();
	owner: string;
	name = DETAILS.name;
	isDeleted = false;

	constructor(owner: string) {
		this.owner = owner;
		this.members.set(owner, "owner");
	}

	join(id: string, role: RoomRole): string | undefined {
		if (this.isDeleted) return "room_not_found";
		if (!this.members.has(id)) this.members.set(id, this.formerViewers.has(id) ? "viewer" : role);
		return undefined;
	}

	setRole(id: string, role: RoomRole): string | undefined {
		if (this.isDeleted) return "room_not_found";
		if (!this.members.has(id)) return "not_in_room";
		if (id === this.owner) return role === "owner" ? undefined : "owner_stays";
		if (role === "owner") {
			if (id.startsWith("guest")) return "account_needed";
			this.members.set(this.owner, "admin");
			this.owner = id;
		}
		this.members.set(id, role);
		return undefined;
	}

	leave(id: string): string | undefined {
		if (this.isDeleted) return "room_not_found";
		if (id === this.owner) return "owner_stays";
		if (this.members.get(id) === "viewer") this.formerViewers.add(id);
		else if (this.members.has(id)) this.formerViewers.delete(id);
		return this.members.delete(id) ? undefined : "not_in_room";
	}

	/** Applies a change to an existing room. A deleted room stays unchanged. */
	change(make: () => void): string | undefined {
		if (this.isDeleted) return "room_not_found";
		make();
		return undefined;
	}

	rename(name: string): string | undefined {
		return this.change(() => {
			this.name = name;
		});
	}

	restore(by: string): string | undefined {
		if (!this.isDeleted || by !== this.owner) return "room_not_found";
		this.isDeleted = false;
		// Guests were in memory only.
		for (const id of this.formerViewers) if (id.startsWith("guest")) this.formerViewers.delete(id);
		for (const id of this.members.keys()) if (id.startsWith("guest")) this.members.delete(id);
		return undefined;
	}
}

type Opened = Awaited<ReturnType<typeof open>>;

/** Picks a random change, and returns the store's call and the model's expected result. */
function anyChange(rng: SeededRng, { memberships, sharing, store }: Opened, room: Room, model: ModelRoom) {
	const id = rng.pick([...accounts, "guest-1", "guest-2"]);
	const comer = { id, isGuest: id.startsWith("guest") };
	const account = rng.pick(accounts);
	const sensor = rng.pick(SENSORS);
	const role = rng.pick(["owner", "admin", "member", "viewer"] as const);
	return rng.pick<() => [Promise<unknown>, string | undefined]>([
		() => [memberships.join(room, comer, "viewer"), model.join(id, "viewer")],
		() => [memberships.join(room, comer), model.join(id, "member")],
		() => [memberships.setRole(room, comer, role), model.setRole(id, role)],
		() => [memberships.setRole(room, comer, role), model.setRole(id, role)],
		() => [memberships.leave(room, id), model.leave(id)],
		() => [sharing.addUnowned(room, sensor), model.change(() => model.sensors.add(sensor))],
		() => [sharing.remove(room, sensor), model.change(() => model.sensors.delete(sensor))],
		() => [store.renewCode(room), model.change(() => {})],
		() => [store.change(room, { name: sensor }), model.rename(sensor)],
		() => [
			store.remove(room),
			model.change(() => {
				model.isDeleted = true;
			}),
		],
		() => [store.restore(room.id, account), model.restore(account)],
		() => [store.restore(room.id, model.owner), model.restore(model.owner)],
	])();
}

const refusal = (attempt: Promise<unknown>) =>
	attempt.then(
		() => undefined,
		(error: SensoctoError) => (error instanceof SensoctoError ? error.code : error),
	);

describe("RoomStore", () => {
	it(`matches a reference model after every change, in ${SEQUENCES} sequences`, () =>
		withSeed(async (rng) => {
			const [opened, other] = [await open(), await open()];
			const { rows, shared, store } = opened;
			for (let sequence = 0; sequence < SEQUENCES; sequence++) {
				const owner = rng.pick(accounts);
				const { id } = await store.make(owner, DETAILS);
				const model = new ModelRoom(owner);
				let room = store.get(id);
				for (let n = 0; n < CHANGES; n++) {
					const [change, expected] = anyChange(rng, opened, room, model);
					expect(await refusal(change)).toBe(expected);
					const [inDatabase] = await rows.read(id);
					expect(store.find(id) === undefined).toBe(model.isDeleted);
					expect(inDatabase === undefined).toBe(model.isDeleted);
					if (model.isDeleted) continue;
					room = store.get(id);
					expect(stored(room)).toEqual(stored(inDatabase!));
					expect(new Map([...room.members].sort())).toEqual(new Map([...model.members].sort()));
					expect([room.ownerId, room.details.name]).toEqual([model.owner, model.name]);
					expect([...room.sensors.keys()].sort()).toEqual([...model.sensors].sort());
					expect(store.byCode(room.joinCode)).toBe(room);
					for (const sensor of SENSORS)
						expect(shared.get(sensor)?.has(room) ?? false).toBe(model.sensors.has(sensor));
				}
			}
			// A restarted store reads the same state, and another server has caught up.
			expect(byId((await open()).store.all())).toEqual(byId(store.all()));
			await other.follow();
			expect(byId(other.store.all())).toEqual(byId(store.all()));
			const sharing = ({ shared }: Opened) =>
				SENSORS.map((sensor) => [...(shared.get(sensor) ?? [])].map(({ id }) => id).sort());
			expect(sharing(other)).toEqual(sharing(opened));
		}));

	it("delivers the events of a server that was killed between writing and notifying", async () => {
		const running = await open();
		const changes: string[] = [];
		const listen = ({ store }: Opened) =>
			store.onChange((room, { kind }) => changes.push(`${room.details.name} ${kind}`));
		listen(running);
		await running.follow();
		changes.length = 0;
		const program = path.resolve(import.meta.dirname, "../../../test/harness/dies-before-notifying.ts");
		const killed = await launchProcess(process.execPath, [program, database.dataDir, accounts[0]!]);
		expect((await killed.exited).signal).toBe("SIGKILL");
		const next = await open();
		listen(next);
		await next.follow();
		expect(changes).toContain("Untold made");
		changes.length = 0;
		await running.follow();
		await running.follow();
		expect(changes).toEqual(["Untold made"]);
	});

	it("keeps memory and database consistent under concurrent changes", () =>
		withSeed(async (rng) => {
			const opened = await open();
			const { rows, store } = opened;
			for (let sequence = 0; sequence < SEQUENCES; sequence++) {
				const owner = rng.pick(accounts);
				const room = await store.make(owner, DETAILS);
				const model = new ModelRoom(owner);
				await Promise.all(
					Array.from({ length: CHANGES }, () =>
						refusal(anyChange(rng, opened, store.find(room.id) ?? room, model)[0]),
					),
				);
				expect(byId(await rows.read(room.id))).toEqual(byId([store.find(room.id) ?? []].flat()));
			}
		}));

	it("notifies listeners after a change takes effect, and never for a rejected change", async () => {
		const { memberships, sharing, store } = await open();
		const changes: unknown[] = [];
		const end = store.onChange((room, event) => changes.push([event, room.members.size, room.sensors.size]));
		const [ann, bob] = accounts as [string, string];
		const room = await store.make(ann, DETAILS);
		await memberships.join(room, { id: bob, isGuest: false });
		await memberships.join(room, { id: bob, isGuest: false });
		await sharing.addUnowned(room, "belt");
		await refusal(memberships.leave(room, ann));
		await memberships.leave(room, bob, "kicked");
		await store.remove(room);
		end();
		await store.restore(room.id, ann);
		expect(changes).toEqual([
			[{ kind: "made" }, 1, 0],
			[{ kind: "joined", personId: bob }, 2, 0],
			[{ kind: "sensor added", sensorId: "belt" }, 2, 1],
			[{ kind: "kicked", personId: bob }, 1, 1],
			[{ kind: "closed" }, 1, 1],
		]);
	});

	it("never gives two rooms the same code, and invalidates an old code", async () => {
		const { codes, store } = await open();
		codes.push(1, 1, 2, 2, 3);
		const [first, second] = [
			await store.make(accounts[0]!, DETAILS),
			await store.make(accounts[0]!, DETAILS),
		];
		expect([first.joinCode, second.joinCode]).toEqual(["BBBBBBBB", "CCCCCCCC"]);
		expect(await store.renewCode(first)).toBe("DDDDDDDD");
		expect([store.byCode("BBBBBBBB"), store.byCode("DDDDDDDD")]).toEqual([undefined, first]);
		expect(readJoinCode(" bbbb-bbbb ")).toBe("BBBBBBBB");
		codes.push(2, 2, 2, 2, 2);
		await expect(store.renewCode(first)).rejects.toThrow("random source");
	});

	it("finds the current code of another node's room before its event arrives", async () => {
		const [{ store: near }, { store: far }] = [await open(undefined, false), await open(undefined, false)];
		const room = await near.make(accounts[0]!, DETAILS);
		const oldCode = room.joinCode;
		expect((await far.loadByCode(oldCode))?.id).toBe(room.id);
		const code = await near.renewCode(room);
		expect((await far.loadByCode(code))?.id).toBe(room.id);
		expect(await far.loadByCode(oldCode)).toBeUndefined();
		const deleted = await near.make(accounts[0]!, DETAILS);
		await near.remove(deleted);
		expect(await far.loadByCode(deleted.joinCode)).toBeUndefined();
	});

	it("stores the guests who joined or left during an outage, except one that another node has removed", async () => {
		const near = await open();
		const room = await near.store.make(accounts[0]!, DETAILS);
		const guest = (name: string) => ({ id: `guest_${name}`, isGuest: true });
		await database
			.get()
			.pool.query(
				"insert into guests (id, name, key_hashes, network_hash, seen_at) select unnest($1::text[]), 'Guest', '{}', '', now()",
				[["guest_leaves", "guest_joins", "guest_removed"]],
			);
		await near.memberships.join(room, guest("leaves"));
		const outage = vi
			.spyOn(near.rows.guests, "set")
			.mockRejectedValue(new SensoctoError("storage_unavailable"));
		await near.memberships.leave(room, "guest_leaves");
		for (const name of ["joins", "removed"]) await near.memberships.join(room, guest(name));
		outage.mockRestore();
		const removal = { role: null, blocked_code: room.joinCode };
		await near.rows.guests.set(room.id, "guest_removed", removal, { kind: "changed" });
		const storedGuests = async () => [...(await open()).store.find(room.id)!.guests];
		expect(await storedGuests()).toEqual(["guest_leaves"]);
		for (const step of near.steps) await step();
		expect(await storedGuests()).toEqual(["guest_joins"]);
		expect([...room.unstored]).toEqual(["guest_removed"]);
	});

	it("stores the visits that began or ended during an outage, unless another node has stored a pause", async () => {
		const [near, far] = [await open(undefined, false), await open(undefined, false)];
		const room = await near.store.make(accounts[0]!, DETAILS);
		for (const sensorId of ["lamp", "clock"]) await near.sharing.beginVisit(room, sensorId);
		const outage = vi
			.spyOn(near.rows.grants, "lock")
			.mockRejectedValue(new SensoctoError("storage_unavailable"));
		await near.sharing.beginVisit(room, "belt");
		for (const sensorId of ["lamp", "clock"]) await near.sharing.endVisit(room, sensorId);
		outage.mockRestore();
		await far.follow();
		await far.grants.commit([
			{ of: "sensor", roomId: room.id, sensorId: "clock", events: [{ kind: "pause" }] },
		]);
		for (const step of near.steps) await step();

		const { sensors, sharing } = (await near.rows.read(room.id))[0]!;
		expect([...room.unstored]).toEqual([]);
		expect(room.sharing).toEqual(sharing);
		expect([...sensors.keys()]).toEqual(["belt"]);
		expect(sharing.get("lamp")?.leftAt).toEqual(expect.any(Number));
		expect(sharing.get("clock")?.isPaused).toBe(true);
	});

	it("follows another node's event with one query, which restores the whole room", async () => {
		const [near, far] = [await open(undefined, false), await open(undefined, false)];
		const room = await near.store.make(accounts[0]!, DETAILS);
		await near.memberships.join(room, { id: accounts[1]!, isGuest: false }, "viewer");
		for (const sensorId of SENSORS) await near.sharing.beginVisit(room, sensorId);
		await near.sharing.endVisit(room, "lamp");
		const request = {
			room_id: room.id,
			person_id: "cy",
			name: "Cy",
			is_viewer: false,
			is_declined: false,
			expires_at: new Date(1_700_000_000_123),
		};
		const { kysely } = database.get();
		await kysely.insertInto("room_join_requests").values(request).execute();

		const queries = vi.spyOn(kysely.getExecutor(), "executeQuery");
		await far.store.follow(room.id, { kind: "changed" });
		expect(queries).toHaveBeenCalledOnce();
		queries.mockRestore();
		const { joinRequests, members, sharing } = far.store.get(room.id);
		expect([members, sharing, [...joinRequests.values()]]).toEqual([room.members, room.sharing, [request]]);
		expect(sharing.get("lamp")?.leftAt).toEqual(expect.any(Number));
	});

	it("keeps a visiting sensor that was added permanently meanwhile, and removes the others", async () => {
		const { clock, rows, sharing, store } = await open();
		const visiting = new VisitingSensors({ clock, sharing, ownership: ownedBy({}), store });
		const room = await store.make(accounts[0]!, DETAILS);
		const ends = [await visiting.begin(room, "belt"), await visiting.begin(room, "lamp")];
		await sharing.addUnowned(room, "belt");
		for (const end of ends) end();
		await clock.advance(60_000);
		await store.change(room, {}); // Wait for the changes that ending the visits has queued.
		expect([...room.sensors.keys()]).toEqual(["belt"]);
		expect([...(await rows.read(room.id))[0]!.sensors.keys()]).toEqual(["belt"]);
	});

	it("keeps the visit of a device that reconnected to a restored room, when its earlier connection expires", async () => {
		const { clock, sharing, store } = await open();
		const visiting = new VisitingSensors({ clock, sharing, ownership: ownedBy({}), store });
		const deleted = await store.make(accounts[0]!, DETAILS);
		const end = await visiting.begin(deleted, "belt");
		await store.remove(deleted);
		const room = await sharing.restoreRoom(deleted.id, accounts[0]!);
		end();
		await visiting.begin(room, "belt");
		await clock.advance(60_000);
		await store.change(room, {}); // Wait for the changes that ending the visit has queued.
		expect([...room.sensors.keys()]).toEqual(["belt"]);
	});

	it("removes the visiting sensors of people who leave, are removed or become viewers", async () => {
		const { clock, memberships, sharing, store } = await open();
		const [owner, friend] = accounts as [string, string];
		const visiting = new VisitingSensors({ clock, sharing, ownership: ownedBy({ phone: friend }), store });
		const room = await store.make(owner, DETAILS);
		const comeIn = () => memberships.join(room, { id: friend, isGuest: false });
		const settled = async () => {
			await store.change(room, {}); // Wait for the changes that the membership change has queued.
			return [...room.sensors.keys()];
		};
		await comeIn();
		await visiting.begin(room, "lamp");
		const end = await visiting.begin(room, "phone");
		await memberships.leave(room, friend);
		expect(await settled()).toEqual(["lamp"]);
		await comeIn();
		expect(await settled()).toEqual(["lamp", "phone"]);
		await memberships.setRole(room, { id: friend, isGuest: false }, "viewer");
		expect(await settled()).toEqual(["lamp"]);
		end();
		await clock.advance(60_000);
		await memberships.setRole(room, { id: friend, isGuest: false }, "member");
		expect(await settled()).toEqual(["lamp"]);
	});

	it("purges rooms that can no longer be restored", async () => {
		const { clock, rows, store } = await open();
		const [old, recent] = [await store.make(accounts[0]!, DETAILS), await store.make(accounts[0]!, DETAILS)];
		await store.remove(old);
		await clock.advance(29 * 86_400_000);
		await store.remove(recent);
		await clock.advance(2 * 86_400_000);
		await rows.purge(new Date(clock.now() - 30 * 86_400_000));
		await expect(store.restore(old.id, accounts[0]!)).rejects.toMatchObject({ code: "room_not_found" });
		expect(await store.restore(recent.id, accounts[0]!)).toMatchObject({ ownerId: accounts[0] });
	});
});
