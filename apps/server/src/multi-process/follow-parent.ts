import cluster from "node:cluster";
import type { Logger } from "pino";
import type { Config } from "../config.ts";
import { isAlive } from "../infrastructure/database/embedded/postmaster-pid.ts";
import type { LocalServer } from "./local-server.ts";
import { type Message, receiveSockets, send, sendSockets } from "./messages.ts";
import { prepareDatabase, restartDatabaseIf } from "./prepare-database.ts";

/** Dependencies of {@link followParent}. */
export interface ChildContext {
	readonly config: Config;
	readonly local: LocalServer;
	readonly log: Logger;
	/** Whether this process replaces one that is still running. */
	readonly isSuccessor: boolean;
	/** Reports a failed start, and exits. */
	readonly fail: (error: unknown) => never;
	/** Runs `shutDown`, and exits with its status. */
	readonly stop: (reason: string, shutDown: () => Promise<number>) => Promise<void>;
}

/** Runs the server of a child process as its parent directs. `ChildServer` is the other side. */
export async function followParent(context: ChildContext): Promise<void> {
	const { config, fail, isSuccessor, local, log, stop } = context;
	const received = receiveSockets(process);
	const start = async (): Promise<void> => {
		// The predecessor has stored its samples, and new connections are waiting in the kernel's queue.
		if (isSuccessor) await restartDatabaseIf(["outdated", "replaced"], config, log).catch(fail);
		await local.start(received.splice(0)).catch(fail);
		send(process, "ready");
	};
	process.on("message", async (message: Message) => {
		switch (message) {
			case "start":
				return start();
			case "greet":
				return local.greet();
			case "list sockets":
				sendSockets(process, [...received, ...local.sockets]);
				return send(process, "sockets listed");
			case "hand over":
				await local.handOver();
				return send(process, "handed over");
			case "stop":
				return stop("the parent process stops it", () => local.stop());
		}
	});

	const onParentKilled = (): void => {
		if (cluster.worker === undefined) {
			void stop("the parent process exited", () => local.abandon());
			return;
		}
		// Without this, `node:cluster` would exit at once, before the history is flushed.
		cluster.worker.exitedAfterDisconnect = true;
		const { index, natsPid } = config.worker;
		if (index === 0 && natsPid !== undefined && isAlive(natsPid)) process.kill(natsPid);
		void stop("the primary exited", () => local.stop());
	};
	process.prependListener("disconnect", onParentKilled);
	if (!process.connected) return onParentKilled();

	if (!isSuccessor) return start();
	await prepareDatabase(config, log).catch(fail);
	send(process, "loaded");
}
