import { describe, expect, it } from "vitest";
import type { HistoryQuery, HistoryResponse } from "./history-reader.ts";
import { SharedReads } from "./shared-reads.ts";

const HOUR: HistoryQuery = {
	sensorId: "s",
	attributeId: "a",
	maxPoints: 1_000,
	fromMs: 1_000_000,
	toMs: 4_600_000,
};

/** Sets up reads that complete on demand and return a sample at both ends of the requested range. */
function setUp(decimated = true) {
	const queries: HistoryQuery[] = [];
	const gates: (() => void)[] = [];
	const shared = new SharedReads(async (query) => {
		queries.push(query);
		await new Promise<void>((resolve) => gates.push(resolve));
		const { fromMs, toMs } = query;
		const range = { from: fromMs, to: toMs, t0: fromMs, dt: [0, 100_000, toMs - fromMs] };
		return { ...range, decimated, fields: ["x", "y"], v: [1, 2, 3, 4, 5, 6] } as unknown as HistoryResponse;
	});
	const answer = async () => {
		for (const open of gates.splice(0)) open();
		await new Promise(setImmediate);
	};
	return { answer, queries, shared };
}

const shifted = (ms: number) => ({ ...HOUR, fromMs: HOUR.fromMs + ms, toMs: HOUR.toMs + ms });

describe("SharedReads", () => {
	it("reads once for concurrent identical queries, and again for a later one", async () => {
		const { answer, queries, shared } = setUp(false);
		const crowd = [1, 2, 3].map(() => shared.read({ ...HOUR }));
		await answer();
		const [first, ...others] = await Promise.all(crowd);
		for (const other of others) expect(other).toBe(first);
		void shared.read(HOUR);
		expect(queries).toHaveLength(2);
	});

	it("serves ranges less than a point apart from one decimated response, cropped to each range", async () => {
		const { answer, queries, shared } = setUp();
		const [, later, earlier] = [0, 3_599, -3_599].map((ms) => shared.read(shifted(ms)));
		void shared.read(shifted(3_600));
		expect(queries).toEqual([HOUR, shifted(3_600)]);
		await answer();
		await expect(later).resolves.toMatchObject({
			from: HOUR.fromMs + 3_599,
			to: HOUR.toMs + 3_599,
			t0: HOUR.fromMs,
			dt: [100_000, 3_600_000],
			v: [3, 4, 5, 6],
		});
		await expect(earlier).resolves.toMatchObject({ dt: [0, 100_000], v: [1, 2, 3, 4] });
	});

	it("does not share an undecimated response with a different range", async () => {
		const { answer, queries, shared } = setUp(false);
		void shared.read(HOUR);
		const near = shared.read(shifted(1));
		await answer();
		expect(queries).toEqual([HOUR, shifted(1)]);
		await answer();
		await expect(near).resolves.toMatchObject({ from: HOUR.fromMs + 1, dt: [0, 100_000, 3_600_000] });
	});

	it("does not share reads across attributes or point limits", async () => {
		const { queries, shared } = setUp();
		for (const other of [{}, { attributeId: "b" }, { sensorId: "t" }, { maxPoints: 999 }])
			void shared.read({ ...HOUR, ...other });
		expect(queries).toHaveLength(4);
	});
});
