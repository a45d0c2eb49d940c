import type { BenchContext, Result } from "./benchmark.ts";
import { historyReaders } from "./crowd/history-readers.ts";
import { manyPages } from "./crowd/many-pages.ts";

export const name = "crowd";
export const description =
	"200 users request one hour of a signal's history concurrently, and 200 clients connect to a server with 3 000 sensors. /health/live is polled throughout";

/** Each scenario starts its own server. */
const CROWDS = [historyReaders, manyPages];

export async function run({ log, repeats, root }: BenchContext): Promise<Result> {
	const metrics: Result["metrics"] = {};
	for (const crowd of CROWDS) {
		log(crowd.name);
		Object.assign(metrics, (await crowd(root, repeats)).metrics);
	}
	return { metrics };
}
