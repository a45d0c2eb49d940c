import type { FastifyReply } from "fastify";
import { Work } from "../infrastructure/heavy-work.ts";
import { type Identity, personOf } from "../policy/identity.ts";

/** Returns the job of a request. It ends with the response, or when the client leaves. */
export function workOf(who: Identity, { raw }: Pick<FastifyReply, "raw">): Work {
	const work = new Work(personOf(who)?.id);
	const abortResponse = (): void => void raw.destroy();
	const end = (): void => {
		work.signal.removeEventListener("abort", abortResponse);
		work.end();
	};
	// The queue ends a paused download if another job needs its memory.
	work.signal.addEventListener("abort", abortResponse);
	raw.once("finish", end).once("close", end);
	if (raw.destroyed) end();
	return work;
}
