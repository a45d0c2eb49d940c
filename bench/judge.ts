import type { Metric, Result } from "./benchmark.ts";
import { significant } from "./statistics.ts";
import { TARGETS, type Target } from "./targets.ts";

/** Fraction of a target that is enough to pass the gate. */
const ACCEPTABLE = 0.6;

/** The comparison of one metric with its target. */
export interface Check {
	/** The target as text, such as `≤ 300 MB`. */
	readonly target: string;
	readonly verdict: "met" | "missed" | "not measured";
	/** Whether the metric passes the gate. */
	readonly isAcceptable: boolean;
}

/** Returns whether a benchmark must also run on the previous release. */
export const needsPrevious = (name: string): boolean =>
	Object.values(TARGETS[name] ?? {}).some(({ isRelative }) => isRelative);

/** Compares a benchmark's metrics with its targets. Returns a check for each metric that has a target. */
export function judge(name: string, metrics: Result["metrics"]): Map<string, Check> {
	const checks = new Map<string, Check>();
	for (const [pattern, target] of Object.entries(TARGETS[name] ?? {}))
		for (const [metric, wildcard] of matches(pattern, Object.keys(metrics))) {
			const limit = typeof target.limit === "string" ? target.limit.replace("*", wildcard) : target.limit;
			checks.set(metric, check(metrics[metric], { ...target, limit }, metrics));
		}
	return checks;
}

/** Returns the matching names, each with the text of the `*`. Without any, the pattern remains, so that it is reported. */
function matches(pattern: string, names: readonly string[]): [name: string, wildcard: string][] {
	const [prefix = "", suffix] = pattern.split("*");
	if (suffix === undefined) return [[pattern, ""]];
	const found = names
		.filter((name) => name.startsWith(prefix) && name.endsWith(suffix))
		.map((name): [string, string] => [name, name.slice(prefix.length, name.length - suffix.length)]);
	return found.length > 0 ? found : [[pattern, "*"]];
}

function check(metric: Metric | undefined, target: Target, metrics: Result["metrics"]): Check {
	const { isExact, isRelative = false, limit, sign } = target;
	const unit = isRelative ? "× previous" : (metric?.unit ?? "");
	const text = `${sign} ${typeof limit === "string" ? limit : `${significant(limit, 3)} ${unit}`}`.trim();
	const value = metric?.value ?? Number.NaN;
	const scale = isRelative ? (metric?.previous?.value ?? Number.NaN) : 1;
	const bound = typeof limit === "string" ? (metrics[limit]?.value ?? Number.NaN) : scale * limit;
	// The gate does not run the previous release.
	if (Number.isNaN(value) || Number.isNaN(bound))
		return { target: text, verdict: "not measured", isAcceptable: isRelative };
	const reaches = (share: number): boolean =>
		sign === "≤" ? share * value <= bound : value >= share * bound;
	return {
		target: text,
		verdict: reaches(1) ? "met" : "missed",
		isAcceptable: reaches(isExact ? 1 : ACCEPTABLE),
	};
}

/** Adds the previous release's values to the metrics that it also has. */
export function withPrevious(
	metrics: Result["metrics"],
	release: string,
	previous: Result["metrics"],
): Result["metrics"] {
	return Object.fromEntries(
		Object.entries(metrics).map(([name, metric]) => {
			const value = previous[name]?.value;
			return [name, value === undefined ? metric : { ...metric, previous: { release, value } }];
		}),
	);
}
