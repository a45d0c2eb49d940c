import { closeSync, openSync, readdirSync, readFileSync, readSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";

/** Longest wait for the work that follows a response, in ms. */
const MAX_SETTLE_MS = 1_000;

/** Longest pause between two checks, in ms. */
const MAX_PAUSE_MS = 16;

/** The open files of a thread in /proc. Opening them for each reading would take longer than most requests. */
interface Thread {
	readonly schedstat: number;
	readonly stat: number;
}

/** The CPU time that each thread has used, in ms. */
type Reading = ReadonlyMap<Thread, number>;

/** Measures the CPU time of a server's threads and of its database's processes (Linux only). */
export class CpuMeter {
	readonly #pid: () => number;
	/** By folder in /proc. */
	readonly #threads = new Map<string, Thread>();

	constructor(pid: () => number) {
		this.#pid = pid;
	}

	/** The CPU time that the running threads have used since they started, in ms. */
	get totalMs(): number {
		this.#findThreads();
		return usedMs(new Map(), this.#read());
	}

	/** Runs `work`, and waits until the server is idle again. Returns the result and the CPU time in ms. */
	async measure<Result>(work: () => Promise<Result>): Promise<[result: Result, cpuMs: number]> {
		const before = await this.#settle();
		const result = await work();
		return [result, usedMs(before, await this.#settle())];
	}

	async #settle(): Promise<Reading> {
		const deadline = performance.now() + MAX_SETTLE_MS;
		this.#findThreads();
		// Work can move to a thread that the first pass has already checked.
		const isBusy = (): boolean => this.#isBusy() || this.#isBusy();
		for (let ms = 1; isBusy() && performance.now() < deadline; ms = Math.min(2 * ms, MAX_PAUSE_MS))
			await sleep(ms);
		return this.#read();
	}

	/** A thread in the state `R` may be waiting for a core, and one in the state `D` for the disk. */
	#isBusy(): boolean {
		return [...this.#threads.values()].some(({ stat }) => /\) [RD] /.test(textOf(stat)));
	}

	#read(): Reading {
		const msOf = ({ schedstat }: Thread): number => Number(textOf(schedstat).split(" ")[0]) / 1e6;
		return new Map(Array.from(this.#threads.values(), (thread) => [thread, msOf(thread)]));
	}

	#findThreads(): void {
		const folders = new Set(threadsOf(this.#pid()));
		for (const [folder, { schedstat, stat }] of this.#threads) {
			if (folders.has(folder)) continue;
			closeSync(schedstat);
			closeSync(stat);
			this.#threads.delete(folder);
		}
		for (const folder of folders) {
			if (this.#threads.has(folder)) continue;
			const open = (name: string): number => openSync(`${folder}/${name}`, "r");
			unlessExited(() => this.#threads.set(folder, { schedstat: open("schedstat"), stat: open("stat") }));
		}
	}
}

/** Returns the folders of the threads of a process and of its descendants. Only main threads start processes here. */
function threadsOf(pid: number): string[] {
	const tasks = `/proc/${pid}/task`;
	const own = unlessExited(() => readdirSync(tasks)) ?? [];
	const children =
		unlessExited(() => readFileSync(`${tasks}/${pid}/children`, "latin1"))?.match(/\d+/g) ?? [];
	return [...own.map((thread) => `${tasks}/${thread}`), ...children.map(Number).flatMap(threadsOf)];
}

/** A thread that has exited reads as 0, and is ignored. */
function usedMs(before: Reading, after: Reading): number {
	let sum = 0;
	for (const [thread, ms] of after) sum += Math.max(0, ms - (before.get(thread) ?? 0));
	return sum;
}

const buffer = Buffer.alloc(64);

/** Returns the start of an open file. */
function textOf(file: number): string {
	return buffer.toString("latin1", 0, unlessExited(() => readSync(file, buffer, 0, buffer.length, 0)) ?? 0);
}

function unlessExited<Value>(get: () => Value): Value | undefined {
	try {
		return get();
	} catch {
		// The server and the database start and stop threads and processes of their own.
		return undefined;
	}
}
