import {
	attributeType,
	DAY_MS,
	type Phrase,
	PRACTICE_LIMITS,
	packedLength,
	phrase,
	SESSION_LIMITS,
	SensoctoError,
	timelineOf,
	unpackSignal,
} from "@sensocto/protocol";
import type { FinishedPractice, PracticeSignal } from "@sensocto/protocol/schemas";
import { yieldIfBusy } from "../../../infrastructure/time-slice.ts";
import { FEELING_ATTRIBUTES } from "../../recordings/sessions/feeling-signals.ts";

/** A device's estimate of the server's clock can be ahead by this much, in ms. */
const CLOCK_TOLERANCE_MS = 5_000;

/** A practice that the server accepts. */
interface Checked {
	/** The start in ms since 1970, such that the practice has ended. */
	readonly from: number;
	readonly signals: readonly PracticeSignal[];
}

/** Returns the error for a practice that the server refuses. */
export const invalidPractice = (received: Phrase): SensoctoError =>
	new SensoctoError("invalid_practice", { received });

/** Checks the rules of a practice that its schema cannot express. @throws SensoctoError `invalid_practice` */
export async function checkPractice(practice: FinishedPractice, nowMs: number): Promise<Checked> {
	const from = Date.parse(practice.from);
	const problem = timeProblem(practice, from, nowMs) ?? planProblem(practice);
	if (problem !== undefined) throw invalidPractice(problem);
	return { from: Math.min(from, nowMs - practice.duration_ms), signals: await unpackAll(practice) };
}

function timeProblem({ duration_ms }: FinishedPractice, from: number, nowMs: number): Phrase | undefined {
	if (from + duration_ms > nowMs + CLOCK_TOLERANCE_MS) return phrase`it ends in the future`;
	if (from < nowMs - PRACTICE_LIMITS.ageDays * DAY_MS)
		return phrase`it is more than ${PRACTICE_LIMITS.ageDays} days old`;
	return undefined;
}

function planProblem({ duration_ms, plan }: FinishedPractice): Phrase | undefined {
	if (plan.flatMap(({ paused = [] }) => paused).length > SESSION_LIMITS.pauses)
		return phrase`it has more than ${SESSION_LIMITS.pauses} pauses`;
	const { end, phases } = timelineOf({ from_at: new Date(0), to_at: new Date(duration_ms), phases: plan }, 0);
	for (const [index, { paused = [] }] of plan.entries()) {
		if (paused.length === 0) continue;
		const phase = phases[index];
		const times = phase && [phase.from, ...paused.flatMap(({ from, to }) => [from, to]), phase.to];
		if (times === undefined || times.some((time, at) => time < (times[at - 1] ?? 0)))
			return phrase`its pauses are out of order, or outside their phase`;
	}
	return end === duration_ms ? undefined : phrase`it is longer than its plan`;
}

async function unpackAll({ duration_ms, signals }: FinishedPractice): Promise<PracticeSignal[]> {
	if (signals.reduce((sum, signal) => sum + packedLength(signal), 0) > PRACTICE_LIMITS.samples)
		throw invalidPractice(phrase`it has more than ${PRACTICE_LIMITS.samples} samples`);
	const ids = new Set<string>(Object.values(FEELING_ATTRIBUTES));
	const unpacked: PracticeSignal[] = [];
	for (const packed of signals) {
		const id = packed.attribute_id;
		if (ids.has(id)) throw invalidPractice(phrase`the signal ID ${id} is repeated or reserved`);
		ids.add(id);
		await yieldIfBusy();
		const signal = unpackSignal(packed);
		const shape = packed.reasons === undefined ? "scalar" : "structured";
		if (signal === undefined || attributeType(signal.attribute_type).shape !== shape)
			throw invalidPractice(phrase`the values of ${id} do not match its times or its type`);
		const lastMs = signal.steps_ms.reduce((sum, step) => sum + step, 0);
		if (lastMs >= duration_ms || signal.steps_ms.includes(0, 1))
			throw invalidPractice(phrase`the times of ${id} are repeated, or after the end`);
		unpacked.push(signal);
	}
	return unpacked;
}
