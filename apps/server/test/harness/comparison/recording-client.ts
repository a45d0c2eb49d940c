import { request } from "node:http";
import { buffer } from "node:stream/consumers";
import type { Answer } from "../browser-session.ts";
import type { ComparedServer } from "./compared-server.ts";
import { BACKLOG_MS, PRESENT_MS } from "./script-times.ts";

type Headers = Readonly<Record<string, string>>;

/** A text or bytes are sent as they are, and anything else as JSON. */
export type Body = string | Uint8Array | object;

/** A response. Its body is parsed if it is JSON. */
export interface Response {
	readonly status: number;
	readonly headers: Readonly<Record<string, unknown>>;
	readonly bytes: Buffer;
	readonly body: Answer["body"];
}

/** A line of an NDJSON export. */
interface ExportedSample {
	readonly attribute_id: string;
	readonly timestamp: number;
	readonly payload: unknown;
}

/** Samples within this many ms of a live device's start are listed with their exact times. */
const LIVE_RANGE_MS = 30_000;

/** An HTTP client that records the responses in its server's transcript. */
export class RecordingClient {
	readonly server: ComparedServer;
	readonly #subject: string;
	readonly #headers: Headers;
	readonly #mayFail: boolean;

	constructor(server: ComparedServer, subject: string, headers: Headers, mayFail = false) {
		this.#mayFail = mayFail;
		this.server = server;
		this.#subject = subject;
		this.#headers = headers;
	}

	/** Returns the same caller for a part of the subject. */
	about(part: string): RecordingClient {
		return new RecordingClient(this.server, `${this.#subject}, ${part}`, this.#headers, this.#mayFail);
	}

	/** Returns a caller with additional headers. */
	with(headers: Headers): RecordingClient {
		return new RecordingClient(this.server, this.#subject, { ...this.#headers, ...headers }, this.#mayFail);
	}

	/** The same caller, for requests that the previous release may refuse. */
	get mayFail(): RecordingClient {
		return new RecordingClient(this.server, this.#subject, this.#headers, true);
	}

	/** Reports an unexpected failure. Otherwise two equal errors would pass for two equal results. */
	check(name: string, isSuccess: boolean, body: unknown): void {
		if (!isSuccess && !this.#mayFail)
			this.server.transcript.failures.push(`${this.#subject}: ${name} failed with ${JSON.stringify(body)}`);
	}

	record(name: string, value: unknown, tolerance?: number): void {
		this.server.transcript.record(`${this.#subject}: ${name}`, value, tolerance);
	}

	/** Sends a request without recording it. Unlike `fetch`, it sends only the given headers. */
	unrecorded(method: string, route: string, body?: Body): Promise<Response> {
		const isJson = typeof body === "object" && !(body instanceof Uint8Array);
		const headers = { ...(isJson && { "content-type": "application/json" }), ...this.#headers };
		const options = { host: "127.0.0.1", port: this.server.process.port, path: route, method, headers };
		return new Promise((resolve, reject) => {
			const outgoing = request({ ...options, agent: false }, (incoming) => {
				const parse = (bytes: Buffer): Response => {
					const text = bytes.toString();
					const isParsed = incoming.headers["content-type"]?.startsWith("application/json") && text !== "";
					const parsed = isParsed ? JSON.parse(text) : text;
					return { status: incoming.statusCode!, headers: incoming.headers, bytes, body: parsed };
				};
				buffer(incoming).then(parse).then(resolve, reject);
			});
			outgoing.on("error", reject).end(isJson ? JSON.stringify(body) : body);
		});
	}

	/** Sends a request, records the response, and returns its body. */
	async send(method: string, route: string, body?: Body): Promise<Response["body"]> {
		const response = await this.unrecorded(method, route, body);
		const type = response.headers["content-type"];
		this.check(`${method} ${route}`, response.status < 400, response.body);
		this.record(`${method} ${route}`, { status: response.status, type, body: response.body });
		return response.body;
	}

	get(route: string): Promise<Response["body"]> {
		return this.send("GET", route);
	}

	post(route: string, body: Body = {}): Promise<Response["body"]> {
		return this.send("POST", route, body);
	}

	/** Returns the body of a response without recording it. */
	async read(route: string): Promise<Response["body"]> {
		const { body, status } = await this.unrecorded("GET", route);
		this.check(`GET ${route}`, status < 400, body);
		return body;
	}

	/** Records only the status and the error code of a response. */
	async outcome(method: string, route: string, body?: Body): Promise<void> {
		const response = await this.unrecorded(method, route, body);
		this.record(`${method} ${route}`, `${response.status} ${response.body.error ?? "ok"}`);
	}

	/**
	 * Records a sensor's samples. Their times count from the start of the backlogs.
	 *
	 * @param liveMs The time from which a live device's timestamps count. Other recent samples are listed as `now`.
	 */
	async samples(sensorId: string, liveMs = Number.NaN): Promise<void> {
		const route = `/api/export?sensors=${encodeURIComponent(sensorId)}&format=ndjson`;
		const { body, status } = await this.unrecorded("GET", route);
		this.check(`GET ${route}`, status === 200, body);
		if (status !== 200) return this.record(`samples of ${sensorId}`, `${status} ${body.error}`);
		const lines: string[] = body.trim().split("\n").slice(1);
		const samples = lines.map((line): ExportedSample => JSON.parse(line));
		const signals = Map.groupBy(samples, ({ attribute_id }) => attribute_id);
		const listed = [...signals.keys()].sort().map((id) => ({
			attribute_id: id,
			samples: signals.get(id)!.reduce((text, sample) => text + sampleLine(sample, liveMs), ""),
		}));
		this.record(`samples of ${sensorId}`, listed);
	}

	/** Records a sensor's samples and its description. */
	async sensor(sensorId: string, liveMs?: number): Promise<void> {
		await this.samples(sensorId, liveMs);
		const { sensor } = await this.read(`/api/sensors/${encodeURIComponent(sensorId)}`);
		// The order depends on whether the sensor is still in memory.
		sensor?.attributes.sort((a: ExportedSample, b: ExportedSample) =>
			a.attribute_id.localeCompare(b.attribute_id),
		);
		this.record(`sensor ${sensorId}`, sensor);
	}
}

function sampleLine({ payload, timestamp }: ExportedSample, liveMs: number): string {
	const value = JSON.stringify(payload);
	const since = (originMs: number): number => Number((timestamp - originMs).toFixed(3));
	if (timestamp < PRESENT_MS) return `${value} at ${since(BACKLOG_MS)}\n`;
	if (Math.abs(timestamp - liveMs) < LIVE_RANGE_MS) return `${value} live at ${since(liveMs)}\n`;
	return `${value} now\n`;
}
