import type { ListeningSocket } from "../infrastructure/listeners.ts";
import type { ChildServer } from "./child-server.ts";

/** A server that a reload can replace, in this process or in a child process. */
export interface Replaceable {
	/** Starts the server. It takes over `sockets`. */
	start(sockets: readonly ListeningSocket[]): Promise<void>;
	/** Passes the listening sockets to `receive`, which must not keep them. */
	lendSockets<T>(receive: (sockets: readonly ListeningSocket[]) => Promise<T>): Promise<T>;
	/** Stops serving, and leaves the embedded database running. The server can start again. */
	handOver(): Promise<void>;
	/** Shuts the server down, and returns its exit status. */
	stop(): Promise<number>;
}

/** A reload has failed, and the previous code is still serving. */
export class ReloadError extends Error {}

/** A reload has failed, and the previous code could not start again. */
export class RollbackError extends Error {}

/**
 * Replaces a running server with a process that has just been forked.
 *
 * 1. The running server is not disturbed until its successor has loaded its code and migrated the database.
 * 2. Some process always has a copy of each listening socket, so the kernel refuses no connection.
 * 3. The two never serve at the same time, because they use the same files and the same lease.
 *
 * @param signal cancels the reload while the successor is loading
 * @throws ReloadError or RollbackError
 */
export async function replaceServer(
	current: Replaceable,
	successor: ChildServer,
	signal: AbortSignal,
): Promise<void> {
	let spares: ListeningSocket[];
	try {
		await successor.loaded(signal);
		spares = await current.lendSockets((sockets) => successor.copySockets(sockets));
	} catch (error) {
		await successor.kill();
		throw new ReloadError(`The new code could not load:\n\n${(error as Error).message}`);
	}
	try {
		await current.handOver();
		await successor.start([]);
	} catch (error) {
		await successor.kill();
		const reason = `The new code could not start:\n\n${(error as Error).message}`;
		await current.start(spares).catch((cause: Error) => {
			throw new RollbackError(`${reason}\n\nThe previous code could not start again:\n\n${cause.message}`);
		});
		throw new ReloadError(reason);
	}
	for (const { handle } of spares) handle?.close();
	await current.stop();
}
