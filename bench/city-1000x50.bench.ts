import type { BenchContext, Result } from "./benchmark.ts";
import { compare, NORMAL_LOAD, RELEASE_PEERS } from "./comparison.ts";
import { startBatchingWs, startMosquitto, startNats } from "./peers/peer.ts";

export const name = "city-1000x50";
export const description =
	"1 000 sensors at 10 Hz, with one connection per sensor and one frame per sample, and 50 viewers of all sensors (500 000 deliveries per second, 100 ms window). Measures server CPU time per delivery, compared with NATS, Mosquitto, the two previous releases and a plain `ws` server that also batches for 100 ms and encodes once";

export function run(context: BenchContext): Promise<Result> {
	return compare(context, {
		crowd: { publishers: 1_000, viewers: 50, messageBytes: 200, attention: "view" },
		// The work that follows the joins takes up to two seconds.
		pace: { mode: "rate", amount: 10_000, warmMs: 2_500, measureMs: 3_000 },
		peers: [
			{ name: "NATS", start: startNats },
			{ name: "Mosquitto", start: startMosquitto },
			{ name: "batching ws", start: startBatchingWs },
			...RELEASE_PEERS,
		],
		settings: NORMAL_LOAD,
		maxMedianMs: 70,
		allDelivered: true,
	});
}
