import cluster from "node:cluster";
import type { Config } from "../config.ts";
import { isAlive } from "../infrastructure/database/embedded/postmaster-pid.ts";
import { withDatabase } from "../start/with-database.ts";
import type { LocalServer } from "./local-server.ts";
import { type Message, receiveSockets, send, sendSockets } from "./messages.ts";

/** Dependencies of {@link followParent}. */
export interface ChildContext {
	readonly config: Config;
	readonly local: LocalServer;
	/** Whether this process replaces one that is still running. */
	readonly isSuccessor: boolean;
	/** Reports a failed start, and exits. */
	readonly fail: (error: unknown) => never;
	/** Runs `shutDown`, and exits with its status. */
	readonly stop: (reason: string, shutDown: () => Promise<number>) => Promise<void>;
}

/** Runs the server of a child process as its parent directs. `ChildServer` is the other side. */
export async function followParent({ config, fail, isSuccessor, local, stop }: ChildContext): Promise<void> {
	const received = receiveSockets(process);
	const start = async (): Promise<void> => {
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
	// Migrations only add, so they can run while the predecessor serves. They then do not lengthen the pause.
	const status = await withDatabase(async () => 0, { stopServer: false }).catch(fail);
	if (status !== 0) process.exit(status);
	send(process, "loaded");
}
