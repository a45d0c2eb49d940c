import { existsSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { BAUD_RATES, BaudSearch, type BoardStream, problemOf } from "@sensocto/boards";
import type { SerialPort } from "serialport";
import { BoardIdentity } from "./board-identity.ts";
import type { BoardInput } from "./board-input.ts";
import { choosePort, closePort, openPort, probePort, usbPorts } from "./serial-ports.ts";

/** Time between two checks of an open port, and between two attempts to open a lost one, in ms. */
const CHECK_MS = 500;

const UNSURE =
	"A board of the same kind is connected, but it may be another one. Plug the board into its previous USB socket, or start the command again.";

/** A serial port. It finds the baud rate unless one is chosen, and opens the port again after the cable was unplugged. */
export class SerialInput implements BoardInput {
	readonly sensorId: string;
	readonly twin: string | undefined;
	readonly chosenRate: number | undefined;
	readonly #identity: BoardIdentity;
	readonly #search: BaudSearch;
	#port: SerialPort;

	private constructor(identity: BoardIdentity, port: SerialPort, search: BaudSearch, chosenRate?: number) {
		this.sensorId = identity.sensorId;
		this.twin = identity.twin;
		this.chosenRate = chosenRate;
		this.#identity = identity;
		this.#search = search;
		this.#port = port;
	}

	/** Opens the named port, or else the only one. @throws Error that names the cause and the remedy */
	static async open(path: string | undefined, chosenRate: number | undefined): Promise<SerialInput> {
		const ports = await usbPorts();
		const device = choosePort(path, ports);
		const search = new BaudSearch(chosenRate === undefined ? BAUD_RATES : [chosenRate]);
		const port = await openPort(path ?? device.path, search.rate);
		return new SerialInput(new BoardIdentity(device, ports), port, search, chosenRate);
	}

	get isSearching(): boolean {
		return this.chosenRate === undefined;
	}

	async feed(board: BoardStream, stop: AbortSignal): Promise<void> {
		while (!stop.aborted) {
			console.log(`Reading ${this.#port.path} at ${this.#search.rate} baud. Press Ctrl+C to stop.`);
			await this.#read(board, stop);
			board.interrupt();
			if (stop.aborted) return;
			console.error(`${this.#port.path} was disconnected. Waiting for the board to return.`);
			await this.#reopen(stop);
		}
	}

	send(line: Uint8Array): Promise<void> {
		// The library would queue the line until the port opens again, long after the command has expired.
		if (!this.#port.isOpen) return Promise.reject(new Error("The board is not connected."));
		const { promise, reject, resolve } = Promise.withResolvers<void>();
		const lost = (): void => reject(new Error("The board is not connected."));
		const port = this.#port.once("close", lost);
		port.write(line, (error) => (error ? lost() : resolve()));
		return promise.finally(() => port.off("close", lost));
	}

	close(): Promise<void> {
		return closePort(this.#port);
	}

	async #read(board: BoardStream, stop: AbortSignal): Promise<void> {
		const port = this.#port;
		this.#search.restart();
		port.on("error", () => void this.close());
		port.on("data", (bytes: Buffer) => {
			board.write(bytes);
			if (this.chosenRate === undefined) this.#searchRate(board, bytes);
		});
		while (!stop.aborted && port.isOpen) {
			// The library queues the probe of a closed port until that opens again, so nothing waits for the result.
			probePort(port).catch(() => closePort(port));
			await sleep(CHECK_MS, undefined, { signal: stop }).catch(() => {});
		}
		await this.close();
		port.removeAllListeners("data");
	}

	#searchRate(board: BoardStream, bytes: Uint8Array): void {
		const search = this.#search;
		const before = search.rate;
		search.take(bytes, Date.now());
		if (search.rate === before) return;
		board.interrupt();
		if (search.hasFailed)
			console.error(`No usual baud rate gives text. ${problemOf("wrong_baud_rate").message}`);
		else console.log(`The output is unreadable at ${before} baud. Trying ${search.rate}.`);
		// Unlike reopening, this does not reset the board. An adapter that rejects a rate stays noisy, so the search continues.
		this.#port.update({ baudRate: search.rate }, () => {});
	}

	async #reopen(stop: AbortSignal): Promise<void> {
		let reported: string | undefined;
		this.#identity.noteOthers(await usbPorts().catch(() => []));
		while (!stop.aborted) {
			await sleep(CHECK_MS, undefined, { signal: stop }).catch(() => {});
			let path: string | undefined;
			try {
				const found = this.#identity.find(await usbPorts());
				if (found === "unsure") throw new Error(UNSURE);
				path = found?.path;
				if (path === undefined) continue;
				this.#port = await openPort(path, this.#search.rate);
				return;
			} catch (error) {
				const { message } = error as Error;
				const isUnplugged = path !== undefined && process.platform !== "win32" && !existsSync(path);
				if (message !== reported && !isUnplugged) console.error(message);
				reported = message;
			}
		}
	}
}
