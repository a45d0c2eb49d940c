import type { BiStream, Connection } from "@number0/iroh";
import { linkMessageBody, MESSAGE, toJson } from "./endpoint-messages.ts";

type Send = (type: number, ...body: Uint8Array[]) => void;

/** A connection inside the endpoint process, which the server sees as a numbered link. */
export abstract class ConnectionHandler {
	readonly number: number;
	protected readonly connection: Connection;
	/** The connection's first stream. */
	protected readonly stream: BiStream;
	readonly #send: Send;

	constructor(number: number, connection: Connection, stream: BiStream, send: Send) {
		this.number = number;
		this.connection = connection;
		this.stream = stream;
		this.#send = send;
	}

	protected emitOpened(): void {
		const peer = this.connection.remoteId().toString();
		const protocol = Buffer.from(this.connection.alpn()).toString();
		this.emit(MESSAGE.opened, toJson({ peer, protocol }));
	}

	protected emit(type: number, body: Uint8Array): void {
		this.#send(type, ...linkMessageBody(this.number, body));
	}
}
