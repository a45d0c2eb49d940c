import { roundTo } from "@sensocto/protocol";
import type { Scope, Worker } from "@sensocto/supervision";
import { DiskProcess } from "../infrastructure/disk-process.ts";
import { getOrInsert } from "../infrastructure/get-or-insert.ts";
import { unlessMissing } from "../infrastructure/unless-missing.ts";
import type { InterestChange, LoadReading, Wires } from "./wires.ts";

const NAME = "TraceRecorder";

/** Trace size at which recording stops, in bytes. */
const MAX_BYTES = 16 * 1024 * 1024;

/** Maximum number of buffered bytes. Further lines are dropped, and their count is written to the trace. */
const BUFFER_BYTES = 1024 * 1024;

/** Interval between writes, in ms. */
const WRITE_MS = 1_000;

/** Timeout of an access to the file, in ms. */
const TIMEOUT_MS = 10_000;

/** Decimal places of recorded values. */
const DECIMALS = 4;

/** Destination of the trace: a file, except in tests. */
export interface TraceFile {
	/** Returns the current size in bytes, or 0 if the file does not exist. */
	size(): Promise<number>;
	append(text: string): Promise<void>;
}

/** Returns a trace file with the given name. An existing file is appended to. */
export function traceFile(name: string): TraceFile {
	const disk = new DiskProcess(TIMEOUT_MS);
	return {
		size: async () => (await unlessMissing(disk.call("stat", name)))?.size ?? 0,
		append: (text) => disk.call("appendFile", name, text),
	};
}

/**
 * Records load and attention as JSON lines, for replay against other budget allocation strategies.
 *
 * Each line is `{"at", "load"}` or `{"at", "interest"}`, with times in ms. Sensors are numbered in order of appearance,
 * so a trace is anonymous.
 *
 * Invariants:
 * 1. Recording stops with a final marker line when the file reaches its maximum size.
 * 2. At most {@link BUFFER_BYTES} are buffered. Further lines are dropped and counted.
 * 3. A write error stops the recording and has no other effect.
 */
export class TraceRecorder implements Worker {
	readonly #wires: Wires;
	readonly #file: TraceFile;
	readonly #problem: (reason: string) => void;
	readonly #numbers = new Map<string, number>();
	#scope!: Scope;
	#lines: string[] = [];
	#bufferedBytes = 0;
	#dropped = 0;
	#size = 0;
	#full = false;

	/** @param problem called with a description of a file error; the server continues without the trace. */
	constructor(
		context: { wires: Wires },
		file: string | TraceFile,
		problem: (reason: string) => void = () => {},
	) {
		this.#wires = context.wires;
		this.#problem = problem;
		this.#file = typeof file === "string" ? traceFile(file) : file;
	}

	async start(scope: Scope): Promise<void> {
		this.#scope = scope;
		await this.#attempt(async () => {
			this.#size = await this.#file.size();
		});
		const { interest, load } = this.#wires;
		load.consumeIn(scope, NAME, (reading: LoadReading) => this.#load(reading));
		interest.consumeIn(scope, NAME, (change: InterestChange) => this.#interest(change));
		scope.every(WRITE_MS, () => this.#write());
	}

	async stop(): Promise<void> {
		if (!this.#scope.signal.aborted) await this.#write();
	}

	#load({ at, emergency, label, pressure, signals }: LoadReading): void {
		const measured = Object.entries(signals).map(([signal, value]) => [signal, roundTo(value, DECIMALS)]);
		this.#add({
			at,
			load: {
				pressure: roundTo(pressure, DECIMALS),
				label,
				emergency,
				signals: Object.fromEntries(measured),
			},
		});
	}

	#interest({ at, level, sensorId, viewers, weight }: InterestChange): void {
		if (this.#full) return;
		const sensor = getOrInsert(this.#numbers, sensorId, () => this.#numbers.size);
		this.#add({ at, interest: { sensor, level, weight: roundTo(weight, DECIMALS), viewers } });
	}

	#add(entry: object): void {
		if (this.#full) return;
		const line = `${JSON.stringify(entry)}\n`;
		if (this.#bufferedBytes + line.length > BUFFER_BYTES) {
			this.#dropped++;
			return;
		}
		this.#lines.push(line);
		this.#bufferedBytes += line.length;
	}

	async #write(): Promise<void> {
		if (this.#lines.length === 0) return;
		let text = this.#lines.join("");
		this.#lines = [];
		this.#bufferedBytes = 0;
		if (this.#dropped > 0) text += `${JSON.stringify({ leftOut: this.#dropped })}\n`;
		this.#dropped = 0;
		if (this.#size + text.length > MAX_BYTES) {
			text = `${JSON.stringify({ end: "the trace has reached its maximum size" })}\n`;
			this.#full = true;
		}
		this.#size += text.length;
		await this.#attempt(() => this.#file.append(text));
	}

	async #attempt(access: () => Promise<void>): Promise<void> {
		try {
			await access();
		} catch (error) {
			this.#full = true;
			this.#problem(`Trace recording stopped: ${(error as Error).message}`);
		}
	}
}
