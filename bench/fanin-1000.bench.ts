import type { BenchContext, Result } from "./benchmark.ts";
import { compare } from "./comparison.ts";
import { startMosquitto } from "./peers/peer.ts";

export const name = "fanin-1000";
export const description =
	"1 000 publishers with one frame and one write per message, and one viewer, with 2 000 messages in flight. Measures server CPU time per delivery, compared with Mosquitto";

export function run(context: BenchContext): Promise<Result> {
	return compare(context, {
		crowd: { publishers: 1_000, viewers: 1, messageBytes: 200, attention: "focus" },
		pace: { mode: "window", amount: 2_000, warmMs: 500, measureMs: 2_500 },
		peers: [{ name: "Mosquitto", start: startMosquitto }],
	});
}
