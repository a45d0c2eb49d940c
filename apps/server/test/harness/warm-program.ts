// Runs one server after another for `warm-servers.ts`. SIGUSR2 starts a server with the environment in the file `PID.json`.
import type { EventEmitter } from "node:events";
import { existsSync, readdirSync, readFileSync, statSync, writeSync } from "node:fs";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { serve } from "../../src/serve.ts";

/** Libraries retain some memory of each server. */
const MAX_SERVERS = 20;

/** A stopped server's handles close within a few iterations of the event loop. */
const CLOSING_CHECKS = 10;

const [directory = ""] = process.argv.slice(2);
const exit = process.exit.bind(process);
const emitters: EventEmitter[] = [process, process.stdout, process.stderr];
let servers = 0;

function start(environment: NodeJS.ProcessEnv): void {
	for (const name of Object.keys(process.env)) delete process.env[name];
	Object.assign(process.env, environment);
	// The bundle defines it when the first server loads the authentication library.
	(globalThis as { resetRateLimits?(): void }).resetRateLimits?.();
	servers += 1;
	const before = { listeners: listeners(), resources: resources() };
	// Only the end of a graceful shutdown has the status 0, and no code follows it.
	process.exit = ((status) => (status === 0 ? void prepareNext(before) : exit(status))) as typeof exit;
	void serve(() => process.env);
}

/** Reports that the process is free. Exits instead if the server has left anything that could affect the next one. */
async function prepareNext(before: { listeners: Listener[]; resources: string }): Promise<void> {
	if (servers === MAX_SERVERS) exit(0);
	for (const [emitter, event, listener] of listeners()) {
		if (before.listeners.some(([, , earlier]) => earlier === listener)) continue;
		emitter.off(event, listener);
		if (event === "exit") listener(0);
	}
	// An exit would have prevented the errors of unfinished work.
	const onLateError = () => exit(0);
	process.on("uncaughtException", onLateError);
	for (let checks = 1; ; checks++) {
		await sleep(5);
		await new Promise(setImmediate);
		if (resources() === before.resources) break;
		if (checks === CLOSING_CHECKS) exit(0);
	}
	process.off("uncaughtException", onLateError);
	writeSync(1, "\0free");
}

type Listener = [emitter: EventEmitter, event: string | symbol, listener: (...values: unknown[]) => void];

function listeners(): Listener[] {
	return emitters.flatMap((emitter) =>
		emitter.eventNames().flatMap((event) => emitter.listeners(event).map((each) => [emitter, event, each])),
	) as Listener[];
}

/** Lists the open sockets and files, and the timers, requests, threads and children that keep the process alive. */
function resources(): string {
	const descriptors = readdirSync("/proc/self/fd").filter((fd) => {
		const stats = statSync(`/proc/self/fd/${fd}`, { throwIfNoEntry: false });
		return stats?.isSocket() || stats?.isFile();
	});
	return String([...descriptors, ...process.getActiveResourcesInfo().filter((kind) => kind !== "Immediate")]);
}

process.on("exit", (status) => writeSync(1, `\0${status}`));
// A test may send another SIGTERM before it has read that its server has stopped.
process.on("SIGTERM", () => {});
process.on("SIGUSR2", () =>
	start(JSON.parse(readFileSync(path.join(directory, `${process.pid}.json`), "utf8"))),
);
const watch = setInterval(() => {
	if (existsSync(directory)) return;
	// The test run has ended. This also stops a server that a test has left running.
	clearInterval(watch);
	process.emit("SIGTERM", "SIGTERM");
}, 1_000);
setImmediate(() => start({ ...process.env }));
