import { expect, it } from "vitest";
import { backoffMs } from "./backoff.ts";

it("a backoff doubles from the first delay, and stays at the maximum after any number of retries", () => {
	const delays = [0, 1, 2, 3, 5_000].map((retries) => backoffMs({ firstMs: 100, maxMs: 500 }, retries));
	expect(delays).toEqual([100, 200, 400, 500, 500]);
});
