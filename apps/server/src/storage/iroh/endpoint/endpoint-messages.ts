import { FrameReader, type PeerAddress } from "@sensocto/peer";

/**
 * Frame types between the server and the endpoint process.
 *
 * `start`, `check`, `ready` and `health` carry JSON. All others start with the link number as a u32. The server assigns
 * odd numbers to outgoing links, and the endpoint assigns even numbers to incoming links.
 */
export const MESSAGE = {
	/** {@link EndpointStart}. Sent once, as the first message. */
	start: 0,
	/** {@link EndpointReady}. Sent once. */
	ready: 1,
	/** Requests a `health` message. */
	check: 2,
	/** {@link EndpointHealth}. */
	health: 3,
	/** Carries {@link LinkTarget} as JSON. The response is `opened` or `closed`. */
	connect: 4,
	/** Carries {@link LinkOrigin} as JSON. */
	opened: 5,
	/** Carries bytes to or from the peer. */
	data: 6,
	/** Acknowledges `data`. Carries the number of bytes processed, as a u32. */
	taken: 7,
	/** Carries the reason as text. */
	closed: 8,
} as const;

/** Maximum payload of one `data` message, in bytes. The Iroh binding is slow with larger ones. */
export const CHUNK_BYTES = 16_384;

/** Flow control window per link between the two processes, in bytes. */
export const WINDOW_BYTES = 131_072;

/** Maximum size of a frame between the two processes, in bytes. */
const MAX_MESSAGE_BYTES = 1_048_576;

/** Exit code of the endpoint process if Iroh is not available on this machine. */
export const NO_IROH = 69;

/** Startup options of an endpoint. */
export interface EndpointStart {
	/** 32 bytes as hexadecimal digits. */
	readonly secretKey: string;
	readonly protocols: readonly string[];
	/** Addresses as `host:port`. If the machine lacks an address family, only the first is bound. */
	readonly bind: readonly string[];
	readonly relays: readonly string[];
	/** Authenticates the endpoint to the relays. */
	readonly relayToken?: string | undefined;
}

export interface EndpointReady {
	readonly id: string;
	/** The ticket that peers use to connect. */
	readonly ticket: string;
	/** Direct addresses, as `host:port`. */
	readonly addresses: readonly string[];
	/**
	 * The bound address for the first entry of `bind`. The next endpoint process reuses it, so that the ticket stays
	 * valid.
	 */
	readonly socket: string | undefined;
}

export interface EndpointHealth {
	/** Whether a relay is connected. Null if no relays are configured. */
	readonly relay: boolean | null;
	readonly paths: readonly PeerPath[];
}

/** The network path to a peer. */
export interface PeerPath {
	readonly peer: string;
	/** An IP address with its port, or the URL of a relay. */
	readonly address: string;
	readonly isRelay: boolean;
	readonly rttMs: number;
}

export interface LinkTarget {
	readonly address: PeerAddress;
	readonly protocol: string;
}

export interface LinkOrigin {
	readonly peer: string;
	readonly protocol: string;
}

/** The file that the server lets a client of Iroh's blob protocol download. */
export interface GrantedFile {
	readonly path: string;
	readonly hash: string;
	/** The file's name in its collection. */
	readonly name: string;
}

/** Builds a message body that starts with a link number. */
export function linkMessageBody(link: number, ...rest: readonly Uint8Array[]): Uint8Array[] {
	return [u32(link), ...rest];
}

export function u32(value: number): Buffer {
	const bytes = Buffer.allocUnsafe(4);
	bytes.writeUInt32BE(value);
	return bytes;
}

export const toJson = (value: unknown): Buffer => Buffer.from(JSON.stringify(value));

/** Returns a reader for the messages of the other process. */
export const messageReader = (receive: (type: number, body: Buffer) => void): FrameReader =>
	new FrameReader(MAX_MESSAGE_BYTES, (type, body) =>
		receive(type, Buffer.from(body.buffer, body.byteOffset, body.length)),
	);
