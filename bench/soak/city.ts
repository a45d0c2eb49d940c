import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { hasCommit } from "../../apps/server/test/harness/previous-release.ts";
import type { Result } from "../benchmark.ts";
import { writePage } from "../benchmarks-page.ts";
import { withPrevious } from "../judge.ts";
import { LoadGenerator, type LoadReport } from "../load/load-generator.ts";
import { sensocto } from "../load/subjects.ts";
import { observeMachine } from "../machine.ts";
import { PREVIOUS, RELEASES, releaseDirectory } from "../peers/releases.ts";
import { refusal, resultFileOf, writeResult } from "../result-file.ts";
import { SensoctoServer } from "../sensocto-server.ts";
import { significant } from "../statistics.ts";
import {
	growthOf,
	INTERVAL_MS,
	type Reading,
	readLines,
	SETTLING_MS,
	type Steadiness,
	steadiness,
} from "./steadiness.ts";

const USAGE = `npm run soak -- city [--minutes N] [--no-previous]

Runs the city-1000x50 workload for N minutes (default 120) and samples the server's memory and event loop stalls every
10 s. Then runs it on the previous release, except with --no-previous. Fails if memory grows in the second half, if the
event loop stalls for longer than in that release, or if a delivery is missing. Measuring growth takes over 20 minutes; shorter
runs only check the deliveries, and do not write bench/results/city-soak.json.
`;

/** Time for the load to reach a steady state, in ms. */
const WARM_MS = 15_000;
const CROWD = { publishers: 1_000, viewers: 50, messageBytes: 200, attention: "view" } as const;
const MESSAGES_PER_SECOND = 10_000;

const root = join(import.meta.dirname, "..", "..");

interface Soaked extends Steadiness {
	/** Growth of the JavaScript heap and of buffers, in MiB per hour. A leak of objects shows in these. */
	heapGrowth: number;
	bufferGrowth: number;
	/** Resident memory at the end of the first half, in MiB. */
	halfwayRss: number;
	undelivered: number;
	deliveriesPerSecond: number;
	readings: number;
}

function readingsIn(file: string, from: number, to: number): Reading[] {
	return readLines<Reading>(file).filter(({ at }) => at - INTERVAL_MS >= from && at <= to);
}

async function soak(checkout: string, minutes: number): Promise<Soaked> {
	const folder = mkdtempSync(join(tmpdir(), "sensocto-soak-"));
	const file = join(folder, "readings");
	const probe = pathToFileURL(join(import.meta.dirname, "probe.ts")).href;
	const generator = LoadGenerator.build(root);
	const server = await SensoctoServer.start(checkout, {
		RATE_LIMIT: "0",
		HOST_SENSOR: "false",
		NODE_OPTIONS: `--import=${probe}`,
		SOAK_FILE: file,
		SOAK_INTERVAL_MS: String(INTERVAL_MS),
	});
	try {
		const span = { from: 0, to: 0 };
		const report: LoadReport = await generator.run(
			sensocto(CROWD, server.port),
			server.port,
			{ mode: "rate", amount: MESSAGES_PER_SECOND, warmMs: WARM_MS, measureMs: minutes * 60_000 },
			{
				measuring: () => {
					span.from = Date.now();
				},
				measured: () => {
					span.to = Date.now();
				},
			},
		);
		const readings = readingsIn(file, span.from, span.to);
		const halfway = (span.from + span.to) / 2;
		// `growthOf` skips the settling time.
		const late = readings.filter(({ at }) => at >= halfway - SETTLING_MS);
		return {
			...steadiness(readings),
			halfwayRss: steadiness(readings.filter(({ at }) => at < halfway)).rss,
			growth: growthOf(late, ({ rss }) => rss),
			heapGrowth: growthOf(late, ({ heapUsed }) => heapUsed),
			bufferGrowth: growthOf(late, ({ external }) => external),
			undelivered: report.allSent * CROWD.viewers - report.allReceived,
			deliveriesPerSecond: report.received / report.seconds,
			readings: readings.length,
		};
	} finally {
		await server.stop();
		generator.remove();
		rmSync(folder, { recursive: true });
	}
}

function metricsOf(soaked: Soaked): Result["metrics"] {
	return {
		growth: { value: significant(soaked.growth, 3), unit: "MiB/h" },
		"heap growth": { value: significant(soaked.heapGrowth, 3), unit: "MiB/h" },
		"buffer growth": { value: significant(soaked.bufferGrowth, 3), unit: "MiB/h" },
		"resident memory halfway": { value: significant(soaked.halfwayRss, 3), unit: "MiB" },
		"resident memory": { value: significant(soaked.rss, 3), unit: "MiB" },
		heap: { value: significant(soaked.heap, 3), unit: "MiB" },
		"CPU wait around the longest stall": {
			value: significant(soaked.worst?.waitedMs ?? 0, 3),
			unit: "ms in 10 s",
		},
		"longest garbage collection around the longest stall": {
			value: significant(soaked.worst?.collectionMs ?? 0, 3),
			unit: "ms",
		},
		"longest stall": { value: significant(soaked.longestStallMs, 3), unit: "ms" },
		deliveries: { value: significant(soaked.deliveriesPerSecond, 3), unit: "/s" },
		undelivered: { value: soaked.undelivered, unit: "" },
	};
}

async function main(): Promise<number> {
	const { values } = parseArgs({
		allowNegative: true,
		options: {
			minutes: { type: "string", default: "120" },
			previous: { type: "boolean", default: true },
			help: { type: "boolean", default: false },
		},
	});
	const minutes = Number(values.minutes);
	if (values.help || !(minutes > 0)) {
		(values.help ? console.log : console.error)(USAGE);
		return values.help ? 0 : 64;
	}
	const machine = await observeMachine();
	const refused = refusal(machine);
	if (refused !== undefined) console.error(refused);
	const startedAt = performance.now();
	const soaked = await soak(root, minutes);
	console.log(JSON.stringify(soaked));
	if (Number.isNaN(soaked.growth)) {
		console.log("The run was too short to measure memory growth; no result was written.");
		return soaked.undelivered === 0 ? 0 : 1;
	}
	const commit = RELEASES[PREVIOUS]!;
	const previous =
		values.previous && hasCommit(commit)
			? metricsOf(await soak(await releaseDirectory(commit), minutes))
			: {};
	const metrics = withPrevious(metricsOf(soaked), PREVIOUS, previous);
	const description = `Runs the load of city-1000x50 for ${minutes} minutes. Measures the growth of the server's resident memory (median slope over all pairs of readings in the second half) and the longest event loop stall`;
	const result = resultFileOf({ name: "city-soak", description }, { metrics }, machine, startedAt);
	if (refused === undefined) writeResult(root, result);
	writePage(root);
	return result.outcome === "missed" ? 1 : 0;
}

process.exitCode = await main();
