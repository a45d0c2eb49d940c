import type { AttentionLevel } from "@sensocto/protocol";
import { getOrInsert } from "../../infrastructure/get-or-insert.ts";
import type { DemandClass, Stream } from "./allocate.ts";

type MutableClass = Stream & { count: number };

/**
 * The allocator's input: streams grouped into classes of equal weight, cost and rate bounds.
 *
 * Streams are compared by their parameters, never by id. A class exists only while streams are counted in it.
 */
export class DemandClasses implements Iterable<DemandClass> {
	readonly #byWeight = new Map<number, Map<number, MutableClass[]>>();
	#size = 0;

	/** Number of classes. */
	get size(): number {
		return this.#size;
	}

	/** Adds `count` streams to the class that matches `stream`. */
	add(stream: Stream, count = 1): void {
		const byCost = getOrInsert(this.#byWeight, stream.weight, () => new Map());
		const classes = byCost.get(stream.cost);
		const known = classes?.find((other) => sameKind(other, stream));
		if (known !== undefined) {
			known.count += count;
			return;
		}
		const fresh = { ...stream, count };
		if (classes === undefined) byCost.set(stream.cost, [fresh]);
		else classes.push(fresh);
		this.#size++;
	}

	/** Removes all classes. */
	clear(): void {
		this.#byWeight.clear();
		this.#size = 0;
	}

	*[Symbol.iterator](): Iterator<DemandClass> {
		for (const byCost of this.#byWeight.values()) {
			for (const classes of byCost.values()) yield* classes;
		}
	}
}

function sameKind(one: Stream, other: Stream): boolean {
	return one.level === other.level && one.pool === other.pool && sameClaim(one.without, other.without);
}

function sameClaim(
	one: { weight: number; level: AttentionLevel } | undefined,
	other: { weight: number; level: AttentionLevel } | undefined,
): boolean {
	return one?.weight === other?.weight && one?.level === other?.level;
}
