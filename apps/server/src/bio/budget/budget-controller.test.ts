import type { SystemLoad } from "@sensocto/protocol";
import { describe, expect, it } from "vitest";
import { BudgetController } from "./budget-controller.ts";

const COST = 1_000_000;
const viewed = { weight: 10, cost: COST, level: "medium", count: 100 } as const;
const reading = {
	pressure: 0.75,
	saturation: 0,
	setPoint: 0.75,
	emergency: false,
	label: "critical",
	memoryProtection: false,
	dtMs: 500,
} as const;

/** Returns a controller whose budget covers `messages` messages per second. */
function withBudget(messages: number): BudgetController {
	const controller = new BudgetController();
	const unitsPerSecond = messages * COST;
	controller.resume({ unitsPerSecond, capacity: unitsPerSecond * 1.5 }, undefined);
	return controller;
}

describe("BudgetController", () => {
	it("requests new shares when the budget has changed by 5 % and streams are affected", () => {
		const controller = withBudget(400);
		controller.share([viewed]);
		let readings = 1;
		while (!controller.observe({ ...reading, pressure: 0.8 })) readings++;
		// g·e = 0.6 · −0.05 per second, which is 5 % in 1.63 s.
		expect(readings).toBe(4);
	});

	it("does not request new shares while the budget covers all demand", () => {
		const controller = withBudget(600);
		controller.share([viewed]);
		for (let i = 0; i < 60; i++) expect(controller.observe({ ...reading, pressure: 0.1 })).toBe(false);
	});

	it("keeps the current shares when new ones differ negligibly", () => {
		const controller = withBudget(400);
		const { lambda } = controller.share([viewed]);
		expect(controller.share([{ ...viewed, count: 100.5 }]).lambda).toBe(lambda);
		expect(controller.share([{ ...viewed, count: 110 }]).lambda).toBeLessThan(lambda);
	});

	it("counts all demand as granted while its shares are not enforced", () => {
		const [acting, idle] = [withBudget(400), withBudget(400)];
		for (const controller of [acting, idle]) controller.share([viewed]);
		for (let i = 0; i < 240; i++) {
			acting.observe({ ...reading, pressure: 0.5 }, true);
			idle.observe({ ...reading, pressure: 0.5 }, false);
		}
		expect(acting.budget.capacity / COST).toBeCloseTo(800, -1);
		expect(idle.budget.capacity / COST).toBeCloseTo(1_000, -1);
	});

	it("does not lower the budget below what devices send anyway", () => {
		const controller = withBudget(400);
		controller.share([viewed]);
		const fall = (label: SystemLoad): number => {
			for (let i = 0; i < 60; i++) controller.observe({ ...reading, pressure: 0.95, label });
			return controller.budget.unitsPerSecond / COST;
		};
		// Visible streams keep 2 Hz, although the contract allows longer windows.
		for (const label of ["elevated", "high", "critical"]) expect(fall(label)).toBeCloseTo(200, 6);
	});

	it("resumes from a previous budget and allocation", () => {
		const before = withBudget(400);
		const shares = before.share([viewed]);
		const after = new BudgetController();
		after.resume(before.budget, {
			at: 0,
			epoch: 3,
			budget: before.budget.unitsPerSecond,
			reason: "",
			...shares,
		});
		expect(after.shares).toEqual(shares);
		expect(after.budget).toEqual(before.budget);
	});
});
