import { chmodSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { BenchContext, Result } from "./benchmark.ts";
import { makeRooms, roomId } from "./load/make-rooms.ts";
import { RawWebSocket } from "./load/raw-web-socket.ts";
import { startNats } from "./peers/peer.ts";
import { SensoctoServer } from "./sensocto-server.ts";
import { interleave, median, significant } from "./statistics.ts";

export const name = "room-takeover";
export const description =
	"One node owns 1 000 rooms, and each has a client on a second node that rejoins as soon as its channel ends. Measures the time from the signal to the first node until every client has the room's state again";

const ROOMS = 1_000;
const RETRY_MS = 100;
/** Joins in progress during the setup. */
const BATCH = 100;

/** A client in a room. `entered` resolves each time the room has sent its state. */
class Client {
	entered = Promise.withResolvers<void>();
	readonly socket: RawWebSocket;

	constructor(port: number, room: number) {
		let joins = 0;
		const join = (): void =>
			this.socket.send(
				JSON.stringify([String(++joins), "join", `room:${roomId(room)}`, "phx_join", { live: true }]),
			);
		this.socket = new RawWebSocket({
			port,
			path: "/socket/websocket?vsn=2.0.0",
			onOpen: join,
			onText: (text) => {
				const [, , , event, payload] = JSON.parse(text) as [
					unknown,
					unknown,
					unknown,
					string,
					{ status?: string },
				];
				if (event === "media") this.entered.resolve();
				else if (event === "phx_error" || event === "phx_close") join();
				else if (payload.status === "error") setTimeout(join, RETRY_MS);
			},
			onEnd: () => {},
		});
	}
}

async function enterAll(port: number): Promise<Client[]> {
	const clients: Client[] = [];
	while (clients.length < ROOMS) {
		const batch = Array.from({ length: BATCH }, (_, index) => new Client(port, clients.length + index));
		await Promise.all(batch.map(({ entered }) => entered.promise));
		clients.push(...batch);
	}
	return clients;
}

async function measure(
	root: string,
	settings: Record<string, string>,
	signal: NodeJS.Signals,
): Promise<number> {
	// The survivor starts first, so that it is the parent of the shared database.
	const survivor = await SensoctoServer.start(root, settings);
	let owner: SensoctoServer | undefined;
	try {
		owner = await SensoctoServer.start(root, settings);
		await enterAll(owner.port);
		const clients = await enterAll(survivor.port);
		await sleep(1_000);
		for (const client of clients) client.entered = Promise.withResolvers();
		const began = performance.now();
		process.kill(owner.pid, signal);
		const timeout = sleep(60_000, undefined, { ref: false }).then(() =>
			Promise.reject(new Error("rooms are still unusable after 60 s")),
		);
		timeout.catch(() => {});
		await Promise.race([Promise.all(clients.map(({ entered }) => entered.promise)), timeout]);
		return (performance.now() - began) / 1_000;
	} finally {
		await owner?.stop();
		await survivor.stop();
	}
}

export async function run({ log, repeats, root }: BenchContext): Promise<Result> {
	const dataDir = mkdtempSync(join(tmpdir(), "sensocto-takeover-"));
	chmodSync(dataDir, 0o755); // PostgreSQL runs as another account when this runs as root.
	const nats = await startNats(root);
	try {
		await makeRooms(root, dataDir, ROOMS);
		const settings = {
			DATA_DIR: dataDir,
			HOST_SENSOR: "false",
			NATS_URL: `nats://127.0.0.1:${nats.port}`,
			SECRET_KEY_BASE: crypto.randomUUID(),
			DRAIN_WAIT_S: "0",
		};
		const timed = (signal: NodeJS.Signals) => async (): Promise<number> => {
			const seconds = await measure(root, settings, signal);
			log(`${signal}: ${significant(seconds, 3)} s`);
			return seconds;
		};
		const samples = await interleave({ kill: timed("SIGKILL"), drain: timed("SIGTERM") }, repeats);
		const [kill, drain] = [median(samples.kill), median(samples.drain)];
		return {
			metrics: {
				"after a kill": { value: significant(kill, 3), unit: "s" },
				"after a drain": { value: significant(drain, 3), unit: "s" },
			},
		};
	} finally {
		await nats.stop();
		rmSync(dataDir, { recursive: true, force: true });
	}
}
