import type { Clock } from "@sensocto/supervision";
import type { Retries } from "../infrastructure/retries.ts";
import type { BioStates } from "../storage/bio/bio-state-store.ts";
import type { BioModule, DecisionLog } from "./decision-log.ts";
import type { ModuleModes } from "./module-modes.ts";
import type { Wires } from "./wires.ts";

/** Dependencies shared by all modules of the biomimetic layer. */
export interface BioContext {
	readonly clock: Clock;
	readonly wires: Wires;
	readonly decisions: DecisionLog;
	readonly modes: ModuleModes;
	readonly states: BioStates;
	readonly retries: Pick<Retries, "run">;
}

/** Logs a decision. `subject` is the ID of the sensor that it concerns, if any. */
export type RecordDecision = (factor: string, value: number, reason: string, subject?: string) => void;

/** Returns a function that logs a module's decisions with the current time and mode. */
export function decisionRecorder({ clock, decisions, modes }: BioContext, module: BioModule): RecordDecision {
	return (factor, value, reason, subject = "") => {
		const shadow = modes.of(module) === "shadow";
		decisions.record({ at: clock.now(), module, subject, factor, value, reason, shadow });
	};
}
