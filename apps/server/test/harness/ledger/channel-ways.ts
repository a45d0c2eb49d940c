import { setTimeout as delay } from "node:timers/promises";
import { waitUntil } from "@sensocto/testkit";
import { outcome, type RawSocket } from "../raw-socket.ts";
import type { Device } from "./device.ts";
import type { Reading } from "./ledger.ts";
import type { Link, Way } from "./payload-ways.ts";

/** Time in which a killed server is back, on a busy machine. */
const RESTART_MS = 180_000;

/** The samples of `emg` are sent in blocks of one second. */
const EMG_HZ = 250;

/** The ways in through a sensor's channel, without a client library. */
export const CHANNEL_WAYS = {
	measurements: (device) => unnumbered(device, "measurement", measurementsOf),
	"measurements in s": (device) =>
		unnumbered(device, "measurement", (message) =>
			measurementsOf(message.map((reading) => ({ ...reading, time: reading.time / 1_000 }))),
		),
	batches: (device) => unnumbered(device, "measurements_batch", (message) => [measurementsOf(message)]),
	columns: (device) => unnumbered(device, "measurements_columns", (message) => [columnsOf(message)]),
	"numbered batches": (device) => numbered(device, 0),
	"numbered batches with reconnects": (device) => numbered(device, 0.7),
} satisfies Record<string, Way>;

/** One join of a sensor's channel. */
class Joined {
	readonly socket: RawSocket;
	lastSeq = 0;
	readonly #topic: string;
	#refs = 0;

	private constructor(socket: RawSocket, sensorId: string) {
		this.socket = socket;
		this.#topic = `sensor:${sensorId}`;
	}

	static async open({ rig, sensorId }: Device, params: object, socket?: RawSocket): Promise<Joined> {
		const joined = new Joined(socket ?? (await rig.owner.socket()), sensorId);
		const response = await joined.ask("phx_join", params);
		if (response === undefined) throw new Error("the connection closed during the join");
		joined.lastSeq = response.last_seq ?? 0;
		return joined;
	}

	send(event: string, payload: unknown): string {
		const ref = String(++this.#refs);
		this.socket.send({ topic: this.#topic, event, payload, ref, joinRef: "1" });
		return ref;
	}

	/** Returns undefined if the connection closes first. @throws if the server has rejected any message so far */
	async ask(event: string, payload: unknown): Promise<{ last_seq?: number } | undefined> {
		const closed = this.socket.closed.then(() => undefined);
		const reply = await Promise.race([this.socket.reply(this.send(event, payload)), closed]);
		for (const received of this.socket.received.all)
			if ((received.payload as { status?: string }).status === "error")
				throw new Error(`rejected: ${JSON.stringify(outcome(received))}`);
		return reply && (reply.payload as { response: object }).response;
	}
}

/** These messages get no reply unless they are rejected. The reply to a ping shows that they have been read. */
async function unnumbered(
	device: Device,
	event: string,
	payloadsOf: (message: readonly Reading[]) => unknown[],
): Promise<Link> {
	const joined = await Joined.open(device, { columns: true });
	return {
		async send(message) {
			for (const payload of payloadsOf(message)) joined.send(event, payload);
			if ((await joined.ask("ping", {})) === undefined) throw new Error("the server closed the connection");
		},
		close: () => joined.socket.close(),
	};
}

/** Follows the exactly-once protocol, also across a kill. @param cutChance how often the link drops during a batch */
async function numbered(device: Device, cutChance: number): Promise<Link> {
	const params = { session: crypto.randomUUID() };
	const join = () => waitUntil(() => Joined.open(device, params), { timeoutMs: RESTART_MS, intervalMs: 500 });
	let joined = await join();
	let seq = 0;
	return {
		async send(message) {
			const batch = { seq: ++seq, measurements: measurementsOf(message) };
			if (device.rng.chance(cutChance)) {
				// A connection that is already open can join while the server is still reading a large batch.
				const spare = await device.rig.owner.socket().catch(() => undefined);
				joined.send("measurements_batch", batch);
				await delay(device.rng.pick([0, 2, 5, 20, 80]));
				joined.socket.ws.terminate();
				joined = await Joined.open(device, params, spare).catch(join);
			}
			while (joined.lastSeq < seq) {
				if (joined.lastSeq < seq - 1) throw new Error(`batch ${seq - 1} was acknowledged, but is not stored`);
				if ((await joined.ask("measurements_batch", batch)) === undefined) joined = await join();
				else joined.lastSeq = seq;
			}
		},
		close: () => joined.socket.close(),
	};
}

function measurementsOf(message: readonly Reading[]): object[] {
	const measurements: object[] = [];
	let block: number[] = [];
	for (const { signal, time, value } of message) {
		if (signal !== "emg") {
			measurements.push({ attribute_id: signal, payload: value, timestamp: time });
			continue;
		}
		if (block.length % EMG_HZ === 0) {
			block = [];
			measurements.push({
				attribute_id: signal,
				payload: { values: block, sample_rate: EMG_HZ },
				timestamp: time,
			});
		}
		block.push(value);
	}
	return measurements;
}

function columnsOf(message: readonly Reading[]): object {
	const t0 = Math.floor(Math.min(...message.map(({ time }) => time)));
	const column = { dt: message.map(({ time }) => time - t0), v: message.map(({ value }) => value) };
	return { t0, columns: { [message[0]!.signal]: column } };
}
