import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { describeMachine } from "./machine.ts";
import { type ResultFile, readResults, resultFileOf, writeResult } from "./result-file.ts";

it("stores a result with its version, unless the machine was busy at the start", () => {
	const root = mkdtempSync(join(tmpdir(), "sensocto-results-"));
	onTestFinished(() => rmSync(root, { recursive: true }));
	writeFileSync(join(root, "package.json"), JSON.stringify({ version: "1.4.0" }));
	const resultAt = (busyPercent: number): ResultFile =>
		resultFileOf(
			{ name: "start", description: "" },
			{ metrics: {} },
			{ ...describeMachine(), busyPercent },
			0,
		);

	expect(() => writeResult(root, resultAt(60))).toThrow("other processes used 60 % of the CPU at the start");
	expect(existsSync(join(root, "bench/results/start.json"))).toBe(false);

	writeResult(root, resultAt(2));
	expect(readResults(root)).toMatchObject([{ name: "start", version: "1.4.0" }]);
});

it("has a number for every published metric", () => {
	for (const { name, metrics } of readResults(join(import.meta.dirname, "..")))
		for (const [metric, { value }] of Object.entries(metrics))
			expect(value, `${name}: ${metric}`).toBeTypeOf("number");
});
