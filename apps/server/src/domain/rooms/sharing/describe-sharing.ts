import type { Audience, SensorSharing } from "@sensocto/protocol/schemas";
import { toIso } from "../../../infrastructure/iso-time.ts";
import { isActive, type Sharing } from "../../../policy/grants.ts";
import { isGuestId } from "../../../policy/identity.ts";
import type { Visibility } from "../../../policy/resources.ts";
import type { RoomResource } from "../../../policy/rooms.ts";
import { effectiveTerms, needsConsent, type Terms } from "../../../policy/sharing.ts";
import { hasOpenStop, stopsOf } from "./practice/stops.ts";

/** A room in which a sensor is shared. */
interface DescribedRoom {
	readonly id: string;
	readonly name: string;
	/** Undefined if the room is deleted. */
	readonly settings: RoomResource | undefined;
}

/** Nobody else sees practice live, and hosts read it only if the person shares it. */
function termsInForce(room: RoomResource, agreed: Terms): Terms {
	const terms = effectiveTerms(room, agreed);
	if (room.practiceOf === undefined) return terms;
	return { ...terms, live: "none", history: room.sharedWith?.().length ? terms.history : "none" };
}

/** Describes to a sensor's owner how the sensor is shared with a room. */
export function describeSharing(
	{ id, name, settings }: DescribedRoom,
	sharing: Sharing,
	visibility: Visibility,
): SensorSharing {
	const { isHidden, isPaused, owner } = sharing;
	const grants = sharing.grants.filter(({ audience, isUpload }) => !isUpload || audience !== "none");
	const isPracticePaused = settings?.practiceOf !== undefined && hasOpenStop(stopsOf(sharing), "pause");
	// A phone shares its next practice without an open grant.
	const next = sharing.stops === undefined || isPracticePaused ? "none" : sharing.terms.history;
	const agreed = { ...sharing.terms, history: grants.at(-1)?.audience ?? next };
	const terms = settings === undefined ? agreed : termsInForce(settings, agreed);
	const shown = (audience: Audience): Audience => (isHidden || settings === undefined ? "none" : audience);
	const asksForMore = settings !== undefined && needsConsent(settings, sharing.terms, owner);
	const live = isActive(sharing) ? shown(terms.live) : "none";
	const awaitsConsent = live === "none" && !isPaused && settings?.practiceOf === undefined;
	const requested = settings?.privacy && { ...settings.privacy, is_public: settings.isPublic };
	return {
		room_id: id,
		room_name: name,
		...(settings?.practiceOf !== undefined && { is_practice: true }),
		...(isPracticePaused && { practice_paused: true }),
		live,
		history: shown(terms.history),
		history_from: toIso(grants[0]?.from ?? null),
		periods: grants.map(({ from, until }) => ({ from: toIso(from), until: toIso(until) })),
		paused: isPaused,
		is_deleted: settings === undefined,
		stored: terms.isStored || owner === null || !isGuestId(owner),
		...(awaitsConsent && requested && { requested }),
		needs_consent: !isPaused && (isHidden || (visibility === "room" && asksForMore)),
	};
}
