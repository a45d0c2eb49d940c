import { setTimeout as sleep } from "node:timers/promises";
import type { Caller } from "../access-fixture.ts";
import type { Answer } from "../browser-session.ts";

/**
 * Sends a request, and repeats it once the limit on wrong room codes has expired. The probes reach that limit with the
 * code of a deleted room, and all callers share their IP address.
 */
export async function sendAfterGuessLimit(
	by: Caller,
	method: string,
	path: string,
	payload?: unknown,
): Promise<Answer> {
	const answer = await by.send(method, path, payload);
	if (answer.body?.error !== "too_many_guesses") return answer;
	await sleep(1_000 * (answer.body.details.retry_after + 1));
	return by.send(method, path, payload);
}
