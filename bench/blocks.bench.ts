import type { BenchContext, Metric, Result } from "./benchmark.ts";
import { accountCases } from "./blocks/account-cases.ts";
import { channelCases } from "./blocks/channel-cases.ts";
import { documentCases } from "./blocks/document-cases.ts";
import { exportCases } from "./blocks/export-cases.ts";
import { httpCases, mqttCases } from "./blocks/payload-cases.ts";
import { restCases, uncoveredRoutes } from "./blocks/rest-cases.ts";
import { Rig } from "./blocks/rig.ts";
import { importCases, queryCases } from "./blocks/stored-cases.ts";

export const name = "blocks";
export const description =
	"Sends each input route its largest and slowest inputs, and measures the longest time for which the event loop is blocked, as CPU time of the main thread. It fails if a route with a body or a query has no case. BLOCKS_ONLY selects groups of cases by a regular expression, and BLOCKS_CASES selects cases by name";

/** Cases that block for longer are listed in the notes, in ms. */
const LISTED_MS = 100;

/** Runs per case. One run of all cases takes about ten minutes. */
const RUNS = Number(process.env.BLOCKS_RUNS ?? 1);

export async function run({ log, root }: BenchContext): Promise<Result> {
	const rig = await Rig.start(root, RUNS, log);
	try {
		await rig.signIn();
		// The cases that leave thousands of sensors behind come last.
		for (const cases of [
			restCases,
			documentCases,
			importCases,
			exportCases,
			accountCases,
			channelCases,
			queryCases,
			httpCases,
			mqttCases,
		])
			await cases(rig).catch((error) => rig.fail(cases.name, error));
		if (rig.failures.length > 0) throw new Error(rig.failures.join("\n"));
		const isComplete = (process.env.BLOCKS_ONLY ?? process.env.BLOCKS_CASES) === undefined;
		const uncovered = isComplete ? await uncoveredRoutes(rig) : [];
		if (uncovered.length > 0) throw new Error(`Add a case in bench/blocks for ${uncovered.join(", ")}.`);
	} finally {
		await rig.server.stop();
	}
	const cases = rig.cases.toSorted((a, b) => b.blockMs - a.blockMs);
	const ms = (value: number): Metric => ({ value: Math.round(value), unit: "ms" });
	const over = cases.filter(({ blockMs }) => blockMs > LISTED_MS);
	const groups = [...Map.groupBy(cases, ({ group }) => group)].map(([group, [worst]]) => [
		group,
		ms(worst!.blockMs),
	]);
	return {
		metrics: {
			"longest block": ms(cases[0]!.blockMs),
			...Object.fromEntries(groups),
			cases: { value: cases.length, unit: "" },
			[`cases over ${LISTED_MS} ms`]: { value: over.length, unit: "" },
		},
		notes: [
			`Each metric is the slowest case of its group. Runs per case: ${RUNS} (BLOCKS_RUNS), of which the median counts. Garbage collection on the main thread is included.`,
			...over.map(
				({ blockMs, group, name }) => `Over ${LISTED_MS} ms: ${group}, ${name}: ${Math.round(blockMs)} ms.`,
			),
		],
	};
}
