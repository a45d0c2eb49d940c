import { type Sharing, UNLIMITED } from "../../../../policy/grants.ts";
import type { PracticeGrant } from "../../../../policy/rooms.ts";
import { NO_CONSENT } from "../../../../policy/sharing.ts";
import { newSharing, settle } from "../grant-changes.ts";
import { afterEvent, type CommonEvent } from "../grant-events.ts";
import type { Moment } from "../moment.ts";
import { gapsOf, subtractPeriods } from "./practice-pauses.ts";

type Grants = readonly PracticeGrant[];

/** An account takes over a guest. */
interface Merge {
	readonly kind: "merge";
	readonly ofGuest: Grants;
	/** The ids of the practice rooms of each. */
	readonly rooms: Readonly<Record<"account" | "guest", readonly string[]>>;
}

/** Everything that can happen to the sharing of a person's practice with one room. */
export type PracticeEvent =
	| CommonEvent
	| Merge
	| { readonly kind: "share all" }
	| { readonly kind: "stop" | "end stop" | "end stop and pause" }
	| { readonly kind: "withhold"; readonly periods: Grants };

/** A person's grants of practice to a room. */
export interface StoredPractice {
	readonly grants: Grants;
	/** Server time in ms, or null unless the room is deleted. */
	readonly roomDeletedAt: number | null;
}

/** Returns grants of practice after an event. They change like those of a sensor that has no device times. */
export function afterPracticeEvent(
	event: PracticeEvent,
	{ grants, roomDeletedAt }: StoredPractice,
	serverMs: number,
): Grants {
	if (event.kind === "share all") return [{ from: null, until: null }];
	if (event.kind === "withdraw") return [];
	if (event.kind === "merge") return merged(grants, event, serverMs);
	// Practice that was never shared, or was withdrawn, stays private.
	if (grants.length === 0) return grants;
	const now: Moment = { serverMs, offsetMs: 0, provenOffsetMs: null, nextDeviceMs: null, newest: new Map() };
	const before = toSharing(grants);
	const settled = (after: Sharing): Grants =>
		toGrants(settle(after, now, roomDeletedAt), grants.at(-1)?.starts, serverMs);
	switch (event.kind) {
		case "stop":
			return settled({ ...before, isHidden: true });
		case "end stop":
			return settled({ ...before, isHidden: false });
		case "end stop and pause":
			return settled({ ...before, isHidden: false, isPaused: false });
		case "withhold":
			return settled({ ...before, grants: toSharing(subtractPeriods(grants, event.periods)).grants });
		default:
			return settled(afterEvent(event, before, now)!);
	}
}

/** The pauses and stops of both apply to the person. The earlier practice of one who has shared none stays private. */
function merged(own: Grants, { ofGuest, rooms }: Merge, serverMs: number): Grants {
	const shared = [own, ofGuest].filter((grants) => grants.length > 0);
	if (shared.length === 0) return own;
	const holes = shared.flatMap(gapsOf);
	let starts = own.at(-1)?.starts;
	for (const id of [...(own.length === 0 ? rooms.account : []), ...(ofGuest.length === 0 ? rooms.guest : [])])
		starts = { ...starts, [id]: serverMs };
	const states = shared.map(toSharing);
	const after: Sharing = {
		...toSharing(subtractPeriods(shared.flat(), holes)),
		isPaused: states.some(({ isPaused }) => isPaused),
		isHidden: states.some(({ isHidden }) => isHidden),
	};
	return toGrants(after, starts, serverMs);
}

/** A stop closes the grants independently of a pause, as hiding does for a sensor. */
function toSharing(grants: Grants): Sharing {
	const last = grants.at(-1);
	return {
		...newSharing(null, NO_CONSENT, true),
		grants: grants.map(({ from, until }) => ({ ...UNLIMITED, from, until })),
		isPaused: last?.stop?.isPaused ?? last?.until !== null,
		isHidden: last?.stop !== undefined,
	};
}

function toGrants(
	{ grants, isHidden, isPaused }: Sharing,
	starts: PracticeGrant["starts"],
	serverMs: number,
): Grants {
	const periods = grants.map(({ from, until }) => ({ from, until }));
	// An empty period keeps the switch on, so that the person can resume without sharing the past.
	const last = periods.pop() ?? { from: serverMs, until: serverMs };
	return [...periods, { ...last, ...(isHidden && { stop: { isPaused } }), ...(starts && { starts }) }];
}
