import { execSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pendingBenchmarks } from "../bench/release.ts";
import { readResults } from "../bench/result-file.ts";
import { judgeVersion } from "./judge-version.ts";

// The result depends on today's date and on the registry, so this check is not part of any test suite.
const manifest = JSON.parse(readFileSync(new URL("../package.json", import.meta.url), "utf8"));
// Nearly every run-time dependency handles input from the network, so none is exempt.
const pinned: Record<string, string> = { ...manifest.dependencies, ...manifest.optionalDependencies };

for (const [name, version] of Object.entries(pinned)) {
	const listed = execSync(`npm view ${name} versions --json --prefer-online`, { encoding: "utf8" });
	const { isAccepted, reason } = judgeVersion(name, version, [JSON.parse(listed)].flat(), Date.now());
	console.log(`${(isAccepted ? "ok" : "outdated").padEnd(10)}${name} ${version}: ${reason}`);
	if (!isAccepted) process.exitCode = 1;
}

if (process.exitCode === 1)
	console.error('\nSome dependencies are outdated. See "Updating before a release" in DEPENDENCIES.md.');

const pending = pendingBenchmarks(readResults(join(import.meta.dirname, "..")), manifest.version);
if (pending.length > 0) {
	console.error(
		`\n${pending.join("\n")}\nRun these benchmarks with \`npm run bench -- --release\`, and a soak with \`npm run soak\`.`,
	);
	process.exitCode = 1;
}
