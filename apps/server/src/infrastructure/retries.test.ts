import { SensoctoError } from "@sensocto/protocol";
import { Supervisor } from "@sensocto/supervision";
import { FakeClock } from "@sensocto/testkit";
import { expect, it, onTestFinished, vi } from "vitest";
import { MAX_FAILED_STEPS, MAX_RUNNING_RETRIES, Retries } from "./retries.ts";

async function setUp() {
	const clock = new FakeClock();
	const warn = vi.fn();
	const retries = new Retries({ warn });
	const supervisor = new Supervisor("test", { strategy: "one_for_one", clock }, [
		{ id: "retries", create: () => retries },
	]);
	await supervisor.start();
	onTestFinished(() => supervisor.stop());
	return { clock, retries, supervisor, warnings: () => warn.mock.calls.map(([, message]) => message) };
}

it("repeats a failed step until it succeeds, logs it once, and shows its error meanwhile", async () => {
	const { clock, retries, warnings } = await setUp();
	const step = vi.fn().mockRejectedValue(new Error("timeout"));
	await retries.run("load", step);
	await clock.advance(10_000);
	expect(retries.view()).toEqual({ name: "Steps to retry", value: 1, warning: "load: timeout" });
	step.mockReset().mockResolvedValue(undefined);
	await clock.advance(60_000);
	expect([step.mock.calls.length, retries.view()]).toEqual([1, { name: "Steps to retry", value: 0 }]);
	expect(warnings()).toEqual(["a background step failed; retrying"]);
});

it("runs only the latest step of a name, and does not delay steps of other names", async () => {
	const { clock, retries } = await setUp();
	const done: string[] = [];
	await retries.run("rename", () => Promise.reject(new Error("timeout")));
	await retries.run("rename", async () => done.push("second"));
	await retries.run("rename", async () => done.push("third"));
	await retries.run("load", async () => done.push("other"));
	await clock.advance(60_000);
	expect(done).toEqual(["other", "third"]);
});

it("gives up on a step that is refused", async () => {
	const { clock, retries, warnings } = await setUp();
	const step = vi.fn().mockRejectedValueOnce(new SensoctoError("storage_unavailable"));
	step.mockRejectedValue(new SensoctoError("room_not_found", { room_id: "a" }));
	await retries.run("rename", step);
	await clock.advance(60_000);
	expect([step.mock.calls.length, warnings().at(-1)]).toEqual([2, "a background step was refused"]);
});

/** Returns a step that fails once, and then waits for `end`. */
const hanging = (end = new Promise(() => {})) =>
	vi.fn().mockRejectedValueOnce(new Error("timeout")).mockReturnValue(end);

it("repeats the other steps while one hangs, and never overlaps that one", async () => {
	const { clock, retries } = await setUp();
	const end = Promise.withResolvers();
	const [hung, later] = [hanging(end.promise), vi.fn()];
	const other = vi
		.fn()
		.mockRejectedValueOnce(new Error("timeout"))
		.mockRejectedValueOnce(new Error("timeout"));
	await retries.run("hung", hung);
	await retries.run("other", other);
	await clock.advance(10_000);
	await retries.run("hung", later);
	await clock.advance(10_000);
	expect([hung, other, later].map(({ mock }) => mock.calls.length)).toEqual([2, 3, 0]);
	expect(retries.view()).toMatchObject({ value: 1, warning: "hung: timeout" });
	end.resolve(undefined);
	await clock.advance(10_000);
	expect([later.mock.calls.length, retries.view().value]).toEqual([1, 0]);
});

it("limits the number of retries that run at once", async () => {
	const { clock, retries } = await setUp();
	const end = Promise.withResolvers();
	const steps = Array.from({ length: 20 }, () => hanging(end.promise));
	for (const [index, step] of steps.entries()) await retries.run(`step ${index}`, step);
	await clock.advance(60_000);
	expect(steps.filter(({ mock }) => mock.calls.length === 2)).toEqual(steps.slice(0, MAX_RUNNING_RETRIES));
	end.resolve(undefined);
	await clock.advance(1_000);
	expect(retries.view().value).toBe(0);
});

it("tries one step at a time during an outage, and all of them afterwards", async () => {
	const { clock, retries } = await setUp();
	const step = vi.fn().mockRejectedValue(new SensoctoError("storage_unavailable"));
	for (let n = 0; n < 100; n++) await retries.run(`step ${n}`, step);
	step.mockClear();
	await clock.advance(5_000);
	expect(step).toHaveBeenCalledTimes(10);
	step.mockResolvedValue(undefined);
	await clock.advance(2_000);
	expect(retries.view().value).toBe(0);
});

it("repeats the other steps if one always reports an outage", async () => {
	const { clock, retries } = await setUp();
	await retries.run("first", () => Promise.reject(new SensoctoError("storage_unavailable")));
	await retries.run("second", vi.fn().mockRejectedValueOnce(new Error("timeout")));
	await clock.advance(1_000);
	expect(retries.view().value).toBe(1);
});

it("follows a step's own backoff, also if the step is requested again", async () => {
	const { clock, retries } = await setUp();
	const step = vi.fn().mockRejectedValue(new Error("timeout"));
	const attempts: number[] = [];
	for (let seconds = 0; seconds < 60; seconds += 10) {
		await retries.run("copy", step, { backoff: { firstMs: 10_000, maxMs: 20_000 } });
		await clock.advance(10_000);
		attempts.push(step.mock.calls.length);
	}
	expect(attempts).toEqual([2, 2, 3, 3, 4, 4]);
});

it("drops the steps of a worker that has stopped, and runs those of its successor immediately", async () => {
	const { clock, retries, warnings } = await setUp();
	const worker = new AbortController();
	const [step, next] = [vi.fn().mockRejectedValue(new Error("timeout")), vi.fn()];
	for (const name of ["load", "save"]) await retries.run(name, step, worker);
	const interrupted = retries.run("read", step, worker);
	worker.abort();
	await interrupted;
	await retries.run("load", next);
	expect(next).toHaveBeenCalledOnce();
	await clock.advance(60_000);
	expect([step.mock.calls.length, warnings().length, retries.view().value]).toEqual([3, 2, 0]);
});

it("limits the number of steps that wait", async () => {
	const { retries, warnings } = await setUp();
	const error = new Error("timeout");
	for (let n = 0; n <= MAX_FAILED_STEPS; n++) await retries.run(`step ${n}`, () => Promise.reject(error));
	expect(retries.view().value).toBe(MAX_FAILED_STEPS);
	expect(warnings().at(-1)).toBe("a background step failed; too many others wait for a retry");
});

it("reports the steps that still fail when it stops", async () => {
	const { retries, supervisor, warnings } = await setUp();
	await retries.run("load", () => Promise.reject(new Error("timeout")));
	await supervisor.stop();
	expect(warnings().at(-1)).toBe("stopped with background steps that have not succeeded");
});
