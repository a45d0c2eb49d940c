import { randomBytes } from "node:crypto";
import { setImmediate as nextTurn } from "node:timers/promises";
import type { SeededRng } from "@sensocto/testkit";
import { expect } from "vitest";
import { readPeerList } from "../peers/peer-list.ts";
import type { Rows, SimulatedRoom, SimulatedServer } from "./simulated-room.ts";

const ACTIONS = [
	...["note", "note", "note", "note", "remove", "kill", "partition", "cut"],
	...["compact", "erase", "erase", "back up", "restore", "move", "share"],
] as const;

/** Makes the history large enough for the home server to start an epoch at its next heartbeat. */
export async function inflate(home: SimulatedServer, id: string): Promise<void> {
	await home.note(id, randomBytes(70_000).toString("base64"));
	await home.remove(id);
}

/** Disturbs a simulated room at random, and tracks which annotations must exist after it has healed. */
export class MeshModel {
	/** Ids of the annotations that must exist. */
	readonly kept = new Set<string>();
	/** Ids of the annotations that must not exist. */
	readonly removed = new Set<string>();
	readonly #room: SimulatedRoom;
	readonly #rng: SeededRng;
	#backup: Rows;
	#moves = 0;

	constructor(room: SimulatedRoom, rng: SeededRng) {
		this.#room = room;
		this.#rng = rng;
		room.home.setRoom({});
		this.#backup = structuredClone(room.home.rows);
	}

	/** Runs one action, and lets some time pass. @param id A new id. */
	async step(id: string): Promise<void> {
		const rng = this.#rng;
		const server = rng.pick(this.#room.servers);
		const action = rng.pick(ACTIONS);
		if (server.isRunning) await this.#act(action, server, id);
		else await server.start();
		await this.#room.clock.advance(rng.pick([0, 0, 100, 1_000, 4_000, 12_000]));
	}

	async #act(action: (typeof ACTIONS)[number], server: SimulatedServer, id: string): Promise<void> {
		const [room, rng] = [this.#room, this.#rng];
		const { home, servers } = room;
		switch (action) {
			case "note":
			case "kill":
				return this.#note(server, id, action === "kill");
			case "remove":
				return this.#remove(server);
			case "partition":
				return room.partition(...Map.groupBy(servers, () => rng.int(0, 2)).values());
			case "cut": {
				const pairs = servers.flatMap((a, index) => servers.slice(0, index).map((b) => [a, b]));
				return room.partition(...pairs.filter(() => rng.chance(0.4)));
			}
			case "compact":
				if (home.isRunning) await inflate(home, id);
				return;
			case "erase":
				if (!home.isRunning) return;
				await this.#remove(home);
				await home.call({ kind: "forget history" });
				return;
			case "back up":
				this.#backup = structuredClone(home.rows);
				return;
			case "restore":
				return this.#restore();
			case "move":
				return this.#move(server);
			case "share":
				return home.setRoom({ sensor_ids: [id] });
		}
	}

	async #note(server: SimulatedServer, id: string, isKilled: boolean): Promise<void> {
		if (server.rows.ticket?.rights === "read") {
			if (isKilled) await server.kill();
			else await expect(server.note(id)).rejects.toMatchObject({ code: "looking_only" });
			return;
		}
		// A kill races with the write.
		const noted = server.note(id).catch(() => false);
		if (isKilled) {
			for (let turn = this.#rng.int(0, 2); turn > 0; turn--) await nextTurn();
			await server.kill();
		}
		if (await noted) this.kept.add(id);
	}

	async #remove(server: SimulatedServer): Promise<void> {
		if (server.rows.ticket?.rights === "read") return;
		const [id] = (await server.notes()).filter((each) => this.kept.has(each));
		if (id === undefined) return;
		await server.remove(id);
		this.kept.delete(id);
		this.removed.add(id);
	}

	/** A restore may undo everything that the home server has stored since the backup, but nothing else. */
	async #restore(): Promise<void> {
		const { home } = this.#room;
		if (!home.isRunning || !this.#staysReachable(home, home.address, this.#backup)) return;
		const before = Object.keys(home.doc!.state.annotations);
		await home.kill();
		const removedBefore = home.rows.removed;
		home.rows = structuredClone(this.#backup);
		await home.start();
		const restored = await home.notes();
		for (const id of before) if (!restored.includes(id)) this.kept.delete(id);
		for (const id of removedBefore) if (!this.#backup.removed.has(id)) this.removed.delete(id);
	}

	async #move(server: SimulatedServer): Promise<void> {
		const address = `127.0.0.2:${++this.#moves}`;
		if (!this.#staysReachable(server, address, this.#room.home.rows)) return;
		await server.kill();
		server.address = address;
		await server.start();
	}

	/** Whether each peer would know the address of the home server, or the other way round. Nothing else can find it. */
	#staysReachable(moved: SimulatedServer, address: string, homeRows: Rows): boolean {
		const [home, ...peers] = this.#room.servers;
		const addressOf = (server: SimulatedServer): string => (server === moved ? address : server.address);
		return peers.every((peer) => {
			const listed = homeRows.roster?.peers.find(({ node_id }) => node_id === peer.identity.id);
			const announced = readPeerList(peer.rows.peerList ?? "")?.home_addrs ?? [];
			const known = [...peer.rows.ticket!.bootstrap_peers[0]!.addrs, ...announced];
			return listed?.addrs.includes(addressOf(peer)) || known.includes(addressOf(home!));
		});
	}
}
