import { setTimeout as sleep } from "node:timers/promises";
import type { RoomRole } from "@sensocto/protocol";
import { chosenSeed, type SeededRng, waitUntil, withSeed } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type Answer, type BrowserSession, register } from "../harness/browser-session.ts";
import { CrashRig } from "../harness/crash-rig.ts";

const CYCLES = Number(process.env.KILL_CYCLES ?? 4);
/** Determines the crash times and the changes. It is part of the title, so that it is always reported. */
const SEED = chosenSeed();
const ROOMS = 4;
const CYCLE_TIMEOUT_MS = 60_000;
const SENSORS = ["belt", "lamp", "clock"];

/** The state of a room that changes affect. */
interface RoomState {
	readonly owner: string;
	readonly name: string;
	readonly isDeleted: boolean;
	readonly members: Readonly<Record<string, RoomRole>>;
	readonly sensors: readonly string[];
}

/** A requested change: the request and the resulting state. */
interface Change {
	readonly ask: () => Promise<Answer>;
	readonly result: RoomState;
}

/** A room whose members change it continuously, one change at a time, and track acknowledgements. */
class BusyRoom {
	readonly id: string;
	readonly #people: ReadonlyMap<string, BrowserSession>;
	/** The last acknowledged state. */
	#state: RoomState;
	/** The change that was in flight at the crash. It may or may not have been applied. */
	#open: RoomState | undefined;
	#code: string;
	readonly #problems: string[] = [];
	acknowledged = 0;

	constructor(
		room: { id: string; join_code: string },
		owner: string,
		people: ReadonlyMap<string, BrowserSession>,
	) {
		this.id = room.id;
		this.#code = room.join_code;
		this.#people = people;
		this.#state = { owner, name: "Choir", isDeleted: false, members: { [owner]: "owner" }, sensors: [] };
	}

	/** Changes the room until a request gets no response. */
	async change(rng: SeededRng): Promise<void> {
		for (;;) {
			const { ask, result } = this.#anyChange(rng);
			this.#open = result;
			const answer = await ask().catch(() => undefined);
			if (answer === undefined || answer.status >= 500) return;
			if (answer.status >= 300) return void this.#problems.push(JSON.stringify(answer.body));
			this.#code = answer.body.join_code ?? this.#code;
			this.#state = result;
			this.#open = undefined;
			this.acknowledged++;
		}
	}

	/** Compares the room with the acknowledged state, and resolves the change that was in flight. */
	async verify(): Promise<void> {
		expect(this.#problems).toEqual([]);
		const found = await this.#read();
		const possible = [this.#state, ...(this.#open === undefined ? [] : [this.#open])];
		expect(possible).toContainEqual(found);
		this.#state = found;
		this.#open = undefined;
	}

	async #read(): Promise<RoomState> {
		for (const [owner, session] of this.#people) {
			const { body, status } = await session.get(`/api/rooms/${this.id}`);
			if (status !== 200 || body.room.my_role !== "owner") continue;
			expect(body.room.owner_id).toBe(owner);
			const { members } = (await session.get(`/api/rooms/${this.id}/members`)).body;
			this.#code = body.room.join_code;
			return {
				owner,
				name: body.room.name,
				isDeleted: false,
				members: Object.fromEntries(
					members.map(({ id, role }: { id: string; role: RoomRole }) => [id, role]),
				),
				sensors: body.room.sensors.map(({ sensor_id }: { sensor_id: string }) => sensor_id).sort(),
			};
		}
		return { ...this.#state, isDeleted: true };
	}

	#anyChange(rng: SeededRng): Change {
		const { members, owner, sensors } = this.#state;
		const session = this.#people.get(owner)!;
		const route = `/api/rooms/${this.id}`;
		const changed = (more: Partial<RoomState>): RoomState => ({ ...this.#state, ...more });
		if (this.#state.isDeleted)
			return { ask: () => session.post(`${route}/restore`), result: changed({ isDeleted: false }) };
		const other = rng.pick([...this.#people.keys()].filter((id) => id !== owner));
		const sensor = rng.pick(SENSORS);
		const name = `Choir ${rng.int(0, 999)}`;
		const { [other]: _, ...without } = members;
		const changes: Change[] = [
			{ ask: () => session.send("PATCH", route, { name }), result: changed({ name }) },
			{ ask: () => session.post(`${route}/code`), result: changed({}) },
			{ ask: () => session.send("DELETE", route), result: changed({ isDeleted: true }) },
			sensors.includes(sensor)
				? {
						ask: () => session.send("DELETE", `${route}/sensors/${sensor}`),
						result: changed({ sensors: sensors.filter((id) => id !== sensor) }),
					}
				: {
						ask: () => session.post(`${route}/sensors/${sensor}`),
						result: changed({ sensors: [...sensors, sensor].sort() }),
					},
		];
		if (other in members) {
			const role = rng.pick(["admin", "member", "viewer"] as const);
			const withRoles = (change: Record<string, RoomRole>) => ({ members: { ...members, ...change } });
			const give = (to: RoomRole) => () => session.send("PUT", `${route}/members/${other}`, { role: to });
			changes.push(
				{ ask: give(role), result: changed(withRoles({ [other]: role })) },
				{
					ask: give("owner"),
					result: changed({ owner: other, ...withRoles({ [owner]: "admin", [other]: "owner" }) }),
				},
			);
			// A viewer who leaves rejoins as a viewer, which this model does not track.
			if (members[other] !== "viewer")
				changes.push({
					ask: () => this.#people.get(other)!.post(`${route}/leave`),
					result: changed({ members: without }),
				});
		} else
			changes.push({
				ask: () => this.#people.get(other)!.post("/api/rooms/join", { code: this.#code }),
				result: changed({ members: { ...members, [other]: "member" } }),
			});
		return rng.pick(changes);
	}
}

describe(`${CYCLES} crashes while rooms are changed (TEST_SEED=${SEED})`, () => {
	let rig: CrashRig;
	beforeAll(async () => {
		rig = await CrashRig.create({
			SENSOR_UNOWNED_VISIBILITY: "public",
			TRUSTED_PROXIES: "127.0.0.1",
			RATE_LIMIT: "0",
		});
		await rig.start();
	});
	afterAll(() => rig?.dispose());

	it(
		"lose no acknowledged room change and leave no partial one",
		{ timeout: (CYCLES + 1) * CYCLE_TIMEOUT_MS },
		() =>
			withSeed(async (rng) => {
				const people = new Map<string, BrowserSession>();
				for (const name of ["ann", "bob", "cem"]) {
					const session = await register(rig.server, `${name}@example.org`, undefined, name);
					people.set((await session.get("/api/me")).body.user.id, session);
				}
				for (const sensor of SENSORS)
					await rig.server.request(`/api/sensors/${sensor}/data`, {
						method: "POST",
						body: '{"heartrate": 60}',
					});
				const stored = async () => (await rig.query("select id from sensors")).length >= SENSORS.length;
				await waitUntil(stored, { what: "the sensors in the database" });
				const owner = [...people.keys()][0]!;
				const make = () => people.get(owner)!.post("/api/rooms", { name: "Choir" });
				const rooms: BusyRoom[] = [];
				for (let n = 0; n < ROOMS; n++) rooms.push(new BusyRoom((await make()).body.room, owner, people));

				const acknowledged = () => rooms.reduce((sum, room) => sum + room.acknowledged, 0);
				for (let cycle = 0; cycle < CYCLES; cycle++) {
					const changing = Promise.all(rooms.map((room) => room.change(rng)));
					const making = make().catch(() => undefined);
					const enough = acknowledged() + rng.int(1, 40);
					await waitUntil(() => acknowledged() >= enough, {
						intervalMs: 1,
						what: "changes before the crash",
					});
					await sleep(rng.int(0, 20)); // Sets the time of the crash; it does not wait for a condition.
					await rig.killServer();
					await changing;
					const made = await making;
					await rig.start();
					await rig.healthy();
					for (const room of rooms) await room.verify();
					if (made?.status === 201) await new BusyRoom(made.body.room, owner, people).verify();
					const halfDone = await rig.query(`
						select r.id from rooms r left join room_memberships m on m.room_id = r.id and m.role = 'owner'
						group by r.id having array_agg(m.user_id) is distinct from array[r.owner_id]`);
					expect(halfDone).toEqual([]);
				}
			}, SEED),
	);
});
