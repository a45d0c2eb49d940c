import { DAY_MS, EARLIEST_DATE_MS } from "@sensocto/protocol";
import type { Device } from "./device.ts";

/** Returns a board's `millis()`, given the ms since its first reading. */
type Counter = (elapsedMs: number, device: Device) => number;

/** The counters of boards without a date, and a date that is days or years off. */
export const COUNTERS: readonly Counter[] = [
	// It sleeps between its readings.
	(_, { rng }) => rng.int(3_000, 3_400),
	// From its second reading on, it looks like Unix seconds.
	(elapsedMs) => EARLIEST_DATE_MS / 1_000 - 1 + elapsedMs,
	(elapsedMs, { rng, startMs }) => startMs + elapsedMs + [3, -3, 800, -800][rng.seed % 4]! * DAY_MS,
];

/** How far from its arrival the server may store a reading, in ms. */
const SLACK_MS = 2_100;

/** A second sensor of a seed, whose live readings have an uptime or a wrong date. Each must be stored once, near its arrival or its date. */
export class Board {
	readonly #device: Device;
	readonly #counter: Counter;
	readonly #sentAt: number[] = [];
	readonly #expectedAt: number[] = [];
	/** The longest request. Its delay can be part of the counter's alignment. */
	#delayMs = 0;

	constructor(device: Device, counter: Counter) {
		this.#device = device;
		this.#counter = counter;
	}

	get #id(): string {
		return `${this.#device.sensorId}-board`;
	}

	async send(): Promise<void> {
		const now = Date.now();
		const level = this.#sentAt.push(now) - 1;
		const timestamp = this.#counter(now - this.#sentAt[0]!, this.#device);
		this.#expectedAt.push(timestamp >= EARLIEST_DATE_MS ? timestamp : now);
		await this.#device.rig.owner.feed(this.#id, { timestamp, level });
		this.#delayMs = Math.max(this.#delayMs, Date.now() - now);
	}

	async check(): Promise<void> {
		const text: string = await this.#device.rig.owner.ok(
			"GET",
			`/api/export?format=ndjson&from=0&to=${Date.now() + 1_000 * DAY_MS}&sensors=${this.#id}`,
		);
		const lines = text.trim().split("\n");
		const rows = lines.map((line) => JSON.parse(line)).filter((row) => "payload" in row);
		const errorsMs = rows.map(({ payload, timestamp }) => timestamp - this.#expectedAt[payload]!);
		const isRight = errorsMs.every((ms) => ms > -SLACK_MS && ms < this.#delayMs + SLACK_MS);
		if (!isRight || rows.length !== this.#sentAt.length)
			throw new Error(`the board's ${this.#sentAt.length} readings are off by ${errorsMs} ms`);
	}
}
