import type { OutgoingHttpHeaders, ServerResponse } from "node:http";
import type { Clock } from "@sensocto/supervision";
import type { FastifyReply } from "fastify";

/** Time that a client has to read the remaining data after the end, in ms. */
const CLOSING_MS = 2_000;

/** Takes a response over from Fastify and writes the headers of an open-ended stream. */
export function beginStream(reply: FastifyReply, contentType: string): ServerResponse {
	reply.hijack();
	// `no-transform` and `x-accel-buffering` prevent proxies from buffering events.
	reply.headers({
		"content-type": contentType,
		"cache-control": "no-store, no-transform",
		"x-accel-buffering": "no",
	});
	return reply.raw.writeHead(200, reply.getHeaders() as OutgoingHttpHeaders);
}

/** Ends a stream, and drops the connection if the client does not read the rest. */
export function endStream(response: ServerResponse, clock: Clock): void {
	response.end();
	const timeout = clock.setTimeout(() => response.destroy(), CLOSING_MS);
	response.on("close", () => clock.clearTimeout(timeout));
}

/** Formats a server-sent event whose data is one line. Without a name, `EventSource` passes it to `onmessage`. */
export function serverSentEvent(data: string, name?: string): string {
	return name === undefined ? `data: ${data}\n\n` : `event: ${name}\ndata: ${data}\n\n`;
}

/** Returns the size of one write in the chunked transfer coding: its length in hexadecimal, its data and two CRLFs. */
export function chunkBytes(chunk: string | Buffer): number {
	const length = Buffer.byteLength(chunk);
	return length.toString(16).length + length + 4;
}
