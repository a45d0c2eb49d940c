import { expect, it } from "vitest";
import { busyReason, observeMachine } from "./machine.ts";

it("waits for the processes of the preceding benchmark, and ignores its load average", async () => {
	const samples = [90, 40, 3];
	const machine = await observeMachine(async () => samples.shift()!);
	expect(machine.busyPercent).toBe(3);
	expect(busyReason({ ...machine, cores: 2, loadBefore: 17 })).toBeUndefined();
});

it("names the cause on a machine that stays busy", async () => {
	const machine = await observeMachine(async () => 50);
	expect(busyReason(machine)).toBe("other processes used 50 % of the CPU at the start (the limit is 15 %)");
});
