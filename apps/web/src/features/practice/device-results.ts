import type { ExportedSignal } from "@sensocto/formats";
import { progressOf } from "@sensocto/protocol";
import type { PracticeSignal } from "@sensocto/protocol/schemas";
import { type MainResults, mainFeedback, mainResults, readFeedbackTracks } from "@sensocto/results";
import { planOf, type SampleChunk, type StoredPractice, signalsOf } from "../outbox/stored-practice.ts";

/** Computes the results of a practice on this device, from what the server will receive. Undefined without signals. */
export async function deviceResults(
	practice: StoredPractice,
	chunks: readonly SampleChunk[],
): Promise<MainResults | undefined> {
	return mainResults(signalsOf(practice, chunks).map(exported), phasesOf(practice));
}

/** Like {@link deviceResults}, for the practice's feedback. Undefined if it has none. */
export async function deviceFeedback(
	practice: StoredPractice,
	chunks: readonly SampleChunk[],
): Promise<ReturnType<typeof mainFeedback>> {
	return mainFeedback(
		await readFeedbackTracks(signalsOf(practice, chunks).map(exported)),
		phasesOf(practice),
	);
}

function phasesOf(practice: StoredPractice) {
	const { id, lengthMs, name } = practice;
	const times = { from_at: new Date(0), to_at: new Date(lengthMs), phases: planOf(practice) };
	const { phases } = progressOf({ id, name, room_id: "", ...times }, lengthMs);
	return phases.map((phase) => ({ ...phase, to: phase.to! }));
}

function exported(signal: PracticeSignal): ExportedSignal {
	const isJson = typeof signal.values[0] !== "number";
	let timeMs = 0;
	const times = Float64Array.from(signal.steps_ms, (stepMs) => {
		timeMs += stepMs;
		return timeMs;
	});
	return {
		sensorId: "",
		sensorName: "",
		attributeId: signal.attribute_id,
		attributeType: signal.attribute_type,
		displayName: null,
		unit: signal.unit ?? null,
		rateHz: signal.sampling_rate,
		provenance: signal.provenance ?? "real",
		source: null,
		clockOffsetMs: 0,
		precision: isJson ? "json" : 64,
		fields: [],
		async *read() {
			yield { times, values: isJson ? signal.values : Float64Array.from(signal.values as number[]) };
		},
	};
}
