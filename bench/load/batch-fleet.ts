import { setTimeout as sleep } from "node:timers/promises";
import { decodeBinaryFrame, decodeStreamFrame } from "@sensocto/protocol";
import type { Subject } from "../peers/peer.ts";
import { batchFrame, type ClientFormat, FORMATS, type Signal } from "./client-batches.ts";
import { RawWebSocket } from "./raw-web-socket.ts";
import { sensocto } from "./subjects.ts";

export const DEVICES = 90;
export const VIEWERS = 5;
/** The batch window that the server recommends for a visible sensor, which the clients follow. */
export const WINDOW_MS = 500;

const HEARTBEAT_MS = 25_000;
/** Timeout for the last samples to be delivered, acknowledged or stored, in ms. */
const SETTLE_MS = 20_000;
const BINARY = 2;
const MARKER = '"timestamp":';

/** The signal and the kind of batches that all devices of a fleet send. */
export interface Workload {
	readonly name: string;
	readonly signal: Signal;
	readonly isNumbered: boolean;
}

interface Device {
	readonly id: string;
	readonly format: ClientFormat;
	readonly socket: RawWebSocket;
	batches: number;
}

/**
 * Devices that send batches, and viewers of all of them. The load generator cannot play these devices, because it fills
 * in only one timestamp per frame and no batch number.
 */
export class BatchFleet {
	/** Number of samples sent so far. */
	sent = 0;
	readonly #port: number;
	readonly #isSensocto: boolean;
	readonly #workload: Workload;
	readonly #devices: Device[] = [];
	readonly #sockets: RawWebSocket[] = [];
	#heartbeat: NodeJS.Timeout | undefined;
	#delivered = 0;
	#unacknowledged = 0;
	#failure: string | undefined;

	constructor({ plan, port }: Subject, workload: Workload) {
		this.#port = port;
		this.#isSensocto = plan === sensocto;
		this.#workload = workload;
	}

	async connect(): Promise<void> {
		for (let index = 0; index < DEVICES; index++) await this.#addDevice(index);
		for (let index = 0; index < VIEWERS; index++) await this.#addViewer(index);
		if (!this.#isSensocto) return;
		this.#heartbeat = setInterval(() => {
			for (const socket of this.#sockets) socket.send('[null,"h","phoenix","heartbeat",{}]');
		}, HEARTBEAT_MS);
	}

	/** Sends one batch per device, spread evenly over the window that begins at `from`, in ms since 1970. */
	async sendWindow(from: number): Promise<void> {
		for (const [index, device] of this.#devices.entries()) {
			const due = from + (index * WINDOW_MS) / DEVICES;
			const waitMs = due - Date.now();
			if (waitMs > 0) await sleep(waitMs);
			this.#sendBatch(device, due);
		}
	}

	/** @throws Error unless each viewer receives as many samples as were sent, and each numbered batch gets its reply */
	async expectDelivered(): Promise<void> {
		await this.#expect("deliveries", this.sent * VIEWERS, () => this.#delivered);
		await this.#expect("batches without a reply", 0, () => this.#unacknowledged);
	}

	/** @throws Error unless Sensocto's history has as many samples as were sent */
	async expectStored(): Promise<void> {
		const query = `sensors=${this.#devices.map(({ id }) => id)}&attributes=${this.#workload.signal.attributes}`;
		await this.#expect("stored samples", this.sent, async () => {
			const response = await fetch(`http://127.0.0.1:${this.#port}/api/export?format=ndjson&${query}`);
			return countSamples(Buffer.from(await response.arrayBuffer()));
		});
	}

	close(): void {
		clearInterval(this.#heartbeat);
		for (const socket of this.#sockets) socket.destroy();
	}

	async #expect(what: string, expected: number, count: () => number | Promise<number>): Promise<void> {
		const deadline = performance.now() + SETTLE_MS;
		for (let found = await count(); found !== expected; found = await count()) {
			if (this.#failure !== undefined || performance.now() > deadline)
				throw new Error(
					`${this.#workload.name}: ${found} ${what} instead of ${expected} (${this.#failure ?? "timeout"})`,
				);
			await sleep(20);
		}
	}

	#sendBatch(device: Device, newest: number): void {
		const { isNumbered, signal } = this.#workload;
		const { format, id, socket } = device;
		const count = (signal.rateHz * WINDOW_MS) / 1_000;
		const measurements: string[] = [];
		for (let k = 0; k < count; k++) {
			const values = signal.valuesAt(device.batches * count + k);
			const time = newest - ((count - 1 - k) * 1_000) / signal.rateHz;
			for (const attribute of signal.attributes)
				measurements.push(format.measurement(attribute, values, time));
		}
		device.batches++;
		socket.send(batchFrame(format, `sensor:${id}`, isNumbered ? device.batches : null, measurements));
		this.sent += measurements.length;
		if (isNumbered && this.#isSensocto) this.#unacknowledged++;
	}

	async #addDevice(index: number): Promise<void> {
		const { isNumbered, name, signal } = this.#workload;
		const formats = Object.values(FORMATS);
		const format = formats[index % formats.length]!;
		const id = `${name.replaceAll(" ", "-")}-${index}`;
		const attributes = Object.fromEntries(
			signal.attributes.map((each) => [each, { sampling_rate: signal.rateHz }]),
		);
		const params = { attributes, ...(isNumbered && { session: "benchmark" }) };
		const join = [format.joinRef, format.joinRef, `sensor:${id}`, "phx_join", params];
		const socket = await this.#open("/send", join, (body) => {
			if (body.includes('"response":{"seq":')) this.#unacknowledged--;
		});
		this.#devices.push({ id, format, socket, batches: 0 });
	}

	async #addViewer(index: number): Promise<void> {
		const { attributes, stride } = this.#workload.signal;
		const subscriptions = this.#devices.flatMap(({ id }) =>
			attributes.map((attribute_id) => ({ sensor_id: id, attribute_id })),
		);
		const join = ["1", "1", `viewer:bench-${index}`, "phx_join", { encoding: "binary", subscriptions }];
		await this.#open("/view", join, (body, opcode) => {
			if (!this.#isSensocto) this.#delivered += countSamples(body);
			if (opcode !== BINARY) return;
			const { blocks } = decodeStreamFrame(decodeBinaryFrame(body, "server").payload, 0, () => stride);
			for (const { times } of blocks) this.#delivered += times.length;
		});
	}

	/** Joins a topic of Sensocto, or connects to a path of the `ws` server. */
	#open(
		path: string,
		join: unknown[],
		receive: (body: Buffer, opcode: number) => void,
	): Promise<RawWebSocket> {
		return new Promise((resolve, reject) => {
			const fail = (reason: string): void => {
				this.#failure ??= reason;
				reject(new Error(reason));
			};
			const socket: RawWebSocket = new RawWebSocket({
				port: this.#port,
				path: this.#isSensocto ? "/socket/websocket?vsn=2.0.0" : path,
				onOpen: () => (this.#isSensocto ? socket.send(JSON.stringify(join)) : resolve(socket)),
				onFrame: (body, _, opcode) => receive(body, opcode),
				onText: (text) => (text.includes('"status":"error"') ? fail(text) : resolve(socket)),
				onEnd: fail,
			});
			this.#sockets.push(socket);
		});
	}
}

function countSamples(json: Buffer): number {
	let count = 0;
	for (let at = json.indexOf(MARKER); at >= 0; at = json.indexOf(MARKER, at + 1)) count++;
	return count;
}
