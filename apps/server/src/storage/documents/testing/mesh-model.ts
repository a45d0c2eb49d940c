import { randomBytes } from "node:crypto";
import { setImmediate as nextTurn } from "node:timers/promises";
import { readPeerList } from "@sensocto/peer";
import type { SeededRng } from "@sensocto/testkit";
import { expect } from "vitest";
import type { Rows, SimulatedRoom, SimulatedServer } from "./simulated-room.ts";

const ACTIONS = [
	...["note", "note", "note", "note", "item", "remove", "kill", "partition", "cut"],
	...["compact", "erase", "erase", "back up", "restore", "move", "share"],
] as const;

/**
 * Makes the history large enough for the home server to start an epoch at its next heartbeat. A deleted annotation would
 * also discard the earlier epochs, so it uses an item.
 */
export async function inflate(home: SimulatedServer, id: string): Promise<void> {
	await home.addItem(id, randomBytes(70_000).toString("base64"));
	await home.call({ kind: "change list", change: { list: "media", put: [], remove: [id], by: null } });
}

/** Disturbs a simulated room at random, and tracks which annotations and items must exist after it has healed. */
export class MeshModel {
	/** Ids of the annotations and items that must exist. */
	readonly kept = new Set<string>();
	/** Ids of the annotations that must not exist. */
	readonly removed = new Set<string>();
	readonly #room: SimulatedRoom;
	readonly #rng: SeededRng;
	/** Ids of the annotations and items that were added on the home server. */
	readonly #addedAtHome = new Set<string>();
	/** Ids of the annotations whose deletion may be known only to the home server. */
	readonly #removedOnlyAtHome = new Set<string>();
	/** Ids of the annotations that a restore has lost. Several servers may add them again. */
	readonly #lost = new Set<string>();
	/** Ids of those that the home server has deleted afterwards. Only it rejects the versions that arrive later. */
	readonly #guardedAtHome = new Set<string>();
	#backup: Rows;
	#moves = 0;

	constructor(room: SimulatedRoom, rng: SeededRng) {
		this.#room = room;
		this.#rng = rng;
		room.home.setRoom({ members: { [room.home.personId]: { role: "owner", joined_at: 0 } } });
		this.#backup = structuredClone(room.home.rows);
	}

	/** Runs one action, and lets some time pass. @param id A new id. */
	async step(id: string): Promise<void> {
		const rng = this.#rng;
		const server = rng.pick(this.#room.servers);
		const action = rng.pick(ACTIONS);
		if (server === this.#room.home) this.#addedAtHome.add(id);
		if (server.isRunning) await this.#act(action, server, id);
		else await server.start();
		await this.#room.clock.advance(rng.pick([0, 0, 100, 1_000, 4_000, 12_000]));
		if (this.#hasCurrentWriter) this.#removedOnlyAtHome.clear();
	}

	/** Whether another server with write access has the home server's document. */
	get #hasCurrentWriter(): boolean {
		const { home, servers } = this.#room;
		const writers = servers.filter(({ isRunning, rows }) => isRunning && rows.ticket?.rights === "write");
		return writers.some(({ version }) => version === home.version);
	}

	async #act(action: (typeof ACTIONS)[number], server: SimulatedServer, id: string): Promise<void> {
		const [room, rng] = [this.#room, this.#rng];
		const { home, servers } = room;
		switch (action) {
			case "note":
			case "kill":
				return this.#note(server, id, action === "kill");
			case "item":
				return this.#addItem(server, id);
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

	async #addItem(server: SimulatedServer, id: string): Promise<void> {
		if (server.rows.ticket?.rights === "read") return;
		await server.addItem(id);
		this.kept.add(id);
	}

	async #remove(server: SimulatedServer): Promise<void> {
		if (server.rows.ticket?.rights === "read") return;
		const [id] = (await server.notes()).filter((each) => this.kept.has(each));
		if (id === undefined) return;
		await server.remove(id);
		this.kept.delete(id);
		this.removed.add(id);
		if (server !== this.#room.home) return;
		this.#removedOnlyAtHome.add(id);
		if (this.#lost.has(id)) this.#guardedAtHome.add(id);
	}

	/** A restore may undo the home server's own additions, and the deletions that it has not passed on. */
	async #restore(): Promise<void> {
		const { home } = this.#room;
		if (!home.isRunning || !this.#staysReachable(home, home.address, this.#backup)) return;
		await home.kill();
		home.rows = structuredClone(this.#backup);
		await home.start();
		const restored = await home.entries();
		for (const id of this.kept) if (!restored.includes(id)) this.#lost.add(id);
		for (const id of this.#addedAtHome) if (!restored.includes(id)) this.kept.delete(id);
		for (const id of [...this.#removedOnlyAtHome, ...this.#guardedAtHome])
			if (!this.#backup.removed.has(id)) this.removed.delete(id);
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
