import type { CommandValue, DeviceCommand } from "@sensocto/protocol";
import { expect } from "vitest";
import { type Caller, push } from "./access-fixture.ts";
import type { RawSocket } from "./raw-socket.ts";

/** The control of one signal, as a caller uses it. */
export class Remote {
	readonly path: string;
	readonly #caller: Caller;

	constructor(caller: Caller, sensorId: string, attribute = "level") {
		this.#caller = caller;
		this.path = `/api/sensors/${encodeURIComponent(sensorId)}/attributes/${attribute}`;
	}

	/** Sets the control as soon as the signal exists. */
	async set(control: object): Promise<this> {
		const status = async () => (await this.#caller.send("PUT", `${this.path}/control`, control)).status;
		await expect.poll(status, { timeout: 20_000 }).toBe(200);
		return this;
	}

	/** Waits for the device's control, and returns it. */
	async declared(): Promise<object> {
		const read = async () => (await this.#caller.send("GET", `${this.path}/control`)).body.control;
		await expect.poll(read, { timeout: 20_000 }).toBeTruthy();
		return read();
	}

	/** Sends a command, and returns its id. */
	async send(value?: unknown, expires_in_s?: number): Promise<string> {
		return (await this.#caller.ok("POST", `${this.path}/commands`, { value, expires_in_s })).command.id;
	}

	/** Returns the status of the response to a command. */
	async status(value?: unknown): Promise<number> {
		return (await this.#caller.send("POST", `${this.path}/commands`, { value })).status;
	}

	async read(id: string, waitS = 0): Promise<{ state: string; reason?: string; expires_at: string }> {
		return (await this.#caller.ok("GET", `${this.path}/commands/${id}?wait_s=${waitS}`)).command;
	}

	/** Waits for a command's final state. */
	async outcome(id: string): Promise<string> {
		return (await this.read(id, 20)).state;
	}
}

/** A device on a sensor's channel, without a client library. */
export class ChannelDevice {
	readonly socket: RawSocket;
	readonly #topic: string;

	private constructor(socket: RawSocket, topic: string) {
		this.socket = socket;
		this.#topic = topic;
	}

	static async join(caller: Caller, sensorId: string, attributes?: object): Promise<ChannelDevice> {
		const device = new ChannelDevice(await caller.socket(), `sensocto:sensor:${sensorId}`);
		expect(await device.push("phx_join", { attributes })).toHaveProperty("ok");
		await device.socket.received.find(({ event }) => event === "backpressure_config");
		return device;
	}

	/** The values of all commands so far. */
	get values(): CommandValue[] {
		const commands = this.socket.received.all.filter(({ event }) => event === "command");
		return commands.map(({ payload }) => (payload as DeviceCommand).value);
	}

	async nextCommand(): Promise<DeviceCommand> {
		return (await this.socket.received.next(({ event }) => event === "command", "a command"))
			.payload as DeviceCommand;
	}

	push(event: string, payload: object): Promise<unknown> {
		return push(this.socket, this.#topic, event, payload);
	}

	/** Reports values, and waits until the server has read them. */
	async report(data: object, timestamp?: number): Promise<void> {
		expect(await this.push("data", { data, timestamp })).toHaveProperty("ok");
	}
}
