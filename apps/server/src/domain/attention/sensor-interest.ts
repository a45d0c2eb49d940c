import type { AttentionLevel } from "@sensocto/protocol";
import { INTEREST_WEIGHTS } from "../../bio/wires.ts";
import { getOrInsert } from "../../infrastructure/get-or-insert.ts";
import {
	COUNTED_KINDS,
	higher,
	KIND,
	type Kinds,
	levelOf,
	VIEWER_KINDS,
	weightOf,
} from "./attention-kind.ts";

/** Wildcard attribute id that matches all attributes of a sensor. */
export const ALL_ATTRIBUTES = "*";

/** The lease kind that represents another node's level, since its individual viewers are unknown here. */
const REMOTE_KINDS: Record<AttentionLevel, Kinds> = {
	high: KIND.hover,
	medium: KIND.view,
	low: KIND.background,
	none: 0,
};

/** All leases on one sensor, per attribute and in total. */
export class SensorInterest {
	readonly total = new KindCounts();
	readonly #attributes = new Map<string, KindCounts>();
	#remote: Map<string, AttentionLevel> | null = null;
	#remoteKinds: Kinds = 0;
	/** Number of distinct viewers. */
	viewers = 0;
	/** Expected fraction of time with a viewer, 0..1. */
	expected = 0;

	/** Whether the sensor has no leases, viewers, forecast or remote levels. */
	get isEmpty(): boolean {
		return this.#attributes.size === 0 && this.#remote === null && this.expected === 0 && this.viewers === 0;
	}

	get attributeIds(): Iterable<string> {
		return this.#attributes.keys();
	}

	/** The kinds of lease on the sensor, including those that represent other nodes' levels. */
	get kinds(): Kinds {
		return this.total.kinds | this.#remoteKinds;
	}

	/** Weight of the leases of this node's viewers, or 0 if there are none. */
	get viewerWeight(): number {
		return weightOf(this.total.kinds & VIEWER_KINDS, this.viewers);
	}

	/** Returns the weight of all leases, optionally excluding novelty or predicted leases. */
	weight({ novelty = true, predicted = true } = {}): number {
		const kinds = novelty ? this.kinds : this.kinds & ~KIND.novelty;
		return Math.max(
			weightOf(kinds, this.viewers),
			predicted ? this.expected * INTEREST_WEIGHTS.predicted : 0,
		);
	}

	/** Returns an attribute's level from its own leases, or from the sensor's `*` leases if it has none. */
	attributeLevel(attributeId: string): AttentionLevel {
		const whole = this.#attributes.get(ALL_ATTRIBUTES)?.kinds ?? 0;
		const own = this.#attributes.get(attributeId)?.kinds ?? whole;
		// A pin on the sensor applies to all of its attributes.
		return higher(levelOf(own | (whole & KIND.pin)), levelOf(this.#remoteKinds));
	}

	/** Updates the counts for the lease kinds that started and ended on an attribute. */
	change(attributeId: string, began: Kinds, ended: Kinds): void {
		const counts = getOrInsert(this.#attributes, attributeId, () => new KindCounts());
		counts.add(began);
		counts.remove(ended);
		this.total.add(began);
		this.total.remove(ended);
		if (counts.kinds === 0) this.#attributes.delete(attributeId);
	}

	/** Sets the sensor's level on another node. */
	setRemote(node: string, level: AttentionLevel): void {
		this.#remote ??= new Map();
		if (level === "none") this.#remote.delete(node);
		else this.#remote.set(node, level);
		this.#remoteKinds = 0;
		for (const each of this.#remote.values()) this.#remoteKinds |= REMOTE_KINDS[each];
		if (this.#remote.size === 0) this.#remote = null;
	}
}

/** Lease counts per kind, with a bit mask of the kinds whose count is not zero. */
class KindCounts {
	readonly #counts = new Array<number>(COUNTED_KINDS.length).fill(0);
	#kinds: Kinds = 0;

	/** Kinds with at least one lease. */
	get kinds(): Kinds {
		return this.#kinds;
	}

	/** Returns the number of leases of the kind at this bit index. */
	count(bit: number): number {
		return this.#counts[bit]!;
	}

	/** Increments the count of each given kind. */
	add(kinds: Kinds): void {
		for (let bit = 0, rest = kinds; rest !== 0; bit++, rest >>>= 1) {
			if ((rest & 1) !== 0) this.#counts[bit]!++;
		}
		this.#kinds |= kinds;
	}

	/** Decrements the count of each given kind. @throws RangeError if a count is already zero. */
	remove(kinds: Kinds): void {
		for (let bit = 0, rest = kinds; rest !== 0; bit++, rest >>>= 1) {
			if ((rest & 1) === 0) continue;
			const left = --this.#counts[bit]!;
			if (left < 0) throw new RangeError(`expected a ${COUNTED_KINDS[bit]} lease to end, but there is none`);
			if (left === 0) this.#kinds &= ~(1 << bit);
		}
	}
}
