import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import {
	benchmarksPage,
	fillTemplate,
	readmePage,
	readTemplate,
	unexplainedMisses,
} from "./benchmarks-page.ts";
import { HEADLINES } from "./headlines.ts";
import { type ResultFile, readResults } from "./result-file.ts";
import { detailSections, headlineTable, summaryTable } from "./table.ts";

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

	it("starts with a headline result for every benchmark, with its target and peer", () => {
		const judged = new Set(HEADLINES.map(({ of }) => of));
		expect(readResults(root).map(({ name }) => name)).toEqual([...judged].sort());
		const headline = { of: "fan", what: "fans", metric: "ratio", peer: "NATS" };
		const table = headlineTable(
			[result],
			[
				{ ...headline, target: { atLeast: 2 } },
				{ of: "fan", what: "cost", metric: "cost", target: { atMost: 20_000 } },
			],
		);
		expect(table.split("\n").slice(2)).toEqual([
			"| fans | **1.5 ×** | NATS | ≥ 2 ×, missed | [`fan`](../bench/results/fan.json) |",
			"| cost | **12 000 µs** | — | ≤ 20 000 µs | [`fan`](../bench/results/fan.json) |",
		]);
	});

	it("has the same results as the README, which shows no targets", () => {
		expect(readFileSync(join(root, "README.md"), "utf8")).toBe(readmePage(root));
		const headline = { of: "fan", what: "fans", metric: "ratio", peer: "NATS", target: { atLeast: 2 } };
		expect(summaryTable([result], [headline]).split("\n").slice(2)).toEqual(["| fans | **1.5 ×** | NATS |"]);
	});

	it("explains every missed target", () => {
		expect(unexplainedMisses(readTemplate(root), readResults(root))).toEqual([]);
	});

	it("lists benchmarks that miss their target and have no list item", () => {
		expect(unexplainedMisses("- `other`: `fan` is mentioned.\n", [result])).toEqual(["fan"]);
		expect(unexplainedMisses("- `other`, `fan`: The cause.\n", [result])).toEqual([]);
		expect(unexplainedMisses("# All\n", [{ ...result, met: true }])).toEqual([]);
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
