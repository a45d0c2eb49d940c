import { expect, it, vi } from "vitest";
import { RefusalLog } from "./refusal-log.ts";

it("logs equal refusals once a minute, and at most ten different ones", () => {
	let now = 0;
	const warn = vi.fn();
	const refusals = new RefusalLog({ monotonic: () => now }, { warn });
	const board = { origin: "file://", "user-agent": "board", authorization: "Bearer secret" };
	refusals.record("origin", board);
	refusals.record("origin", board);
	expect(warn.mock.calls).toEqual([
		[{ origin: "file://", userAgent: "board" }, expect.stringContaining("ALLOWED_ORIGINS")],
	]);

	for (let n = 0; n < 100; n++)
		refusals.record("origin", { origin: `https://${n}.example`.padEnd(999, "e") });
	expect(warn).toHaveBeenCalledTimes(10);
	expect(warn.mock.lastCall![0].origin).toHaveLength(200);

	now = 60_000;
	refusals.record("origin", board);
	expect(warn).toHaveBeenCalledTimes(11);
});
