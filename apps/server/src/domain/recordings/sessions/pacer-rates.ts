import type { SharedPacer } from "@sensocto/protocol";
import type { SessionProgress } from "@sensocto/protocol/schemas";

type PacerRates = NonNullable<SessionProgress["phases"][number]["pacer_rate"]>;

/** Adds a running pacer's rate and ramp to those that a phase has stored. Returns undefined if they add nothing. */
export function extendRates(
	stored: PacerRates | undefined,
	{ rate, run }: SharedPacer,
): PacerRates | undefined {
	if (run === null) return undefined;
	const min = Math.min(stored?.min ?? rate, rate);
	const max = Math.max(stored?.max ?? rate, rate);
	const rampUntil = run.ramp_ms > 0 ? new Date(run.at_ms + run.ramp_ms).toISOString() : stored?.ramp_until;
	if (min === stored?.min && max === stored.max && rampUntil === stored.ramp_until) return undefined;
	return { min, max, ...(rampUntil !== undefined && { ramp_until: rampUntil }) };
}
