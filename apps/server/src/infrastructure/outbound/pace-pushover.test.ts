import { setImmediate } from "node:timers/promises";
import { expect, it } from "vitest";
import { pacePushover } from "./pace-pushover.ts";

it.each([
	["/1/messages.json", [1, 1, 1], 5_000],
	["/hook", [1, 2, 3], undefined],
])("limits connections and retries only for Pushover: %s", async (path, expected, retryAfterMs) => {
	const connections: number[] = [];
	let open = 0;
	const post = pacePushover(async () => {
		connections.push(++open);
		await setImmediate();
		open--;
		throw new Error("status 500");
	});
	const request = { url: new URL(path, "https://example.org"), type: "", body: "" };
	const send = () =>
		post(request, "public", new AbortController().signal).catch((error) => error.retryAfterMs);
	expect(await Promise.all([send(), send(), send()])).toEqual(Array(3).fill(retryAfterMs));
	expect(connections).toEqual(expected);
});
