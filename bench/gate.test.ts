import { describe, expect, it } from "vitest";
import { verdicts } from "./gate.ts";
import type { ResultFile } from "./result-file.ts";

const machine = { cpu: "x", cores: 1, memoryGib: 1, system: "x", node: "v24", loadBefore: 0 };

function result(changed: Partial<ResultFile>): ResultFile {
	return {
		name: "fan",
		description: "",
		target: "",
		outcome: "missed",
		acceptable: true,
		metrics: {},
		missingPeers: [],
		notes: [],
		date: "2026-01-01T00:00:00Z",
		durationS: 1,
		machine,
		...changed,
	};
}

const ratio = { "ratio to Mosquitto": { value: 2, unit: "" } };
const MISSING = "NATS (nats-server is not installed)";

describe("verdicts", () => {
	it("fails a result below the threshold with its values, and a benchmark that threw with its message", () => {
		expect(verdicts(result({ acceptable: false, metrics: ratio }))).toEqual([
			{ name: "fan", verdict: "failed", reason: "below 60 % of the target: ratio to Mosquitto 2" },
		]);
		expect(verdicts(result({ outcome: "failed", acceptable: false, notes: ["it broke"] }))).toEqual([
			{ name: "fan", verdict: "failed", reason: "it broke" },
		]);
	});

	it("passes a result that misses its target but reaches the threshold", () => {
		expect(verdicts(result({ metrics: ratio }))).toEqual([{ name: "fan", verdict: "passed" }]);
	});

	it("skips a benchmark that cannot be started and gives the reason", () => {
		expect(verdicts(result({ outcome: "unavailable", acceptable: false, notes: ["no server"] }))).toEqual([
			{ name: "fan", verdict: "skipped", reason: "no server" },
		]);
	});

	it("judges a comparison by the available peers and skips the missing one", () => {
		const skipped = { name: "fan against a peer", verdict: "skipped", reason: MISSING };
		expect(verdicts(result({ metrics: ratio, missingPeers: [MISSING] }))).toEqual([
			{ name: "fan", verdict: "passed" },
			skipped,
		]);
		expect(verdicts(result({ missingPeers: [MISSING] }))).toEqual([skipped]);
		expect(verdicts(result({ metrics: ratio, acceptable: false, missingPeers: [MISSING] }))).toMatchObject([
			{ verdict: "failed" },
			skipped,
		]);
	});
});
