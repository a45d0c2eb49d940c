import { roundTo } from "@sensocto/protocol";
import { PulseWave } from "@sensocto/signals";
import { CameraInUseError } from "../../../stores/capture.ts";
import { deniedText } from "../../../stores/denied-text.ts";
import { word } from "../../../text/word.ts";
import { REASON_TEXTS } from "../quality/reason-texts.ts";
import type { SampleClock } from "../sources/sample-clock.ts";
import { type SignalSource, SourceError, type SourceOutput } from "../sources/signal-source.ts";
import type { CameraLoss, OpenCamera } from "./finger-camera.ts";
import type { CameraFrame } from "./mean-colour.ts";
import { RecentShare } from "./recent-share.ts";

/** A finger transmits red light. The other channels are at most this fraction of red. */
const OTHER_LIGHT = 0.6;
/** A red value below this (out of 255) counts as dark. */
const DARK = 25;
/** Interval between heart rate samples, in ms. */
const RATE_MS = 1_000;
/** Time without a clear pulse after which holding still is unlikely to help, in ms. */
const SETTLING_MS = 12_000;
/**
 * The share of the recent time that intervals must cover for a good signal, because coherence needs three quarters. The
 * first beats and the newest ones have no interval yet.
 */
const BEATS = { spanMs: 30_000, minShare: 0.75, firstMs: 4_000, newestMs: 1_500 } as const;
/** The phone is too slow if gaps of two or more frames cover more than this share of the recent time. */
const GAPS = { spanMs: 10_000, maxShare: 0.1, minMs: 85 } as const;
/** Gaps up to this length are bridged. Above this share of the recent time, too many beats have estimated times for RMSSD. */
const BRIDGED = { maxMs: 185, maxShare: 0.03 } as const;

/** Measures the pulse from a fingertip on the camera. */
export class PulseSource implements SignalSource {
	readonly #open: OpenCamera;
	readonly #time: SampleClock;

	constructor(open: OpenCamera, time: SampleClock) {
		this.#open = open;
		this.#time = time;
	}

	async start(output: SourceOutput): Promise<() => void> {
		const pulse = new PulseWave();
		const beats = new RecentShare(BEATS.spanMs);
		const gaps = new RecentShare(GAPS.spanMs);
		const bridged = new RecentShare(GAPS.spanMs);
		let isCovered = false;
		let coveredAt = 0;
		let clearAt = 0;
		let frameAt = Number.NaN;
		let rateAt = 0;
		const askForFinger = (): void =>
			output.note("Place a fingertip lightly over the rear camera and its flash.");
		// The person must not be told to hold still if the device is the cause.
		const noteWeak = (advice: string): void => {
			if (gaps.at(frameAt) > GAPS.maxShare) output.note(REASON_TEXTS.slow.note, "weak", "slow");
			else output.note(advice, "weak");
		};
		const lost = (loss: CameraLoss): void => {
			isCovered = false;
			if (loss === "ended") output.interrupt();
			else output.note(REASON_TEXTS.interrupted.note, "none", "interrupted");
		};
		const take = (frame: CameraFrame): void => {
			if (!isFinger(frame)) {
				askForFinger();
				isCovered = false;
				return;
			}
			const timeMs = this.#time.at(frame.timeStamp);
			// A longer gap is a hidden page or a change of the lens.
			if (!isCovered || timeMs - frameAt > GAPS.spanMs / 2) {
				coveredAt = timeMs;
				clearAt = timeMs;
				beats.restart(timeMs + BEATS.firstMs);
			} else if (timeMs - frameAt > GAPS.minMs) {
				gaps.add(frameAt, timeMs);
				if (timeMs - frameAt <= BRIDGED.maxMs) bridged.add(frameAt, timeMs);
			}
			isCovered = true;
			frameAt = timeMs;
			for (const { beat, timeMs: at, wave } of pulse.push(timeMs, [frame.red, frame.green, frame.blue])) {
				output.record("ppg", roundTo(wave, 2), at);
				if (!beat) continue;
				beats.add(beat.timeMs - beat.lengthMs, beat.timeMs);
				output.record("pulse_interval", Math.round(beat.lengthMs), beat.timeMs);
			}
			const { heartRate } = pulse;
			if (heartRate === undefined) {
				const isSettling = timeMs - clearAt < SETTLING_MS;
				noteWeak(
					isSettling
						? "Hold still for a few breaths …"
						: "No clear pulse. Press more lightly, or warm your finger.",
				);
				return;
			}
			clearAt = timeMs;
			// Coherence and HRV need intervals, which need clearer beats than the rate does.
			const hasBeats = beats.at(timeMs - BEATS.newestMs) >= BEATS.minShare;
			const reason = bridged.at(timeMs) > BRIDGED.maxShare ? "slow" : undefined;
			if (hasBeats || timeMs - coveredAt < SETTLING_MS) output.note("", "good", reason);
			else noteWeak("Single beats are unclear. Rest your hand and press lightly.");
			if (timeMs < rateAt) return;
			rateAt = timeMs + RATE_MS;
			output.record("pulse", Math.round(heartRate), timeMs);
		};
		askForFinger();
		const camera = await this.#open(take, lost).catch((error: unknown) => {
			output.note("");
			if (error instanceof CameraInUseError)
				throw new SourceError(
					word("The call is using the camera. Turn off your video to measure your pulse."),
				);
			if (error instanceof Error && error.name === "NotReadableError")
				throw new SourceError(word("Another app is using the camera."));
			const isMissing = error instanceof Error && error.name === "NotFoundError";
			const message = isMissing ? "This device has no camera." : deniedText("camera");
			throw new SourceError(message);
		});
		return () => camera.close();
	}
}

const isFinger = ({ blue, green, red }: CameraFrame): boolean =>
	red >= DARK && Math.max(green, blue) <= OTHER_LIGHT * red;
