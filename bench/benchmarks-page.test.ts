import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { benchmarksPage, fillTemplate, readmePage } from "./benchmarks-page.ts";
import type { StoredResult } from "./result-file.ts";
import { detailSections } from "./table.ts";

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

describe("docs/benchmarks.md", () => {
	it("matches the output of `npm run bench -- --table`", () => {
		expect(readFileSync(join(root, "docs", "benchmarks.md"), "utf8")).toBe(benchmarksPage(root));
	});

	it("has the same results as the README, which includes a comparison that Sensocto loses", () => {
		const readme = readFileSync(join(root, "README.md"), "utf8");
		expect(readme).toBe(readmePage(root));
		expect(readme).toContain("× worse");
	});

	it.each([
		["gain", 4, 2, 5, "4 × better (2 to 5)"],
		["gain", 0.8, 0.5, 1.25, "1.3 × worse (0.8 to 2)"],
		["cost", 0.25, 0.2, 0.5, "4 × better (2 to 5)"],
		["cost", 4, 2, 5, "4 × worse (2 to 5)"],
		["rate", 2.86, 2, 3, "350 000"],
	])("formats a %s of %d, from %d to %d, as %s", (format, value, min, max, text) => {
		const metrics = { x: { value, unit: "", range: { min, max } } };
		expect(fillTemplate(`{{${format} of fan: x}}`, [{ ...result, metrics }])).toBe(text);
	});

	it("names the versions of the results that it shows", () => {
		const results = [result, { ...joinRoom, version: "1.2.0" }];
		expect(fillTemplate("{{versions}}: {{fan: ratio}}", results)).toBe("1.3.0: 1.5");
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
