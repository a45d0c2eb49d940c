import type { BenchContext, Result } from "./benchmark.ts";
import { historyReaders } from "./crowd/history-readers.ts";
import { manyPages } from "./crowd/many-pages.ts";

export const name = "crowd";
export const description =
	"200 users request one hour of a signal's history concurrently, and 200 clients connect to a server with 3 000 sensors. /health/live is polled throughout";
export const target = "slowest response of /health/live ≤ 250 ms, no request rejected";

const WORST_MS = 250;

/** Each scenario starts its own server. */
const CROWDS = [historyReaders, manyPages];

export async function run({ log, repeats, root }: BenchContext): Promise<Result> {
	const results = [];
	for (const crowd of CROWDS) {
		const result = await crowd(root, repeats);
		log(`${crowd.name}: slowest response ${result.worstLiveMs.toFixed(0)} ms`);
		results.push(result);
	}
	const worst = Math.max(...results.map(({ worstLiveMs }) => worstLiveMs));
	const isServed = results.every((result) => result.isServed);
	return {
		metrics: Object.assign({}, ...results.map(({ metrics }) => metrics)) as Result["metrics"],
		met: isServed && worst <= WORST_MS,
		acceptable: isServed && worst <= WORST_MS / 0.6,
	};
}
