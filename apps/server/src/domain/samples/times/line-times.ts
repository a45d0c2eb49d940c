import { BoundedMap } from "@sensocto/protocol";
import type { SentSample } from "../attribute.ts";
import { isSameValue } from "../attribute-ring.ts";
import { type Duplicate, type Frame, isPoint, type LineRequest } from "./sample-clock.ts";
import { SampleRun } from "./sample-run.ts";
import type { Resent, SignalRuns } from "./signal-runs.ts";

/** How much a signal retains for retries. InfluxDB's clients write up to 5 000 lines per request by default. */
const RETAINED = { requests: 16, lines: 5_000 } as const;

/** The lines of one request so far. */
interface OpenRequest {
	readonly source: LineRequest;
	/** Identifies the request's text and its first timestamp, which may be an arrival time. */
	readonly key: number;
	/** The times of the request that it retries, if that had spaced lines. */
	readonly original: readonly number[] | undefined;
	readonly times: number[];
	/** Whether a line has got another time than its timestamp in whole ms. */
	hasSpaced: boolean;
	/** Whether it starts at a sample in memory. Otherwise, its spaced lines replace no sample. */
	isRewrite?: boolean;
	/** The run of the previous line, and that line if it has repeated a sample before the newest one. */
	run: SampleRun | null;
	resent: Resent | null;
}

/**
 * Gives the lines of line protocol their times.
 *
 * 1. A line is stored at its timestamp, and replaces the sample there.
 * 2. A coarse clock is the exception. Lines with one timestamp are spaced if they are in one request, if the timestamp is
 *    current, or if the signal has just had such lines. A line is a duplicate if it equals the latest of them, or if its
 *    request repeats them from an earlier timestamp on.
 * 3. Spaced times depend on earlier requests, so the retry of a request with several lines gets the times of its original.
 */
export class LineTimes {
	readonly #runs: SignalRuns;
	/** The times of the latest requests with spaced lines, by key. */
	readonly #spaced = new BoundedMap<number, readonly number[]>(RETAINED.requests);
	#request: OpenRequest | null = null;

	constructor(runs: SignalRuns) {
		this.#runs = runs;
	}

	/** Returns a line's time in ms. Hot path. */
	place(sent: SentSample, frame: Frame, source: LineRequest): number | Duplicate {
		const request = this.#request?.source === source ? this.#request : this.#open(source, sent.time);
		const time = request.original?.[request.times.length] ?? this.#timeOf(sent, frame, request);
		if (request.times.length < RETAINED.lines) request.times.push(time);
		const original = this.#runs.ring.positionOf(time);
		return this.#runs.ring.holds(original, sent.sample) ? { original } : time;
	}

	#timeOf(sent: SentSample, frame: Frame, request: OpenRequest): number {
		const { newest, ring, rounding } = this.#runs;
		const rounded = rounding.round(sent.time, sent.gapMs, frame.rounds);
		const mayBeResent = newest.packets !== null && (rounded < newest.rounded || request.resent !== null);
		const position = mayBeResent ? this.#runs.findOriginal(rounded, sent.sample, request.resent) : null;
		request.resent = position !== null && position < ring.head - 1 ? { rounded, position } : null;
		if (position !== null) {
			request.run = request.resent === null ? newest : new SampleRun(rounded, ring.timeAt(position));
			return ring.timeAt(position);
		}
		const run = this.#runOf(rounded, frame, request);
		const repeats = run !== request.run && rounded === run.rounded && isSameValue(run.sample, sent.sample);
		request.isRewrite ??= ring.positionOf(rounded) !== null;
		request.run = run;
		if (repeats) return run.time;
		const time = this.#runs.add(run, rounded, sent, frame);
		request.hasSpaced ||= time !== rounded || !Number.isInteger(time);
		return time === rounded || request.isRewrite ? time : this.#runs.freeTime(time);
	}

	/** Returns the run that a line continues. In a new run, its time is its timestamp. */
	#runOf(rounded: number, frame: Frame, { run, source }: OpenRequest): SampleRun {
		const { backlog, newest } = this.#runs;
		const isNewest = rounded >= newest.rounded;
		if (isNewest && !isPoint(rounded, frame)) return newest;
		if (run !== null && rounded >= run.rounded) return run;
		const isCoarse = newest.packets !== null || (backlog !== null && backlog.packets !== null);
		if (isNewest && (isCoarse || !source.replacesNewest)) return newest;
		if (!isNewest && isCoarse && backlog !== null && rounded >= backlog.rounded) return backlog;
		return new SampleRun();
	}

	#open(source: LineRequest, firstTimestamp: number): OpenRequest {
		const last = this.#request;
		// An earlier single line may come again as a new sample: a switch can return to its state within a second.
		if (last?.hasSpaced && last.times.length > 1) this.#spaced.set(last.key, last.times);
		const key = source.checksum + firstTimestamp;
		const original = this.#spaced.get(key);
		this.#request = { source, key, original, times: [], hasSpaced: false, run: null, resent: null };
		return this.#request;
	}
}
