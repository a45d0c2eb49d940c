import { execFileSync, spawn } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { LoadPlan } from "./load-plan.ts";

/** Intensity and duration of the load. */
export interface Pace {
	mode: "window" | "rate";
	/** Messages in flight (`window`) or messages per second (`rate`). */
	amount: number;
	warmMs: number;
	measureMs: number;
}

/** The load generator's measurements. */
export interface LoadReport {
	seconds: number;
	sent: number;
	/** Number of deliveries. A delivery is one message received by one viewer. */
	received: number;
	/** Fraction of a core that the generator used. */
	cpu: number;
	/** Latency percentiles from sending to delivery, in integer ms, or -1 if nothing was delivered. */
	p50: number;
	p99: number;
	/** Total messages and deliveries of the entire run, including the final wait for messages in flight. */
	allSent: number;
	allReceived: number;
}

/** Fraction of a core above which the load generator may be the bottleneck. */
export const GENERATOR_BUSY_SHARE = 0.9;

/** The system's C compiler. */
const COMPILER = "cc";

/** Maximum number of messages in a run without a fixed rate. */
const MAX_MESSAGES = 50_000_000;
/** Time allowed for setting up thousands of connections and for draining, in ms. */
const OVERHEAD_MS = 45_000;

/** The load generator: a C program compiled for each run, or a Node script if no C23 compiler is available. */
export class LoadGenerator {
	readonly #folder: string;
	readonly #command: readonly string[];
	/** Why the Node fallback is used, or null if the C program is used. */
	readonly fallbackReason: string | null;

	private constructor(folder: string, command: readonly string[], handicap: string | null) {
		this.#folder = folder;
		this.#command = command;
		this.fallbackReason = handicap;
	}

	/** Builds the C program with `cc`. */
	static build(root: string): LoadGenerator {
		const load = join(root, "bench", "load");
		const folder = mkdtempSync(join(tmpdir(), "sensocto-load-"));
		const program = join(folder, "generator");
		const sources = readdirSync(join(load, "generator"))
			.filter((file) => file.endsWith(".c"))
			.map((file) => join(load, "generator", file));
		try {
			execFileSync(COMPILER, ["-std=gnu23", "-O2", "-o", program, ...sources], {
				stdio: ["ignore", "ignore", "pipe"],
			});
			return new LoadGenerator(folder, [program], null);
		} catch (error) {
			const [reason] = (error as Error).message.split("\n");
			const command = [process.execPath, join(load, "node-generator.ts")];
			return new LoadGenerator(folder, command, `The load generator runs on Node: ${reason}.`);
		}
	}

	/** Runs a plan against a port. Calls `measuring` after the warm-up and `measured` after the measurement. */
	run(
		plan: LoadPlan,
		port: number,
		{ amount, measureMs, mode, warmMs }: Pace,
		hooks: { measuring(): void; measured(): void },
	): Promise<LoadReport> {
		const file = join(this.#folder, "plan");
		writeFileSync(file, plan.toBuffer());
		// A fixed rate is bounded by its duration, and a long soak must not end early.
		const maxMessages = mode === "rate" ? Number.MAX_SAFE_INTEGER : MAX_MESSAGES;
		const args = [file, port, mode, amount, warmMs, measureMs, maxMessages].map(String);
		const [program = "", ...first] = this.#command;
		return new Promise((resolve, reject) => {
			const child = spawn(program, [...first, ...args], {
				stdio: ["ignore", "pipe", "pipe"],
				timeout: warmMs + measureMs + OVERHEAD_MS,
			});
			const lines: string[] = [];
			let rest = "";
			let errorOutput = "";
			child.stdout.on("data", (chunk: Buffer) => {
				const parts = (rest + chunk.toString()).split("\n");
				rest = parts.pop() ?? "";
				for (const line of parts) {
					lines.push(line);
					if (lines.length === 1) hooks.measuring();
					else if (lines.length === 2) hooks.measured();
				}
			});
			child.stderr.on("data", (chunk: Buffer) => {
				errorOutput = (errorOutput + chunk.toString()).slice(-2_000);
			});
			child.on("error", reject);
			child.on("close", (code, signal) => {
				if (code !== 0 || lines.length !== 3) {
					reject(new Error(`the load generator exited with ${signal ?? code}: ${errorOutput.trim()}`));
				} else resolve({ ...JSON.parse(lines[1]!), ...JSON.parse(lines[2]!) } as LoadReport);
			});
		});
	}

	/** Deletes the compiled program and its temporary folder. */
	remove(): void {
		if (existsSync(this.#folder)) rmSync(this.#folder, { recursive: true });
	}
}
