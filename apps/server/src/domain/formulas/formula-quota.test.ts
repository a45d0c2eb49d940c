import { FakeClock } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { checkLiveWork, FORMULA_QUOTA } from "./formula-quota.ts";
import { liveBudgets } from "./live/live-budget.ts";
import type { Definition } from "./saved-formula.ts";

/** Returns copies of a formula over one signal of 1 000 Hz. */
function formulas(count: number, expression: string, rateHz: number | null = 1_000): Definition[] {
	const signal = {
		sensorId: "amp",
		attributeId: "x",
		field: null,
		unit: null,
		maxGapS: 2,
		measuredHz: 1_000,
	};
	return Array(count).fill({ expression, everyMs: null, inputs: [{ ...signal, name: "x", rateHz }] });
}

const sumOf = (count: number, call: string): string =>
	Array.from({ length: count }, (_, k) => call.replace("x", `x+${k}`)).join("+");

it("allows the full number of ordinary formulas", () => {
	const ordinary = formulas(FORMULA_QUOTA.formulas, "bandpower(notch(x, 50), 8, 12, 2s)");
	expect(() => checkLiveWork(ordinary)).not.toThrow();
});

it.each([1_000, null])("counts each step and each window, at the stated rate %s", (rateHz) => {
	expect(() => checkLiveWork(formulas(1, sumOf(100, "median(x,1s)"), rateHz))).not.toThrow();
	expect(() => checkLiveWork(formulas(2, sumOf(100, "median(x,1s)"), rateHz))).toThrow("steps per second");
	expect(() => checkLiveWork(formulas(2, sumOf(100, "sd(x,1min)"), rateHz))).toThrow("MiB of memory");
});

it("pauses only the live formulas of an owner who exceeds the quota, until the excess is paid", async () => {
	const clock = new FakeClock();
	const budgetOf = liveBudgets(clock);
	expect(budgetOf("ann").spend(2 * FORMULA_QUOTA.stepsPerSecond)).toBe(false);
	expect(budgetOf("ben").spend(1_000)).toBe(true);
	await clock.advance(500);
	expect(budgetOf("ann").spend(0)).toBe(false);
	await clock.advance(500);
	expect(budgetOf("ann").spend(0)).toBe(true);
});
