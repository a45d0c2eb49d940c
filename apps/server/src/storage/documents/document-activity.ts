import { createHistogram } from "node:perf_hooks";
import type { DashboardMetric } from "@sensocto/protocol";
import type { Telemetry } from "../../infrastructure/telemetry/telemetry.ts";

/** Maximum number of documents with their own conflict counter. */
const MAX_IN_CONFLICT = 1_000;

/** Statistics about room documents since the server started. */
export class DocumentActivity {
	changes = 0;
	/** Number of document epochs that this server has closed. Closing an epoch starts a new change history. */
	epochs = 0;
	/** Number of mismatches between a document and a peer's copy or the tables. */
	conflicts = 0;
	readonly #conflictsByRoom = new Map<string, number>();
	/** State of the documents that are open on this server, by room id. */
	readonly inUse = new Map<string, () => { readonly epoch: number; readonly heads: readonly string[] }>();
	readonly #saving = createHistogram();

	/** Records stored changes and their write latency. */
	saved(changes: number, tookMs: number): void {
		this.changes += changes;
		this.#saving.record(Math.max(1, Math.round(tookMs * 1_000)));
	}

	/** Records a mismatch between a room's document and another copy. */
	conflict(roomId: string): void {
		this.conflicts++;
		const known = this.#conflictsByRoom;
		if (known.has(roomId) || known.size < MAX_IN_CONFLICT) known.set(roomId, this.conflictsOf(roomId) + 1);
	}

	conflictsOf(roomId: string): number {
		return this.#conflictsByRoom.get(roomId) ?? 0;
	}

	metrics(telemetry: Telemetry): void {
		const counter = (name: string, help: string, read: () => number) =>
			telemetry.counter(`sensocto_document_${name}_total`, help, read);
		counter("changes", "Stored changes to room documents", () => this.changes);
		counter("epochs", "Closed epochs of room documents", () => this.epochs);
		counter("conflicts", "Conflicts between copies of a room document", () => this.conflicts);
		telemetry.gauges(
			"sensocto_document_sync_seconds",
			"Time from a change to a room document until it is stored and acknowledged",
			"quantile",
			() => [50, 95, 99].map((percent) => [String(percent / 100), this.#savedWithinMs(percent) / 1_000]),
		);
	}

	statistics(): DashboardMetric[] {
		const { changes, conflicts, epochs } = this;
		return [
			{ name: "Changes stored", value: changes },
			{
				name: "Write latency (95th percentile)",
				value: changes === 0 ? null : Math.ceil(this.#savedWithinMs(95)),
				unit: "ms",
			},
			{ name: "Epochs closed", value: epochs },
			{
				name: "Conflicts",
				value: conflicts,
				...(conflicts > 0 && { warning: "copies of a document differed; see the log" }),
			},
		];
	}

	#savedWithinMs(percent: number): number {
		return this.changes === 0 ? 0 : this.#saving.percentile(percent) / 1_000;
	}
}
