import { PHONE_TYPES } from "@sensocto/protocol";
import type { PlannedPhase } from "@sensocto/protocol/schemas";
import { BODY_SOURCES, type BodySource } from "../../stores/source-quality.ts";

/** Returns the sources of a phone that a practice can use. A feedback uses only those that measure its signal. */
export function sourcesOfPlan(plan: readonly Pick<PlannedPhase, "feedback">[]): readonly BodySource[] {
	const uses = (id: BodySource, type: string | undefined): boolean =>
		type === undefined || (PHONE_TYPES.includes(type) && (id === "breath") === (type === "respiration"));
	return BODY_SOURCES.filter((id) => plan.some(({ feedback }) => uses(id, feedback?.signal_type)));
}
