import { setImmediate } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import type { LogEnd } from "../log-end.ts";
import { ROWS, WrittenPositions } from "./written-positions.ts";

/** A fake primary that responds when the test triggers it. */
function setUp() {
	const queries: PromiseWithResolvers<LogEnd>[] = [];
	const written = new WrittenPositions(() => {
		const question = Promise.withResolvers<LogEnd>();
		queries.push(question);
		return question.promise;
	});
	const answer = async (position: number) => {
		queries.shift()!.resolve({ position, system: "1" });
		await setImmediate();
	};
	return { answer, queries, written };
}

describe("the position that a replica must reach", () => {
	it("is unknown for a changed subject until the primary responds", async () => {
		const { answer, written } = setUp();
		expect(written.of("a")).toBe(0);
		written.changed("a");
		expect([written.of("a"), written.of("b"), written.of(ROWS)]).toEqual([Number.POSITIVE_INFINITY, 0, 0]);
		await answer(100);
		expect(written.of("a")).toBe(100);
	});

	it("is not taken from a query that started before the change", async () => {
		const { answer, queries, written } = setUp();
		written.changed("a");
		written.changed("a");
		written.changed("b");
		expect(queries).toHaveLength(1);
		await answer(100);
		expect([written.of("a"), written.of("b")]).toEqual([Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY]);
		await answer(200);
		expect([written.of("a"), written.of("b")]).toEqual([200, 200]);
		expect(queries).toHaveLength(0);
	});

	it("is queried again after the primary failed to respond", async () => {
		const { answer, queries, written } = setUp();
		written.changed("a");
		queries.shift()!.reject(new Error("away"));
		await setImmediate();
		expect(written.of("a")).toBe(Number.POSITIVE_INFINITY);
		const look = written.queryEnd();
		await answer(100);
		await look;
		expect(written.of("a")).toBe(100);
	});

	it("is removed once the replica has reached it", async () => {
		const { answer, written } = setUp();
		written.changed("a");
		await answer(100);
		written.replayed(99);
		expect(written.of("a")).toBe(100);
		written.replayed(100);
		expect(written.of("a")).toBe(0);
	});

	it("is shared by all subjects once there are more than 10 000", async () => {
		const { answer, written } = setUp();
		for (let n = 0; n < 10_000; n++) written.changed(`sensor ${n}`);
		expect(written.of("another")).toBe(0);
		written.changed("one more");
		expect(written.of("another")).toBe(Number.POSITIVE_INFINITY);
		await answer(100);
		await answer(200);
		expect([written.of("another"), written.of("sensor 1")]).toEqual([200, 200]);
	});
});
