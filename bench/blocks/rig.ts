import { setTimeout as sleep } from "node:timers/promises";
import { SensoctoServer } from "../sensocto-server.ts";
import { median } from "../statistics.ts";
import { freePort } from "../subject-process.ts";

/** Time after a response in which the server does the rest of a request's work, such as storing samples, in ms. */
const SETTLE_MS = { input: 1_200, other: 20 };

/** A response, with its body parsed if it is small JSON. */
export interface Reply {
	readonly status: number;
	// biome-ignore lint/suspicious/noExplicitAny: the benchmark reads a few fields of many routes
	readonly body: any;
}

/** One input at its limit. */
export interface Case {
	readonly group: string;
	readonly name: string;
	/** The median of the runs, in ms. */
	readonly blockMs: number;
}

/** A server with a probe on its event loop, and a signed-in user. Requests without a token have all permissions. */
export class Rig {
	readonly cases: Case[] = [];
	/** The requests of measured cases, as `METHOD /path`. */
	readonly requested = new Set<string>();
	/** Cases that could not be measured. The others still run, because a run takes minutes. */
	readonly failures: string[] = [];
	readonly server: SensoctoServer;
	readonly mqttPort: number;
	token = "";
	readonly #probePort: number;
	readonly #repeats: number;
	readonly #log: (line: string) => void;
	readonly #only = new RegExp(process.env.BLOCKS_ONLY ?? "");
	readonly #onlyCases = new RegExp(process.env.BLOCKS_CASES ?? "");
	#isMeasuring = false;

	private constructor(
		server: SensoctoServer,
		ports: [number, number],
		repeats: number,
		log: (line: string) => void,
	) {
		this.server = server;
		[this.#probePort, this.mqttPort] = ports;
		this.#repeats = repeats;
		this.#log = log;
	}

	static async start(root: string, repeats: number, log: (line: string) => void): Promise<Rig> {
		const ports: [number, number] = [await freePort(), await freePort()];
		const server = await SensoctoServer.start(root, {
			// The development mailbox confirms the user's address.
			NODE_ENV: "development",
			NODE_OPTIONS: `${process.env.NODE_OPTIONS ?? ""} --import=${new URL("probe.ts", import.meta.url)}`,
			BLOCK_PROBE_PORT: String(ports[0]),
			MQTT_PORT: String(ports[1]),
			SIMULATOR_ENABLED: "true",
			SIMULATOR_AUTOSTART: "",
			HOST_SENSOR: "false",
			// One user runs all cases, each of which stays within the default quotas.
			QUOTA_SENSORS: "100000",
			QUOTA_SIGNALS: "1000000",
		});
		return new Rig(server, ports, repeats, log);
	}

	get url(): string {
		return `http://127.0.0.1:${this.server.port}`;
	}

	async signIn(): Promise<void> {
		const account = { name: "Bench", email: "bench@example.org", password: "a long password" };
		await this.ok("POST", "/api/auth/sign-up/email", account);
		let token: string | undefined;
		for (let attempt = 0; token === undefined && attempt < 100; attempt++) {
			await sleep(100);
			token = /http\S+\/(\S+)/.exec((await this.ok("GET", "/api/dev/mailbox")).mails[0]?.text ?? "")?.[1];
		}
		const { headers } = await fetch(`${this.url}/api/auth/confirm-email`, {
			method: "POST",
			headers: { "content-type": "application/json", origin: this.url },
			body: JSON.stringify({ token }),
		});
		this.token = decodeURIComponent(/session_token=([^;]+)/.exec(headers.getSetCookie().join())![1]!);
	}

	/** Sends a request, by default as the user. A string is sent as JSON text, and bytes as a file. */
	async send(method: string, path: string, body?: object | string, token = this.token): Promise<Reply> {
		if (this.#isMeasuring) this.requested.add(`${method} ${path.split("?")[0]}`);
		const isFile = body instanceof Uint8Array;
		const response = await fetch(this.url + path, {
			method,
			headers: {
				origin: this.url,
				...(token !== "" && { authorization: `Bearer ${token}` }),
				...(body !== undefined && {
					"content-type": isFile ? "application/octet-stream" : "application/json",
				}),
			},
			body: (isFile || typeof body !== "object" ? (body ?? null) : JSON.stringify(body)) as BodyInit | null,
		});
		const text = await response.text();
		const isJson = text.length < 1e6 && response.headers.get("content-type")?.startsWith("application/json");
		return { status: response.status, body: isJson ? JSON.parse(text) : text.slice(0, 300) };
	}

	/** Sends a request that must succeed, and returns its body. */
	async ok(...request: Parameters<Rig["send"]>): Promise<Reply["body"]> {
		const { body, status } = await this.send(...request);
		if (status >= 300)
			throw new Error(
				`${request[0]} ${request[1].slice(0, 100)}: ${status} ${JSON.stringify(body).slice(0, 300)}`,
			);
		return body;
	}

	/** Whether `BLOCKS_ONLY`, a regular expression, selects a group of cases. */
	selects(group: string): boolean {
		return this.#only.test(group);
	}

	/** Measures the longest block while the server handles an input. `settles` waits for work in the background. */
	async measure(
		group: string,
		name: string,
		send: (turn: number) => Promise<unknown>,
		settles = false,
	): Promise<void> {
		if (!this.#onlyCases.test(name)) return;
		const blocks: number[] = [];
		let outcome: unknown;
		for (let turn = 0; turn < this.#repeats; turn++) {
			await this.#longestBlock();
			this.#isMeasuring = true;
			outcome = await send(turn).catch((error) => this.fail(`${group}: ${name}`, error));
			this.#isMeasuring = false;
			await sleep(settles ? SETTLE_MS.input : SETTLE_MS.other);
			blocks.push(await this.#longestBlock());
		}
		this.cases.push({ group, name, blockMs: median(blocks) });
		this.#log(
			`${blocks.map(Math.round).join(" ")} ms: ${group}: ${name} ${typeof outcome === "string" ? `(${outcome})` : ""}`,
		);
	}

	fail(name: string, error: Error): void {
		this.failures.push(`${name} failed: ${error.message}`);
		this.#log(this.failures.at(-1)!);
	}

	async #longestBlock(): Promise<number> {
		return Number(await (await fetch(`http://127.0.0.1:${this.#probePort}`)).text());
	}
}

/** Returns the status and error code of a response. Throws on a server error. */
export function outcomeOf({ body, status }: Reply): string {
	if (status >= 500) throw new Error(`${status} ${JSON.stringify(body).slice(0, 300)}`);
	return `${status} ${body?.error ?? ""}`.trim();
}

/** Returns `count` values. */
export const times = <T>(count: number, value: (n: number) => T): T[] =>
	Array.from({ length: count }, (_, n) => value(n));

/** Joins as many items as fit into `bytes`, and at most `count`. */
export function fill(
	bytes: number,
	item: (n: number) => string,
	separator = ",",
	count = Number.POSITIVE_INFINITY,
): string {
	const items: string[] = [];
	for (let length = 0; items.length < count;) {
		const next = item(items.length);
		length += next.length + separator.length;
		if (length > bytes) break;
		items.push(next);
	}
	return items.join(separator);
}

/** JSON texts of about this size that are slow to parse or to validate. */
export const slowJson = (bytes: number): Record<string, string> => ({
	"distinct keys": `{${fill(bytes, (n) => `"${n.toString(36)}_":0`)}}`,
	"empty objects": `[${fill(bytes, () => "{}")}]`,
	numbers: `[${fill(bytes, () => "0")}]`,
	"one string": JSON.stringify("a ".repeat(bytes / 2)),
});
