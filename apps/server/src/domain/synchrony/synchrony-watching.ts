import type { SynchronyWatch } from "@sensocto/protocol";
import type { Sight } from "../../policy/sight.ts";
import type { SynchronyListener, SynchronyRoom, SynchronyWatches } from "./synchrony-watches.ts";

/** What one viewer watches: each request replaces the one before, if it can be met. */
export class SynchronyWatching {
	readonly #watches: SynchronyWatches;
	readonly #listener: SynchronyListener;
	readonly #sight: Sight | null;
	readonly #unlisten: (() => void) | undefined;
	#watched: SynchronyWatch | null = null;
	#releases: (() => void)[] = [];

	/** @param sight whom the viewer sees; null for everybody. */
	constructor(watches: SynchronyWatches, listener: SynchronyListener, sight: Sight | null = null) {
		this.#watches = watches;
		this.#listener = listener;
		this.#sight = sight;
		this.#unlisten = sight?.onChange((sensorId) => {
			if (this.#watched?.sensors?.includes(sensorId) === true) this.replace(this.#watched);
		});
	}

	/**
	 * Watches that from now on; returns false, with nothing changed, when too many other groups are watched.
	 *
	 * @param room the one that the watch names.
	 * @param isFiltered Whether the room contains sensors that the viewer may not see.
	 */
	replace(watch: SynchronyWatch, room?: SynchronyRoom, isFiltered = false): boolean {
		const sight = this.#sight;
		// Who watches certain sensors shares the group with all who see the same of them.
		const sensors = room ?? watch.sensors?.filter((id) => sight?.sees(id) ?? true) ?? null;
		const begun: (() => void)[] = [];
		for (const kind of watch.kinds) {
			// A listener of its own for each request: ending the old one must not end the same group's new one.
			const listener: SynchronyListener = (json) => this.#listener(json);
			const release = this.#watches.watch(
				kind,
				sensors,
				listener,
				sensors === null || isFiltered ? sight : null,
			);
			if (release === undefined) {
				for (const each of begun) each();
				return false;
			}
			begun.push(release);
		}
		this.#release();
		this.#watched = watch;
		this.#releases = begun;
		return true;
	}

	/** Watches nothing any more. */
	close(): void {
		this.#unlisten?.();
		this.#release();
	}

	#release(): void {
		for (const release of this.#releases) release();
		this.#releases = [];
	}
}
