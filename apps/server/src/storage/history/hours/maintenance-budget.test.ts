import { setImmediate } from "node:timers/promises";
import { type Scope, systemClock } from "@sensocto/supervision";
import type pg from "pg";
import { describe, expect, it } from "vitest";
import type { DatabaseAccess } from "../../../infrastructure/database/database.ts";
import { silentLogger } from "../../../infrastructure/database/temporary-database.ts";
import { HISTORY } from "../history-limits.ts";
import { HistoryMaintenance } from "./maintenance.ts";

const QUERY_MS = 10;
const HOURS = 3;

/** Starts maintenance on a fake database in which each query takes `QUERY_MS`. It yields expired hours one at a time. */
function start(waiting: () => number, mayRun?: () => boolean, hours = HOURS, failing?: RegExp) {
	let nowMs = 0;
	const timers: { dueMs: number; fn: () => unknown }[] = [];
	const pauses: number[] = [];
	const queries: string[] = [];
	let wanted = hours;
	const query = async (text: string) => {
		queries.push(text);
		nowMs += QUERY_MS;
		if (failing?.test(text)) throw new Error("failed");
		const total = wanted - maintenance.processed;
		const [mark] = [{ series_id: maintenance.processed, hour: new Date(0), span_ms: 0, expired: true }];
		const returnsMark = /order by series_id limit|skip locked/.test(text) && total > 0;
		return { rows: text.includes("as total") ? [{ total }] : returnsMark ? [mark] : [] };
	};
	const pool = { query, connect: async () => ({ query, release: () => {} }) } as unknown as pg.Pool;
	const maintenance = new HistoryMaintenance({
		logger: silentLogger,
		waiting,
		retention: { waveform: 0, scalar: 0, rollup: 0 },
		...(mayRun !== undefined && { mayRun }),
		clock: { ...systemClock, now: () => nowMs, monotonic: () => nowMs },
		database: { get: () => ({ pool }) as DatabaseAccess },
	});
	const setTimer = (ms: number, fn: () => unknown) => {
		timers.push({ dueMs: nowMs + ms, fn });
		timers.sort((a, b) => a.dueMs - b.dueMs);
		return () => {};
	};
	const every = (ms: number, fn: () => unknown) =>
		setTimer(ms, () => {
			every(ms, fn);
			fn();
		});
	maintenance.start({
		signal: new AbortController().signal,
		defer: () => {},
		every,
		after: (ms: number, fn: () => unknown) => {
			pauses.push(ms);
			return setTimer(ms, fn);
		},
	} as unknown as Scope);
	/** Runs this many timers in sequence. */
	const run = async (count: number) => {
		for (let turn = 0; turn < count; turn += 1) {
			const timer = timers.shift();
			if (!timer) throw new Error("nothing is scheduled");
			nowMs = Math.max(nowMs, timer.dueMs);
			timer.fn();
			await setImmediate();
		}
	};
	const more = () => {
		wanted += HOURS;
	};
	/** Runs timers until the given time. */
	const runUntil = async (untilMs: number) => {
		while (nowMs < untilMs) await run(1);
	};
	return { more, pauses, queries, run, runUntil, maintenance };
}

describe("HistoryMaintenance at a busy time of day", () => {
	it("waits for a quiet period and stops when it ends", async () => {
		let quiet = false;
		const { queries, run, runUntil, maintenance } = start(
			() => 0,
			() => quiet,
		);
		await runUntil(HISTORY.maintenanceDeferMs / 2);
		expect(queries).toEqual([]);
		quiet = true;
		while (maintenance.processed === 0) await run(1);
		quiet = false;
		await run(20);
		expect(maintenance.processed).toBe(1);
		quiet = true;
		await run(6 + HOURS);
		expect(maintenance.processed).toBe(HOURS);
	});

	it("waits no longer than the limit, runs until the backlog is empty, then waits again", async () => {
		const { more, queries, runUntil, maintenance } = start(
			() => 0,
			() => false,
		);
		await runUntil(HISTORY.maintenanceDeferMs - HISTORY.maintenancePauseMs);
		expect(queries).toEqual([]);
		await runUntil(HISTORY.maintenanceDeferMs + 3 * HISTORY.maintenancePauseMs);
		expect(maintenance.processed).toBe(HOURS);
		more();
		await runUntil(2 * HISTORY.maintenanceDeferMs - HISTORY.maintenancePauseMs);
		expect(maintenance.processed).toBe(HOURS);
		await runUntil(2 * HISTORY.maintenanceDeferMs + 10 * HISTORY.maintenancePauseMs);
		expect(maintenance.processed).toBe(2 * HOURS);
	});

	it("does not restart the wait after a short quiet period that left a backlog", async () => {
		let quiet = false;
		const { run, runUntil, maintenance } = start(
			() => 0,
			() => quiet,
		);
		await runUntil(HISTORY.maintenanceDeferMs / 2);
		quiet = true;
		while (maintenance.processed === 0) await run(1);
		quiet = false;
		await runUntil(HISTORY.maintenanceDeferMs - HISTORY.maintenancePauseMs);
		expect(maintenance.processed).toBe(1);
		await runUntil(HISTORY.maintenanceDeferMs + 10 * HISTORY.maintenancePauseMs);
		expect(maintenance.processed).toBe(HOURS);
	});
});

it("merges while retention fails, and reports the failure", async () => {
	const { maintenance, runUntil } = start(() => 0, undefined, HOURS, /delete from history_writers/);
	await runUntil(3 * HISTORY.maintenancePauseMs);
	expect([maintenance.processed, maintenance.retention.error]).toEqual([HOURS, "failed"]);
});

describe("HistoryMaintenance's time budget", () => {
	it.each([
		["minimum", HOURS, HISTORY.maintenanceShare.least],
		["maximum", 2 * HISTORY.maintenanceShare.fullBacklog, HISTORY.maintenanceShare.most],
	])("uses its %s share of the time for a backlog of %i hours", async (_, hours, share) => {
		const { pauses, queries, run, maintenance } = start(() => 0, undefined, hours);
		while (maintenance.processed === 0) await run(1);
		const before = { pauses: pauses.length - 1, queries: queries.length };
		await run(1);
		expect(maintenance.processed).toBe(2);
		const worked = (queries.length - before.queries) * QUERY_MS;
		const rested = pauses.at(-1)!;
		expect(pauses).toHaveLength(before.pauses + 2);
		expect(worked / (worked + rested)).toBeCloseTo(share, 3);
	});

	it("runs no queries while the write queue is deep", async () => {
		let depth = HISTORY.maintenanceDepth + 1;
		const { queries, run } = start(() => depth);
		await run(20);
		expect(queries).toEqual([]);
		depth = 0;
		await run(2);
		expect(queries.length).toBeGreaterThan(0);
	});
});
