import { connect, type Socket } from "node:net";
import { clientFrame } from "../raw-web-socket.ts";

/** Maximum size of a frame header, in bytes. */
const HEADER = 10;

/**
 * A browser client's WebSocket that only measures the size of incoming frames. Parsing the frames of 200 clients would
 * saturate the process.
 */
export class PageConnection {
	readonly #socket: Socket;
	readonly #onFrame: (bytes: number) => void;
	#open = false;
	#header = Buffer.alloc(0);
	/** Remaining payload bytes of the current frame. */
	#left = 0;
	#length = 0;

	/**
	 * @param texts messages to send once the connection is open
	 * @param onFrame called with the size of each complete frame
	 */
	constructor(port: number, texts: readonly string[], onFrame: (bytes: number) => void) {
		this.#onFrame = onFrame;
		this.#socket = connect({ port, host: "127.0.0.1", noDelay: true });
		this.#socket.write(
			`GET /socket/websocket?vsn=2.0.0 HTTP/1.1\r\nHost: 127.0.0.1:${port}\r\nConnection: Upgrade\r\n` +
				"Upgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n",
		);
		for (const text of texts) this.#socket.write(clientFrame(text));
		this.#socket.on("data", (chunk: Buffer) => this.#read(chunk));
	}

	#read(chunk: Buffer): void {
		let at = 0;
		if (!this.#open) {
			at = chunk.indexOf("\r\n\r\n") + 4;
			if (!chunk.toString("latin1", 0, 16).includes(" 101 "))
				throw new Error("the server refused a WebSocket upgrade");
			this.#open = true;
		}
		while (at < chunk.length) {
			if (this.#left === 0) {
				this.#header = Buffer.concat([this.#header, chunk.subarray(at, at + 1)]);
				at++;
				this.#left = this.#contentLength();
				this.#length = this.#left;
				continue;
			}
			const taken = Math.min(this.#left, chunk.length - at);
			at += taken;
			this.#left -= taken;
			if (this.#left === 0) this.#onFrame(this.#length);
		}
	}

	/** Returns the payload length once the header is complete, otherwise 0. The frames here are never empty. */
	#contentLength(): number {
		const header = this.#header;
		const short = (header[1] ?? 0) & 0x7f;
		const size = short === 126 ? 4 : short === 127 ? HEADER : 2;
		if (header.length < size) return 0;
		this.#header = Buffer.alloc(0);
		return short === 126 ? header.readUInt16BE(2) : short === 127 ? Number(header.readBigUInt64BE(2)) : short;
	}
}
