import { readFileSync } from "node:fs";
import { isOutdated, runtimeOfPackage } from "../apps/server/src/infrastructure/bundled-runtimes.ts";

// The result depends on today's date, so this check is not part of any test suite.
const manifest = JSON.parse(readFileSync(new URL("../package.json", import.meta.url), "utf8"));
const now = Date.now();

for (const [name, version] of Object.entries<string>(manifest.optionalDependencies)) {
	const runtime = runtimeOfPackage(name, version);
	if (runtime === undefined) continue;
	const isRecent = runtime.published !== undefined && !isOutdated(runtime, now);
	const status = isRecent ? "ok" : "outdated";
	console.log(
		`${status.padEnd(10)}${name} ${version}, published ${runtime.published ?? "on an unknown day"}`,
	);
	if (!isRecent) process.exitCode = 1;
}

if (process.exitCode === 1)
	console.error(
		'\nA release needs runtimes that are at most four months old. See "Updating Node and PostgreSQL" in DEPENDENCIES.md.',
	);
