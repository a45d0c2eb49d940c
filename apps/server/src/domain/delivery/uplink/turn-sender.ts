import type { GapReason } from "@sensocto/protocol";
import type { Encoding } from "../codecs/stream-codec.ts";
import { type SeedContext, sendUnsent } from "../viewers/seed-sender.ts";
import type { Viewer, Watch } from "../viewers/viewer.ts";
import { type Pending, planTurn } from "./plan-turn.ts";

/** Bytes per sample that are assumed until a stream has been measured. */
const TYPICAL_SAMPLE_BYTES: Readonly<Record<Encoding, number>> = { rows: 100, columns: 15, binary: 2 };

/** Weight of earlier turns in the measured size of a sample. */
const MEMORY = 0.5;

/** The recent turns of one watch. */
interface Usage {
	bytes: number;
	samples: number;
	/** Serial number of the last turn. */
	turn: number;
}

/** The limits and dependencies of one turn. */
export interface Turn {
	/** The number of bytes to aim for. */
	readonly bytes: number;
	/** Whether every stream gets a sample, even if that exceeds `bytes`. */
	readonly servesAll: boolean;
	/** The reason to report for skipped samples. */
	readonly gap: GapReason;
	readonly context: SeedContext;
	/** Charges the frames that have been sent, and returns their size on the wire. */
	charge(): number;
}

/**
 * Sends a rationed viewer as many unsent samples as fit into a turn.
 *
 * Invariants:
 * 1. A stream that does not fit skips its oldest samples, marked as a gap. Events are never skipped.
 * 2. If not even one sample of each stream fits, the streams that have waited longest go first.
 * 3. The size of a sample is measured on the wire, so it includes the expansion to MQTT packets or HTTP lines.
 */
export class TurnSender {
	readonly #usage = new WeakMap<Watch, Usage>();
	#turns = 0;

	/** Sends the samples of watches for which {@link hasUnsent} is true. Returns whether all of them fitted. */
	send(viewer: Viewer, watches: Watch[], turn: Turn): boolean {
		const lastTurn = (watch: Watch): number => this.#usage.get(watch)?.turn ?? 0;
		watches.sort((a, b) => lastTurn(a) - lastTurn(b));
		const pending = watches.map((watch) => this.#pending(viewer, watch));
		const minBytes = pending.reduce((sum, each) => sum + each.minSamples * each.sampleBytes, 0);
		const counts = planTurn(pending, turn.servesAll ? Math.max(turn.bytes, minBytes + 1) : turn.bytes);
		const served = watches.slice(0, counts.length);
		let fits = served.length === watches.length;
		served.forEach((watch, k) => {
			if (counts[k] === pending[k]!.samples) return;
			fits = false;
			watch.position = watch.topic.source!.ring.head - counts[k]!;
			watch.late = null;
			watch.gap ??= turn.gap;
		});
		const lengths = sendUnsent(viewer, served, turn.context);
		const encoded = [...lengths.values()].reduce((sum, length) => sum + length, 0);
		const expansion = turn.charge() / Math.max(1, encoded);
		served.forEach((watch, k) => {
			this.#record(watch, (lengths.get(watch) ?? 0) * expansion, counts[k]!);
		});
		return fits;
	}

	#pending({ encoding }: Viewer, watch: Watch): Pending {
		const { ring, type } = watch.topic.source!;
		const unsent = ring.head - Math.max(watch.position, ring.tail);
		// The row format carries only the newest sample of a latest-wins attribute.
		const samples = encoding === "rows" && type.delivery === "latest" ? Math.min(1, unsent) : unsent;
		const usage = this.#usage.get(watch);
		return {
			samples,
			sampleBytes: usage === undefined ? TYPICAL_SAMPLE_BYTES[encoding] : usage.bytes / usage.samples,
			minSamples: type.delivery === "event" ? samples : Math.min(1, samples),
		};
	}

	#record(watch: Watch, bytes: number, samples: number): void {
		const before = this.#usage.get(watch);
		this.#usage.set(watch, {
			bytes: Math.max(1, bytes) + MEMORY * (before?.bytes ?? 0),
			samples: Math.max(1, samples) + MEMORY * (before?.samples ?? 0),
			turn: ++this.#turns,
		});
	}
}

/** Returns whether a suspended watch has samples that its viewer has not received. */
export function hasUnsent({ late, position, topic: { source } }: Watch): boolean {
	return source !== null && (late !== null || Math.max(position, source.ring.tail) < source.ring.head);
}
