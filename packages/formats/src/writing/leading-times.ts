import { isDense, PACE_SAMPLES } from "../time/packet-pace.ts";
import type { ExportedSignal } from "./exported-signals.ts";

/** Returns a signal's first `count` times, or more if these are so dense that they may be only a few packets. */
export async function leadingTimes(signal: ExportedSignal, count: number): Promise<Float64Array> {
	let head = new Float64Array(0);
	for await (const { times } of signal.read()) {
		const earlier = head;
		head = new Float64Array(Math.min(PACE_SAMPLES, earlier.length + times.length));
		head.set(earlier);
		head.set(times.subarray(0, head.length - earlier.length), earlier.length);
		const first = head.subarray(0, count);
		if (first.length === count && !isDense(first)) return first;
		if (head.length === PACE_SAMPLES) break;
	}
	return head;
}
