import type { BenchContext, Result } from "./benchmark.ts";
import { compare } from "./comparison.ts";
import { startMosquitto } from "./peers/peer.ts";

export const name = "pipe-1-1";
export const description =
	"One publisher and one viewer, with 500 messages of 200 bytes in flight. Measures server CPU time per delivery, compared with the MQTT broker Mosquitto over TCP with QoS 0";

export function run(context: BenchContext): Promise<Result> {
	return compare(context, {
		crowd: { publishers: 1, viewers: 1, messageBytes: 200, attention: "focus" },
		pace: { mode: "window", amount: 500, warmMs: 500, measureMs: 4_000 },
		peers: [{ name: "Mosquitto", start: startMosquitto }],
	});
}
