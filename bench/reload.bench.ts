import { setTimeout as sleep } from "node:timers/promises";
import { SensoctoSocket } from "@sensocto/client";
import type { BenchContext, Result } from "./benchmark.ts";
import { SensoctoServer } from "./sensocto-server.ts";
import { interleave, ratioOf, significant, spreadOf } from "./statistics.ts";

export const name = "reload";
export const description =
	"100 devices send 10 values a second through the client library, and one viewer watches them all. Measures the longest time without a new value of any one sensor during `sensocto reload`, and during a stop and start for comparison";

const SENSORS = Array.from({ length: 100 }, (_, index) => `device-${index}`);
const INTERVAL_MS = 100;
/** Time before each measurement, after which the clients count their connections as stable, in ms. */
const SETTLE_MS = 12_000;
const RECOVERY_LIMIT_MS = 60_000;

function connect(port: number): SensoctoSocket {
	const socket = new SensoctoSocket(`http://127.0.0.1:${port}`);
	socket.connect();
	return socket;
}

/** Starts a device whose values are their own send times. Returns a function that stops it. */
function startDevice(port: number, sensorId: string): () => Promise<void> {
	const socket = connect(port);
	const channel = socket.channel(`sensor:${sensorId}`, {});
	// The channel rejoins by itself, and values are not resent.
	channel.join().catch(() => {});
	const timer = setInterval(() => {
		const measurement = { attribute_id: "level", payload: performance.now(), timestamp: Date.now() };
		if (channel.state === "joined") channel.push("measurement", measurement).catch(() => {});
	}, INTERVAL_MS);
	return () => {
		clearInterval(timer);
		return socket.close();
	};
}

/** Records the longest time between two new values of a sensor. */
class Viewer {
	readonly socket: SensoctoSocket;
	readonly #latest = new Map<string, { value: number; at: number }>();
	#longestMs = 0;

	constructor(port: number) {
		this.socket = connect(port);
		const channel = this.socket.channel("viewer:reload", { encoding: "columns" });
		const subscriptions = SENSORS.map((sensor_id) => ({ sensor_id, attribute_id: "level" }));
		channel.onJoin(() => void channel.push("subscribe", { subscriptions }).catch(() => {}));
		channel.on("sensor_batch", (batch) => {
			const { columns } = batch as { columns: Record<string, { level?: { v: number[] } }> };
			for (const [id, { level }] of Object.entries(columns)) this.#take(id, level?.v.at(-1) ?? 0);
		});
		channel.join().catch(() => {});
	}

	/** Returns the longest pause from the start of `work` until every sensor is live again, in s. */
	async pauseDuring(work: () => Promise<void>): Promise<number> {
		await this.#allLive();
		this.#longestMs = 0;
		await work();
		await this.#allLive();
		return this.#longestMs / 1_000;
	}

	async #allLive(): Promise<void> {
		const since = performance.now();
		while (!SENSORS.every((id) => (this.#latest.get(id)?.value ?? 0) > since)) {
			if (performance.now() - since > RECOVERY_LIMIT_MS) throw new Error("some sensors deliver no values");
			await sleep(INTERVAL_MS);
		}
	}

	#take(id: string, value: number): void {
		const [before, at] = [this.#latest.get(id), performance.now()];
		if (before !== undefined && value <= before.value) return;
		this.#longestMs = Math.max(this.#longestMs, at - (before?.at ?? at));
		this.#latest.set(id, { value, at });
	}
}

export async function run({ log, repeats, root }: BenchContext): Promise<Result> {
	const measure = (action: "reload" | "restart") => async (): Promise<number> => {
		const server = await SensoctoServer.start(root, { HOST_SENSOR: "false" });
		const stopDevices = SENSORS.map((id) => startDevice(server.port, id));
		const viewer = new Viewer(server.port);
		try {
			await sleep(SETTLE_MS);
			const seconds = await viewer.pauseDuring(() => server[action]());
			log(`${action}: ${significant(seconds, 3)} s`);
			return seconds;
		} finally {
			await Promise.all([viewer.socket.close(), ...stopDevices.map((stop) => stop())]);
			await server.stop();
		}
	};
	const { reload, restart } = await interleave(
		{ reload: measure("reload"), restart: measure("restart") },
		repeats,
	);
	const pause = spreadOf(reload, "s");
	return {
		metrics: {
			"pause in a reload": pause,
			"pause in a restart": spreadOf(restart, "s"),
			"ratio to a restart": ratioOf(reload, restart, (seconds) => seconds),
		},
	};
}
