import type { BenchContext, Result } from "./benchmark.ts";
import { compare } from "./comparison.ts";
import { startMosquitto, startNats, startSocketIo } from "./peers/peer.ts";

export const name = "fan-1-100";
export const description =
	"One publisher and 100 viewers, with 500 messages of 200 bytes in flight. Measures server CPU time per delivery, compared with Socket.IO, Mosquitto and NATS";

export function run(context: BenchContext): Promise<Result> {
	return compare(context, {
		crowd: { publishers: 1, viewers: 100, messageBytes: 200, attention: "focus" },
		pace: { mode: "window", amount: 500, warmMs: 500, measureMs: 2_500 },
		peers: [
			{ name: "Socket.IO", start: startSocketIo },
			{ name: "Mosquitto", start: startMosquitto },
			{ name: "NATS", start: startNats },
		],
	});
}
