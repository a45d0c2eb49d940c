import { phrase, SensoctoError } from "@sensocto/protocol";
import { Supervisor } from "@sensocto/supervision";
import { BIO_MODULES } from "../../bio/decision-log.ts";

/** The workers that an admin may crash, with their layers. `worker-crash.long.test.ts` checks that each loses no data. */
export const CRASHABLE_WORKERS: ReadonlyMap<string, string> = new Map([
	...BIO_MODULES.map((module) => [module, "Bio.Supervisor"] as const),
	["AttentionTracker", "Domain.Supervisor"],
	["SystemLoadMonitor", "Domain.Supervisor"],
	["LensRouter", "Domain.Supervisor"],
]);

/** Crashes one of these workers. @throws SensoctoError if it is down, or its supervisor has no restart left */
export function crashWorker(root: Supervisor, id: string): void {
	const layer = root.child(CRASHABLE_WORKERS.get(id)!);
	if (!(layer instanceof Supervisor) || layer.child(id) === undefined) throw new SensoctoError("unavailable");
	if (!layer.crashChild(id, new Error("crashed by an admin")))
		throw new SensoctoError("conflict", {
			received: phrase`another crash would exceed the supervisor's restart limit; wait a few seconds`,
		});
}
