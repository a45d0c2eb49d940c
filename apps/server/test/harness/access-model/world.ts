import type { GuidedSession, Threshold } from "@sensocto/protocol/schemas";
import { expect } from "vitest";
import { Caller, push } from "../access-fixture.ts";
import type { Deployment } from "../deployments.ts";
import type { RawSocket } from "../raw-socket.ts";
import { Markers } from "./markers.ts";
import { AccessModel, LOCAL } from "./model.ts";
import { type Route, routesOf } from "./routes.ts";

/** The people, and the sensors that they own at the start. "host" owns both rooms. */
export const NAMES = ["host", "ann", "bob", "gil"];
export const GUEST = "gil";
export const USERS = NAMES.filter((name) => name !== GUEST);
/** Everyone who has subscriptions and is checked. */
export const READERS = [...NAMES, LOCAL];

/** Options of `expect.poll`. Only a failing test reaches the timeout. */
export const WITHIN = { timeout: 20_000, interval: 25 };

/** The signal that gets a sample after each operation. */
export const SIGNAL = "count";

/** The signal that gets a sample before each operation, so that its latest value predates the operation. */
export const STALE_SIGNAL = "earlier";

/** The signal that raises an alarm after each operation. */
export const ALARM_SIGNAL = "level";

/** Opens a socket that does not reach the server's idle timeout. */
export async function lastingSocket(caller: Caller): Promise<RawSocket> {
	const socket = await caller.socket();
	const timer = setInterval(() => socket.ws.ping(), 20_000).unref();
	void socket.closed.then(() => clearInterval(timer));
	return socket;
}

/** A running server, the model of its state, and the real IDs of what the model describes. */
export class World {
	readonly model = new AccessModel(NAMES);
	readonly markers = new Markers(this.model);
	readonly rig: Deployment;
	readonly operator: Caller;
	/** A server admin who is not part of the model. */
	readonly admin: Caller;
	readonly routes: readonly Route[];
	readonly rooms: { id: string; code: string; path: string }[] = [];
	/** Sessions of the first room, with the sensors that took part. */
	readonly sessions: { id: GuidedSession["id"]; step: number; starter: string; sensors: string[] }[] = [];
	/** The practice that the server has run. */
	readonly practices: { id: GuidedSession["id"]; person: string; roomId: string; step: number }[] = [];
	/** Whether the run takes only brief steps. It then links no new device for the guest, and ends before a deleted sensor is purged. */
	isBrief = false;
	/** The paired phones, each with the sign-in that has paired it. */
	phones: { key: string; person: string; index: number; caller: Caller; isValid: boolean }[] = [];
	/** Pairs of a user and a sensor on which that user has set a threshold. */
	readonly thresholds: [user: string, sensor: string][] = [];
	/** The time before the operation of each step. */
	readonly stepTimes = [Date.now()];
	readonly #callers = new Map<string, Caller>();
	readonly #ids = new Map(NAMES.map((sensor) => [sensor, this.markers.word({ kind: "ID", sensor })]));
	/** Each person's names, oldest first. */
	readonly #names = new Map<string, string[]>();
	/** The last step in which a person got a new name. */
	#renamedAt = 0;
	#devices: RawSocket[] = [];

	private constructor(rig: Deployment, operator: Caller, admin: Caller, routes: readonly Route[]) {
		this.rig = rig;
		this.operator = operator;
		this.admin = admin;
		this.routes = routes;
	}

	static async create(rig: Deployment): Promise<World> {
		const [operator, admin] = [await Caller.operator(rig.server), await Caller.user(rig.server, "admin")];
		await operator.ok("PATCH", `/api/admin/resources/users/${admin.id}`, { role: "admin" });
		const world = new World(rig, operator, admin, await routesOf(operator));
		for (const name of NAMES)
			world.signIn(name, await Caller[name === GUEST ? "guest" : "user"](rig.server, world.newName(name)));
		world.signIn(LOCAL, await Caller.local(rig.server));
		await world.as(GUEST).ok("POST", "/api/me/remember");
		for (const caller of [world.operator, ...USERS.map((name) => world.as(name))])
			await caller.ok("POST", "/api/message-mappings", {
				topic: "/api/sensors/unread/data",
				path: "$",
				sensor_id: `mapped-${caller.id}`,
				attribute_id: "value",
			});
		for (const _ of world.model.rooms) world.rooms.push(await world.as("host").room());
		await world.feed();
		await world.rename();
		// Only an upgrade adds entries, and their sensor IDs are markers.
		await rig.query(
			"insert into upgrade_report (kind, sensor_id) select 'single_topic', external_id from sensors",
		);
		return world;
	}

	signIn(name: string, caller: Caller): void {
		caller.isRemote = name !== LOCAL;
		this.#callers.set(name, caller);
	}

	/** Gives a person a new name in the model, and returns it. */
	newName(person: string): string {
		const text = this.markers.word({ kind: "person", name: this.model.rename(person) });
		this.#names.set(person, [...(this.#names.get(person) ?? []), text]);
		this.#renamedAt = this.model.step;
		return text;
	}

	/** Returns the name under which others see a person. */
	nameOf(person: string): string {
		return person === LOCAL ? "Host" : this.#names.get(person)!.at(-1)!;
	}

	/** Returns the name that a person's devices report. They never learn of a new name. */
	deviceNameOf(person: string): string {
		return `${this.#names.get(person)?.[0]}’s phone`;
	}

	as(name: string): Caller {
		return this.#callers.get(name)!;
	}

	ownerOf(sensor: string): Caller {
		return this.as(this.model.sensors.get(sensor)!.owner);
	}

	idOf(sensor: string): string {
		return this.#ids.get(sensor)!;
	}

	/** Returns the sensors of the model that have these IDs, sorted. */
	sensorsOf(ids: readonly string[]): string[] {
		return NAMES.filter((sensor) => ids.includes(this.idOf(sensor))).sort();
	}

	/** The sensors that get samples, because their owner is not banned. */
	get fed(): string[] {
		return NAMES.filter((sensor) => this.model.isActive(this.model.sensors.get(sensor)!.owner));
	}

	/** In a cluster, gives each caller a random node. */
	pickNodes(): void {
		for (const caller of [this.operator, this.admin, ...this.#callers.values()])
			caller.server = this.rig.server;
	}

	/** Reconnects every visiting device. This happens at each step, because a reconnect must never undo a stop. */
	async reconnectDevices(): Promise<void> {
		const earlier = this.#devices;
		this.#devices = [];
		for (const [index, { devices }] of this.model.rooms.entries())
			for (const sensor of devices) {
				const socket = await lastingSocket(this.ownerOf(sensor));
				const params = { room_id: this.rooms[index]!.id, ...this.#deviceOf(sensor) };
				// A cluster rejects a device for some seconds after it has changed its node twice.
				const join = () => push(socket, `sensor:${this.idOf(sensor)}`, "phx_join", params);
				await expect.poll(join, { ...WITHIN, interval: 500 }).toHaveProperty("ok");
				this.#devices.push(socket);
			}
		await Promise.all(earlier.map((socket) => socket.close()));
	}

	async disconnectDevices(): Promise<void> {
		await Promise.all(this.#devices.splice(0).map((socket) => socket.close()));
	}

	/** Gives every sensor a new sample of {@link SIGNAL}. */
	feed(): Promise<void> {
		return this.#send((sensor) => ({
			[SIGNAL]: this.markers.sample(sensor, SIGNAL),
			[ALARM_SIGNAL]: 0,
			respiration: 1,
		}));
	}

	/** Brings back the sensors that have gone offline, which a sensor does 3 minutes after its last request. */
	feedRespiration(): Promise<void> {
		return this.#send(() => ({ respiration: 1 }));
	}

	feedStaleSignal(): Promise<void> {
		return this.#send((sensor) => ({ [STALE_SIGNAL]: this.markers.sample(sensor, STALE_SIGNAL) }));
	}

	/**
	 * Gives every sensor a new name, which a connection cannot know from an earlier step. For two steps from a change
	 * of a person's name, the sensors show their devices' names instead.
	 */
	async rename(): Promise<void> {
		const showsDevice = this.model.step - this.#renamedAt < 2;
		for (const sensor of this.fed)
			await this.ownerOf(sensor).ok("PATCH", `/api/sensors/${this.idOf(sensor)}`, {
				sensor_name: showsDevice ? null : this.markers.word({ kind: "name", sensor }),
			});
	}

	/** Lets each user set a threshold on each visible sensor, and then exceeds all thresholds. */
	async raiseAlarms(): Promise<void> {
		for (const name of USERS.filter((each) => this.model.isActive(each))) {
			const visible = this.fed.filter((sensor) => this.model.sees(name, sensor));
			for (const sensor of visible) {
				if (this.thresholds.some((pair) => pair[0] === name && pair[1] === sensor)) continue;
				const threshold = { attribute_id: ALARM_SIGNAL, above: 1, mail: true, offline: false, pause_s: 1 };
				const secret = () => this.markers.word({ kind: "secret", owner: name });
				const secrets = {
					webhook_body: JSON.stringify({ token: secret() }),
					webhook_headers: { name: secret() },
				};
				await this.as(name).ok("POST", "/api/me/thresholds", {
					...threshold,
					...secrets,
					sensor_id: this.idOf(sensor),
				});
				this.thresholds.push([name, sensor]);
			}
			// A threshold whose owner has just regained access starts at the latest value, so its old alarm must end first.
			const ongoing = async () =>
				((await this.as(name).ok("GET", "/api/me/thresholds")).thresholds as Threshold[]).filter(
					({ alarm, sensor_id }) =>
						alarm?.ended_at === null && visible.includes(this.sensorsOf([sensor_id])[0]!),
				);
			await expect.poll(ongoing, WITHIN).toEqual([]);
		}
		await this.#send((sensor) => {
			const alarmed = USERS.filter((name) => this.model.sees(name, sensor));
			return { [ALARM_SIGNAL]: this.markers.sample(sensor, ALARM_SIGNAL, alarmed) };
		});
	}

	/** Waits until all samples are stored, as an export does. */
	async flush(): Promise<void> {
		await this.operator.ok(
			"GET",
			`/api/export?sensors=${[...this.#ids.values()]}&from=${Date.now() - 1_000}`,
		);
	}

	async #send(values: (sensor: string) => object): Promise<void> {
		await Promise.all(
			this.fed.map((sensor) =>
				this.ownerOf(sensor).feed(
					this.idOf(sensor),
					values(sensor),
					`?${new URLSearchParams(this.#deviceOf(sensor))}`,
				),
			),
		);
	}

	/** Returns what a sensor's device reports. */
	#deviceOf(sensor: string): Record<string, string> {
		const { owner } = this.model.sensors.get(sensor)!;
		const name = this.deviceNameOf(owner);
		// A connector's ID defaults to that of its sensor, which is a marker.
		return { connector_id: `device-${sensor}-of-${owner}`, connector_name: name, sensor_name: name };
	}
}
