import type { Socket } from "node:net";

/** Bytes that wait for the end of a turn at most; with more the socket writes at once what it has. */
const HELD_BYTES = 65_536;

let held = new Set<Socket>();

/**
 * Lets a socket gather what is written to it until the present turn of the event loop is over, and write it with one
 * system call then: what a viewer gets in two lanes, a reply and what follows it, the new windows of a gateway's sensors.
 *
 * To be called before each write.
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

/** Writes what a socket has gathered without waiting for the end of the turn. */
export function writeNow(socket: Socket): void {
	if (held.delete(socket)) socket.uncork();
}

function writeHeld(): void {
	for (const socket of held) socket.uncork();
	// A set that has grown old leaves old garbage each time it is cleared, which only a full collection takes away.
	held = new Set();
}
