import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { benchmarksPage, fillTemplate, readmePage } from "./benchmarks-page.ts";
import { HEADLINES, README_HEADLINES } from "./headlines.ts";
import { type ResultFile, readResults } from "./result-file.ts";
import { detailSections, headlineTable, metricOf, summaryTable } from "./table.ts";

const root = join(import.meta.dirname, "..");

const result: ResultFile = {
	name: "fan",
	description: "Fans out",
	target: "≥ 2 ×",
	outcome: "missed",
	met: false,
	acceptable: true,
	metrics: {
		ratio: { value: 1.5, unit: "" },
		cost: { value: 12_000, unit: "µs" },
		"a: b": { value: 3, unit: "B" },
	},
	missingPeers: [],
	notes: [],
	date: "2026-01-01T00:00:00Z",
	durationS: 1,
	machine: { cpu: "x", cores: 1, memoryGib: 1, system: "x", node: "v24", loadBefore: 0 },
};

describe("docs/benchmarks.md", () => {
	it("matches the output of `npm run bench -- --table`", () => {
		expect(readFileSync(join(root, "docs", "benchmarks.md"), "utf8")).toBe(benchmarksPage(root));
	});

	it("starts with a headline result for every benchmark, with one row per metric", () => {
		const listed = new Set(HEADLINES.map(({ of }) => of));
		expect(readResults(root).map(({ name }) => name)).toEqual([...listed].sort());
		const table = headlineTable(
			[result],
			[
				{ of: "fan", what: "fans", metric: "ratio", peer: "NATS" },
				{ of: "fan", what: "fans", metric: "a: b", peer: "ws" },
				{ of: "fan", what: "cost", metric: "cost" },
			],
		);
		expect(table.split("\n").slice(2)).toEqual([
			"| fans | **1.5 ×** NATS; **3 B** against ws | [`fan`](../bench/results/fan.json) |",
			"| cost | **12 000 µs** | [`fan`](../bench/results/fan.json) |",
		]);
	});

	it("has the same results as the README, which states whether higher is better", () => {
		expect(readFileSync(join(root, "README.md"), "utf8")).toBe(readmePage(root));
		const headline = { of: "fan", what: "fans", metric: "ratio", peer: "NATS", better: "higher" } as const;
		expect(summaryTable([result], [headline]).split("\n").slice(2)).toEqual([
			"| fans | **1.5 ×** NATS | higher |",
		]);
	});

	it("gives the README at most six rows, including a comparison that Sensocto loses", () => {
		const results = readResults(root);
		const lost = README_HEADLINES.filter(({ better, metric, of }) => {
			const { unit, value } = metricOf(results, of, metric);
			const isRatio = unit === "" || unit === "×";
			return isRatio && (better === "higher" ? value < 1 : value > 1);
		});
		expect(README_HEADLINES.length).toBeLessThanOrEqual(6);
		expect(lost).not.toEqual([]);
	});

	it("fills in results with their units and rejects unknown ones", () => {
		expect(fillTemplate("{{fan: ratio}} at {{fan: cost}}, {{fan: a: b}}", [result])).toBe(
			"1.5 at 12 000 µs, 3 B",
		);
		expect(() => fillTemplate("{{fan: other}}", [result])).toThrow(
			'no metric "other" of the benchmark "fan"',
		);
	});
});

it("prints all metrics of a run", () => {
	expect(detailSections([result])).toBe(
		"### Results of `fan`\n\nFans out.\n\nTarget: ≥ 2 ×. Outcome: missed, 2026-01-01.\n\n" +
			"| Metric | Value |\n| --- | --- |\n| ratio | 1.5 |\n| cost | 12 000 µs |\n| a: b | 3 B |",
	);
});
