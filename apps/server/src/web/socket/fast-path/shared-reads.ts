import { Socket } from "node:net";

/** Maximum size of one read, in bytes. Matches Node's own buffers. */
const READ_BYTES = 65_536;

/**
 * The buffer shared by all sockets passed to {@link readShared}. Each read and its callback finish before the next read
 * starts.
 */
export const SHARED_BUFFER: Buffer = Buffer.allocUnsafeSlow(READ_BYTES);

/** Descriptions of the symbols under which Node stores a socket's `onread` option. */
const FIELDS = { buffer: "kBuffer", callback: "kBufferCb", generator: "kBufferGen" } as const;

interface ReadFields {
	readonly buffer: symbol;
	readonly callback: symbol;
	readonly generator: symbol;
}

/** The part of a TCP handle that this module uses. */
interface UserBufferHandle {
	useUserBuffer(buffer: Uint8Array): void;
}

/**
 * Switches an accepted socket to a shared read buffer, instead of allocating 64 KiB per read.
 *
 * Node documents this as the `onread` option of outgoing sockets. Accepted sockets have the same internal fields, but no
 * API to set them. If the fields are not as expected (another Node version, a TLS socket, a stream that is not a
 * socket), the socket is left unchanged. On Windows reads overlap, so the buffer cannot be shared.
 *
 * @param take receives the byte count and the buffer, which is valid only during the call. If it returns false, reading
 * pauses until the socket's `resume` or `read` is called.
 * @returns whether the socket was switched. `data` events still deliver previously buffered bytes, or all bytes if the
 * socket was not switched.
 */
export function readShared(socket: Socket, take: (count: number, buffer: Buffer) => boolean): boolean {
	const fields = readFields(socket);
	const handle: unknown = Reflect.get(socket, "_handle");
	if (fields === null || !hasUserBuffer(handle)) return false;
	Reflect.set(socket, fields.callback, take);
	Reflect.set(socket, fields.buffer, SHARED_BUFFER);
	handle.useUserBuffer(SHARED_BUFFER);
	return true;
}

function readFields(socket: Socket): ReadFields | null {
	if (process.platform === "win32" || socket.constructor !== Socket) return null;
	const symbols = Object.getOwnPropertySymbols(socket);
	const unused = (name: string): symbol | undefined =>
		symbols.find((field) => field.description === name && Reflect.get(socket, field) === null);
	const buffer = unused(FIELDS.buffer);
	const callback = unused(FIELDS.callback);
	const generator = unused(FIELDS.generator);
	if (buffer === undefined || callback === undefined || generator === undefined) return null;
	return { buffer, callback, generator };
}

function hasUserBuffer(handle: unknown): handle is UserBufferHandle {
	return typeof handle === "object" && handle !== null && "useUserBuffer" in handle;
}
