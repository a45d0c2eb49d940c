import { describe, expect, it } from "vitest";
import { MIXES } from "../overload/crowd.ts";
import { SlowServer } from "./slow-server.ts";

const CROWD = MIXES.motion;

/** Few samples, so that the messages take most of the time. */
const SPARSE = { sensors: 300, watched: 200, viewers: 40, shown: 24, rateHz: 10 };

/** Returns the ages with the arbiter and with the load monitor alone. */
function ages(size: typeof CROWD, share: number) {
	const [on, off] = [true, false].map((hasArbiter) => {
		const server = new SlowServer(size, share, hasArbiter, 1);
		server.run(10_000);
		return server.run(50_000);
	});
	return { on: on!, off: off! };
}

describe("on a server with a share of a core, focused values", () => {
	it.each([
		[CROWD, 0.25, 0.65],
		[CROWD, 0.2, 0.6],
		[CROWD, 0.16, 0.75],
		[CROWD, 0.13, 0.8],
		[SPARSE, 0.1, 0.55],
		[SPARSE, 0.07, 1],
		[SPARSE, 0.05, 1.4],
	])(
		"of %j at %f are at most %f times as old as with the load monitor alone, and visible ones are fresher",
		(size, share, ratio) => {
			const { off, on } = ages(size, share);
			expect(on.focus / off.focus).toBeLessThanOrEqual(ratio);
			expect(on.view).toBeLessThan(off.view);
		},
	);

	it("and visible ones keep their full rates while the server is half idle", () => {
		const { on } = ages(CROWD, 0.45);
		expect(on.focus).toBeLessThan(100);
		expect(on.view).toBeLessThan(200);
	});
});
