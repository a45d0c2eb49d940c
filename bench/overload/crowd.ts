import { setTimeout as sleep } from "node:timers/promises";
import type { BackpressureConfig } from "@sensocto/protocol";
import { SeededRng } from "@sensocto/testkit";
import type { ShownLevel } from "../load/attention/gaze-leases.ts";
import { type AgeReport, ShownAges } from "../load/attention/shown-ages.ts";
import { RawWebSocket } from "../load/raw-web-socket.ts";

/** The size of a crowd. */
export interface CrowdSize {
	readonly sensors: number;
	readonly viewers: number;
	/** Sensors on each viewer's screen. The viewer focuses on one of them. */
	readonly shown: number;
	/** Samples per second of each sensor. */
	readonly rateHz: number;
}

/** The ages of the shown values, and the fraction of their samples that arrived. */
export interface CrowdReport extends AgeReport {
	readonly completeness: Readonly<Record<ShownLevel, number>>;
}

/** Fraction of the sensors that viewers choose from. */
const WATCHED_SHARE = 2 / 3;

/** Number of viewers that decode their frames and measure ages. The others discard them. */
const MEASURING_VIEWERS = 10;

/** Maximum number of samples in a batch, which keeps a frame below 64 KiB. */
const MAX_BATCH = 500;

const SEND_MS = 5;
const OBSERVE_MS = 37;
const HEARTBEAT_MS = 20_000;

const sensorId = (index: number): string => `phone-${index}`;

/** Returns the indexes of the sensors on one viewer's screen. The viewer focuses on the first. */
export function chooseShown({ sensors, shown }: CrowdSize, random: SeededRng): number[] {
	const indexes = new Set<number>();
	while (indexes.size < shown) indexes.add(Math.floor(random.next() * sensors * WATCHED_SHARE));
	return [...indexes];
}

interface Device {
	readonly id: string;
	readonly socket: RawWebSocket;
	readonly pace: Pick<BackpressureConfig, "paused" | "recommended_batch_window">;
	sentAt: number;
	/** Time of the last sample that was sent, in ms. */
	sampledAt: number;
}

interface Screen {
	readonly shown: ReadonlyMap<string, ShownLevel>;
	readonly newest: Map<string, number>;
}

/** Phones that follow their `backpressure_config`, and viewers with different selections. Each has its own connection. */
export class Crowd {
	readonly #port: number;
	readonly #size: CrowdSize;
	readonly #random = new SeededRng(1);
	readonly #sockets: RawWebSocket[] = [];
	readonly #devices: Device[] = [];
	readonly #screens: Screen[] = [];
	readonly #timers: NodeJS.Timeout[] = [];
	#received: Record<ShownLevel, number> = { high: 0, medium: 0 };
	#sent = 0;
	#failure: string | undefined;

	private constructor(port: number, size: CrowdSize) {
		this.#port = port;
		this.#size = size;
	}

	static async open(port: number, size: CrowdSize): Promise<Crowd> {
		const crowd = new Crowd(port, size);
		try {
			await Promise.all(Array.from({ length: size.sensors }, (_, index) => crowd.#addDevice(index)));
			await Promise.all(Array.from({ length: size.viewers }, (_, index) => crowd.#addViewer(index)));
		} catch (error) {
			crowd.close();
			throw error;
		}
		crowd.#timers.push(
			setInterval(() => crowd.#sendDue(), SEND_MS),
			setInterval(() => crowd.#sendHeartbeats(), HEARTBEAT_MS),
		);
		return crowd;
	}

	/** @throws Error if a connection has ended, because the load would no longer be the stated one */
	async measure(durationMs: number): Promise<CrowdReport> {
		this.#received = { high: 0, medium: 0 };
		const ages = new ShownAges();
		const end = Date.now() + durationMs;
		while (Date.now() < end) {
			this.#screens.forEach(({ newest, shown }, index) => {
				ages.observe(index, shown, (id) => newest.get(id), Date.now(), true);
			});
			await sleep(OBSERVE_MS);
		}
		if (this.#failure !== undefined) throw new Error(`a connection ended: ${this.#failure}`);
		const perStream = (MEASURING_VIEWERS * this.#size.rateHz * durationMs) / 1_000;
		const high = this.#received.high / perStream;
		const medium = this.#received.medium / perStream / (this.#size.shown - 1);
		return { ...ages.report(), completeness: { high, medium } };
	}

	/** Sends the buffered samples and stops the devices. Returns the number of all their samples. */
	finish(): number {
		for (const device of this.#devices.splice(0)) this.#send(device, Date.now());
		return this.#sent;
	}

	close(): void {
		for (const timer of this.#timers) clearInterval(timer);
		for (const socket of this.#sockets) socket.destroy();
	}

	async #addDevice(index: number): Promise<void> {
		const id = sensorId(index);
		const pace = { paused: false, recommended_batch_window: 5_000 };
		const attributes = { accelerometer: { sampling_rate: this.#size.rateHz } };
		const socket = await this.#join(`sensor:${id}`, { attributes }, (text) => {
			const [, , , event, payload] = JSON.parse(text);
			if (event === "backpressure_config") Object.assign(pace, payload);
		});
		// Independent devices do not start their windows together.
		const sentAt = Date.now() - this.#random.next() * pace.recommended_batch_window;
		this.#devices.push({ id, socket, pace, sentAt, sampledAt: Date.now() });
	}

	async #addViewer(index: number): Promise<void> {
		const ids = chooseShown(this.#size, this.#random).map(sensorId);
		const [focused] = ids;
		const shown = new Map<string, ShownLevel>();
		for (const id of ids) shown.set(id, id === focused ? "high" : "medium");
		const screen: Screen = { shown, newest: new Map() };
		const isMeasuring = index < MEASURING_VIEWERS;
		if (isMeasuring) this.#screens.push(screen);
		const subscriptions = ids.map((sensor_id) => ({ sensor_id }));
		const params = { encoding: isMeasuring ? "columns" : "rows", subscriptions };
		const socket = await this.#join("viewer:v", params, (text) => {
			if (isMeasuring) this.#record(screen, text);
		});
		const attention = { epoch: 1, add: [{ sensor_id: focused, kind: "focus" }] };
		socket.send(JSON.stringify(["1", "2", "viewer:v", "attention", attention]));
	}

	/** Opens a connection and joins a topic. `receive` gets the frames that follow the reply. */
	#join(topic: string, params: object, receive: (text: string) => void): Promise<RawWebSocket> {
		return new Promise((resolve, reject) => {
			let isJoined = false;
			const socket = new RawWebSocket({
				port: this.#port,
				path: "/socket/websocket?vsn=2.0.0",
				onOpen: () => socket.send(JSON.stringify(["1", "1", topic, "phx_join", params])),
				onText: (text) => {
					if (isJoined) return receive(text);
					isJoined = text.includes('"status":"ok"');
					if (isJoined) resolve(socket);
					else reject(new Error(`could not join ${topic}: ${text}`));
				},
				onEnd: (reason) => {
					this.#failure ??= reason;
					reject(new Error(`could not join ${topic}: ${reason}`));
				},
			});
			this.#sockets.push(socket);
		});
	}

	#sendDue(): void {
		const now = Date.now();
		for (const device of this.#devices) {
			const { paused, recommended_batch_window: windowMs } = device.pace;
			if (paused || now - device.sentAt < windowMs - SEND_MS / 2) continue;
			this.#send(device, now);
		}
	}

	#send(device: Device, now: number): void {
		const stepMs = 1_000 / this.#size.rateHz;
		device.sentAt = now;
		while (device.sampledAt + stepMs <= now) this.#sent += sendBatch(device, stepMs, now);
	}

	#record({ newest, shown }: Screen, text: string): void {
		const [, , , event, payload] = JSON.parse(text);
		if (event !== "sensor_batch") return;
		const columns: Record<string, { accelerometer: { t0: number; dt: number[] } }> = payload.columns;
		for (const [id, { accelerometer }] of Object.entries(columns)) {
			const last = accelerometer.dt.at(-1);
			if (last !== undefined) newest.set(id, accelerometer.t0 + last);
			this.#received[shown.get(id)!] += accelerometer.dt.length;
		}
	}

	#sendHeartbeats(): void {
		for (const socket of this.#sockets) socket.send('[null,"h","phoenix","heartbeat",{}]');
	}
}

/** Returns the number of samples that it sent. */
function sendBatch(device: Device, stepMs: number, now: number): number {
	const samples: string[] = [];
	while (device.sampledAt + stepMs <= now && samples.length < MAX_BATCH) {
		device.sampledAt += stepMs;
		const payload = `{"x":0.${device.sampledAt % 89},"y":0.25,"z":9.8}`;
		samples.push(`{"attribute_id":"accelerometer","payload":${payload},"timestamp":${device.sampledAt}}`);
	}
	device.socket.send(`["1",null,"sensor:${device.id}","measurements_batch",[${samples.join()}]]`);
	return samples.length;
}
