import { untrack } from "svelte";
import { readHistory } from "../../api/history-api.ts";
import { directory } from "../directory.svelte.ts";
import { playgroundClock } from "../local-time.ts";
import { pulse } from "../pulse.svelte.ts";
import type { StreamBuffer } from "../stream-buffer.ts";
import { viewClock } from "../view-clock.svelte.ts";
import { WindowFiller } from "./window-filler.ts";

/** The server's memory usually fills a window that reaches back no further than this, ms ... */
const SEEDED_MS = 60_000;
/** ... and history is asked only when nothing of it has come after so long. */
const SEED_WAIT_MS = 1_000;

/** The samples of a stream in the window of the page's clock, live or stored; to be made while a component is set up. */
export class FilledStream {
	readonly #live: StreamBuffer | undefined;
	#joined = $state.raw<StreamBuffer>();

	/** @param spanMs how much time the panel shows. */
	constructor(live: () => StreamBuffer | undefined, spanMs: () => number) {
		this.#live = $derived(live());
		$effect(() => {
			const stream = this.#live;
			// The server has no history of the playground's signals.
			if (stream === undefined || stream.type.shape === "structured" || playgroundClock) return;
			const filler = new WindowFiller(stream, {
				read: readHistory,
				now: () => performance.now(),
				show: (buffer) => {
					this.#joined = buffer;
				},
			});
			const seedDueAt = performance.now() + SEED_WAIT_MS;
			$effect(() => {
				pulse.tick;
				const window = {
					endMs: viewClock.end() - stream.offsetMs,
					spanMs: spanMs(),
					speed: viewClock.mode === "live" ? undefined : viewClock.replaySpeed,
				};
				const isSeedDue = stream.length === 0 && performance.now() < seedDueAt;
				if (isSeedDue && viewClock.behindMs() + window.spanMs <= SEEDED_MS) return filler.clear();
				untrack(() => {
					const attribute = directory
						.get(stream.sensorId)
						?.attributes.find(({ attribute_id }) => attribute_id === stream.attributeId);
					// What fell silent before the window has nothing in it.
					if (!attribute?.last_value || attribute.last_value.timestamp < window.endMs - window.spanMs)
						filler.clear();
					else void filler.fill({ ...window, intervalMs: attribute.interval_ms });
				});
			});
			return () => filler.clear();
		});
	}

	/** What to draw; undefined without a stream. */
	get buffer(): StreamBuffer | undefined {
		return this.#live && (this.#joined ?? this.#live);
	}
}
