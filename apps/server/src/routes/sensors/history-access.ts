import { type ClockName, DAY_MS, SensoctoError } from "@sensocto/protocol";
import type { SystemLoad } from "../../domain/load/system-load.ts";
import { filtered } from "../../domain/reading/computed/filtered-signal.ts";
import type { Signal } from "../../domain/reading/signal.ts";
import type { SignalOpener } from "../../domain/reading/signal-opener.ts";
import type { Work } from "../../infrastructure/heavy-work.ts";
import type { Identity } from "../../policy/identity.ts";

/** Retry delay for a history request that was rejected because memory is low, in s. */
const MEMORY_RETRY_S = 10;

export interface HistoryAccessContext {
	readonly load: SystemLoad;
	readonly now: () => number;
	readonly opener: SignalOpener;
}

/** A request that reads one signal. */
export interface SignalRequest {
	readonly identity: Identity;
	readonly params: { readonly attribute: string; readonly id: string };
	readonly query: {
		readonly clock: ClockName;
		readonly filter?: string | undefined;
		/** The end of the range: a time in ms, or a date. */
		readonly to?: number | string | undefined;
	};
}

/**
 * Opens the signal that a route names, with the requested filter.
 * @throws SensoctoError `memory_short`, and the errors of {@link SignalOpener.open} and {@link filtered}
 */
export async function requestedSignal(
	{ load, now, opener }: HistoryAccessContext,
	{ identity, params, query }: SignalRequest,
	work: Work,
): Promise<Signal> {
	if (load.memoryCritical) throw new SensoctoError("memory_short", { retry_after: MEMORY_RETRY_S });
	const toMs = typeof query.to === "number" ? query.to : undefined;
	// Two days after its start in UTC, a date has ended in every time zone.
	const untilMs = typeof query.to === "string" ? Date.parse(query.to) + 2 * DAY_MS : toMs;
	await opener.awaitQueued(identity, params.id, untilMs, query.clock);
	const signal = await opener.open(identity, params.id, params.attribute, { work, clock: query.clock });
	if (query.filter === undefined) return signal;
	return filtered(signal, query.filter, { work, toMs, nowMs: now() });
}
