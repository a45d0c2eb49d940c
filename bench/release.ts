import { judge } from "./judge.ts";
import { busyReason } from "./machine.ts";
import type { StoredResult } from "./result-file.ts";

/** The benchmarks that each release runs. The manual publishes no others, which run on demand. */
export const RELEASE_BENCHMARKS: readonly string[] = [
	"alarms",
	"attention-saves",
	"city-1000x50",
	"cluster-city",
	"controls",
	"fan-1-100",
	"fanin-1000",
	"feedback",
	"history-peers",
	"history-size",
	"hold-5000",
	"join-room",
	"live-link",
	"modules",
	"overload",
	"people",
	"pipe-1-1",
	"real-frames",
	"report",
	"room-100x20",
	"signals",
	"stage",
	"start",
	"wire-ecg",
];

/** The results that each release needs. A soak has its own command. */
export const RELEASE_RESULTS: readonly string[] = [...RELEASE_BENCHMARKS, "cluster-soak"];

/** Returns the benchmarks that must run for a version, each with the reason. A missed target is no such reason. */
export function pendingBenchmarks(results: readonly StoredResult[], version: string): string[] {
	return RELEASE_RESULTS.flatMap((name) => {
		const reason = whyPending(
			results.find((result) => result.name === name),
			version,
		);
		return reason === undefined ? [] : [`${name}: ${reason}`];
	});
}

function whyPending(result: StoredResult | undefined, version: string): string | undefined {
	if (result?.version !== version) return `has not run on ${version}`;
	const unmeasured = [...judge(result.name, result.metrics)]
		.filter(([, { verdict }]) => verdict === "not measured")
		.map(([metric]) => `"${metric}"`);
	if (unmeasured.length > 0) return `not measured against the target of ${unmeasured.join(", ")}`;
	return busyReason(result.machine);
}
