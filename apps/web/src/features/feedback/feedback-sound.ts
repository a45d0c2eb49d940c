import type { FeedbackState, FeedbackStatus } from "@sensocto/formulas";
import type { FeedbackOutput } from "@sensocto/protocol";
import { shareOf } from "../../charts/dashboard/reading.ts";
import { CHIMES } from "../../stores/chimes.ts";
import { type Note, scheduleNote } from "../../stores/notes.ts";
import { fadeOut } from "../rooms/audio-timing.ts";
import { noiseSource } from "../rooms/noise-source.ts";

/** The pitch rises by an octave from this frequency across the bar, in Hz. Phone speakers barely reproduce lower tones. */
const LOW_HZ = 294;

/** The gain at full volume. It follows the square of the volume, like the pacer's. */
const MAX_GAIN = 0.64;

/** An artifact silences the tone, because it would otherwise sound like a high level. */
const TONE_GAINS: Partial<Record<FeedbackStatus, number>> = { reward: 0.7, miss: 0.12 };
const NOISE_GAIN = 0.25;
const NOISE_HZ = 1_200;

/** Time constants in s. A faster change of the volume clicks, and one of the pitch sounds rough. */
const SMOOTHING_S = { gain: 0.012, pitch: 0.04, noise: 0.1 } as const;

/** Without an update for this long, the sound ends, so that a frozen tab does not hold it. In s. */
const HOLD_S = 1.5;

/** Shortest time between two updates of the pitch, in s. A change of the status never waits. */
const UPDATE_S = 0.015;

const CHIME_EVERY_S = 1;
/** The audio thread is ahead of `currentTime`, and would skip a chime's attack. In s. */
const CHIME_LEAD_S = 0.015;

/**
 * The sound of a feedback: a tone whose pitch follows the level and which is loud during a reward, a chime, and a soft hiss
 * while the signal is unusable. The baseline is silent, and ends with two bells.
 */
export class FeedbackSound {
	readonly #outputs: readonly FeedbackOutput[];
	readonly #tone: OscillatorNode;
	readonly #toneGain: AudioParam;
	readonly #noise: AudioBufferSourceNode;
	readonly #noiseGain: AudioParam;
	/** Everything passes it, so that stopping also ends a chime. */
	readonly #fader: GainNode;
	#last: { readonly state: FeedbackState; readonly atS: number } | undefined;
	#chimedS = Number.NEGATIVE_INFINITY;

	/** @param ended called when the sound has faded out after {@link stop} */
	constructor(context: BaseAudioContext, outputs: readonly FeedbackOutput[], ended: () => void) {
		this.#outputs = outputs;
		this.#fader = new GainNode(context);
		this.#fader.connect(context.destination);
		const [tone, noise] = [new GainNode(context, { gain: 0 }), new GainNode(context, { gain: 0 })];
		[this.#toneGain, this.#noiseGain] = [tone.gain, noise.gain];
		this.#tone = new OscillatorNode(context, { frequency: LOW_HZ });
		this.#tone.connect(tone).connect(this.#fader);
		this.#noise = noiseSource(context);
		const band = new BiquadFilterNode(context, { type: "bandpass", frequency: NOISE_HZ });
		this.#noise.connect(band).connect(noise).connect(this.#fader);
		this.#tone.addEventListener("ended", () => {
			this.#fader.disconnect();
			ended();
		});
		this.#tone.start();
		this.#noise.start();
	}

	/**
	 * Follows a state. Call it at least once a second.
	 * @param volume from 0 to 1
	 * @param atS the time on the audio clock
	 */
	play(state: FeedbackState, volume: number, atS = this.#fader.context.currentTime): void {
		const { baselineLeftMs, level, scale, status } = state;
		const last = this.#last;
		if (last?.state.status === status && atS - last.atS < UPDATE_S) return;
		this.#last = { state, atS };
		const gain = MAX_GAIN * volume ** 2;
		const toneGain = this.#outputs.includes("tone") ? (TONE_GAINS[status] ?? 0) : 0;
		approach(this.#toneGain, gain * toneGain, atS, SMOOTHING_S.gain);
		approach(this.#noiseGain, level === null ? gain * NOISE_GAIN : 0, atS, SMOOTHING_S.noise);
		if (level !== null && scale !== null) {
			const hz = LOW_HZ * 2 ** shareOf(level, [scale.low, scale.high]);
			this.#tone.frequency.setTargetAtTime(hz, atS, SMOOTHING_S.pitch);
		}
		if (baselineLeftMs === 0 && last !== undefined && last.state.baselineLeftMs > 0)
			this.#chime(CHIMES.change, volume, atS);
		else if (status === "reward" && this.#outputs.includes("chime") && atS - this.#chimedS >= CHIME_EVERY_S)
			this.#chime(CHIMES.reward, volume, atS);
	}

	stop(): void {
		for (const source of [this.#tone, this.#noise]) fadeOut(source, this.#fader);
	}

	#chime(notes: readonly Note[], volume: number, atS: number): void {
		this.#chimedS = atS;
		for (const note of notes)
			scheduleNote(this.#fader, atS + CHIME_LEAD_S, { ...note, gain: 2 * volume * note.gain });
	}
}

function approach(gain: AudioParam, value: number, atS: number, smoothingS: number): void {
	gain
		.cancelScheduledValues(atS)
		.setTargetAtTime(value, atS, smoothingS)
		.setTargetAtTime(0, atS + HOLD_S, smoothingS);
}
