import { roundTo } from "@sensocto/protocol";
import { withEvenTimes } from "../time/even-times.ts";
import type { ExportedSignal, SamplePage } from "./exported-signals.ts";
import { type Grid, Slots } from "./sample-grid.ts";

/** The time over which the jitter of timestamps is averaged, in ms. A clock's drift is steady for this long. */
const WINDOW_MS = 10_000;

/** The least-squares line through the distances between some samples' slots and their times. */
class ShiftFit {
	firstMs = Number.NaN;
	lastMs = Number.NaN;
	#count = 0;
	readonly #sums = { x: 0, y: 0, xx: 0, xy: 0 };

	add(timeMs: number, shiftMs: number): void {
		if (this.#count++ === 0) this.firstMs = timeMs;
		this.lastMs = timeMs;
		const x = timeMs - this.firstMs;
		this.#sums.x += x;
		this.#sums.y += shiftMs;
		this.#sums.xx += x * x;
		this.#sums.xy += x * shiftMs;
	}

	/** Returns the shift at a time, or at the nearest sample if the time is outside. */
	at(timeMs: number): number {
		const { x, xx, xy, y } = this.#sums;
		const count = this.#count;
		const slope = (count * xy - x * y) / (count * xx - x * x);
		const within = Math.min(Math.max(timeMs, this.firstMs), this.lastMs) - this.firstMs;
		// The history's rounding of times is no shift.
		return roundTo(y / count + (Number.isFinite(slope) ? slope * (within - x / count) : 0), 2);
	}
}

/**
 * Moves events as far as the grid moves the samples around them, so that each stays on its sample despite drift and gaps.
 * Returns them in time order.
 */
export async function onSamples<Event extends { readonly atMs: number }>(
	events: readonly Event[],
	{ sampling, startMs, stepMs }: Grid,
): Promise<Event[]> {
	const sorted = events.toSorted((a, b) => a.atMs - b.atMs);
	const moved: Event[] = [];
	const assigned = new Slots({ sampling, startMs, stepMs });
	let fit = new ShiftFit();
	let nextSlot = Number.NaN;
	const moveBefore = (endMs: number): void => {
		for (let event = sorted[moved.length]; event && event.atMs < endMs; event = sorted[moved.length])
			moved.push({ ...event, atMs: event.atMs + fit.at(event.atMs) });
	};
	for await (const { stamps, times } of withEvenTimes(withStamps(sampling.signal), sampling.signal.rateHz)) {
		if (moved.length === sorted.length) break;
		const slots = assigned.of(stamps);
		for (let index = 0; index < times.length; index++) {
			const [slot, time] = [slots[index]!, times[index]!];
			if (slot !== nextSlot || time - fit.firstMs > WINDOW_MS) {
				moveBefore((fit.lastMs + time) / 2);
				fit = new ShiftFit();
			}
			fit.add(time, startMs - time + slot * stepMs);
			nextSlot = slot + 1;
		}
	}
	moveBefore(Number.POSITIVE_INFINITY);
	return moved;
}

async function* withStamps(signal: ExportedSignal): AsyncGenerator<Record<"stamps" | "times", Float64Array>> {
	for await (const { times } of signal.read()) yield { times, stamps: times };
}

/** Returns a signal whose samples have the times of their slots. */
export function inSlots({ sampling, startMs, stepMs }: Grid): ExportedSignal {
	async function* read(): AsyncGenerator<SamplePage> {
		const slots = new Slots({ sampling, startMs, stepMs });
		for await (const { times, values } of sampling.signal.read())
			yield { times: slots.of(times).map((slot) => startMs + slot * stepMs), values };
	}
	return { ...sampling.signal, read };
}
