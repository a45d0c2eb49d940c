import { BoundedMap } from "@sensocto/protocol";
import { BOARD_LIMITS } from "../limits.ts";
import type { PrintedValue } from "../lines/printed-value.ts";
import type { Tick } from "../times/board-clock.ts";

/** A value and the circumstances of its arrival. */
export interface Occurrence {
	readonly printed: PrintedValue;
	readonly arrivalMs: number;
	readonly tick: Tick | undefined;
	/** The lines above it that may describe it. */
	readonly captions: readonly string[];
	/** Counts all values. */
	readonly sequence: number;
	/** Counts the rounds in which the board has printed its signals. */
	readonly round: number;
}

/** A pattern that has become a signal, and its values so far. */
export interface Decision {
	readonly pattern: string;
	readonly occurrences: readonly Occurrence[];
}

/** Number of occurrences that make a signal. */
const NEEDED = {
	usually: 3,
	/** For a rare constant, which is otherwise a setting that the board prints after each reset. */
	atEvenIntervals: 5,
	/** For a label with a counter. A board with up to this many numbered channels keeps them apart. */
	withNewWords: 40,
} as const;

/** Most values that are kept of one undecided pattern. */
const MAX_KEPT = 64;

/** Decides which numbers are signals, and keeps their values until then. */
export class Recurrence {
	/** Whether a pattern has been forgotten because of the limit. */
	hasOverflowed = false;
	readonly #kept = new BoundedMap<string, Occurrence[]>(BOARD_LIMITS.labels);
	/** By general pattern: the number of successive occurrences whose own pattern was new. */
	readonly #novelty = new BoundedMap<string, number>(BOARD_LIMITS.labels);

	/** Returns whether a pattern has occurred, and is still undecided. */
	has(pattern: string): boolean {
		return this.#kept.has(pattern);
	}

	/** Returns the latest value of each undecided pattern that has occurred twice. */
	recurring(): PrintedValue[] {
		return [...this.#kept.values()].flatMap((kept) => kept.slice(1).at(-1)?.printed ?? []);
	}

	/** Keeps a value that belongs to no signal yet. */
	add(occurrence: Occurrence): Decision | undefined {
		const { fallbacks, pattern } = occurrence.printed;
		const kept = [...(this.#kept.get(pattern) ?? []).slice(1 - MAX_KEPT), occurrence];
		if (kept.length === 1 && this.#kept.size === BOARD_LIMITS.labels) this.hasOverflowed = true;
		this.#kept.set(pattern, kept);
		if (recurs(kept)) return this.#decide(pattern);
		const general = fallbacks.at(-1);
		if (general === undefined) return undefined;
		const novelty = kept.length === 1 ? (this.#novelty.get(general) ?? 0) + 1 : 0;
		this.#novelty.set(general, novelty);
		return novelty >= NEEDED.withNewWords ? this.#decide(general) : undefined;
	}

	/** Removes the values of a pattern, and those that differ from it only by words that have not recurred. */
	#decide(pattern: string): Decision {
		const occurrences: Occurrence[] = [];
		for (const [own, kept] of this.#kept) {
			const isVariant = kept.length === 1 && kept[0]?.printed.fallbacks.includes(pattern);
			if (own !== pattern && !isVariant) continue;
			occurrences.push(...kept);
			this.#kept.delete(own);
		}
		this.#novelty.delete(pattern);
		return { pattern, occurrences: occurrences.sort((a, b) => a.sequence - b.sequence) };
	}
}

function recurs(kept: readonly Occurrence[]): boolean {
	const values = kept.map(({ printed }) => printed.value);
	if (kept.length < NEEDED.usually || values.every((value) => value === null)) return false;
	if (new Set(values).size > 1) return true;
	const steps = kept.slice(1).map(({ round }, at) => round - (kept[at]?.round ?? 0));
	if (steps.slice(1 - NEEDED.usually).every((step) => step <= 2)) return true;
	const latest = steps.slice(1 - NEEDED.atEvenIntervals);
	return kept.length >= NEEDED.atEvenIntervals && Math.max(...latest) <= 1.2 * Math.min(...latest);
}
