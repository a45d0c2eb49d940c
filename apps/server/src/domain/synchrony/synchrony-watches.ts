import { SYNCHRONY_LIMITS, type SynchronyKind } from "@sensocto/protocol";
import type { VisibleSensors } from "../../policy/visible-sensors.ts";

/** Receives each update as JSON, which is serialised once for all viewers of the group. */
export type SynchronyListener = (updateJson: string) => void;

/** A room and its current sensors. */
export interface SynchronyRoom {
	readonly id: string;
	sensors(): Iterable<string>;
}

/** A group with at least one viewer. */
export interface WatchedGroup {
	readonly kind: SynchronyKind;
	/** A list of sensor ids, a room, or null for all online sensors. */
	readonly sensors: readonly string[] | SynchronyRoom | null;
	/** The sensors that the viewers may see, or null for all. */
	readonly visibleSensors: VisibleSensors | null;
	readonly listeners: Set<SynchronyListener>;
	/** Whether the next update must include the trend, because a new viewer has subscribed. */
	wantsPast: boolean;
}

/**
 * The subscriptions to synchrony groups.
 *
 * This state outlives the SyncComputer, so subscriptions survive its crash.
 *
 * Invariants:
 * 1. A group is listed while it has a listener.
 * 2. Viewers of the same sensors share one group. Viewers with a filtered view each have their own.
 * 3. There are at most {@link SYNCHRONY_LIMITS.groups} groups.
 */
export class SynchronyWatches {
	readonly #groups = new Map<string, WatchedGroup>();
	readonly #wakers = new Set<() => void>();

	/** The groups that have viewers. */
	get groups(): Iterable<WatchedGroup> {
		return this.#groups.values();
	}

	/** Number of groups. */
	get size(): number {
		return this.#groups.size;
	}

	/** Subscribes to a group. Returns a function that unsubscribes, or undefined if there are too many groups. */
	watch(
		kind: SynchronyKind,
		sensors: readonly string[] | SynchronyRoom | null,
		listener: SynchronyListener,
		visibleSensors: VisibleSensors | null = null,
	): (() => void) | undefined {
		const members = sensors === null ? null : "id" in sensors ? sensors.id : [...sensors].sort();
		const key = JSON.stringify([kind, members, visibleSensors?.serial ?? null]);
		let group = this.#groups.get(key);
		if (group === undefined) {
			if (this.#groups.size >= SYNCHRONY_LIMITS.groups) return undefined;
			group = { kind, sensors, visibleSensors, listeners: new Set(), wantsPast: true };
			this.#groups.set(key, group);
		}
		group.wantsPast = true;
		const { listeners } = group;
		listeners.add(listener);
		for (const wake of this.#wakers) wake();
		return () => {
			if (listeners.delete(listener) && listeners.size === 0) this.#groups.delete(key);
		};
	}

	/** Calls `wake` on every new subscription. Returns a function that removes the callback. */
	onWatch(wake: () => void): () => void {
		this.#wakers.add(wake);
		return () => this.#wakers.delete(wake);
	}
}
