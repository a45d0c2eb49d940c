import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { outdatedResults, type ResultFile, readResults, writeResult } from "./result-file.ts";

it("finds the results of other versions, and those that name none", () => {
	const root = mkdtempSync(join(tmpdir(), "sensocto-results-"));
	onTestFinished(() => rmSync(root, { recursive: true }));
	for (const [name, version] of [
		["older", "1.3.0"],
		["current", "1.4.0"],
	]) {
		writeFileSync(join(root, "package.json"), JSON.stringify({ version }));
		writeResult(root, { name } as ResultFile);
	}
	writeFileSync(join(root, "bench/results/unnamed.json"), JSON.stringify({ name: "unnamed" }));

	expect(outdatedResults(root, "1.4.0").map(({ name }) => name)).toEqual(["older", "unnamed"]);
});

it("has a number for every published metric", () => {
	for (const { name, metrics } of readResults(join(import.meta.dirname, "..")))
		for (const [metric, { value }] of Object.entries(metrics))
			expect(value, `${name}: ${metric}`).toBeTypeOf("number");
});
