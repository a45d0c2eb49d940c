import { KeyedQueue } from "../keyed-queue.ts";
import type { postWebhook } from "./post-webhook.ts";

/** The path of Pushover's API, also behind a proxy. */
const PATH = "/1/messages.json";
const MIN_PAUSE_MS = 5_000;

/** Applies Pushover's limits: at most two connections, and 5 s between retries. Each node uses one connection. */
export function pacePushover(post: typeof postWebhook): typeof postWebhook {
	const hosts = new KeyedQueue<string>();
	return async (request, reach, signal) => {
		const { host, pathname } = request.url;
		if (!pathname.endsWith(PATH)) return post(request, reach, signal);
		try {
			await hosts.run(host, () => post(request, reach, signal));
		} catch (error) {
			const { retryAfterMs = 0 } = error as { retryAfterMs?: number };
			throw Object.assign(error as Error, { retryAfterMs: Math.max(retryAfterMs, MIN_PAUSE_MS) });
		}
	};
}
