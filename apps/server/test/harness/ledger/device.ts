import type { SeededRng } from "@sensocto/testkit";
import type { Ledger, Reading } from "./ledger.ts";
import type { LedgerRig } from "./rig.ts";

/** A message, with the server times between which it has arrived. */
export interface Sending {
	readonly message: readonly Reading[];
	readonly sentAt: number;
	readonly acceptedAt: number;
}

/** What the steps of one seed work with. */
export interface Device {
	readonly rig: LedgerRig;
	readonly rng: SeededRng;
	readonly ledger: Ledger;
	readonly sendings: readonly Sending[];
	readonly sensorId: string;
	/** The whole minute before the first step. Backlogs are older, and live samples are newer. */
	readonly startMs: number;
	/** Returns a value that the sensor has not had. */
	nextValue(): number;
	/** Adds details to the description of the current step. */
	note(text: string): void;
}
