import path from "node:path";
import { SYSTEM_LOADS, type SystemLoad } from "@sensocto/protocol";
import { launchProcess } from "@sensocto/testkit";
import { beforeAll, describe, expect, it } from "vitest";

/** One reading of the blocked process. `at` is in ms since the block started. */
interface Reading {
	readonly at: number;
	readonly label: SystemLoad;
	readonly pressure: number;
	readonly bottleneck: string;
	/** The highest load measurement at that time. */
	readonly strongest: number;
}

const BLOCK_MS = 10_000;
const PROGRAM = path.join(import.meta.dirname, "blocked-loop-process.ts");

/** Below this value, the load level can fall to normal. */
const NORMAL_PRESSURE = 0.42;

describe("the load level when the event loop is 95 % blocked for 10 s", () => {
	let readings: Reading[];

	beforeAll(async () => {
		const child = await launchProcess(process.execPath, [PROGRAM]);
		const { code } = await child.exited;
		expect([code, child.output]).toEqual([0, expect.stringContaining("{")]);
		readings = child.output
			.trim()
			.split("\n")
			.map((line) => JSON.parse(line) as Reading);
	}, 180_000);

	it("is high or critical within 3 s, with the event loop as the bottleneck", () => {
		const high = readings.find(({ label }) => SYSTEM_LOADS.indexOf(label) >= SYSTEM_LOADS.indexOf("high"));
		expect(high?.at).toBeLessThanOrEqual(3_000);
		expect(high?.bottleneck).toMatch(/^(event loop|event-loop delay|ingress)$/);
	});

	it("stays high or critical while the block lasts", () => {
		const during = readings.filter(({ at }) => at > 3_000 && at < BLOCK_MS);
		expect(during.length).toBeGreaterThan(8);
		expect(during.filter(({ label }) => label === "normal" || label === "elevated")).toEqual([]);
	});

	it("is normal again at most 15 s after the last high measurement", () => {
		// On a busy machine, that may be later than the end of the block.
		const last = readings.findLast(({ strongest }) => strongest >= NORMAL_PRESSURE)!;
		const normal = readings.find(({ at, label }) => at > last.at && label === "normal");
		expect(last.at).toBeGreaterThanOrEqual(BLOCK_MS - 1_000);
		expect(normal?.at).toBeLessThanOrEqual(last.at + 15_000);
	});
});
