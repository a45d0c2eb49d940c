import { PUBLIC } from "../../../policy/resources.ts";
import type { HistoryReader } from "../../../storage/history/read/history-reader.ts";
import { SignalOpener, type SignalOpenerContext } from "../signal-opener.ts";

/** Returns an opener for a reader. By default, every sensor is public and unlisted, and nothing is audited. */
export function openerOver(reader: HistoryReader, more: Partial<SignalOpenerContext> = {}): SignalOpener {
	const unused = (): never => {
		throw new Error("This opener has no database.");
	};
	return new SignalOpener({
		reader,
		audit: { recordCopy: () => {}, recordRead: () => {} },
		clock: { now: () => Date.now() },
		database: { get: unused },
		flushForRead: async () => {},
		given: { of: () => undefined },
		idResolver: { resolveForReading: (_who, id) => id },
		ownership: { resource: (id) => ({ ...PUBLIC, id }) },
		reads: { use: unused },
		registry: { lookup: () => undefined },
		settled: async () => {},
		stored: { find: async () => [] },
		summaryOf: () => undefined,
		...more,
	});
}
