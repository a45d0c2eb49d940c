import { FEEDBACK_SIGNALS, FEEDBACK_STEP_MS, packSignal } from "@sensocto/protocol";
import type { FinishedPractice, PracticeSignal } from "@sensocto/protocol/schemas";

const RHYTHM = { rate: 6, ratio: { inhale: 1, hold: 0, exhale: 1 } };

/** Returns the request for a paced practice that a device has run by itself. */
export function finishedPractice(
	personId: string,
	fromMs: number,
	durationMs: number,
	signals: readonly PracticeSignal[] = [],
): FinishedPractice {
	return {
		person_id: personId,
		name: "Practice",
		device: { id: "phone", name: "Phone" },
		from: new Date(fromMs).toISOString(),
		duration_ms: durationMs,
		plan: [{ name: "Breathing", duration_s: Math.ceil(durationMs / 1_000), paced: true, rhythm: RHYTHM }],
		signals: signals.map(packSignal),
		feeling: {},
	};
}

/** Returns the beats of a heart that follows a pacer of 6 breaths per minute. */
export function pacedBeats(durationMs: number): PracticeSignal {
	const values: number[] = [];
	for (let ms = 0; ms < durationMs - 1_100; ms += values.at(-1)!)
		values.push(Math.round(900 + 70 * Math.sin((2 * Math.PI * ms) / 10_000) + 25 * Math.sin(ms / 700)));
	return { attribute_id: "rr", attribute_type: "rr", sampling_rate: 1, steps_ms: values, values };
}

/** Returns a signal with one sample per ms. */
export function denseSignal(length: number): PracticeSignal {
	const values = Array.from({ length }, (_, index) => index % 100);
	return {
		attribute_id: "wave",
		attribute_type: "ecg",
		sampling_rate: 1_000,
		steps_ms: values.map(() => 1),
		values,
	};
}

/** Returns the signals of a feedback with constant values, after a baseline of 30 s at the level 5. */
export function steadyFeedback(
	durationMs: number,
	{ channel = "O1 µV", level = 8, onTarget = 70, target = 6 } = {},
): PracticeSignal[] {
	const steady = (
		attribute_id: string,
		value: PracticeSignal["values"][number],
		fromMs: number,
	): PracticeSignal => {
		const values = Array.from({ length: (durationMs - fromMs) / FEEDBACK_STEP_MS - 1 }, () => value);
		const steps_ms = values.map((_, index) => FEEDBACK_STEP_MS + (index === 0 ? fromMs : 0));
		const attribute_type = typeof value === "number" ? "numeric" : "structured";
		return { attribute_id, attribute_type, sampling_rate: 4, provenance: "derived", steps_ms, values };
	};
	const levels = steady(FEEDBACK_SIGNALS.level, level, 0);
	return [
		{ ...levels, values: levels.values.map((_, index) => (index < 30_000 / FEEDBACK_STEP_MS ? 5 : level)) },
		steady(FEEDBACK_SIGNALS.channel, { reason: channel }, 0),
		steady(FEEDBACK_SIGNALS.baseline, 5, 30_000),
		steady(FEEDBACK_SIGNALS.target, target, 30_000),
		steady(FEEDBACK_SIGNALS.onTarget, onTarget, 30_000),
	];
}
