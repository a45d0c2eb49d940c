import { HOUR_MS, MINUTE_MS } from "@sensocto/protocol";
import { type Scope, Supervisor } from "@sensocto/supervision";
import { FakeClock } from "@sensocto/testkit";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { Job } from "./job.ts";

async function setUp() {
	const clock = new FakeClock({ startMs: 0 });
	const log = { warn: vi.fn() };
	const job = new Job({ name: "Delete what is over", everyMs: HOUR_MS, clock, log });
	const started = Promise.withResolvers<Scope>();
	const root = new Supervisor("root", { strategy: "one_for_one", clock }, [
		{ id: "worker", create: () => ({ start: started.resolve }) },
	]);
	await root.start();
	onTestFinished(() => root.stop());
	return { clock, job, log, root, scope: await started.promise };
}

describe("a job", () => {
	it("runs at each interval and reports its last and next run", async () => {
		const { clock, job, scope } = await setUp();
		expect(job.view()).toEqual({ name: "Delete what is over", running: false, last: null, next_at: null });
		const work = Promise.withResolvers<number>();
		job.start(scope, () => work.promise);
		expect(job.view()).toMatchObject({ last: null, next_at: HOUR_MS });
		await clock.advance(HOUR_MS);
		expect(job.view()).toMatchObject({ running: true, last: null, next_at: 2 * HOUR_MS });
		await clock.advance(500);
		work.resolve(3);
		await clock.advance(0);
		expect(job.view()).toMatchObject({
			running: false,
			last: { at: HOUR_MS, took_ms: 500, done: 3, error: null },
			next_at: 2 * HOUR_MS,
		});
	});

	it("completes work that has failed outside a run, without postponing that for further failures", async () => {
		const { clock, job, log, scope } = await setUp();
		job.start(scope, async () => 2);
		job.fail(new Error("disk full"));
		await clock.advance(MINUTE_MS - 1);
		job.fail(new Error("disk full"));
		expect([job.error, log.warn.mock.calls.length]).toEqual(["disk full", 1]);
		await clock.advance(1);
		expect(job.view().last).toMatchObject({ done: 2, error: null });
	});

	it("reports a failure, retries with growing delays, and then returns to its schedule", async () => {
		const { clock, job, log, scope } = await setUp();
		const minutes: number[] = [];
		job.start(scope, async () => {
			if (minutes.push(clock.now() / MINUTE_MS) < 4) throw new Error("no database");
		});
		await clock.advance(HOUR_MS);
		expect(job.view()).toMatchObject({ last: { error: "no database" }, next_at: HOUR_MS + MINUTE_MS });
		await clock.advance(HOUR_MS);
		expect(minutes).toEqual([60, 61, 63, 67, 120]);
		expect(job.error).toBeNull();
		expect(log.warn).toHaveBeenCalledOnce();
	});

	it("retries a run on request, but only while its condition holds", async () => {
		const { clock, job, scope } = await setUp();
		const work = vi.fn(async () => {});
		let isDue = false;
		job.start(scope, work, { pollMs: 1_000, isDue: () => isDue });
		await job.run(() => Promise.reject(new Error("locked")));
		isDue = true;
		await clock.advance(MINUTE_MS - 1);
		isDue = false;
		await clock.advance(MINUTE_MS);
		expect([work.mock.calls.length, job.error]).toEqual([0, "locked"]);
		isDue = true;
		await clock.advance(1_000);
		expect([work.mock.calls.length, job.error]).toEqual([1, null]);
	});

	it("starts no scheduled run during another run", async () => {
		const { clock, job, scope } = await setUp();
		const work = vi.fn(async () => {});
		job.start(scope, work);
		void job.run(() => new Promise(() => {}));
		await clock.advance(2 * HOUR_MS);
		expect(work).not.toHaveBeenCalled();
	});

	it("sleeps in proportion to its steps, and stops with its scope", async () => {
		const { clock, job, root, scope } = await setUp();
		const pace = job.pace(scope, () => 0.25);
		const starts: number[] = [];
		const step = (): Promise<void> => {
			starts.push(clock.now() - HOUR_MS);
			return new Promise((resolve) => void clock.setTimeout(resolve, 100));
		};
		job.start(scope, async () => {
			for (;;) await pace(step);
		});
		await clock.advance(HOUR_MS + 1_000);
		await root.stop();
		await clock.advance(1_000);
		expect(starts).toEqual([0, 400, 800]);
		expect(job.isRunning).toBe(false);
	});
});
