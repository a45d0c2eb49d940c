import { join } from "node:path";
import { expect, it } from "vitest";
import { citedBenchmarks, readTemplate } from "./benchmarks-page.ts";
import { needsPrevious, withPrevious } from "./judge.ts";
import { pendingBenchmarks, RELEASE_BENCHMARKS, RELEASE_RESULTS } from "./release.ts";
import { readResults, type StoredResult } from "./result-file.ts";

const root = join(import.meta.dirname, "..");
const results = readResults(root);

const alone: StoredResult = {
	...results.find(({ name }) => name === "start")!,
	version: "2.0.0",
	metrics: { start: { value: 9, unit: "s" } },
};
const compared = {
	...alone,
	metrics: withPrevious(alone.metrics, "1.9", { start: { value: 3, unit: "s" } }),
};

/** Returns the time that a benchmark needs, in s. A result without the previous release's run has only half of it. */
function expectedDurationS({ durationS, metrics, name }: StoredResult): number {
	const hasPrevious = Object.values(metrics).some(({ previous }) => previous !== undefined);
	return needsPrevious(name) && !hasPrevious ? 2 * durationS : durationS;
}

it("runs the benchmarks of a release in 100 minutes", () => {
	const required = results.filter(({ name }) => RELEASE_BENCHMARKS.includes(name));
	expect(required).toHaveLength(RELEASE_BENCHMARKS.length);
	expect(required.reduce((sum, result) => sum + expectedDurationS(result), 0)).toBeLessThanOrEqual(6_000);
});

it.each(["benchmarks", "readme"] as const)(
	"measures the results of %s.template.md for each release",
	(name) => {
		expect(RELEASE_RESULTS).toEqual(expect.arrayContaining(citedBenchmarks(readTemplate(root, name))));
	},
);

it("requires only the benchmarks of a release", () => {
	expect(pendingBenchmarks(results, "0.1.0")).toEqual(
		RELEASE_RESULTS.map((name) => `${name}: has not run on 0.1.0`),
	);
});

it("requires a complete result from a quiet machine, but accepts a missed target", () => {
	const reasonOf = (result: StoredResult): string | undefined =>
		pendingBenchmarks([result], "2.0.0").find((line) => line.startsWith("start:"));
	expect(reasonOf(compared)).toBeUndefined();
	expect(reasonOf(alone)).toBe('start: not measured against the target of "start"');
	expect(reasonOf({ ...compared, machine: { ...compared.machine, busyPercent: 80 } })).toContain("80 %");
});
