import type { BaudSearch } from "@sensocto/boards";
import { type BoardLink, type LinkListener, type LinkState, notConnected } from "./board-link.ts";
import { modelOf, type Serial, type SerialPort } from "./web-serial.ts";

/** The default of 255 bytes overruns whenever the page is busy. This holds 10 s at 1 Mbit/s. */
const BUFFER_BYTES = 1 << 20;

/** Delay before a port is opened again, in ms. */
const RETRY_MS = 2_000;

/** Errors that a wrong baud rate causes. */
const LINE_ERRORS = ["BreakError", "FramingError", "ParityError"];

/** The board that a link reads. */
interface UsbBoard {
	readonly model: string;
	/** The chosen port. After a reload, it is unknown. */
	readonly port?: SerialPort | undefined;
	/** Returns whether an equal board has been seen, also before a reload. */
	hasTwin(): boolean;
	foundTwin(): void;
}

/** Reads a serial port until it is closed, through unplugged cables and changes of the baud rate. */
export class UsbLink implements BoardLink {
	readonly #serial: Serial;
	readonly #board: UsbBoard;
	readonly #listener: LinkListener;
	readonly #closing = new AbortController();
	readonly #finished: Promise<void>;
	#port: SerialPort | undefined;
	#search: BaudSearch;
	#reader: ReadableStreamDefaultReader<Uint8Array> | undefined;
	#writer: WritableStreamDefaultWriter<Uint8Array> | undefined;
	#cancelling: Promise<void> | undefined;
	#wake = (): void => {};

	constructor(serial: Serial, board: UsbBoard, search: BaudSearch, listener: LinkListener) {
		this.#serial = serial;
		this.#board = board;
		this.#port = board.port;
		this.#search = search;
		this.#listener = listener;
		serial.addEventListener("connect", ({ target }) => this.#plugged(target as SerialPort), this.#closing);
		this.#finished = this.#run();
	}

	/** Continues with other baud rates. */
	setSearch(search: BaudSearch): void {
		this.#search = search;
		this.#interruptWaiting();
	}

	async send(line: Uint8Array): Promise<void> {
		const stream = this.#reader && this.#port?.writable;
		if (!stream) throw notConnected();
		const writer = stream.getWriter();
		this.#writer = writer;
		try {
			await writer.write(line);
		} finally {
			this.#writer = undefined;
			writer.releaseLock();
		}
	}

	close(): Promise<void> {
		this.#closing.abort();
		this.#interruptWaiting();
		return this.#finished;
	}

	get #isClosed(): boolean {
		return this.#closing.signal.aborted;
	}

	#interruptWaiting(): void {
		this.#wake();
		// The pending read reports the error of a stream that has already failed.
		this.#cancelling = this.#reader?.cancel().catch(() => {});
	}

	#plugged(port: SerialPort): void {
		if (this.#reader !== undefined && modelOf(port) === this.#board.model) this.#board.foundTwin();
		this.#wake();
	}

	async #run(): Promise<void> {
		while (!this.#isClosed) {
			const port = await this.#findPort();
			const state = typeof port === "string" ? port : await this.#use(port);
			if (this.#isClosed) return;
			this.#listener.changed(state);
			if (state !== "connecting") await this.#pause();
		}
	}

	#pause(): Promise<void> {
		return new Promise((resolve) => {
			const timer = setTimeout(() => this.#wake(), RETRY_MS);
			this.#wake = () => {
				clearTimeout(timer);
				resolve();
			};
		});
	}

	/** A board that is plugged in again has a new port. If that could be an equal board, the user must choose. */
	async #findPort(): Promise<SerialPort | LinkState> {
		// A permissions policy that forbids the interface leaves no port to use.
		const ports = await this.#serial.getPorts().catch(() => []);
		const candidates = ports.filter((port) => modelOf(port) === this.#board.model);
		if (candidates.length > 1) this.#board.foundTwin();
		if (!this.#board.hasTwin()) this.#port = candidates[0];
		return candidates.find((port) => port === this.#port) ?? (candidates.length > 0 ? "forgotten" : "lost");
	}

	/** Opens, reads and closes the port. Returns the state that follows. */
	async #use(port: SerialPort): Promise<LinkState> {
		const baudRate = this.#search.rate;
		try {
			await port.open({ baudRate, bufferSize: BUFFER_BYTES });
		} catch {
			// The port has just worked at another rate, so its driver probably lacks this one.
			return this.#search.skip() ? "connecting" : "refused";
		}
		await this.#listener.opened();
		this.#search.restart();
		if (!this.#isClosed) this.#listener.changed("open");
		const isWanted = (): boolean => !this.#isClosed && this.#search.rate === baudRate;
		let state: LinkState = "open";
		while (state === "open") {
			state = port.readable === null ? "lost" : await this.#read(port.readable, isWanted);
			this.#listener.interrupted();
		}
		// Until then, the port would return the cancelled stream again.
		await this.#cancelling;
		// A locked stream keeps the port open, and a board that never reads can block a write for good.
		this.#writer?.releaseLock();
		// Closing can fail only if the device is gone, which releases the port too.
		await port.close().catch(() => {});
		return state;
	}

	/** Reads one stream of the port. Returns `open` after a non-fatal error, upon which the port provides a new stream. */
	async #read(stream: ReadableStream<Uint8Array>, isWanted: () => boolean): Promise<LinkState> {
		const reader = stream.getReader();
		this.#reader = reader;
		try {
			while (isWanted()) {
				const { done, value } = await reader.read();
				if (done) break;
				this.#search.take(value, performance.now());
				this.#listener.bytes(value);
			}
			return "connecting";
		} catch (error) {
			if (!(error instanceof DOMException)) throw error;
			if (error.name === "BufferOverrunError") return "open";
			if (!LINE_ERRORS.includes(error.name)) return "lost";
			this.#search.takeError(performance.now());
			return "open";
		} finally {
			this.#reader = undefined;
			reader.releaseLock();
		}
	}
}
