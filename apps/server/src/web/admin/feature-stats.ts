import type { DashboardMetrics } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import { orAborted } from "../../infrastructure/or-aborted.ts";
import type { Part } from "../../part.ts";

/** Timeout for reading one feature's statistics, in ms. */
const TIMEOUT_MS = 1_000;

/** Reads the statistics of all features concurrently. Those that fail or time out are reported as missing. */
export async function featureStats(parts: readonly Part[], clock: Clock): Promise<DashboardMetrics[]> {
	const late = new AbortController();
	const timer = clock.setTimeout(() => late.abort(), TIMEOUT_MS);
	const sources = parts.flatMap(({ statistics }) => statistics ?? []);
	const pendingWrites = parts.flatMap((part) => part.pendingWrites ?? []);
	if (pendingWrites.length > 0)
		sources.push({ title: "Pending writes", read: () => pendingWrites.map((writes) => writes.view()) });
	const reading = sources.map(async ({ read, title }): Promise<DashboardMetrics> => {
		try {
			const values = await orAborted(Promise.resolve(read()), late.signal);
			return { title, figures: [...values], missing: false };
		} catch {
			// The cause is reported by the log and health check of the failing component.
			return { title, figures: [], missing: true };
		}
	});
	const read = await Promise.all(reading);
	clock.clearTimeout(timer);
	return read;
}
