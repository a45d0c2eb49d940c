import { ApiError } from "../../api/api-error.ts";
import { rest } from "../../api/rest-client.ts";
import type { OutboxContext } from "./practice-outbox.ts";

/** Times after which a request is repeated, in ms. The largest practice needs minutes on a slow link. */
const TIMEOUT_MS = { time: 10_000, practice: 300_000 };

/** Statuses below 500 that say nothing about the practice. A proxy can respond with 404 while the server is down. */
const TEMPORARY: readonly number[] = [401, 404, 405, 408, 429];

/** The REST calls of the outbox. */
export const outboxApi: OutboxContext["server"] = {
	async time() {
		const signal = AbortSignal.timeout(TIMEOUT_MS.time);
		return (await rest.request<{ server_time_ms: number }>("/api/time", { signal })).server_time_ms;
	},

	async put(id, body) {
		try {
			const signal = AbortSignal.timeout(TIMEOUT_MS.practice);
			const { ok } = await rest.request<{ ok: true }>(`/api/practice/${id}`, { method: "PUT", body, signal });
			// The sign-in page of a public network can respond in place of the server.
			if (ok !== true) throw new Error("the response is no confirmation");
			return "stored";
		} catch (error) {
			const { message, status } = ApiError.from(error);
			if (status < 400 || status >= 500 || TEMPORARY.includes(status)) throw error;
			return { refusal: message };
		}
	},
};
