import type { BenchContext, Result } from "./benchmark.ts";
import { compare, NORMAL_LOAD } from "./comparison.ts";
import { startNats, startSocketIoWithRedis } from "./peers/peer.ts";

export const name = "cluster-city";
export const description =
	"The load of `city-1000x50`, with the connections of devices and viewers alternating between two nodes (`WEB_CONCURRENCY=2`). Measures the CPU time per delivery of both nodes, NATS and the database together, compared with NATS alone and with two Socket.IO processes and Redis";

export function run(context: BenchContext): Promise<Result> {
	return compare(context, {
		crowd: { publishers: 1_000, viewers: 50, messageBytes: 200, attention: "view" },
		// The work that follows the joins takes up to two seconds.
		pace: { mode: "rate", amount: 10_000, warmMs: 2_500, measureMs: 3_000 },
		peers: [
			{ name: "NATS", start: startNats },
			{ name: "Socket.IO with Redis", start: startSocketIoWithRedis },
		],
		settings: { ...NORMAL_LOAD, WEB_CONCURRENCY: "2", PATH: `${process.env.PATH}:/usr/sbin` },
		allDelivered: true,
		maxMedianMs: 85,
	});
}
