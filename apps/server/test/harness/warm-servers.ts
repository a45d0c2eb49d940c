import { execFileSync, spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { EventEmitter } from "node:events";
import {
	closeSync,
	constants,
	existsSync,
	mkdirSync,
	openSync,
	readdirSync,
	renameSync,
	rmSync,
	unlinkSync,
	writeFileSync,
} from "node:fs";
import { Socket } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { PassThrough } from "node:stream";
import { LaunchedProcess, type ProcessExit } from "@sensocto/testkit";

// A new process needs more CPU time to load and compile the server than most test files need for their tests. Vitest's
// workers therefore share the processes of `warm-program.ts`, through a directory with these files for each process:
//
// - `PID.output`: the named pipe of its output. A null character precedes "free" or the exit code.
// - `PID.json`: the environment of its next server
// - `PID.free`: exists while it has no server. A worker takes the process by deleting this file.

type Settings = Readonly<Record<string, string>>;

const { TEST_BUNDLE } = process.env;

/** Variables that Node or the system reads once for each process, and settings of servers with several processes. */
const NEEDS_NEW_PROCESS = /^(NODE_(?!ENV$)|UV_|LD_|PG|TZ$|PATH$|NATS_URL$|WEB_CONCURRENCY$)/;

const directoryOf = (vitestPid: number): string => path.join(tmpdir(), `warm-servers-${vitestPid}`);

/** Exists only for Vitest's workers. The programs that tests start may have other network namespaces. */
const DIRECTORY = directoryOf(process.ppid);

const fileOf = (pid: number, kind: string): string => path.join(DIRECTORY, `${pid}.${kind}`);

/** Global setup for Vitest. The processes exit when the returned function has removed their directory. */
export function setup(): (() => void) | undefined {
	if (TEST_BUNDLE === undefined || process.platform !== "linux") return undefined;
	const directory = directoryOf(process.pid);
	mkdirSync(directory);
	return () => rmSync(directory, { recursive: true });
}

/** Returns whether a server with these settings may run in a process that has run other servers. */
export function mayStartWarm(settings: Settings): boolean {
	// Libraries read NODE_ENV when they load, and the measured load includes the memory and the delays of the process.
	if (settings.NODE_ENV !== "test" || settings.LOAD_OVERRIDE !== "normal") return false;
	return existsSync(DIRECTORY) && !Object.keys(settings).some((name) => NEEDS_NEW_PROCESS.test(name));
}

/**
 * Starts a new server, if possible in a process whose previous server has stopped.
 *
 * The result behaves like a process of its own, except that the process may outlive a graceful shutdown.
 */
export function startWarm(settings: Settings): LaunchedProcess {
	const env = { ...process.env, ...settings };
	for (const name of readdirSync(DIRECTORY).filter((each) => each.endsWith(".free"))) {
		const pid = Number.parseInt(name, 10);
		if (!take(pid)) continue;
		const server = follow(pid, openOutput(fileOf(pid, "output")));
		writeFileSync(fileOf(pid, "json"), JSON.stringify(env));
		process.kill(pid, "SIGUSR2");
		return server;
	}
	return startProcess(env);
}

/** Returns false if another worker was faster, or if the process has died. */
function take(pid: number): boolean {
	try {
		unlinkSync(fileOf(pid, "free"));
	} catch (error) {
		if ((error as NodeJS.ErrnoException).code === "ENOENT") return false;
		throw error;
	}
	return existsSync(`/proc/${pid}/fd/1`);
}

function startProcess(env: NodeJS.ProcessEnv): LaunchedProcess {
	const pipe = path.join(DIRECTORY, randomUUID());
	execFileSync("mkfifo", [pipe]);
	// The process also holds the reading end, so that the pipe stays intact between two tests.
	const both = openSync(pipe, "r+");
	const output = openOutput(pipe);
	const program = path.join(TEST_BUNDLE!, "warm-program.mjs");
	const child = spawn(process.execPath, [program, DIRECTORY], { env, stdio: ["ignore", both, both] });
	child.unref();
	closeSync(both);
	renameSync(pipe, fileOf(child.pid!, "output"));
	return follow(child.pid!, output);
}

function openOutput(pipe: string): Socket {
	return new Socket({ fd: openSync(pipe, constants.O_RDONLY | constants.O_NONBLOCK), writable: false });
}

/** Passes on the output of one server, and reports its end. */
function follow(pid: number, output: Socket): LaunchedProcess {
	const child = Object.assign(new EventEmitter(), { pid, stdout: new PassThrough(), stderr: null });
	const server = new LaunchedProcess("the server", child);
	let exit: ProcessExit = { code: null, signal: "SIGKILL" };
	output.setEncoding("utf8").on("data", (chunk: string) => {
		const [text, end] = chunk.split("\0");
		child.stdout.write(text);
		if (end === undefined) return;
		exit = { code: end === "free" ? 0 : Number.parseInt(end, 10), signal: null };
		if (end !== "free") return;
		output.destroy();
		void server.exited.then(() => writeFileSync(fileOf(pid, "free"), ""));
	});
	output.on("close", () => child.stdout.end());
	child.stdout.on("end", () => child.emit("close", exit.code, exit.signal));
	return server;
}
