import { type BreathPosition, pacerAt, type SharedPacer } from "@sensocto/protocol";
import { audio } from "../../../../stores/audio.svelte.ts";
import { audioTime, fadeOut, outputDelayMs } from "../../audio-timing.ts";
import type { RoomClock } from "../../room-clock.ts";

/** The pitch of empty lungs, in Hz. It rises by a fifth. Phone speakers barely reproduce lower tones. */
const LOW_HZ = 294;

/** The gain at full volume. It follows the square of the volume, which sounds more even. */
const MAX_GAIN = 0.64;

/** Distance between the scheduled points of the tone, in ms. All devices use the same server times. */
const STEP_MS = 50;

/** Interval for rescheduling, and the time scheduled ahead, in ms. A hidden tab's timers may run only once a second. */
const RESCHEDULE_MS = 250;
const AHEAD_MS = 2_500;

/** The size of a breathing circle with empty lungs, relative to full lungs. */
export const EMPTY_SCALE = 0.5;

/** Returns how full the lungs are, from 0 to 1. */
export function lungLevel({ progress, stage }: BreathPosition): number {
	const eased = (1 - Math.cos(Math.PI * progress)) / 2;
	return { inhale: eased, hold: 1, exhale: 1 - eased, hold_out: 0 }[stage];
}

/** Returns the volume from 0 to 1. It swells within each stage, so that a short silence marks every change. */
function loudness({ progress, stage }: BreathPosition): number {
	return Math.sqrt(Math.abs(Math.sin(Math.PI * progress))) * (stage.startsWith("hold") ? 0.3 : 1);
}

/**
 * Plays a tone that rises while inhaling and falls while exhaling. Returns a function that stops it.
 *
 * The next seconds are rescheduled continually, so the tone follows changes of the pacer, corrections of the room clock
 * and interruptions of the audio clock.
 *
 * @param setting returns the volume from 0 to 1
 */
export function playPacerTone(
	pacer: () => SharedPacer | undefined,
	clock: RoomClock,
	setting: () => number,
): () => void {
	let stop: (() => void) | undefined;
	const release = audio.use((context) => {
		const tone = new OscillatorNode(context, { frequency: LOW_HZ });
		const volume = new GainNode(context, { gain: 0 });
		tone.connect(volume).connect(context.destination);
		tone.addEventListener("ended", release);
		tone.start();
		const schedule = (): void => {
			const state = pacer();
			if (state === undefined || !clock.isKnown) return;
			// Leave the ramp that is playing untouched, because cancelling it would click.
			const now = clock.now();
			const fromMs = Math.ceil((now + outputDelayMs(context)) / STEP_MS + 2) * STEP_MS;
			const from = audioTime(context, fromMs - now);
			const gain = MAX_GAIN * setting() ** 2;
			for (const parameter of [tone.frequency, volume.gain]) parameter.cancelScheduledValues(from);
			for (let ms = 0; ms <= AHEAD_MS; ms += STEP_MS) {
				// The last point is silent, so that a frozen tab does not hold its tone.
				const position = ms < AHEAD_MS ? pacerAt(state, fromMs + ms) : undefined;
				const at = from + ms / 1_000;
				volume.gain.linearRampToValueAtTime(position ? gain * loudness(position) : 0, at);
				if (position) tone.frequency.linearRampToValueAtTime(LOW_HZ * 1.5 ** lungLevel(position), at);
			}
		};
		schedule();
		const timer = setInterval(schedule, RESCHEDULE_MS);
		stop = () => {
			clearInterval(timer);
			fadeOut(tone, volume);
		};
	});
	return () => (stop ?? release)();
}
