import type { SeededRng } from "@sensocto/testkit";
import { type HostileFrame, hostileFrame, type Version } from "./hostile-frame.ts";
import { HOSTILE_SENSORS } from "./hostile-message.ts";
import { WireSocket } from "./wire-socket.ts";

/** Timeout for the server's reaction to a frame, in ms. Only failing tests reach it. */
const TIMEOUT_MS = 10_000;

/** Maximum number of failures that a lane records. */
const FAILURES = 3;

/** The outcome for a socket: closed with or without a code, still responsive, or timed out. */
type Outcome = number | null | "alive" | "silence";

/** A hostile client that sends frames in sequence, and reconnects whenever the server closes its socket. */
export class FuzzLane {
	readonly failures: string[] = [];
	/** Sockets the server closed, by code. */
	readonly closed = new Map<Outcome, number>();
	sent = 0;
	readonly #port: number;
	readonly #version: Version;
	readonly #token: string | null;
	readonly #rng: SeededRng;
	#socket: WireSocket | undefined;
	#marker = "";
	#settle: (fate: Outcome) => void = () => {};

	/** @param token authenticates the lane, which then joins channels first; null for an anonymous lane */
	constructor(port: number, version: Version, token: string | null, rng: SeededRng) {
		this.#port = port;
		this.#version = version;
		this.#token = token;
		this.#rng = rng;
	}

	/** Sends frames, each followed by a heartbeat to check whether the server still responds. */
	async run(count: number): Promise<void> {
		for (let k = 0; k < count; k++) {
			const frame = hostileFrame(this.#rng, this.#version);
			this.#socket ??= await this.#open();
			const outcome = await this.#probe(frame);
			this.sent++;
			if (outcome !== "alive") {
				this.closed.set(outcome, (this.closed.get(outcome) ?? 0) + 1);
				this.#socket = undefined;
			}
			const expected = frame.close ?? "alive";
			if (outcome !== expected) this.#failed(frame, outcome, expected);
		}
		await this.#socket?.close();
	}

	async #open(): Promise<WireSocket> {
		const query = this.#version === 2 ? "vsn=2.0.0" : "vsn=1.0.0";
		const token = this.#token === null ? "" : `&token=${encodeURIComponent(this.#token)}`;
		const socket = await WireSocket.open(this.#port, query + token, {
			frame: ({ payload }) => {
				if (this.#marker !== "" && payload.includes(this.#marker)) this.#settle("alive");
			},
			ended: ({ code }) => {
				if (this.#socket === socket) this.#settle(code);
			},
		});
		for (const topic of [`sensor:${this.#rng.pick(HOSTILE_SENSORS)}`, "viewer:fuzz"])
			socket.sendText(this.#text(topic, "phx_join", "1"));
		return socket;
	}

	#probe(frame: HostileFrame): Promise<Outcome> {
		this.#marker = `"hb-${this.sent}"`;
		return new Promise((resolve) => {
			const timer = setTimeout(() => resolve("silence"), TIMEOUT_MS);
			this.#settle = (outcome) => {
				// The server may still reply to messages that arrived with the invalid frame, before it closes the socket.
				if (outcome === "alive" && frame.close !== null) return;
				clearTimeout(timer);
				this.#marker = "";
				resolve(outcome);
			};
			this.#socket!.send(frame.bytes);
			this.#socket!.sendText(this.#text("phoenix", "heartbeat", `hb-${this.sent}`));
		});
	}

	#text(topic: string, event: string, ref: string): string {
		return this.#version === 2
			? JSON.stringify(["1", ref, topic, event, {}])
			: JSON.stringify({ topic, event, payload: {}, ref });
	}

	#failed({ bytes, what }: HostileFrame, outcome: Outcome, expected: Outcome): void {
		const start = Buffer.from(bytes.subarray(0, 400)).toString("latin1");
		const text = `V${this.#version} frame ${this.sent} (${what}): ${outcome} instead of ${expected}: ${JSON.stringify(start)}`;
		if (this.failures.length < FAILURES) this.failures.push(text);
	}
}
