import type { AttentionLevel } from "@sensocto/protocol";
import type { Scope, Worker } from "@sensocto/supervision";
import { INTEREST_WEIGHTS, type LoadReading, type Wires } from "../../../bio/wires.ts";
import { getOrInsert } from "../../../infrastructure/get-or-insert.ts";
import type { Attribute } from "../attribute.ts";
import type { AttributeStore } from "../attribute-store.ts";
import type { ByteLedger } from "./byte-ledger.ts";
import { evictStructured } from "./structured-budget.ts";

/** Interval between budget checks, in ms. */
const CHECK_MS = 1_000;

/** Delay before eviction starts when structured values exceed their limit, in ms. */
const ALARM_MS = 20;

/**
 * Eviction reduces memory use to this fraction of the limit, so that not every new sample triggers another eviction.
 */
const TARGET_SHARE = 0.95;

/** Fractions of the limit that samples may use: under memory protection, and when memory is critical. */
const PROTECTED_SHARE = 0.75;
const CRITICAL_SHARE = 0.5;

/** Maximum number of chunks evicted per pass. Summarising this many takes a few milliseconds. */
const MAX_CHUNKS_PER_PASS = 512;

/** Minimum history retained for an attribute that is being viewed, in ms. */
const VIEWED_MS = 5_000;

/** Dependencies and limits of {@link StoreBudget}. */
export interface StoreBudgetContext {
	readonly ledger: ByteLedger;
	/** Maximum total bytes of numeric samples in memory. */
	readonly limitBytes: number;
	/** Maximum total bytes of structured values, which are in V8's heap. */
	readonly heapLimitBytes: number;
	/** Returns all known sensors. */
	readonly records: () => Iterable<{ readonly id: string; readonly store: AttributeStore | null }>;
	/** Returns an attribute's attention level. */
	readonly level: (sensorId: string, attributeId: string) => AttentionLevel;
	readonly wires: Pick<Wires, "load">;
}

/** An attribute's weight for each attention level. */
const WEIGHTS: Readonly<Record<AttentionLevel, number>> = {
	high: INTEREST_WEIGHTS.focus,
	medium: INTEREST_WEIGHTS.view,
	low: INTEREST_WEIGHTS.background,
	none: INTEREST_WEIGHTS.none,
};

interface Candidate {
	readonly attribute: Attribute;
	readonly weight: number;
}

/**
 * Evicts in-memory samples to stay within two limits: one for numbers in process memory, and one for structured values
 * in V8's heap.
 *
 * Invariants:
 * 1. Above the limit (which is lower while the process is short of memory), numbers are evicted one chunk at a time,
 *    lowest weight first and then oldest first, and are summarised. Summaries are evicted next, and finally the newest
 *    chunks, down to a few samples. An attribute that is being viewed retains at least its last 5 s.
 * 2. When memory is critical, the summaries of unviewed attributes are evicted first.
 * 3. Structured values are evicted from the largest attributes; see {@link evictStructured}. They can fill the heap
 *    within a second, so their eviction does not wait for the next periodic check.
 */
export class StoreBudget implements Worker {
	readonly #context: StoreBudgetContext;

	constructor(context: StoreBudgetContext) {
		this.#context = context;
	}

	start(scope: Scope): void {
		this.#context.wires.load.consumeIn(scope, "StoreBudget", (load) => this.#onLoad(load));
		scope.every(CHECK_MS, () => this.enforce(this.#context.wires.load.latest));
		this.#listenForAlarm(scope);
	}

	#listenForAlarm(scope: Scope): void {
		const { heapLimitBytes, ledger, wires } = this.#context;
		let isDue = false;
		ledger.heapAlarmBytes = heapLimitBytes;
		ledger.onHeapAlarm = () => {
			if (isDue) return;
			isDue = true;
			scope.after(ALARM_MS, () => {
				isDue = false;
				this.enforce(wires.load.latest);
			});
		};
		scope.defer(() => {
			ledger.onHeapAlarm = () => {};
		});
	}

	/** Evicts samples until memory use is within the limits, or until the maximum for one pass is reached. */
	enforce(load?: Pick<LoadReading, "memoryCritical" | "memoryProtection">): void {
		const { heapLimitBytes, ledger, limitBytes } = this.#context;
		const isCritical = load?.memoryCritical ?? false;
		const share = isCritical ? CRITICAL_SHARE : load?.memoryProtection ? PROTECTED_SHARE : 1;
		if (ledger.heap > heapLimitBytes * share) this.#evictHeap(heapLimitBytes * share * TARGET_SHARE);
		if (ledger.arrays > limitBytes * share) this.#evictArrays(limitBytes * share * TARGET_SHARE, isCritical);
	}

	#evictHeap(target: number): void {
		const holders = this.#candidates(isStructured)
			.flat()
			.map(({ attribute, weight }) => ({ attribute, isViewed: weight >= INTEREST_WEIGHTS.view }));
		evictStructured(holders, this.#context.ledger, target);
	}

	#evictArrays(target: number, isCritical: boolean): void {
		const byWeight = this.#candidates((attribute) => !isStructured(attribute));
		if (isCritical) this.#dropSummaries(byWeight, target);
		let chunks = MAX_CHUNKS_PER_PASS;
		for (const alike of byWeight) chunks -= this.#dropChunks(alike, target, chunks, hasOldChunk);
		if (chunks > 0) this.#dropSummaries(byWeight, target);
		for (const alike of byWeight) chunks -= this.#dropChunks(alike, target, chunks, hasMore);
	}

	/** Under memory protection, enforces the budget on every load reading instead of waiting for the next check. */
	#onLoad(load: LoadReading): void {
		if (load.memoryProtection) this.enforce(load);
	}

	/** Returns the attributes grouped by weight, lowest first. */
	#candidates(isWanted: (attribute: Attribute) => boolean): Candidate[][] {
		const { level, records } = this.#context;
		const byWeight = new Map<number, Candidate[]>();
		for (const record of records()) {
			for (const attribute of record.store?.values() ?? []) {
				if (!isWanted(attribute)) continue;
				const own = WEIGHTS[level(record.id, attribute.id)];
				getOrInsert(byWeight, own, () => []).push({ attribute, weight: own });
			}
		}
		return [...byWeight].sort(([a], [b]) => a - b).map(([, alike]) => alike);
	}

	/** Evicts chunks from attributes of equal weight, oldest samples first. Returns the number of chunks evicted. */
	#dropChunks(
		alike: readonly Candidate[],
		target: number,
		limit: number,
		canGiveUp: (candidate: Candidate) => boolean,
	): number {
		const { ledger } = this.#context;
		if (ledger.arrays <= target) return 0;
		let dropped = 0;
		let left = alike.filter(canGiveUp);
		while (left.length > 0 && dropped < limit && ledger.arrays > target) {
			left.sort((a, b) => oldestArrival(a.attribute) - oldestArrival(b.attribute));
			// Process a quarter of the attributes per sort, since evicting one chunk from each barely changes their order.
			for (const { attribute } of left.slice(0, Math.ceil(left.length / 4))) {
				if (dropped >= limit || ledger.arrays <= target) break;
				attribute.ring.evictOldest();
				dropped++;
			}
			left = left.filter(canGiveUp);
		}
		return dropped;
	}

	#dropSummaries(byWeight: readonly Candidate[][], target: number): void {
		for (const { attribute, weight } of byWeight.flat()) {
			if (weight >= INTEREST_WEIGHTS.view || this.#context.ledger.arrays <= target) return;
			attribute.past?.release();
		}
	}
}

function isStructured({ type }: Attribute): boolean {
	return type.shape === "structured";
}

/** Returns whether an attribute can lose a chunk without losing its newest one. */
function hasOldChunk(candidate: Candidate): boolean {
	return candidate.attribute.ring.secondOldestTime < Number.POSITIVE_INFINITY && hasMore(candidate);
}

/** Returns whether an attribute has more than its guaranteed minimum of samples. */
function hasMore({ attribute: { ring }, weight }: Candidate): boolean {
	return ring.canEvict && (weight < INTEREST_WEIGHTS.view || ring.remainingTime <= ring.lastTime - VIEWED_MS);
}

/** Estimates the server time in ms at which an attribute's oldest sample arrived, since device clocks may be wrong. */
function oldestArrival({ arrivedAt, ring }: Attribute): number {
	return arrivedAt - (ring.lastTime - ring.timeAt(ring.tail));
}
