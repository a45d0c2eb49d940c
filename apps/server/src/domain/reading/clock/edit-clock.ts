import { type ClockMap, phrase, SensoctoError } from "@sensocto/protocol";
import { clipRanges } from "../../../policy/grants.ts";
import { FOR_EVER } from "../../../storage/history/removal/affected-series.ts";
import type { RemovalRange } from "../../../storage/history/removal/move-samples.ts";
import type { TimeRange } from "../signal.ts";
import { isOpenEnd, serverEnds } from "./server-ranges.ts";

const ALL: TimeRange = { from: 0, to: FOR_EVER };
const NONE: TimeRange = { from: FOR_EVER, to: FOR_EVER };

/** Converts the times of an edit between the clock of its request and the device's, on which samples are stored. */
export class EditClock {
	readonly #timeline: ClockMap;
	readonly #hasSamples: (device: TimeRange) => Promise<boolean>;

	constructor(timeline: ClockMap, hasSamples: (device: TimeRange) => Promise<boolean>) {
		this.#timeline = timeline;
		this.#hasSamples = hasSamples;
	}

	/** Returns as few ranges of device time as select exactly the samples of a range, and at least one. */
	async toDeviceRanges(range: RemovalRange): Promise<RemovalRange[]> {
		if (this.#timeline.isIdentity) return [{ fromMs: range.fromMs, toMs: range.toMs }];
		const from = range.fromMs <= 0 ? Number.NEGATIVE_INFINITY : range.fromMs;
		const to = range.toMs >= FOR_EVER ? Number.POSITIVE_INFINITY : range.toMs;
		const all = clipRanges(this.#timeline.toDeviceRanges({ from, to }), ALL);
		const needed = all.length > 1 ? await this.#withSamples(all) : all;
		return (needed.length > 0 ? needed : [all[0] ?? NONE]).map(({ from, to }) => ({
			fromMs: from,
			toMs: to,
		}));
	}

	/** Like {@link toDeviceRanges}, for an edit that has one range. @throws SensoctoError `conflict` */
	async toDeviceRange(range: RemovalRange): Promise<RemovalRange> {
		const [first, second] = await this.toDeviceRanges(range);
		if (second === undefined) return first!;
		throw new SensoctoError("conflict", {
			received: phrase`the device's clock was set in this time range: edit the times before and after that separately`,
		});
	}

	/** Converts a time of the request to the device's clock. */
	toDevice(time: number): number {
		return isOpenEnd(time) ? time : this.#timeline.toDevice(time);
	}

	/** Converts a range of device time to the clock of the request. */
	fromDevice(range: TimeRange): TimeRange {
		return serverEnds(this.#timeline, range);
	}

	/** Drops the ranges without samples, and joins those that have none between them. */
	async #withSamples(ranges: readonly TimeRange[]): Promise<TimeRange[]> {
		const needed: TimeRange[] = [];
		for (const { from, to } of ranges) {
			if (!(await this.#hasSamples({ from, to }))) continue;
			const last = needed.at(-1);
			const continues = last !== undefined && !(await this.#hasSamples({ from: last.to + 1, to: from - 1 }));
			needed.push({ from: continues ? needed.pop()!.from : from, to });
		}
		return needed;
	}
}
