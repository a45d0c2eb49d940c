import { PACE_SAMPLES, type PacketPace, packetPaceOf } from "./packet-pace.ts";

/**
 * Returns the time at which a sample was probably measured: one step after its predecessor, as far as its timestamp
 * allows that. Times are in ms.
 *
 * @param previousMs the result for the previous sample, or -Infinity
 */
export function evenTime(previousMs: number, stampMs: number, pace: PacketPace): number {
	const { maxPacketMs, packetMs, rateHz } = pace;
	const stepMs = 1_000 / rateHz;
	const nextMs = previousMs + stepMs;
	// Drift exceeds the limit only slightly, unlike a pause or a lost packet.
	const isAfterGap = stampMs - nextMs > maxPacketMs + packetMs / 4;
	if (isAfterGap) return stampMs - packetMs + stepMs;
	return Math.min(stampMs, Math.max(nextMs, stampMs - maxPacketMs));
}

/** Gives even times to the pages of a signal that were stamped in packets. Other pages stay as they are. */
export async function* withEvenTimes<Page extends { readonly times: Float64Array }>(
	pages: AsyncIterable<Page>,
	declaredHz: number | null,
): AsyncGenerator<Page> {
	let pace: PacketPace | null = null;
	let previousMs = Number.NEGATIVE_INFINITY;
	for await (const page of pages) {
		// A page with too few packets to measure keeps the previous pace.
		const isShort: boolean = pace !== null && page.times.at(-1)! - page.times[0]! < 3 * pace.packetMs;
		if (!isShort) pace = packetPaceOf(page.times.subarray(0, PACE_SAMPLES), declaredHz);
		if (pace === null) {
			previousMs = page.times.at(-1) ?? previousMs;
			yield page;
			continue;
		}
		const times = new Float64Array(page.times.length);
		for (let index = 0; index < times.length; index++) {
			previousMs = evenTime(previousMs, page.times[index]!, pace);
			times[index] = previousMs;
		}
		yield { ...page, times };
	}
}
