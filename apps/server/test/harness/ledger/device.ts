import type { SeededRng } from "@sensocto/testkit";
import type { Ledger } from "./ledger.ts";
import type { LedgerRig } from "./rig.ts";

/** What the steps of one seed work with. */
export interface Device {
	readonly rig: LedgerRig;
	readonly rng: SeededRng;
	readonly ledger: Ledger;
	readonly sensorId: string;
	/** The whole minute before the first step. Backlogs are older, and live samples are newer. */
	readonly startMs: number;
	/** Returns a value that the sensor has not had. */
	nextValue(): number;
	/** Adds details to the description of the current step. */
	note(text: string): void;
}
