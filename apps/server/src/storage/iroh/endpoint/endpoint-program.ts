import { Socket } from "node:net";
import type { Connection, Endpoint, EndpointAddr, Incoming } from "@number0/iroh";
import { frame, type PeerAddress, PROTOCOLS } from "@sensocto/peer";
import { BlobConnection } from "./blob-connection.ts";
import { EndpointLink } from "./endpoint-link.ts";
import {
	type EndpointHealth,
	type EndpointReady,
	type EndpointStart,
	type LinkTarget,
	linkMessageBody,
	MESSAGE,
	messageReader,
	NO_IROH,
	toJson,
} from "./endpoint-messages.ts";

/**
 * The process that owns the Iroh endpoint. It is separate because a failure inside Iroh terminates the whole process.
 *
 * It passes on the data of links, serves blob tickets, and exits with the server that started it.
 */

/** Timeout for a peer to respond and to open its stream, in ms. */
const OPEN_MS = 5_000;
/** Timeout for the relay check, in ms. Iroh does not respond while no relay is connected. */
const RELAY_MS = 200;
/** Interval for sending through each of several relays, in ms. Iroh leaves an idle relay after 60 s. */
const KEEP_RELAY_MS = 15_000;
/** Timeout for closing peer connections gracefully, in ms. */
const SHUTDOWN_MS = 1_000;
/** Maximum number of concurrent links, including those being opened. */
const MAX_LINKS = 512;

// Ctrl+C reaches the whole process group. Exiting before the server closes the pipe would look like a crash.
process.on("SIGINT", () => {});

const iroh = await import("@number0/iroh").catch((error: Error) => {
	process.stderr.write(`${error.message}\n`);
	process.exit(NO_IROH);
});

const server = new Socket({ fd: 3 });
const links = new Map<number, BlobConnection | EndpointLink>();
let opening = 0;
let accepted = 0;
const bound = Promise.withResolvers<Endpoint>();
let relays: readonly string[] = [];
let online: Promise<boolean> | undefined;

const send = (type: number, ...body: Uint8Array[]): void => void server.write(frame(type, ...body));
const toBytes = (text: string): number[] => [...Buffer.from(text)];

async function bind(options: EndpointStart, addresses: readonly string[]): Promise<Endpoint> {
	const { Endpoint, presetMinimal, RelayMap, RelayMode } = iroh;
	const builder = Endpoint.builder();
	presetMinimal(builder);
	const map = RelayMap.empty();
	for (const url of options.relays)
		map.insert({ url, ...(options.relayToken !== undefined && { authToken: options.relayToken }) });
	builder.relayMode(map.isEmpty() ? RelayMode.disabled() : RelayMode.custom(map));
	builder.alpns(options.protocols.map(toBytes));
	builder.secretKey([...Buffer.from(options.secretKey, "hex")]);
	for (const address of addresses) builder.bindAddr(address);
	// Do not use the builder after `bind`. Any further call on it would crash the process.
	return builder.bind();
}

async function start(options: EndpointStart): Promise<void> {
	relays = options.relays;
	const endpoint = await bind(options, options.bind).catch(() => bind(options, options.bind.slice(0, 1)));
	bound.resolve(endpoint);
	if (relays.length > 1) for (const relay of relays) keepConnected(endpoint, relay);
	const address = endpoint.addr();
	const host = options.bind[0]?.replace(/\d+$/, "") ?? "";
	const ready: EndpointReady = {
		id: endpoint.id().toString(),
		ticket: iroh.EndpointTicket.fromAddr(address).toString(),
		addresses: address.directAddresses(),
		socket: endpoint.boundSockets().find((each) => each.startsWith(host)),
	};
	send(MESSAGE.ready, toJson(ready));
	for (;;) {
		const incoming = await endpoint.acceptNext();
		if (incoming === null) return;
		if (links.size + opening >= MAX_LINKS)
			void incoming.refuse().catch(() => {}); // The peer may have disconnected already.
		else void accept(incoming).catch(() => {}); // Ignore failed handshakes from unknown peers.
	}
}

/**
 * Iroh stays connected only to its fastest relay and to those through which it sends, but a peer may know any other.
 * The node therefore keeps dialling an id that no node has.
 */
function keepConnected(endpoint: Endpoint, relay: string): void {
	const unusedId = iroh.SecretKey.generate().public();
	const dial = (): void => {
		const address = new iroh.EndpointAddr(unusedId, relay, []);
		endpoint.connect(address, toBytes(PROTOCOLS.mesh)).catch(() => {}); // It always times out.
	};
	dial();
	setInterval(dial, KEEP_RELAY_MS);
}

async function accept(incoming: Incoming): Promise<void> {
	opening++;
	try {
		const handshake = incoming.accept().then((accepting) => accepting.connect());
		const connection = await withTimeout(handshake, (late) => late.close(1n, toBytes("too late")));
		const stream = await withTimeout(connection.acceptBi()).catch((error: Error) => {
			connection.close(1n, toBytes("no stream"));
			throw error;
		});
		accepted += 2;
		const isBlobClient = Buffer.from(connection.alpn()).toString() === PROTOCOLS.irohBlobs;
		const Handler = isBlobClient ? BlobConnection : EndpointLink;
		use(new Handler(accepted, connection, stream, send));
	} finally {
		opening--;
	}
}

async function connect(number: number, { address, protocol }: LinkTarget): Promise<void> {
	opening++;
	try {
		const endpoint = await bound.promise;
		const connecting = firstOf(targetsOf(address).map((each) => endpoint.connect(each, toBytes(protocol))));
		const connection = await withTimeout(connecting, (late) => late.close(1n, toBytes("too late")));
		use(new EndpointLink(number, connection, await connection.openBi(), send));
	} catch (error) {
		send(MESSAGE.closed, ...linkMessageBody(number, Buffer.from((error as Error).message)));
	} finally {
		opening--;
	}
}

/** Returns an address for each relay, because the peer may be connected to only one of them. */
function targetsOf({ direct = [], id, ticket }: PeerAddress): EndpointAddr[] {
	const { EndpointAddr, EndpointId, EndpointTicket } = iroh;
	if (ticket !== undefined) return [EndpointTicket.fromString(ticket).endpointAddr()];
	const through = (relay?: string) => new EndpointAddr(EndpointId.fromString(id), relay, [...direct]);
	return relays.length === 0 ? [through()] : relays.map((relay) => through(relay));
}

/** Returns the connection that opens first, and closes the others. @throws Error of the first attempt if all fail */
async function firstOf(attempts: readonly Promise<Connection>[]): Promise<Connection> {
	const first = await Promise.any(attempts).catch(() => attempts[0]!);
	for (const attempt of attempts)
		attempt.then((other) => other !== first && other.close(0n, toBytes("duplicate"))).catch(() => {});
	return first;
}

function use(link: BlobConnection | EndpointLink): void {
	links.set(link.number, link);
	void link.run().finally(() => links.delete(link.number));
}

/** Applies the `OPEN_MS` timeout. @param onLate receives a result that arrives too late @throws Error on timeout */
function withTimeout<T>(work: Promise<T>, onLate?: (result: T) => void): Promise<T> {
	return new Promise((resolve, reject) => {
		let isLate = false;
		const timer = setTimeout(() => {
			isLate = true;
			reject(new Error(`no response within ${OPEN_MS} ms`));
		}, OPEN_MS);
		work.then(
			(result) => {
				clearTimeout(timer);
				if (isLate) onLate?.(result);
				else resolve(result);
			},
			(error) => {
				clearTimeout(timer);
				reject(error);
			},
		);
	});
}

async function health(): Promise<EndpointHealth> {
	const paths = [...links.values()].flatMap((link) => link.path ?? []);
	if (relays.length === 0) return { relay: null, paths };
	// Share one `online()` call, because it stays pending while no relay is connected.
	const endpoint = await bound.promise;
	online ??= endpoint.online().then(() => {
		online = undefined;
		return true;
	});
	const late = new Promise<boolean>((resolve) => setTimeout(resolve, RELAY_MS, false));
	return { relay: await Promise.race([online, late]), paths };
}

const reader = messageReader((type, body) => {
	switch (type) {
		case MESSAGE.start:
			start(JSON.parse(body.toString())).catch((error: Error) => {
				process.stderr.write(`${error.message}\n`);
				process.exit(1);
			});
			return;
		case MESSAGE.check:
			void health().then((answer) => send(MESSAGE.health, toJson(answer)));
			return;
		case MESSAGE.connect:
			void connect(body.readUInt32BE(), JSON.parse(body.toString("utf8", 4)));
			return;
		default: {
			const link = links.get(body.readUInt32BE());
			if (type === MESSAGE.data) link?.write(body.subarray(4));
			else if (type === MESSAGE.taken) link?.taken(body.readUInt32BE(4));
			else if (type === MESSAGE.closed) link?.close(body.toString("utf8", 4));
		}
	}
});
server.on("data", (piece: Buffer) => reader.push(piece));
server.on("error", () => {}); // The server has exited. A `close` event follows.
server.on("close", () => {
	setTimeout(() => process.exit(0), SHUTDOWN_MS);
	// Close the endpoint so that peers do not have to wait for a heartbeat timeout.
	void bound.promise.then((endpoint) => endpoint.close()).finally(() => process.exit(0));
});
