import { backoffMs } from "@sensocto/protocol";
import { on } from "svelte/events";
import { localTime } from "../../stores/clock/local-time.ts";
import { session } from "../../stores/session.svelte.ts";
import { RoomClock } from "./room-clock.ts";
import type { RoomSession } from "./room-session.svelte.ts";

/**
 * Delay before the next measurement. It starts short, because the first measurement competes with the loading of
 * the page, and grows to a minute only, because phone clocks drift.
 */
const DELAY = { firstMs: 1_000, maxMs: 60_000 };

/** Returns the room's clock and keeps it synchronised. Must be called during component initialization. */
export function followRoomClock(live: () => RoomSession): RoomClock {
	const clock = new RoomClock(async () => {
		const { server_time_ms } = (await live().ask("time", {})) as { server_time_ms: number };
		return server_time_ms;
	}, localTime);
	$effect(() => {
		if (live().joins === 0) return;
		let timer: ReturnType<typeof setTimeout>;
		const measure = (count: number): void => {
			// While disconnected, keep the previous estimate.
			clock.measure().catch(() => {});
			clearTimeout(timer);
			timer = setTimeout(() => measure(count + 1), backoffMs(DELAY, count));
		};
		// The tab's clock stops while the phone sleeps.
		const stopListening = on(document, "visibilitychange", () => measure(0));
		measure(0);
		return () => {
			stopListening();
			clearTimeout(timer);
		};
	});
	// The pacer must also run if the connection is lost before the first measurement.
	$effect(() => {
		if (session.announced && session.hasServerTime) clock.assume(session.serverNow());
	});
	return clock;
}
