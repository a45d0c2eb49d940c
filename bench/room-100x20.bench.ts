import type { BenchContext, Result } from "./benchmark.ts";
import { compare, NORMAL_LOAD, RELEASE_PEERS } from "./comparison.ts";
import { startBatchingWs, startMosquitto, startNats } from "./peers/peer.ts";

export const name = "room-100x20";
export const description =
	"100 sensors at 50 Hz, with one connection per sensor and one frame per sample, and 20 viewers of all sensors (100 000 deliveries per second, 100 ms window). Measures server CPU time per delivery, compared with Mosquitto, NATS, the two previous releases and a plain `ws` server that also batches for 100 ms and encodes once";

export function run(context: BenchContext): Promise<Result> {
	return compare(context, {
		crowd: { publishers: 100, viewers: 20, messageBytes: 200, attention: "view" },
		pace: { mode: "rate", amount: 5_000, warmMs: 2_000, measureMs: 2_500 },
		peers: [
			{ name: "Mosquitto", start: startMosquitto },
			{ name: "NATS", start: startNats },
			{ name: "batching ws", start: startBatchingWs },
			...RELEASE_PEERS,
		],
		settings: NORMAL_LOAD,
		maxMedianMs: 70,
	});
}
