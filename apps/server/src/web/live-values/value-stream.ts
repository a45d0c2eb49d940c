import type { ServerResponse } from "node:http";
import { SensoctoError } from "@sensocto/protocol";
import type { Clock, Release } from "@sensocto/supervision";
import type { Identity } from "../../policy/identity.ts";
import { chunkBytes, endStream, serverSentEvent } from "../http/streaming-response.ts";
import type { LiveBatch, LiveValues, Selector, Subscriber } from "./live-values.ts";

/** Interval of the lines that keep proxies from closing a quiet stream, in ms. */
const KEEP_ALIVE_MS = 15_000;

/** The framing of a {@link ValueStream}. */
export interface StreamFormat {
	readonly contentType: string;
	readonly keepAlive: string;
	frame(json: string, event?: string): string;
}

/** The formats of `GET /api/stream`. */
export const STREAM_FORMATS = {
	ndjson: { contentType: "application/x-ndjson", keepAlive: "\n", frame: (json) => `${json}\n` },
	sse: { contentType: "text/event-stream", keepAlive: ":\n\n", frame: serverSentEvent },
} as const satisfies Record<string, StreamFormat>;

/** Dependencies of {@link ValueStream}. */
export interface ValueStreamContext {
	readonly clock: Clock;
	liveValues(subscriber: Subscriber): LiveValues;
	/** Calls `end` when the token becomes invalid. Returns a function that stops watching. */
	whileValid(who: Identity, end: () => void): Release;
}

/** The parameters of one stream. */
export interface StreamRequest {
	readonly identity: Identity;
	readonly selectors: readonly Selector[];
	readonly format: StreamFormat;
	readonly durationMs: number | undefined;
}

/** Writes live samples to one HTTP response until the client leaves, the duration elapses or the token becomes invalid. */
export class ValueStream {
	readonly #clock: Clock;
	readonly #format: StreamFormat;
	readonly #response: ServerResponse;
	readonly #releases: Release[];
	/** The last values, which arrive before it is known that the request succeeds. */
	#first = "";
	#isClosed = false;

	/**
	 * @param begin writes the headers.
	 * @throws SensoctoError `too_many_subscriptions`, before anything is written
	 */
	constructor(
		context: ValueStreamContext,
		request: StreamRequest,
		response: ServerResponse,
		begin: () => void,
	) {
		const { clock } = context;
		const { durationMs, format, identity, selectors } = request;
		this.#clock = clock;
		this.#format = format;
		this.#response = response;
		const values = context.liveValues({
			identity,
			bufferedBytes: () => response.writableLength,
			receive: (batches) => this.#write(batches),
			failed: () => this.end(new SensoctoError("connection_crashed")),
		});
		try {
			if (!values.select(selectors)) throw new SensoctoError("too_many_subscriptions");
		} catch (error) {
			values.close();
			throw error;
		}
		begin();
		response.flushHeaders();
		response.write(this.#first);
		this.#first = "";
		const keepAlive = clock.setInterval(() => response.write(format.keepAlive), KEEP_ALIVE_MS);
		const deadline = durationMs === undefined ? undefined : clock.setTimeout(() => this.end(), durationMs);
		this.#releases = [
			() => values.close(),
			() => clock.clearInterval(keepAlive),
			() => clock.clearTimeout(deadline),
			context.whileValid(identity, () => this.end(new SensoctoError("invalid_token"))),
		];
		response.on("close", () => this.#release());
	}

	/** Ends the stream. An error is sent as its last record. */
	end(error?: SensoctoError): void {
		if (this.#isClosed) return;
		this.#release();
		if (error !== undefined) this.#response.write(this.#format.frame(JSON.stringify(error), "end"));
		endStream(this.#response, this.#clock);
	}

	#write(batches: readonly LiveBatch[]): number {
		let text = "";
		for (const { attributeId, samples, sensorId } of batches)
			for (const sample of samples)
				text += this.#format.frame(
					JSON.stringify({ sensor_id: sensorId, attribute_id: attributeId, ...sample }),
				);
		// A string would be counted in characters instead of bytes.
		const bytes = Buffer.from(text);
		if (this.#response.headersSent) this.#response.write(bytes);
		else this.#first += text;
		return chunkBytes(bytes);
	}

	#release(): void {
		this.#isClosed = true;
		for (const release of this.#releases.splice(0)) release();
	}
}
