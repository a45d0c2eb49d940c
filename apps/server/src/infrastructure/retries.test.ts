import { SensoctoError } from "@sensocto/protocol";
import { Supervisor } from "@sensocto/supervision";
import { FakeClock } from "@sensocto/testkit";
import { expect, it, onTestFinished, vi } from "vitest";
import { MAX_FAILED_STEPS, Retries } from "./retries.ts";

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
	expect(retries.view()).toEqual({ name: "Steps to retry", value: 1, warning: "timeout" });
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
