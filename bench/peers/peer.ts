import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Unavailable } from "../benchmark.ts";
import { mqtt, nats, type Planner, plainWebSocket, socketIo } from "../load/subjects.ts";
import { freePort, SubjectProcess } from "../subject-process.ts";

/** Timeout for a peer to start listening, in ms. */
const READY_MS = 20_000;

/** A server under test, with its port and the load planner for its protocol. */
export interface Subject {
	name: string;
	version: string;
	pid: number;
	port: number;
	plan: Planner;
	stop(): Promise<void>;
}

/** Starts a peer on loopback. Throws `Unavailable` if it is not installed or fails to start. */
export type PeerStarter = (root: string) => Promise<Subject>;

/** Debian installs servers in folders that may not be on a user's PATH. */
const SERVER_PATH = `${process.env.PATH}:/usr/sbin:/usr/local/sbin`;

/** Returns the version that a program prints. Throws `Unavailable` if it is not installed. */
export function versionOf(command: string, flag: string, pattern: RegExp): string {
	try {
		const options = { env: { ...process.env, PATH: SERVER_PATH }, encoding: "utf8" } as const;
		return pattern.exec(execFileSync(command, [flag], options))?.[1] ?? "of unknown version";
	} catch (error) {
		// Some programs exit with an error status after printing their version.
		const printed = pattern.exec(String((error as { stdout?: unknown }).stdout))?.[1];
		if (printed === undefined) throw new Unavailable(`${command} is not installed`);
		return printed;
	}
}

function packageVersion(root: string, name: string): string {
	const file = join(root, "node_modules", name, "package.json");
	if (!existsSync(file)) throw new Unavailable(`the package ${name} is not installed`);
	return execFileSync(process.execPath, ["-p", `require(${JSON.stringify(file)}).version`], {
		encoding: "utf8",
	}).trim();
}

function accepts(port: number): Promise<boolean> {
	return new Promise((resolve) => {
		const socket = connect(port, "127.0.0.1");
		socket.on("connect", () => socket.end(() => resolve(true)));
		socket.on("error", () => resolve(false));
	});
}

interface Launch {
	name: string;
	version: string;
	plan: Planner;
	command: string;
	args(port: number): string[];
	stopped?(): void;
}

async function launch(
	root: string,
	{ args, command, name, plan, stopped, version }: Launch,
): Promise<Subject> {
	const port = await freePort();
	const peer = new SubjectProcess({
		command,
		args: args(port),
		cwd: root,
		env: { PATH: SERVER_PATH, PORT: String(port), NODE_ENV: "production" },
	});
	const stop = async (): Promise<void> => {
		await peer.stop();
		stopped?.();
	};
	try {
		await peer.until(() => accepts(port), READY_MS);
	} catch (error) {
		await stop();
		throw error;
	}
	return { name, version, plan, port, pid: peer.pid, stop };
}

/** Starts Debian's Mosquitto with anonymous access, no persistence and unlimited queues. */
export const startMosquitto: PeerStarter = async (root) => {
	const version = versionOf("mosquitto", "-h", /mosquitto version (\S+)/);
	const folder = mkdtempSync(join(tmpdir(), "sensocto-mosquitto-"));
	const file = join(folder, "mosquitto.conf");
	return launch(root, {
		name: "Mosquitto",
		version,
		plan: mqtt,
		command: "mosquitto",
		args: (port) => {
			const lines = [
				`listener ${port} 127.0.0.1`,
				"allow_anonymous true",
				"persistence false",
				"log_dest none",
				"set_tcp_nodelay true",
				"max_queued_messages 0",
				"max_inflight_messages 0",
				"user root",
			];
			writeFileSync(file, `${lines.join("\n")}\n`);
			return ["-c", file];
		},
		stopped: () => rmSync(folder, { recursive: true }),
	});
};

/** Starts nats-server with its default settings. */
export const startNats: PeerStarter = async (root) =>
	launch(root, {
		name: "NATS",
		version: versionOf("nats-server", "--version", /v(\d\S*)/),
		plan: nats,
		command: "nats-server",
		args: (port) => ["-a", "127.0.0.1", "-p", String(port)],
	});

/** Starts a Socket.IO server on the Node version that runs the benchmark. */
export const startSocketIo: PeerStarter = async (root) =>
	launch(root, {
		name: "Socket.IO",
		version: packageVersion(root, "socket.io"),
		plan: socketIo,
		command: process.execPath,
		args: () => [join(root, "bench", "peers", "socket-io-server.ts")],
	});

/** Starts a batching `ws` server on the Node version that runs the benchmark. */
export const startBatchingWs: PeerStarter = async (root) =>
	launch(root, {
		name: "batching ws",
		version: packageVersion(root, "ws"),
		plan: plainWebSocket,
		command: process.execPath,
		args: () => [join(root, "bench", "peers", "ws-server.ts")],
	});

/** Starts two Socket.IO processes that share rooms through Redis. */
export const startSocketIoWithRedis: PeerStarter = async (root) =>
	launch(root, {
		name: "Socket.IO with Redis",
		version: `${packageVersion(root, "socket.io")} and ${versionOf("redis-server", "--version", /v=(\S+)/)}`,
		plan: socketIo,
		command: process.execPath,
		args: () => [join(root, "bench", "peers", "socket-io-cluster.ts")],
	});
