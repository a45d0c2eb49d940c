import type { Samples } from "@sensocto/formulas";
import { FEEDBACK_SIGNALS, FEEDBACK_STEP_MS, PRACTICE_LIMITS } from "@sensocto/protocol";
import { boardNow } from "../../stores/board-now.svelte.ts";
import type { FeedbackSource } from "../feedback/feedback-source.ts";
import type { PracticeRecorder } from "../outbox/practice-recorder.ts";
import { DESCRIPTIONS } from "../sensing/sharing/shared-attributes.ts";
import type { DeviceStore } from "../sessions/feedback/feedback-steps.ts";

/** A practice stores whole milliseconds. In Hz. */
const MAX_RATE_HZ = 1_000;

/** A board's provisional times are tied to the present again when they have drifted this far, in ms. */
const MAX_DRIFT_MS = 1_000;

/** The share of a practice's samples that the estimated rates may fill. */
const USABLE_SHARE = 0.9;

/** Returns the store that adds a feedback to a practice. */
export const practiceStore = (recorder: PracticeRecorder): DeviceStore => ({
	results: (attribute_id, value) =>
		recorder.record({ attribute_id, ...DESCRIPTIONS[attribute_id] }, value, 0),
	channel: (source) => recordChannel(recorder, source),
});

/**
 * Adds a channel to a practice, if it comes from this page's board. A channel that would exceed the
 * practice's limits is left out, because the practice would end early. Returns a function that stops.
 */
function recordChannel(recorder: PracticeRecorder, source: FeedbackSource): () => void {
	if (!source.isLocal || source.sensorId !== boardNow.board?.sensorId || !fits(recorder, source))
		return () => {};
	const { attributeId, input, label, type } = source;
	const signal = {
		// The prefix keeps it apart from the phone's own signals.
		attribute_id: `board_${attributeId}`.slice(0, 64),
		attribute_type: type,
		sampling_rate: input.rateHz ?? 1,
		display_name: label,
		...(input.unit && { unit: input.unit }),
	};
	let offsetMs = Number.NaN;
	return source.follow(({ times, values }: Samples) => {
		const nowMs = performance.now();
		const arrivalOffsetMs = nowMs - times[times.length - 1]!;
		if (!(Math.abs(arrivalOffsetMs - offsetMs) < MAX_DRIFT_MS)) offsetMs = arrivalOffsetMs;
		for (let at = 0; at < times.length; at++)
			recorder.record(signal, values[at]!, nowMs - offsetMs - times[at]!);
	});
}

function fits({ phases }: PracticeRecorder, { input: { rateHz } }: FeedbackSource): boolean {
	const seconds = phases.reduce((sum, { duration_s }) => sum + (duration_s ?? Number.POSITIVE_INFINITY), 0);
	const resultsHz = (Object.keys(FEEDBACK_SIGNALS).length * 1_000) / FEEDBACK_STEP_MS;
	const channelHz = rateHz ?? 0;
	return (
		channelHz <= MAX_RATE_HZ && seconds * (channelHz + resultsHz) <= USABLE_SHARE * PRACTICE_LIMITS.samples
	);
}
