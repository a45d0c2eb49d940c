import type { Socket } from "node:net";
import type { Clock } from "@sensocto/supervision";
import type { WebSocket } from "ws";
import { type ByteSink, type DeferredReads, DeferredSocket } from "../fast-path/deferred-reads.ts";
import { readShared } from "../fast-path/shared-reads.ts";
import { TextFrameReader, type TextFrameSinks } from "../fast-path/text-frame-reader.ts";
import type { Conn, ConnListener } from "./conn.ts";
import { RoundTrips } from "./round-trips.ts";
import { writeIfFull, writeNow, writeSoon, writeTogether } from "./write-together.ts";

/** Frames up to this size are copied into one buffer, which is faster than passing several buffers to the OS. */
const COPIED_BYTES = 1_024;

const TEXT_FINAL = 0x81;
const BINARY_FINAL = 0x82;

/** No-op error handler. After a protocol error, the library closes with the right code and `closed` follows. */
const leaveToClose = (): void => {};

/**
 * Carries one connection over the `ws` library.
 *
 * Unfragmented text frames are read before the library sees them, and messages are written directly to the socket. The
 * library would neither mask nor compress them, but it would write its own header and copy shared bodies once per
 * viewer. Bypassing it is safe because no extension is negotiated and outgoing frames are never fragmented. Everything
 * else goes through the library.
 */
export class WsConn implements ByteSink, Conn, TextFrameSinks {
	readonly carriesBinary = true;
	sentBytes = 0;
	readonly #ws: WebSocket;
	readonly #socket: Socket;
	readonly #clock: Clock;
	readonly #reader = new TextFrameReader(this);
	/** Created on the first ping, because most connections are never pinged. */
	#roundTrips: RoundTrips | undefined;
	#listener!: ConnListener;
	/** The library's own `data` listener. */
	#toLibrary!: (this: Socket, chunk: Buffer) => void;
	/** Whether incoming bytes are in the shared buffer, which the next read overwrites. */
	#readsShared = false;
	readonly #deferredReads: DeferredReads | undefined;
	/** Created on the first read into the shared buffer. */
	#deferred: DeferredSocket | undefined;
	#awaitsDrain = false;
	/** Number of reasons for which reading is paused. */
	#pauses = 0;

	constructor(ws: WebSocket, socket: Socket, clock: Clock, deferredReads?: DeferredReads) {
		this.#deferredReads = deferredReads;
		this.#ws = ws;
		this.#socket = socket;
		this.#clock = clock;
	}

	/** Routes incoming messages and events to `listener`. */
	listen(listener: ConnListener): void {
		this.#listener = listener;
		this.#ws.on("message", (data, isBinary) => {
			const bytes = data as Buffer;
			if (isBinary) listener.binary(bytes);
			else listener.text(bytes);
		});
		this.#readTexts();
		this.#ws.on("close", (code) => listener.closed(code));
		this.#ws.on("error", leaveToClose);
	}

	/** Handles a complete text message. */
	text(bytes: Buffer): void {
		this.#listener.text(bytes);
	}

	/** Passes other bytes to the library, which may retain them. */
	rest(chunk: Buffer): void {
		this.#deferred?.resume();
		const isClosing = this.#ws.readyState !== this.#ws.OPEN;
		this.#toLibrary.call(this.#socket, this.#readsShared ? Buffer.from(chunk) : chunk);
		// The library pauses the socket if data arrives after the final frame. A paused socket would never report its end,
		// so resume it.
		if (isClosing) this.#socket.resume();
	}

	/** Inserts the text frame reader between the socket and the library's listener. */
	#readTexts(): void {
		const socket = this.#socket;
		const [toLibrary] = socket.listeners("data") as ((this: Socket, chunk: Buffer) => void)[];
		if (toLibrary === undefined) throw new Error("the WebSocket library does not listen to its socket");
		this.#toLibrary = toLibrary;
		socket.off("data", toLibrary);
		socket.on("data", this.read.bind(this));
		this.#readsShared = readShared(socket, this.#readShared.bind(this));
		if (this.#readsShared) return;
		const { push } = socket;
		socket.push = (chunk: Buffer | null, encoding) => {
			if (chunk === null || !this.#flows) return push.call(socket, chunk, encoding);
			this.read(chunk);
			return true;
		};
	}

	/** Whether the socket is flowing with an empty buffer. Incoming data can then bypass the stream's buffering. */
	get #flows(): boolean {
		return this.#socket.readableFlowing === true && this.#socket.readableLength === 0;
	}

	get maxReadDelayMs(): number {
		return this.#ws.readyState === this.#ws.OPEN ? (this.#listener.maxReadDelayMs ?? 0) : 0;
	}

	read(chunk: Buffer, length = chunk.length): void {
		this.#listener.activity();
		this.#reader.read(chunk, length);
	}

	#readShared(count: number, buffer: Buffer): boolean {
		if (!this.#flows) return this.#socket.push(Buffer.from(buffer.subarray(0, count)));
		this.read(buffer, count);
		if (this.#deferredReads !== undefined)
			this.#deferred ??= new DeferredSocket(this.#deferredReads, this.#socket, this);
		this.#deferred?.observe(count);
		return true;
	}

	get bufferedBytes(): number {
		return this.#ws.bufferedAmount;
	}

	sendText(text: string): void {
		const bytes = Buffer.byteLength(text);
		const frame = this.#begin(TEXT_FINAL, bytes, bytes);
		if (frame === null) return;
		frame.write(text, frame.length - bytes);
		this.#socket.write(frame);
		writeIfFull(this.#socket);
	}

	push(head: string, body: Buffer, tail: string): void {
		const headBytes = Buffer.byteLength(head);
		const length = headBytes + body.length + tail.length;
		const start = this.#begin(TEXT_FINAL, length <= COPIED_BYTES ? length : headBytes, length);
		if (start === null) return;
		writeSoon();
		if (length <= COPIED_BYTES) {
			const first = start.length - length;
			start.write(head, first);
			body.copy(start, first + headBytes);
			start.write(tail, start.length - tail.length, "latin1");
			this.#socket.write(start);
		} else {
			start.write(head, start.length - headBytes);
			this.#socket.write(start);
			this.#socket.write(body);
			this.#socket.write(tail, "latin1");
		}
		writeIfFull(this.#socket);
	}

	pushBinary(head: Uint8Array, body: Buffer): void {
		const start = this.#begin(BINARY_FINAL, head.length, head.length + body.length);
		if (start === null) return;
		writeSoon();
		start.set(head, start.length - head.length);
		this.#socket.write(start);
		this.#socket.write(body);
		writeIfFull(this.#socket);
	}

	/** Allocates a frame header (RFC 6455, 5.2) plus `headBytes` of space. Returns null if the connection is not open. */
	#begin(opcode: number, headBytes: number, length: number): Buffer | null {
		if (this.#ws.readyState !== this.#ws.OPEN) return null;
		// A failed write destroys the socket, and its unread bytes with it.
		this.#deferred?.resume();
		writeTogether(this.#socket);
		const header = length < 126 ? 2 : length < 65_536 ? 4 : 10;
		this.sentBytes += header + length;
		const start = Buffer.allocUnsafe(header + headBytes);
		start[0] = opcode;
		if (header === 2) start[1] = length;
		else if (header === 4) {
			start[1] = 126;
			start.writeUInt16BE(length, 2);
		} else {
			start[1] = 127;
			start.writeUInt32BE(0, 2);
			start.writeUInt32BE(length, 6);
		}
		return start;
	}

	pauseUntilDrained(): void {
		if (this.#awaitsDrain) return;
		this.#awaitsDrain = true;
		this.#pause();
		this.#socket.once("drain", () => {
			this.#awaitsDrain = false;
			this.#resume();
		});
	}

	pauseUntil(done: Promise<void>): void {
		this.#pause();
		void done.then(() => this.#resume());
	}

	#pause(): void {
		this.#deferred?.resume();
		if (this.#pauses++ === 0) this.#ws.pause();
	}

	#resume(): void {
		if (--this.#pauses === 0) this.#ws.resume();
	}

	close(code: number, reason: string): void {
		this.#deferred?.resume();
		this.#ws.close(code, reason);
	}

	terminate(): void {
		writeNow(this.#socket);
		this.#ws.terminate();
	}

	ping(done: (rttMs: number) => void): void {
		if (this.#ws.readyState !== this.#ws.OPEN) return;
		this.#deferred?.resume();
		if (this.#roundTrips === undefined) {
			this.#roundTrips = new RoundTrips(this.#clock, () => this.#ws.ping());
			this.#ws.on("pong", () => this.#roundTrips?.answered());
		}
		this.#roundTrips.measure(done);
	}
}
