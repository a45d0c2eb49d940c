import type { SensoctoSocket } from "@sensocto/client";
import { loadAutomerge } from "@sensocto/room-doc";
import { connect } from "../../apps/server/test/harness/cluster-clients.ts";
import { DurableWriter } from "../../apps/server/test/harness/durable-writer.ts";
import { api, call, importFile, type Nodes, useRoom, view } from "./activities.ts";

const DEVICES = 6;
const GUESTS = 8;
const BATCH_EVERY_MS = 500;
const VIEWER_EVERY_MS = 2_000;
const CALL_EVERY_MS = 5_000;
const IMPORT_EVERY_MS = 15_000;
/** Maximum number of concurrent activities of one kind. It keeps the load within the limit of rooms per person. */
const MAX_RUNNING = 60;
/** Age at which a room can only be the remainder of a failed activity, in ms. */
const ABANDONED_MS = 120_000;

/** How often an activity has succeeded and failed. One that cannot start because too many are running has failed. */
interface Tally {
	done: number;
	failed: number;
}

/** Devices, viewers, rooms, calls and imports at constant rates, alternating between two nodes. */
export class MixedLoad {
	readonly writers: DurableWriter[];
	readonly tallies: Record<string, Tally> = {};
	readonly #nodes: Nodes;
	readonly #log: (event: object) => void;
	readonly #sockets: SensoctoSocket[];
	readonly #timers: NodeJS.Timeout[] = [];
	readonly #stoppers: (() => Promise<unknown>)[] = [];

	/** @param log receives every failure */
	constructor(nodes: Nodes, log: (event: object) => void) {
		this.#nodes = nodes;
		this.#log = log;
		this.#sockets = Array.from({ length: DEVICES }, (_, n) => connect(nodes[n % 2]!));
		this.writers = this.#sockets.map((socket, n) => new DurableWriter(socket, `device-${n}`, Date.now()));
	}

	async start(roomsPerSecond: number): Promise<void> {
		const { writers } = this;
		await loadAutomerge();
		await Promise.all(writers.map((writer) => writer.open()));
		// The same guests return, because the server keeps each guest for hours by design.
		const guests: string[] = [];
		while (guests.length < GUESTS)
			guests.push((await api("POST", `${this.#nodes[0]}/api/auth/guest`, {})).token);
		for (const writer of writers) this.#timers.push(setInterval(() => writer.write(), BATCH_EVERY_MS));
		this.#repeat("rooms", 1_000 / roomsPerSecond, (nodes, n) =>
			useRoom(nodes, guests[n % GUESTS]!, writers[Math.floor(n / 2) % DEVICES]!.sensorId),
		);
		this.#repeat("calls", CALL_EVERY_MS, (nodes, n) => call(nodes, guests[n % GUESTS]!));
		this.#repeat("viewers", VIEWER_EVERY_MS, (nodes) => view(nodes, writers));
		this.#repeat("imports", IMPORT_EVERY_MS, importFile);
		this.#repeat("room lists", ABANDONED_MS / 4, ([near]) => this.#deleteRooms(near, ABANDONED_MS));
	}

	/** Lets the running activities end, waits for all acknowledgements, and removes the remaining rooms. */
	async stop(): Promise<void> {
		// Viewers wait for new samples, so the devices stop last.
		await Promise.all(this.#stoppers.map((stop) => stop()));
		for (const timer of this.#timers) clearInterval(timer);
		await Promise.all(this.writers.map((writer) => writer.drain()));
		await Promise.all(this.writers.map((writer) => writer.leave()));
		await Promise.all(this.#sockets.map((socket) => socket.close()));
		await this.#deleteRooms(this.#nodes[0], 0);
	}

	async #deleteRooms(url: string, minAgeMs: number): Promise<void> {
		for (const { created_at, id } of (await api("GET", `${url}/api/rooms`)).rooms) {
			if (Date.now() - Date.parse(created_at) < minAgeMs) continue;
			await api("DELETE", `${url}/api/rooms/${id}`).catch(async (error: unknown) => {
				// A request that has timed out can still delete the room.
				const { rooms } = await api("GET", `${url}/api/rooms`);
				if (rooms.some((room: { id: string }) => room.id === id)) throw error;
			});
		}
	}

	#repeat(name: string, everyMs: number, activity: (nodes: Nodes, serial: number) => Promise<void>): void {
		const tally = { done: 0, failed: 0 };
		this.tallies[name] = tally;
		const running = new Set<Promise<unknown>>();
		const fail = ({ message }: Error): void => {
			tally.failed++;
			this.#log({ failed: name, message: message.slice(0, 300) });
		};
		const [first, second] = this.#nodes;
		let serial = 0;
		const timer = setInterval(() => {
			if (running.size >= MAX_RUNNING) return fail(new Error("too many are running"));
			serial++;
			const run = activity(serial % 2 === 0 ? [first, second] : [second, first], serial)
				.then(() => tally.done++, fail)
				.finally(() => running.delete(run));
			running.add(run);
		}, everyMs);
		this.#stoppers.push(() => {
			clearInterval(timer);
			return Promise.all(running);
		});
	}
}
