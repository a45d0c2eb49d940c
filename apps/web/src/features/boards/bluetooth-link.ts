import { backoffMs } from "@sensocto/protocol";
import {
	type BluetoothCharacteristic,
	type BluetoothDevice,
	type BluetoothService,
	findService,
	isForgotten,
} from "../sensing/belt/bluetooth.ts";
import { type BoardLink, type LinkListener, type LinkState, notConnected } from "./board-link.ts";

const uartUuid = (number: number): string => `6e40000${number}-b5a3-f393-e0a9-e50e24dcca9e`;

/** The Nordic UART service. */
export const UART_SERVICE = uartUuid(1);

/** Nordic's boards send notifications on the first characteristic. The micro:bit sends indications on the second. Each reads the other one. */
const CHARACTERISTICS = [uartUuid(3), uartUuid(2)];

/** The size of a write that every board accepts. Browsers do not reveal a larger MTU. */
const WRITE_BYTES = 20;

const RECONNECT = { firstMs: 500, maxMs: 10_000 };

/** Returns the characteristic that has one of some properties. */
async function findCharacteristic(
	service: BluetoothService,
	...properties: (keyof NonNullable<BluetoothCharacteristic["properties"]>)[]
): Promise<BluetoothCharacteristic | undefined> {
	for (const uuid of CHARACTERISTICS) {
		const characteristic = await service.getCharacteristic(uuid).catch((error: unknown) => {
			// A board that only sends may omit the other characteristic.
			if (error instanceof Error && error.name === "NotFoundError") return undefined;
			throw error;
		});
		if (properties.some((name) => characteristic?.properties?.[name])) return characteristic;
	}
	return undefined;
}

/** Reads a board's Nordic UART service, and reconnects when the board is in range again. */
export class BluetoothLink implements BoardLink {
	readonly #device: BluetoothDevice;
	readonly #listener: LinkListener;
	/** Removes the listeners of the current attempt. */
	#attempt = new AbortController();
	/** The characteristic that the board reads. */
	#input: BluetoothCharacteristic | undefined;
	#isClosed = false;
	#retries = 0;
	#timer: ReturnType<typeof setTimeout> | undefined;

	constructor(device: BluetoothDevice, listener: LinkListener) {
		this.#device = device;
		this.#listener = listener;
		void this.#connect();
	}

	async send(line: Uint8Array<ArrayBuffer>): Promise<void> {
		if (!this.#device.gatt?.connected) throw notConnected();
		const input = this.#input;
		if (input === undefined) throw new Error("The board has no characteristic for commands.");
		for (let from = 0; from < line.length; from += WRITE_BYTES) {
			const part = line.slice(from, from + WRITE_BYTES);
			await (input.properties?.write
				? input.writeValueWithResponse(part)
				: input.writeValueWithoutResponse(part));
		}
	}

	async close(): Promise<void> {
		this.#isClosed = true;
		clearTimeout(this.#timer);
		this.#disconnect();
	}

	#disconnect(): void {
		this.#attempt.abort();
		this.#device.gatt?.disconnect();
	}

	async #connect(): Promise<void> {
		this.#attempt = new AbortController();
		const state = await this.#subscribe().catch(
			(error): LinkState => (isForgotten(error) ? "forgotten" : "lost"),
		);
		if (this.#isClosed) return;
		if (state !== "open") return this.#retry(state);
		this.#retries = 0;
		this.#device.addEventListener("gattserverdisconnected", () => this.#retry("lost"), this.#attempt);
		this.#listener.changed("open");
	}

	async #subscribe(): Promise<LinkState> {
		const server = await this.#device.gatt?.connect();
		const service = server && (await findService(server, UART_SERVICE));
		const output = service && (await findCharacteristic(service, "notify", "indicate"));
		if (service === undefined || output === undefined) return "unsupported";
		this.#input = await findCharacteristic(service, "write", "writeWithoutResponse");
		await this.#listener.opened();
		output.addEventListener("characteristicvaluechanged", () => this.#take(output.value), this.#attempt);
		await output.startNotifications();
		return server?.connected ? "open" : "lost";
	}

	#take(value: DataView | undefined): void {
		if (value) this.#listener.bytes(new Uint8Array(value.buffer, value.byteOffset, value.byteLength));
	}

	#retry(state: LinkState): void {
		this.#disconnect();
		this.#listener.interrupted();
		this.#listener.changed(state);
		// Connecting again and again would disturb a device that was chosen by mistake.
		if (state === "unsupported") return;
		this.#timer = setTimeout(() => void this.#connect(), backoffMs(RECONNECT, this.#retries++));
	}
}
