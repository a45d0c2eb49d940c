import type { Note } from "./notes.ts";

function bell(hz: number, delayS: number, lengthS: number, gain: number): Note {
	return { hz, delayS, lengthS, gain, decays: true };
}

const arpeggio = (pitches: readonly number[]): Note[] =>
	pitches.map((hz, index) => bell(hz, 0.16 * index, 1.2, 0.06));

/** The sounds that announce an event. They differ in rhythm and pitch, so that a person with closed eyes can distinguish them. */
export const CHIMES = {
	change: [bell(528, 0, 2, 0.15), bell(792, 0.15, 2, 0.08)],
	end: [bell(528, 0, 2, 0.12), bell(396, 0.5, 2.5, 0.15), bell(792, 0.5, 2, 0.04)],
	rose: arpeggio([784, 988, 1_175]),
	fell: arpeggio([1_175, 988, 784]),
	lost: [bell(660, 0, 0.3, 0.15), bell(660, 0.25, 0.3, 0.15)],
	reward: [bell(1_047, 0, 0.6, 0.12), bell(1_568, 0, 0.4, 0.04)],
	returned: [bell(880, 0, 0.5, 0.15)],
} as const satisfies Record<string, readonly Note[]>;

export type Chime = keyof typeof CHIMES;
