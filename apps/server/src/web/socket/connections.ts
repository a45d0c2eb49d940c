import type { IncomingMessage } from "node:http";
import { IDLE_TIMEOUT_MS, SensoctoError, serializerFor } from "@sensocto/protocol";
import type { Clock, Release } from "@sensocto/supervision";
import type { Logger } from "pino";
import { type Authenticator, tokenOf } from "../../accounts/authenticator.ts";
import { isAtThisMachine } from "../../infrastructure/at-this-machine.ts";
import type { Channels } from "../../part.ts";
import { ANONYMOUS, type Identity } from "../../policy/identity.ts";
import { isOriginAllowed } from "../../policy/origin.ts";
import { TopicChannels } from "./channels/topic-channels.ts";
import { Connection, type ConnectionContext, type Handshake } from "./connection.ts";
import type { Conn } from "./transports/conn.ts";

/** Time between two warnings that there are too many connections, in ms. */
const WARNING_MS = 60_000;

/** What connections are admitted by, and work with. */
export interface ConnectionsContext {
	readonly clock: Clock;
	readonly log: Logger;
	readonly authenticator: Authenticator;
	/** Calls `end` when the credential of an identity becomes invalid. Returns a function that stops watching. */
	readonly whileValid: (who: Identity, end: () => void) => Release;
	readonly channels: Channels;
	readonly allowedOrigins: readonly string[];
	/** Frames per second a connection may send on average; 0 means no limit. */
	readonly rateLimit: number;
	/** Most connections at the same time. */
	readonly maxConnections: number;
}

/** What a client shows before its first message. */
export interface Introduction {
	readonly request: IncomingMessage;
	/** The `vsn` parameter. */
	readonly vsn: string | undefined;
	readonly token: string | null;
}

/** The Phoenix connections of every transport: who may connect, and who is connected. */
export class Connections {
	readonly #context: ConnectionsContext;
	readonly #connectionContext: ConnectionContext;
	readonly #open = new Map<Connection, Release>();
	#draining = false;
	#warnAgainAt = 0;

	constructor(context: ConnectionsContext) {
		this.#context = context;
		const { channels, clock, log, rateLimit } = context;
		this.#connectionContext = {
			clock,
			log,
			rateLimit,
			topics: new TopicChannels(),
			handlerOf: (topic) => channels[topic.kind],
			closed: (connection) => {
				this.#open.get(connection)?.();
				this.#open.delete(connection);
			},
		};
	}

	/** Number of open connections. */
	get count(): number {
		return this.#open.size;
	}

	/** Bytes that wait in this process to be written to any client. */
	get bufferedBytes(): number {
		let bytes = 0;
		for (const { bufferedBytes } of this.#open.keys()) bytes += bufferedBytes;
		return bytes;
	}

	/** Number of joined channels. */
	get channelCount(): number {
		let count = 0;
		for (const connection of this.#open.keys()) count += connection.channelCount;
		return count;
	}

	/** Decides whether a client may connect; the answer is 403, or what keeps the server from it, when it may not. */
	async admit({ request, token: shown, vsn }: Introduction): Promise<Handshake | 403 | SensoctoError> {
		if (this.#draining) return new SensoctoError("server_shutdown");
		if (this.#open.size >= this.#context.maxConnections) return this.#full();
		const serializer = serializerFor(vsn);
		if (serializer === undefined || !isOriginAllowed(request, this.#context.allowedOrigins)) return 403;
		const token = shown ?? tokenOf(request.headers);
		// A cookie that is over is the same as none; a token that is over is a mistake to tell.
		const who = await this.#context.authenticator.socket(token, isAtThisMachine(request));
		const identity = who ?? (shown === null ? ANONYMOUS : null);
		return identity === null ? 403 : { identity, isUnversioned: vsn === undefined, serializer };
	}

	#full(): SensoctoError {
		const { clock, log, maxConnections: limit } = this.#context;
		if (clock.monotonic() >= this.#warnAgainAt) {
			this.#warnAgainAt = clock.monotonic() + WARNING_MS;
			log.warn({ limit }, "no further connections: the process may open no more files (`ulimit -n`)");
		}
		return new SensoctoError("too_many_connections", { limit });
	}

	/** Opens the connection of an admitted client; it ends with the client's token. */
	open(conn: Conn, admitted: Handshake): Connection {
		const connection = new Connection(conn, this.#connectionContext, admitted);
		const revoked = (): void => {
			connection.close(1008, "token no longer valid");
			connection.closed();
		};
		this.#open.set(connection, this.#context.whileValid(admitted.identity, revoked));
		return connection;
	}

	/** Closes connections that were silent for too long. */
	sweep(): void {
		const oldest = this.#context.clock.monotonic() - IDLE_TIMEOUT_MS;
		for (const connection of this.#open.keys()) {
			if (connection.lastActivity < oldest) connection.close(1002, "idle for 60 s");
		}
	}

	/** Tells every client to come back later (1012) and waits until they are gone, at most so many ms. */
	async drain(timeoutMs: number): Promise<void> {
		this.#draining = true;
		for (const connection of [...this.#open.keys()]) connection.close(1012, "server restarts");
		const { clock } = this.#context;
		const deadline = clock.monotonic() + timeoutMs;
		while (this.#open.size > 0 && clock.monotonic() < deadline) {
			await new Promise<void>((resolve) => clock.setTimeout(resolve, 10));
		}
		for (const connection of [...this.#open.keys()]) {
			connection.terminate();
			connection.closed();
		}
	}
}
