import { untrack } from "svelte";
import { changes } from "../changes.svelte.ts";
import { playgroundClock } from "../clock/local-time.ts";
import { clockRevision, liveValueOf } from "../clock/sensor-clock.ts";
import { viewClock } from "../clock/view-clock.svelte.ts";
import { directory } from "../directory.svelte.ts";
import { pulse } from "../pulse.svelte.ts";
import type { StreamBuffer } from "../streams/stream-buffer.ts";
import { readLiveHistory } from "./live-history.ts";
import { WindowFiller } from "./window-filler.ts";

/** Time span in ms that the seed (the recent samples that the server sends on subscription) usually covers. */
const SEEDED_MS = 60_000;
/** If the seed should cover the window, history is requested only if no seed has arrived after this many ms. */
const SEED_WAIT_MS = 1_000;

/** A stream's live or stored samples within the view clock's window. Create it during component initialisation. */
export class FilledStream {
	readonly #live: StreamBuffer | undefined;
	#joined = $state.raw<StreamBuffer>();

	/** @param spanMs how much time the panel shows. */
	constructor(live: () => StreamBuffer | undefined, spanMs: () => number) {
		this.#live = $derived(live());
		const sensor = $derived(this.#live && directory.get(this.#live.sensorId));
		const revision = $derived(sensor && `${clockRevision(sensor)} ${changes.sensors.of([sensor.sensor_id])}`);
		$effect(() => {
			const stream = this.#live;
			// The server has no history of the playground's signals.
			if (stream === undefined || stream.type.shape === "structured" || playgroundClock) return;
			// The stored samples must be read again after an edit, and when the clock is set or confirmed.
			void revision;
			const filler = new WindowFiller(stream, {
				read: readLiveHistory,
				now: () => performance.now(),
				show: (buffer) => {
					this.#joined = buffer;
				},
			});
			const seedDueAt = performance.now() + SEED_WAIT_MS;
			$effect(() => {
				pulse.tick;
				const window = {
					endMs: viewClock.end(),
					spanMs: spanMs(),
					speed: viewClock.mode === "live" ? undefined : viewClock.replaySpeed,
				};
				const isSeedDue = stream.length === 0 && performance.now() < seedDueAt;
				if (isSeedDue && viewClock.behindMs() + window.spanMs <= SEEDED_MS) return filler.clear();
				untrack(() => {
					const attribute = sensor?.attributes.find(
						({ attribute_id }) => attribute_id === stream.attributeId,
					);
					const last = sensor && attribute && liveValueOf(sensor, attribute);
					// A signal that went silent before the window has no samples in it.
					if (!attribute || !last || last.atMs < window.endMs - window.spanMs) filler.clear();
					else void filler.fill({ ...window, intervalMs: attribute.interval_ms });
				});
			});
			return () => filler.clear();
		});
	}

	/** The buffer to draw; undefined without a stream. */
	get buffer(): StreamBuffer | undefined {
		return this.#live && (this.#joined ?? this.#live);
	}
}
