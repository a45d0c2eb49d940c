/**
 * What the way in implies about a frame's timestamps.
 *
 * - `stream`: nothing.
 * - `recording`: old dates are real, however steadily they arrive.
 * - `numbered`: a recording in numbered batches. The device resends only samples that were not stored.
 * - `points`: a recording in which a timestamp identifies a value, as in line protocol.
 */
export type TimeSource = "stream" | "recording" | "numbered" | "points";

/** A sample of a frame. `time` is the device's timestamp until {@link SampleClock.resolve} has replaced it. */
export interface TimedSample {
	readonly attributeId: string;
	time: number;
}

/** The clock to which the timestamps of one connection refer. */
export interface SampleClock {
	/** Frame counter. Samples in the same frame are never duplicates of each other. */
	readonly frame: number;
	/** Identifies the clock's current setting. It changes when the clock has been set. */
	readonly setting: number;
	/** Server time minus the time of a sample that is measured now, in ms. */
	readonly offsetMs: number;
	readonly source: TimeSource;
	/** Number of samples so far that repeated a stored one. */
	duplicates: number;
	/** Replaces the timestamps of a frame's samples with dates in ms. */
	resolve(samples: readonly TimedSample[], arrived: number): void;
}

/** The clock for samples that get their arrival time. */
export const SERVER_CLOCK: SampleClock = {
	frame: 0,
	setting: 0,
	offsetMs: 0,
	source: "stream",
	duplicates: 0,
	resolve: () => {},
};

/** A frame is on time if its delay differs from the clock's offset by less than this, in ms. */
export const ON_TIME_MS = 2_000;

/** Returns whether a sample's time is still to come on its clock, which means that the clock was set back since. */
export function isInFuture(time: number, offsetMs: number, now: number): boolean {
	return time + offsetMs - now > ON_TIME_MS;
}
