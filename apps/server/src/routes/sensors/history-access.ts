import { SensoctoError } from "@sensocto/protocol";
import type { SystemLoad } from "../../domain/load/system-load.ts";
import type { Signal } from "../../domain/reading/signal.ts";
import type { SignalOpener } from "../../domain/reading/signal-opener.ts";
import type { Identity } from "../../policy/identity.ts";

/** Retry delay for a history request that was rejected because memory is low, in s. */
const MEMORY_RETRY_S = 10;

export interface HistoryAccessContext {
	readonly load: SystemLoad;
	readonly opener: SignalOpener;
}

/** Opens the signal that a route names. @throws SensoctoError `memory_short`, and the errors of {@link SignalOpener.open} */
export function requestedSignal(
	{ load, opener }: HistoryAccessContext,
	who: Identity,
	{ attribute, id }: { attribute: string; id: string },
): Promise<Signal> {
	if (load.memoryCritical) throw new SensoctoError("memory_short", { retry_after: MEMORY_RETRY_S });
	return opener.open(who, id, attribute);
}
