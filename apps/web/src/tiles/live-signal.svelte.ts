import { untrack } from "svelte";
import { catalogued } from "../charts/readout/primary-attribute.ts";
import { isSlow } from "../charts/readout/slow-signal.ts";
import { type TileFacts, type TileSubject, tileFacts } from "../charts/readout/tile-facts.ts";
import { viewClock } from "../stores/clock/view-clock.svelte.ts";
import { directory } from "../stores/directory.svelte.ts";
import { FilledStream } from "../stores/past/filled-stream.svelte.ts";
import { pulse } from "../stores/pulse.svelte.ts";
import { session } from "../stores/session.svelte.ts";
import { delivery } from "../stores/streams/delivery.svelte.ts";
import { streams } from "../stores/streams/live-streams.ts";
import type { StreamHandle } from "../stores/streams/streams.ts";
import type { LensEntry } from "./lens-entry.ts";

/** Minimum backlog to request. Without it, slow signals would have no value to show. */
const SEED_MS = 60_000;

/** A live signal that is subscribed only while it is visible. Must be created during component initialization. */
export class LiveSignal {
	readonly #sensorId: string | undefined;
	readonly #attributeId: string | undefined;
	#handle = $state.raw<StreamHandle>();
	readonly #stream = new FilledStream(
		() => this.#handle?.buffer,
		() => viewClock.windowMs,
	);

	constructor(entry: () => LensEntry | undefined, isOnScreen: () => boolean) {
		// Lists recreate their entry objects from time to time. Resubscribe only if the ids change.
		this.#sensorId = $derived(entry()?.sensorId);
		this.#attributeId = $derived(entry()?.attributeId);
		$effect(() => {
			const [sensorId, attributeId] = [this.#sensorId, this.#attributeId];
			if (sensorId === undefined || attributeId === undefined || !isOnScreen()) return;
			const claim = streams.acquire(sensorId, attributeId, {
				seedMs: Math.max(SEED_MS, viewClock.windowMs),
			});
			untrack(() => {
				this.#handle = claim;
			});
			return () => {
				claim.release();
				this.#handle = undefined;
			};
		});
	}

	/** The signal's metadata and sample buffer. Undefined until the server has reported the signal. */
	get subject(): TileSubject | undefined {
		const sensor = this.#sensorId === undefined ? undefined : directory.get(this.#sensorId);
		const attribute = sensor?.attributes.find(({ attribute_id }) => attribute_id === this.#attributeId);
		if (sensor === undefined || attribute === undefined) return undefined;
		return {
			sensor,
			attribute,
			type: catalogued(attribute),
			buffer: this.#stream.buffer,
			connected: !session.announced,
			deliveryMs: delivery.notice.interval_ms,
			isSlow: isSlow(sensor, attribute),
		};
	}

	/** The signal's value and status at the time shown. Recomputed four times per second. */
	get facts(): TileFacts | undefined {
		pulse.tick;
		const { subject } = this;
		return subject && tileFacts(subject, viewClock.end(), viewClock.mode === "live");
	}
}
