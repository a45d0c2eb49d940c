import type { EventEmitter } from "node:events";
import type { ListeningSocket, SocketHandle } from "../infrastructure/listeners.ts";

/** Set for a server process that must wait for `start`, because it replaces one that is still running. */
export const SUCCESSOR_VARIABLE = "__SENSOCTO_SUCCESSOR";

/**
 * The messages between the started process and the server processes that it runs. After a reload, the two sides run
 * different versions, so messages only gain kinds and fields.
 */
export type Message =
	// To a server process.
	| "start"
	| "greet"
	| "list sockets"
	| "hand over"
	| "stop"
	// From a server process.
	| "loaded"
	| "ready"
	| "sockets listed"
	| "handed over"
	// In both directions, with the socket's handle.
	| { readonly socket: Omit<ListeningSocket, "handle"> };

/** One end of an IPC channel: `process`, or a child process. */
interface Channel {
	send?(message: Message, handle: never, callback: () => void): unknown;
}

/** Sends a message. A closed channel is no error, because each side notices the other's exit. */
export function send(channel: Channel, message: Message, handle?: SocketHandle): void {
	channel.send?.(message, handle as never, () => {});
}

/** Sends copies of listening sockets. */
export function sendSockets(channel: Channel, sockets: readonly ListeningSocket[]): void {
	for (const { handle, ...socket } of sockets) send(channel, { socket }, handle);
}

/** Returns a list to which each socket that arrives on the channel is appended. */
export function receiveSockets(channel: EventEmitter): ListeningSocket[] {
	const sockets: ListeningSocket[] = [];
	channel.on("message", (message: Message, handle: SocketHandle | undefined) => {
		if (typeof message === "object" && "socket" in message) sockets.push({ ...message.socket, handle });
	});
	return sockets;
}
