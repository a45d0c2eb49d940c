import type { Sharing } from "../../../policy/grants.ts";
import { interrupt } from "./grant-changes.ts";
import type { Moment } from "./moment.ts";

/** An event between a person and a room. It has the same effect on the grants of a sensor and on those of practice. */
export type GrantEvent =
	| { readonly kind: "pause" | "resume" | "withdraw" }
	/** `deletedAt` is a server time in ms. */
	| { readonly kind: "restore room"; readonly deletedAt: number };

/** Returns the state after an event. `settle` then opens or closes a grant as that state requires. */
export function afterEvent(event: GrantEvent, before: Sharing, now: Moment): Sharing {
	switch (event.kind) {
		case "pause":
			return { ...before, isPaused: true };
		case "resume":
			return { ...before, isPaused: false };
		case "withdraw": {
			// A running visit continues, so that the owner can resume without reconnecting the device.
			const leftAt = before.isPermanent ? now.serverMs : before.leftAt;
			return { ...before, grants: [], isPaused: true, isWithdrawn: true, isPermanent: false, leftAt };
		}
		case "restore room":
			return interrupt(before, Math.min(event.deletedAt, before.leftAt ?? event.deletedAt), now);
	}
}
