import type { SystemLoad } from "@sensocto/protocol";
import { describe, expect, it } from "vitest";
import type { LoadReading } from "../wires.ts";
import { shareRate } from "./allocate.ts";
import { BudgetController } from "./budget-controller.ts";
import { saturationOf } from "./rate-ceilings.ts";

const LEVELS = [
	{ weight: 100, level: "high" },
	{ weight: 10, level: "medium" },
	{ weight: 1, level: "low" },
	{ weight: 0.1, level: "none" },
] as const;

const FULL_HZ = [10, 5, 0.5, 0.2];

/** A controller with 20 streams at each level. */
class Node {
	readonly controller = new BudgetController();
	readonly #classes;

	/** @param cost At 3 000, the demand is just below the minimum budget. */
	constructor(cost = 3_000) {
		this.#classes = LEVELS.map((claim) => ({ ...claim, cost, count: 20 }));
		this.controller.share(this.#classes);
	}

	/** Applies load readings, and returns the resulting rate of each level. */
	run(seconds: number, use: number, delay: number, change: Partial<LoadReading> = {}) {
		const signals = { "event loop": use, "event-loop delay": delay };
		const pressure = Math.max(use, delay);
		const label: SystemLoad = pressure > 0.85 ? "critical" : "normal";
		const reading = {
			pressure,
			label,
			signals,
			emergency: false,
			memoryProtection: false,
			...change,
		} as LoadReading;
		for (let n = 0; n < 2 * seconds; n++) {
			if (
				this.controller.observe({ ...reading, saturation: saturationOf(reading), setPoint: 0.75, dtMs: 500 })
			)
				this.controller.share(this.#classes);
		}
		return this.#classes.map((stream) => shareRate(this.controller.shares, stream));
	}
}

describe("a saturated event loop", () => {
	it("slows only visible streams, to their lowest rate at once, also while it recovers", () => {
		const node = new Node();
		expect(node.run(0.5, 0.8, 0.8)).toEqual([10, 2, 0.5, 0.2]);
		expect(node.run(5, 0.3, 0)[1]).toBeGreaterThan(3);
		expect(node.run(0.5, 0.8, 0.8)).toEqual([10, 2, 0.5, 0.2]);
		expect(node.run(60, 1, 1)).toEqual([10, 2, 0.5, 0.2]);
	});

	it("slows focused streams only for as long as every frame waits more than 500 ms", () => {
		const node = new Node();
		expect(node.run(3, 1, 1, { emergency: true, sojournMs: 500 })[0]).toBe(10);
		expect(node.run(3, 1, 1, { sojournMs: 501 }).slice(0, 2)).toEqual([2, 2]);
		expect(node.run(20, 1, 1)[0]).toBeGreaterThan(9.5);
	});

	it("slows visible streams below 2 Hz only for as long as every frame waits more than a second", () => {
		const node = new Node();
		expect(node.run(5, 1, 1, { sojournMs: 1_001 })[1]).toBeLessThan(0.6);
		expect(node.run(20, 1, 1, { sojournMs: 1_000 })[1]).toBe(2);
	});

	it("is followed by the full rate for focused streams within 5 s, and for all within 15 s", () => {
		const node = new Node();
		node.run(60, 1, 1, { sojournMs: 1_001 });
		const [focusedHz, visibleHz] = node.run(5, 0.3, 0);
		expect(focusedHz).toBeGreaterThan(9.5);
		expect(visibleHz).toBeLessThan(3);
		expect(node.run(10, 0.3, 0)).toEqual(FULL_HZ);
		expect(node.controller.shares.contended).toBe(false);
	});

	it("does not slow streams that cost almost nothing", () => {
		expect(new Node(300).run(60, 1, 1)).toEqual(FULL_HZ);
	});
});

it.each([
	["an idle server", 0.05, 0, {}],
	["moderate load", 0.7, 0.7, {}],
	["an import, which keeps the loop busy but not late", 1, 0.3, {}],
	["single long tasks", 0.4, 1, {}],
	["a lack of memory", 0.2, 0, { pressure: 1 }],
	["one bad reading, which the pressure has not followed yet", 1, 1, { pressure: 0.5 }],
	["an overridden load level", 1, 1, { injected: true }],
])("a small demand keeps its full rates with %s", (_, use, delay, change) => {
	const node = new Node();
	expect(node.run(120, use, delay, change)).toEqual(FULL_HZ);
	expect(node.controller.shares.contended).toBe(false);
});

it("the ceilings never raise a rate above what the budget allows", () => {
	const node = new Node(30_000);
	node.run(600, 1, 1);
	expect(node.run(3, 0, 1)[1]).toBeCloseTo(2);
	expect(node.controller.shares.ceilings?.medium).toBeGreaterThan(3);
});
