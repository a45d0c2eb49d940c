import type { ResultFile } from "./result-file.ts";

/** CI verdict for a benchmark or for one of its peers. */
export interface Verdict {
	name: string;
	verdict: "passed" | "failed" | "skipped";
	/** Why it failed or was skipped. */
	reason?: string;
}

/**
 * Returns the CI verdicts for a result. It passes if it reaches 60 % of its target.
 *
 * A benchmark or peer that could not be started is skipped, with the reason. A comparison whose peers are all missing
 * does not count as passed.
 */
export function verdicts({ acceptable, metrics, missingPeers, name, notes, outcome }: ResultFile): Verdict[] {
	if (outcome === "unavailable") return [{ name, verdict: "skipped", reason: notes.join(" ") }];
	if (outcome === "failed") return [{ name, verdict: "failed", reason: notes.join(" ") }];
	const missing = missingPeers.map(
		(reason): Verdict => ({ name: `${name} against a peer`, verdict: "skipped", reason }),
	);
	if (!acceptable) {
		const values = Object.entries(metrics).map(([metric, { unit, value }]) =>
			`${metric} ${value} ${unit}`.trim(),
		);
		return [
			{ name, verdict: "failed", reason: `below 60 % of the target: ${values.join("; ")}` },
			...missing,
		];
	}
	const compared = Object.keys(metrics).some((metric) => metric.startsWith("ratio"));
	return missing.length > 0 && !compared ? missing : [{ name, verdict: "passed" }, ...missing];
}
