import type { SynchronyWatch } from "@sensocto/protocol";
import type { VisibleSensors } from "../../policy/visible-sensors.ts";
import type { SynchronyListener, SynchronyRoom, SynchronyWatches } from "./synchrony-watches.ts";

/** The subscription of one viewer. Each successful request replaces the previous one. */
export class SynchronyWatching {
	readonly #watches: SynchronyWatches;
	readonly #listener: SynchronyListener;
	readonly #visibleSensors: VisibleSensors | null;
	readonly #unlisten: (() => void) | undefined;
	#watched: SynchronyWatch | null = null;
	#releases: (() => void)[] = [];
	/** Whether the viewer uses the group of all sensors, which it shares with other viewers. */
	#isUnfiltered = false;

	/** @param visibleSensors The sensors that the viewer may see, or null for all. */
	constructor(
		watches: SynchronyWatches,
		listener: SynchronyListener,
		visibleSensors: VisibleSensors | null = null,
	) {
		this.#watches = watches;
		this.#listener = listener;
		this.#visibleSensors = visibleSensors;
		this.#unlisten = visibleSensors?.onChange((sensorId) => {
			const watched = this.#watched;
			if (watched === null) return;
			if (this.#isUnfiltered) {
				// Without a group of its own, the viewer must get nothing.
				if (!this.replace(watched)) this.#release();
			} else if (watched.sensors?.includes(sensorId) === true) this.replace(watched);
		});
	}

	/**
	 * Replaces the subscription. Returns false and changes nothing if there are too many groups.
	 *
	 * @param room The room that the request refers to.
	 * @param isFiltered Whether the room contains sensors that the viewer may not see.
	 */
	replace(watch: SynchronyWatch, room?: SynchronyRoom, isFiltered = false): boolean {
		const visibleSensors = this.#visibleSensors;
		// Viewers that request a list of sensors share a group if they may see the same subset of that list.
		const sensors = room ?? watch.sensors?.filter((id) => visibleSensors?.sees(id) ?? true) ?? null;
		const isUnfiltered = sensors === null && visibleSensors?.seesAll === true;
		const needsFilter = (sensors === null && !isUnfiltered) || isFiltered;
		const begun: (() => void)[] = [];
		for (const kind of watch.kinds) {
			// Each request gets its own listener, so that releasing the old subscription does not remove the new one.
			const listener: SynchronyListener = (json) => this.#listener(json);
			const release = this.#watches.watch(kind, sensors, listener, needsFilter ? visibleSensors : null);
			if (release === undefined) {
				for (const each of begun) each();
				return false;
			}
			begun.push(release);
		}
		this.#release();
		this.#watched = watch;
		this.#isUnfiltered = isUnfiltered;
		this.#releases = begun;
		return true;
	}

	/** Ends the subscription. */
	close(): void {
		this.#unlisten?.();
		this.#release();
	}

	#release(): void {
		for (const release of this.#releases) release();
		this.#releases = [];
	}
}
