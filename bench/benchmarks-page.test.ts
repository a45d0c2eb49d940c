import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { benchmarksPage, fillTemplate, readmePage } from "./benchmarks-page.ts";
import { HEADLINES, isKey, README_HEADLINES } from "./headlines.ts";
import { RELEASE_BENCHMARKS } from "./release.ts";
import { readResults, type StoredResult } from "./result-file.ts";
import { detailSections, headlineTable, metricOf, summaryTable, withMisses } from "./table.ts";

const root = join(import.meta.dirname, "..");

const result: StoredResult = {
	name: "fan",
	version: "1.3.0",
	description: "Fans out",
	target: "≥ 2 ×",
	outcome: "missed",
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

const joinRoom: StoredResult = {
	...result,
	name: "join-room",
	metrics: {
		"first live value": { value: 900, unit: "ms", previous: { release: "Sensocto 1.2", value: 1_000 } },
		loaded: { value: 310, unit: "kB" },
	},
};
const firstValue = { of: "join-room", what: "first value", metric: "first live value" };
const rowsOf = (table: string): string[] => table.split("\n").slice(2);

describe("docs/benchmarks.md", () => {
	it("matches the output of `npm run bench -- --table`", () => {
		expect(readFileSync(join(root, "docs", "benchmarks.md"), "utf8")).toBe(benchmarksPage(root));
	});

	it("has a headline for every benchmark", () => {
		const listed = new Set(HEADLINES.map(({ of }) => of));
		expect(readResults(root).map(({ name }) => name)).toEqual([...listed].sort());
	});

	it("starts with a short table of results that each release measures", () => {
		const key = HEADLINES.filter(isKey);
		expect(key.length).toBeLessThanOrEqual(12);
		expect(RELEASE_BENCHMARKS).toEqual(expect.arrayContaining([...new Set(key.map(({ of }) => of))]));
	});

	it("shows the version, and leaves out what repeats the row above", () => {
		const table = headlineTable(
			[result],
			[
				{ of: "fan", what: "fans", metric: "ratio", peer: "NATS" },
				{ of: "fan", what: "fans", metric: "a: b", peer: "ws" },
				{ of: "fan", what: "cost", metric: "cost" },
			],
		);
		expect(rowsOf(table)).toEqual([
			"| fans | **1.5 ×** NATS | none | [`fan`](../bench/results/fan.json) 1.3.0 |",
			"|  | **3 B** against ws | none |  |",
			"| cost | **12 000 µs** | none |  |",
		]);
	});

	it("shows each target with its verdict, and adds a missed one that has no headline", () => {
		const [first, second] = rowsOf(headlineTable([joinRoom], withMisses([joinRoom], [firstValue])));
		expect(first).toContain("| first value | **900 ms**; 0.9 × Sensocto 1.2 | ≤ 1.2 × previous: met |");
		expect(second).toBe("| loaded | **310 kB** | ≤ 300 kB: missed |  |");
	});

	it("ignores a stored verdict, which may belong to an earlier target", () => {
		const metrics = { "first live value": { value: 900, unit: "ms" } };
		const table = headlineTable([{ ...joinRoom, outcome: "met", metrics }], [firstValue]);
		expect(table).toContain("| **900 ms** | ≤ 1.2 × previous: not measured |");
	});

	it("gives no verdict on a result that began on a busy machine", () => {
		const machine = { ...joinRoom.machine, loadBefore: 10 };
		expect(headlineTable([{ ...joinRoom, machine }], [firstValue])).toContain(
			"; unreliable, because the machine was busy | ≤ 1.2 × previous |",
		);
	});

	it("has the same results as the README, which states whether higher is better", () => {
		expect(readFileSync(join(root, "README.md"), "utf8")).toBe(readmePage(root));
		const headline = { of: "fan", what: "fans", metric: "ratio", peer: "NATS", better: "higher" } as const;
		expect(summaryTable([result], [headline]).split("\n").slice(2)).toEqual([
			"| fans | **1.5 ×** NATS | none | higher |",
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
	expect(detailSections([joinRoom])).toBe(
		"### Results of `join-room`\n\nFans out.\n\nOutcome: missed, 2026-01-01.\n\n" +
			"| Metric | Value | Target |\n| --- | --- | --- |\n" +
			"| first live value | 900 ms; 0.9 × Sensocto 1.2 | ≤ 1.2 × previous: met |\n" +
			"| loaded | 310 kB | ≤ 300 kB: missed |",
	);
});
