import { isOutdated, runtimeOfPackage } from "../apps/server/src/infrastructure/bundled-runtimes.ts";

const compareVersions = new Intl.Collator("en", { numeric: true }).compare;

/** Whether a pinned version may be released, with the reason. */
export interface Verdict {
	readonly isAccepted: boolean;
	readonly reason: string;
}

/**
 * Judges the pinned version of a run-time dependency. A library must have its newest patch release. Node and PostgreSQL
 * must be at most four months old, unless their package has no newer release of the same major version.
 *
 * @param published all versions of the package in the registry
 */
export function judgeVersion(
	name: string,
	pinned: string,
	published: readonly string[],
	now: number,
): Verdict {
	const [major, minor] = pinned.split(".");
	const runtime = runtimeOfPackage(name, pinned);
	if (runtime === undefined) {
		const stable = published.filter((version) => !version.includes("-"));
		const patch = newestAfter(pinned, stable, `${major}.${minor}.`);
		if (patch === undefined) return { isAccepted: true, reason: "the newest patch release" };
		return { isAccepted: false, reason: `update to ${patch}` };
	}
	if (runtime.published === undefined)
		return { isAccepted: false, reason: "record its date in bundled-runtimes.ts" };
	const age = `published ${runtime.published}`;
	if (!isOutdated(runtime, now)) return { isAccepted: true, reason: age };
	const newer = newestAfter(pinned, published, `${major}.`);
	if (newer === undefined) return { isAccepted: true, reason: `${age}, but no newer package exists` };
	return { isAccepted: false, reason: `${age}; update to ${newer}` };
}

function newestAfter(pinned: string, versions: readonly string[], prefix: string): string | undefined {
	const newer = versions.filter(
		(version) => version.startsWith(prefix) && compareVersions(version, pinned) > 0,
	);
	return newer.sort(compareVersions).at(-1);
}
