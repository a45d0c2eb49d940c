import { type Channel, SensoctoSocket } from "@sensocto/client";

/** Number of send times per setting of the clock. The fastest of them determines the measured offset. */
const PINGS = 30;

/** A device whose clock may be wrong, and which reports its send times. */
export class TimedDevice {
	readonly #socket: SensoctoSocket;
	readonly #channel: Channel;
	/** Device time minus real time, in ms. */
	readonly #skewMs: number;

	private constructor(socket: SensoctoSocket, channel: Channel, skewMs: number) {
		this.#socket = socket;
		this.#channel = channel;
		this.#skewMs = skewMs;
	}

	/** @param attributes The declarations of its signals, by id. */
	static async open(
		url: string,
		sensorId: string,
		skewMs: number,
		attributes: object = {},
	): Promise<TimedDevice> {
		const socket = new SensoctoSocket(url);
		socket.connect();
		const channel = socket.channel(`sensor:${sensorId}`, { attributes });
		await channel.join();
		const device = new TimedDevice(socket, channel, skewMs);
		for (let count = 0; count < PINGS; count++) await device.#ping();
		return device;
	}

	/** Sends pairs of a real time in ms and a value, stamped with the device's clock. */
	async send(attributeId: string, samples: readonly (readonly [number, unknown])[]): Promise<void> {
		for (let from = 0; from < samples.length; from += 1_000) {
			const batch = samples
				.slice(from, from + 1_000)
				.map(([ms, payload]) => ({ attribute_id: attributeId, payload, timestamp: ms + this.#skewMs }));
			this.#channel.send("measurements_batch", batch);
			await this.#ping();
		}
	}

	close(): Promise<void> {
		return this.#socket.close();
	}

	async #ping(): Promise<void> {
		await this.#channel.push("ping", { sent_at: Date.now() + this.#skewMs });
	}
}
