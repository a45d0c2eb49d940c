import type { FastifyReply } from "fastify";

/** Returns a signal that aborts when a response has ended, or when its client has left. */
export function untilClosed({ raw }: Pick<FastifyReply, "raw">): AbortSignal {
	if (raw.destroyed) return AbortSignal.abort();
	const closed = new AbortController();
	raw.once("close", () => closed.abort());
	return closed.signal;
}
