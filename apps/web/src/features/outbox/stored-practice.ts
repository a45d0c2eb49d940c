import { type SessionTimes, type TimedPhase, timelineOf } from "@sensocto/protocol";
import type { Feeling, FinishedPractice, PracticeSignal } from "@sensocto/protocol/schemas";
import type { TrueStart, Undated } from "./true-start.ts";

/** How far a practice has come on its way to the server. */
export type PracticeState =
	/** Only the page with this id adds to it. */
	| { readonly kind: "running"; readonly pageId: string }
	| { readonly kind: "waiting" }
	| { readonly kind: "refused"; readonly reason: string }
	/** Its samples are deleted. The rest stays for a while, so that the feeling afterwards can follow. */
	| { readonly kind: "arrived"; readonly sentFeeling: number | undefined };

/** A practice on this device. The times of its pauses and samples are in ms since its start. */
export interface StoredPractice extends Undated {
	readonly id: string;
	/** Orders the practice of a device, whose clock cannot. */
	readonly number: number;
	readonly personId: string;
	readonly name: string;
	readonly device: FinishedPractice["device"];
	readonly phases: readonly TimedPhase[];
	readonly sampleCount: number;
	readonly feeling: Feeling;
	/** The device's date when the practice had the length `lengthMs`. */
	readonly savedWallMs: number;
	/** Undefined until the first contact with the server after the start. */
	readonly trueStart?: TrueStart;
	readonly state: PracticeState;
}

/** The metadata of a signal. */
export type SignalDescription = Omit<PracticeSignal, "steps_ms" | "values">;

/** One measured value. */
export type SampleValue = PracticeSignal["values"][number];

/** The samples of one signal between two saves. */
export interface SampleChunk {
	readonly signal: SignalDescription;
	readonly times: number[];
	readonly values: SampleValue[];
}

/** Returns the start of a practice in ms. It comes from the device's clock until the server has dated the practice. */
export const startOf = ({ start, trueStart }: StoredPractice): number => trueStart?.fromMs ?? start.wallMs;

/** Returns the times of a running practice on a clock on which it has started at `originMs`. */
export function timesFrom(originMs: number, phases: readonly TimedPhase[]): SessionTimes {
	const shifted = phases.map((phase) => ({
		...phase,
		paused: (phase.paused ?? []).map(({ from, to }) => ({
			from: originMs + from,
			to: to === null ? null : originMs + to,
		})),
	}));
	return { from_at: new Date(originMs), to_at: null, phases: shifted };
}

/** Returns a running practice as it is when it ends at its current length. */
export function ended(practice: StoredPractice): StoredPractice {
	const { end } = timelineOf(timesFrom(0, practice.phases), practice.lengthMs);
	return { ...practice, lengthMs: Math.max(1, end ?? practice.lengthMs), state: { kind: "waiting" } };
}

/** Returns the phases of a practice that has ended. A pause ends with its phase. */
export function planOf({ lengthMs, phases }: StoredPractice): FinishedPractice["plan"] {
	const started = timelineOf({ from_at: new Date(0), to_at: new Date(lengthMs), phases }, lengthMs).phases;
	return phases.map(({ paused = [], ...phase }, index) => {
		const end = started[index]?.to ?? 0;
		const pauses = paused
			.map(({ from, to }) => ({ from, to: Math.min(end, to ?? end) }))
			.filter(({ from, to }) => from < to);
		return { ...phase, ...(pauses.length > 0 && { paused: pauses }) };
	});
}

/** Joins the chunks of each signal. Samples at the same ms are moved apart, and those after the end are left out. */
export function signalsOf({ lengthMs }: StoredPractice, chunks: readonly SampleChunk[]): PracticeSignal[] {
	return [...Map.groupBy(chunks, ({ signal }) => signal.attribute_id).values()].flatMap((own) => {
		const steps_ms: number[] = [];
		const values: SampleValue[] = [];
		let lastMs: number | undefined;
		for (const chunk of own)
			for (const [index, measuredMs] of chunk.times.entries()) {
				const timeMs = Math.max(measuredMs, (lastMs ?? -1) + 1);
				if (timeMs >= lengthMs) continue;
				steps_ms.push(timeMs - (lastMs ?? 0));
				values.push(chunk.values[index]!);
				lastMs = timeMs;
			}
		if (values.length === 0) return [];
		return { ...own[0]!.signal, steps_ms, values };
	});
}
