import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { ApiError } from "../../../api/api-error.ts";
import type { HistoryQuery } from "../../../api/history-api.ts";
import { WindowHistory } from "./window-history.ts";

beforeEach(() => vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

function setUp(latencyMs: number) {
	const queries: HistoryQuery[] = [];
	const history = new WindowHistory({
		now: Date.now,
		query: (plan) => plan,
		changed: () => {},
		read: (query) => {
			queries.push(query);
			return new Promise((resolve) => setTimeout(resolve, latencyMs, { decimated: true }));
		},
	});
	const show = (fromMs: number, spanMs: number, forMs: number) => {
		const signal = { isLive: true, liveFromMs: undefined, intervalMs: 1, stride: 1 };
		history.ensure({ ...signal, fromMs, toMs: fromMs + spanMs, nowMs: Date.now(), widthPx: 500 });
		return vi.advanceTimersByTimeAsync(forMs);
	};
	return { history, queries, show };
}

it("refines a zoom without a pause, and zooms out again without a request", async () => {
	const { history, queries, show } = setUp(10);
	await show(0, 1e7, 20);
	await show(0, 1e5, 0);
	expect(history.isSharp).toBe(false);
	await vi.advanceTimersByTimeAsync(100);
	expect(history.isSharp).toBe(true);
	await show(0, 1e7, 0);
	expect([history.isSharp, queries.length]).toEqual([true, 2]);
});

it("lets a slow request run during a drag, and cancels it when the window rests elsewhere", async () => {
	const { queries, show } = setUp(5_000);
	for (let frame = 0; frame < 100; frame++) await show(frame * 1e4, 1e5, 16);
	expect(queries).toHaveLength(1);
	await vi.advanceTimersByTimeAsync(100);
	expect(queries.map(({ signal }) => signal!.aborted)).toEqual([true, false]);
});

it("stays sharp while the live window of a silent sensor moves, and rereads it every few seconds", async () => {
	const { history, queries, show } = setUp(10);
	for (let tick = 0; tick < 40; tick++) {
		await show(Date.now() - 6e4, 6e4, 250);
		expect(history.isSharp).toBe(true);
	}
	expect(queries).toHaveLength(2);
});

it("rereads an expired window once", async () => {
	const { history, queries, show } = setUp(10);
	history.expire(Date.now() + 1_000);
	for (let tick = 0; tick < 20; tick++) await show(0, 1e5, 250);
	expect(queries).toHaveLength(2);
});

it("asks again for a recording's window with too many samples only after it has changed", async () => {
	const read = vi
		.fn()
		.mockRejectedValueOnce(new ApiError("too_many_samples", 422, ""))
		.mockResolvedValue({});
	const history = new WindowHistory({ now: Date.now, query: (plan) => plan, changed: () => {}, read });
	const show = (toMs: number, forMs: number) => {
		const signal = { isLive: false, liveFromMs: undefined, intervalMs: 1, stride: 1 };
		history.ensure({ ...signal, fromMs: 0, toMs, nowMs: Date.now(), widthPx: 500 });
		return vi.advanceTimersByTimeAsync(forMs);
	};
	for (let tick = 0; tick < 40; tick++) await show(1e9, 250);
	expect([history.isRejected, read.mock.calls.length]).toEqual([true, 1]);
	await show(1e5, 100);
	expect([history.isRejected, history.isSharp, read.mock.calls.length]).toEqual([false, true, 2]);
});
