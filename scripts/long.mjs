import { spawnSync } from "node:child_process";
import path from "node:path";
import { platformNode } from "../bin/platform-node.mjs";
import { install, ROOT } from "./prepare.mjs";

/** Long variants of tests that CI runs in a shorter form: the test files, and the variables that extend them. */
const VARIANTS = {
	fuzz: {
		files: [
			"apps/server/test/access/access-model.long.test.ts",
			"apps/server/test/protocol/frame-fuzz.long.test.ts",
			"apps/server/test/protocol/delivery-properties.long.test.ts",
			"apps/server/test/protocol/rest-description.long.test.ts",
			"apps/server/src/web/socket/fast-path/frame-scanner.test.ts",
			"packages/formats/src/open/lab-files.long.test.ts",
			"packages/boards",
			"packages/formulas",
			"packages/protocol",
			"packages/room-doc",
			"packages/supervision",
		],
		env: {
			FUZZ_FRAMES: "1000000",
			FUZZ_REQUESTS: "1000",
			PROPERTY_RUNS: "50000",
			SUPERVISOR_RUNS: "20000",
			CONVERGENCE_RUNS: "5000",
			DELIVERY_RUNS: "20000",
			ACCESS_STEPS: "1000",
			HOSTILE_FRAMES: "50000",
			FUZZ_FILES: "300",
			FORMULA_RUNS: "3000",
		},
	},
	soak: {
		files: [
			"apps/server/test/protocol/slow-viewer.long.test.ts",
			"apps/server/test/history/ingest.long.test.ts",
			"apps/server/test/history/kill-loop.long.test.ts",
			"apps/server/test/accounts/account-kill-loop.long.test.ts",
			"apps/server/test/rooms/rooms-kill-loop.long.test.ts",
			"apps/server/test/rooms/document-kill-loop.long.test.ts",
			"apps/server/test/rooms/two-servers.long.test.ts",
			"apps/server/test/protocol/large-texts.extended.test.ts",
			"apps/server/test/protocol/frame-fuzz.long.test.ts",
			"apps/server/test/protocol/reconnect-storm.extended.test.ts",
			"apps/server/test/adaptive/memory-store.long.test.ts",
			"apps/server/test/adaptive/stalled-viewer.long.test.ts",
		],
		env: {
			TEST_PERFORMANCE: "1",
			FUZZ_FRAMES: "20000",
			LARGE_TEXTS_SECONDS: "600",
			SLOW_VIEWER_SECONDS: "60",
			INGEST_SECONDS: "1800",
			KILL_CYCLES: "500",
			DOCUMENT_KILL_CYCLES: "100",
			TWO_SERVERS_ROUNDS: "50",
		},
	},
};

const [name, load, ...options] = process.argv.slice(2);
const variant = VARIANTS[name];
const isProgram = name === "soak" && ["city", "cluster", "overload"].includes(load);
const usage = `Usage: npm run ${Object.keys(VARIANTS).join(" | npm run ")} | npm run soak -- city|cluster|overload [--minutes N]`;
if (load === "--help") {
	console.log(usage);
	process.exit();
}
if (variant === undefined || (load !== undefined && !isProgram)) {
	console.error(usage);
	process.exit(64);
}
install();
if (isProgram) {
	const program = path.join(ROOT, `bench/soak/${load}.ts`);
	const { status } = spawnSync(platformNode(), [program, ...options], { cwd: ROOT, stdio: "inherit" });
	process.exit(status ?? 1);
}
const args = [
	path.join(ROOT, "node_modules/vitest/vitest.mjs"),
	"run",
	"--testTimeout=7200000",
	...variant.files,
];
const { status } = spawnSync(platformNode(), args, {
	cwd: ROOT,
	stdio: "inherit",
	env: { ...process.env, ...variant.env },
});
process.exit(status ?? 1);
