import { REASON_TEXTS } from "../quality/reason-texts.ts";
import type { SampleClock } from "../sources/sample-clock.ts";
import type { SourceOutput } from "../sources/signal-source.ts";
import { BeatCheck } from "./beat-check.ts";
import type { HeartRateMeasurement } from "./heart-rate-measurement.ts";
import { SampleTimeline } from "./sample-timeline.ts";
import type { PulseInterval } from "./vendor-service.ts";

/** Maximum time by which a beat's timestamp may exceed its arrival, in ms. The server treats more as a fast clock. */
const BEAT_LEAD_MS = 100;

/** Polar's optical sensors send their intervals at this interval, and the first ones after the longer time, in ms. */
const PULSE_BATCH = { everyMs: 5_000, firstMs: 30_000 } as const;

/** Turns the messages of one link to a strap into samples and a state. */
export class HeartOutput {
	readonly #output: SourceOutput;
	readonly #time: SampleClock;
	readonly #beats = new SampleTimeline(BEAT_LEAD_MS);
	readonly #ecg = new SampleTimeline();
	readonly #check = new BeatCheck();
	/** The stream of the vendor's service. */
	#stream: "none" | "ecg" | "pulses" = "none";
	/** Why the vendor's service sends no data; "" if there is no known problem. */
	#vendorProblem = "";
	#lastRateAt = Number.NEGATIVE_INFINITY;

	constructor(output: SourceOutput, time: SampleClock) {
		this.#output = output;
		this.#time = time;
	}

	/** Reports that the link works, and what it lacks. */
	noteConnected(): void {
		if (this.#stream === "pulses") return;
		// The server finds the beats in an ECG.
		if (this.#check.isRateOnly && this.#stream !== "ecg")
			this.#output.note(REASON_TEXTS.rate_only.note, "good", "rate_only");
		else this.#output.note(this.#vendorProblem, "good");
	}

	setVendorProblem(text: string): void {
		this.#vendorProblem = text;
	}

	takeHeartRate(heart: HeartRateMeasurement | undefined): void {
		if (heart === undefined) return;
		const now = this.#time.now();
		// The pulse intervals decide the state, and are the only beats.
		if (this.#stream === "pulses") {
			this.#recordRate(heart.rate, now);
			return;
		}
		if (heart.hasContact === false) {
			this.#output.note("No skin contact. Moisten the strap's electrodes.");
			return;
		}
		this.#check.push(heart);
		if (heart.rate > 0) this.noteConnected();
		else this.#output.note("No heartbeat yet. Moisten and tighten the strap.", "weak");
		this.#recordRate(heart.rate, now);
		const times = this.#beats.place(heart.intervals, now);
		for (const [index, interval] of heart.intervals.entries())
			this.#output.record("rr", interval, times[index]!);
	}

	takeEcg(millivolts: readonly number[], rateHz: number): void {
		this.#stream = "ecg";
		const lengths = millivolts.map(() => 1_000 / rateHz);
		const times = this.#ecg.place(lengths, this.#time.now());
		for (const [index, value] of millivolts.entries()) this.#output.record("ecg", value, times[index]!);
	}

	awaitPulses(): void {
		this.#stream = "pulses";
		this.#output.note(
			"Sit still. The first beats take about 25 seconds.",
			"weak",
			undefined,
			PULSE_BATCH.firstMs,
		);
	}

	takePulses(pulses: readonly PulseInterval[]): void {
		if (pulses.length === 0) return;
		this.#stream = "pulses";
		const now = this.#time.now();
		const isClear = 2 * pulses.filter(({ isValid }) => isValid).length > pulses.length;
		if (isClear) this.#output.note("", "good", undefined, PULSE_BATCH.everyMs);
		else
			this.#output.note("Keep your arm still, and tighten the band.", "weak", undefined, PULSE_BATCH.everyMs);
		// An invalid interval still takes its time, which leaves a gap.
		const times = this.#beats.place(
			pulses.map(({ lengthMs }) => lengthMs),
			now,
		);
		for (const [index, { isValid, lengthMs }] of pulses.entries())
			if (isValid) this.#output.record("strap_pulse_interval", lengthMs, times[index]!);
		if (now - this.#lastRateAt > PULSE_BATCH.everyMs / 2) this.#recordRate(pulses.at(-1)!.rate, now);
	}

	#recordRate(rate: number, now: number): void {
		if (rate <= 0) return;
		this.#lastRateAt = now;
		this.#output.record("heartrate", rate, now);
	}
}
