import type { Socket } from "node:net";

/** Maximum number of bytes held until the end of an event loop turn. Above it, the socket is flushed immediately. */
const HELD_BYTES = 65_536;

let held = new Set<Socket>();
/** Whether {@link writeSoon} has scheduled a write. */
let isDue = false;

/**
 * Corks a socket until the end of the current event loop turn, so that its writes take one system call. Examples: a
 * viewer's frames from two delivery lanes, a reply and the pushes that follow it, or the new batch windows for all
 * sensors of a gateway.
 *
 * Call this before each write.
 */
export function writeTogether(socket: Socket): void {
	if (held.has(socket)) return;
	if (held.size === 0) setImmediate(writeHeld);
	held.add(socket);
	socket.cork();
}

/**
 * Passes a corked socket's data to the operating system if it exceeds {@link HELD_BYTES}. Call this after each frame.
 *
 * Delivery treats `writableLength` as the client's backlog. A large frame that stayed corked would make a fast client
 * look slow, and the server would skip samples for it.
 */
export function writeIfFull(socket: Socket): void {
	if (socket.writableLength <= HELD_BYTES || socket.writableCorked === 0) return;
	socket.uncork();
	socket.cork();
}

/** Flushes a socket's held writes without waiting for the end of the turn. */
export function writeNow(socket: Socket): void {
	if (held.delete(socket)) socket.uncork();
}

/** Writes the held frames after the current callback. The end of a busy turn comes only after every socket is read. */
export function writeSoon(): void {
	if (!isDue) process.nextTick(writeHeld);
	isDue = true;
}

function writeHeld(): void {
	isDue = false;
	for (const socket of held) socket.uncork();
	// Replace the set. Clearing a long-lived set creates old-generation garbage, which only a full collection frees.
	held = new Set();
}
