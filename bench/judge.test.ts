import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import type { Result } from "./benchmark.ts";
import { judge, withPrevious } from "./judge.ts";
import { describeMachine } from "./machine.ts";
import { PREVIOUS } from "./peers/releases.ts";
import { type ResultFile, readResults, resultFileOf } from "./result-file.ts";
import { TARGETS } from "./targets.ts";

const metricsOf = (values: Record<string, number>): Result["metrics"] =>
	Object.fromEntries(Object.entries(values).map(([name, value]) => [name, { value, unit: "" }]));

const fileOf = (name: string, values: Record<string, number>, missingPeers: string[] = []): ResultFile =>
	resultFileOf({ name, description: "" }, { metrics: metricsOf(values), missingPeers }, describeMachine(), 0);

it("has targets for every benchmark", () => {
	const files = readdirSync(import.meta.dirname).filter((file) => file.endsWith(".bench.ts"));
	for (const file of files) expect(Object.keys(TARGETS)).toContain(file.replace(".bench.ts", ""));
});

it("has a stored metric for every target, except for a comparison with the newest release", () => {
	for (const { metrics, name } of readResults(join(import.meta.dirname, ".."))) {
		const absent = [...judge(name, metrics).keys()].filter(
			(metric) => !(metric in metrics) && !metric.endsWith(PREVIOUS),
		);
		expect(absent, name).toEqual([]);
	}
});

it.each([
	["start", "start", 11.9, "met"],
	["start", "start", 12.1, "missed"],
	["import", "CSV, samples/s", 8.4, "met"],
	["import", "CSV, samples/s", 8.2, "missed"],
])("judges %s: %s of %d against 10 in the previous release as %s", (name, metric, value, verdict) => {
	const metrics = withPrevious(metricsOf({ [metric]: value }), PREVIOUS, metricsOf({ [metric]: 10 }));
	expect(judge(name, metrics).get(metric)?.verdict).toBe(verdict);
});

it("lets a later target replace a pattern", () => {
	const checks = judge(
		"novelty",
		metricsOf({ "robust: false alerts, t3": 2, "robust: false alerts, ramp": 2 }),
	);
	expect(checks.get("robust: false alerts, t3")?.verdict).toBe("met");
	expect(checks.get("robust: false alerts, ramp")?.verdict).toBe("missed");
});

it("compares a metric with another one", () => {
	const metrics = metricsOf({
		"timers before": 5,
		"timers after": 6,
		"sockets before": 9,
		"sockets after": 6,
	});
	const checks = judge("cluster-soak", metrics);
	expect(checks.get("timers after")).toMatchObject({ target: "≤ timers before", verdict: "missed" });
	expect(checks.get("sockets after")?.verdict).toBe("met");
});

it("accepts 60 % of a target in the gate, unless the target is exact", () => {
	expect(fileOf("history-read", { ratio: 5 })).toMatchObject({ outcome: "met", acceptable: true });
	expect(fileOf("history-read", { ratio: 3.1 })).toMatchObject({ outcome: "missed", acceptable: true });
	expect(fileOf("history-read", { ratio: 2.9 }).acceptable).toBe(false);
	expect(
		fileOf("alarms", {
			"false alarms": 6,
			"noticed after": 1,
			"most emails": 3,
			"most emails about the end": 1,
		}).acceptable,
	).toBe(false);
});

it("passes the gate without the previous release or a peer, but not without another metric", () => {
	const incomplete = { outcome: "incomplete", acceptable: true };
	expect(fileOf("start", { start: 99 })).toMatchObject(incomplete);
	expect(fileOf("hold-5000", {}, ["Socket.IO"])).toMatchObject(incomplete);
	expect(fileOf("history-read", { ratio: Number.NaN }).acceptable).toBe(false);
});
