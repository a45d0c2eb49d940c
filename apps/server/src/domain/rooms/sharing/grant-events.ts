import { type RoomAudience, SensoctoError } from "@sensocto/protocol";
import { isActive, type Sharing, type Stop } from "../../../policy/grants.ts";
import { NO_CONSENT, type Terms, withinShown } from "../../../policy/sharing.ts";
import {
	comeBack,
	divideAt,
	interrupt,
	newSharing,
	withAllHistory,
	withoutAllHistory,
	withTerms,
} from "./grant-changes.ts";
import type { Moment } from "./moment.ts";
import { endStop, hasOpenStop, startStop, stopsOf, withEarlierStop } from "./practice/stops.ts";
import { type Upload, type Withheld, withoutPractice, withPractice } from "./practice/upload-grants.ts";

/** How much of a sensor's history a room can read. */
export type SharedHistory = "all" | "since_added";

/** What an owner agrees to when sharing a sensor. */
export interface Consent {
	readonly history?: SharedHistory | undefined;
	/** The room's settings that the owner was shown. If the room asks for more by now, the owner is asked again. */
	readonly audience?: RoomAudience | undefined;
}

/** An event between a person and a room. It has the same effect on the grants of a sensor and on those of practice. */
export type CommonEvent =
	| { readonly kind: "pause" | "resume" | "withdraw" }
	/** `deletedAt` is a server time in ms. */
	| { readonly kind: "restore room"; readonly deletedAt: number };

/** What a person can do to the sharing of a phone's practice. Nothing else starts or ends a phone's stop. */
export type PhoneAction = "pause phone" | "resume phone" | "withdraw phone" | "hide phone" | "show phone";

/** The owner adds a sensor permanently, or shares it again. */
interface Share extends Consent {
	readonly kind: "share";
	/** The state of a sensor that is new to the room. */
	readonly first: Sharing;
	/** Whether a sensor that is new to the room shares all history by default. */
	readonly isImported: boolean;
	/** Whether the caller may only resume under the earlier terms. */
	readonly keepsTerms: boolean;
}

/** The owner agrees to a room's terms, or only limits the earlier ones to an audience. */
interface Agreement extends Pick<Consent, "audience"> {
	readonly terms: Terms | undefined;
}

/** The owner changes the sharing of a sensor that is in the room. */
interface Update extends Agreement, Consent {
	readonly kind: "update";
	readonly sensorId: string;
	readonly paused: boolean | undefined;
	/** Whether a room that lost the sensor when it was private gets it back. */
	readonly unhides: boolean;
	readonly mayResume: boolean;
}

/** An event that does nothing to a sensor without a state in the room. */
type LaterEvent =
	| CommonEvent
	| { readonly kind: PhoneAction | "remove" | "end visit" }
	| ({ readonly kind: "agree" } & Agreement)
	/** Divides the grants now, and at earlier server times in ms. */
	| { readonly kind: "split"; readonly earlier: readonly number[] }
	| ({ readonly kind: "receive practice" } & Upload)
	| ({ readonly kind: "withhold practice" } & Withheld);

/** Everything that can happen to a sensor in one room. */
export type GrantEvent =
	| LaterEvent
	| Share
	| Update
	| { readonly kind: "add public"; readonly owner: string | null }
	| { readonly kind: "add unowned"; readonly terms: Terms }
	| { readonly kind: "begin visit"; readonly first: Sharing }
	/** A sensor without stored stops starts with those of its phone. */
	| { readonly kind: "join phone"; readonly first: Sharing; readonly stops: readonly Stop[] };

const RESUMED = { isPaused: false, isHidden: false } as const;

/**
 * Returns a sensor's state in a room after an event, or undefined if it has none. `settle` then opens or closes a grant
 * as that state requires.
 *
 * @throws SensoctoError `forbidden`, `not_in_room`
 */
export function afterEvent(event: GrantEvent, before: Sharing | undefined, now: Moment): Sharing | undefined {
	switch (event.kind) {
		case "share":
			return limitedTo(afterShare(event, before), event.audience);
		case "update":
			return afterUpdate(event, before);
		case "add public":
			if (before?.isPaused) throw new SensoctoError("forbidden");
			// Without its owner's consent, the room loses access as soon as the sensor is no longer public.
			return before?.leftAt === null ? before : newSharing(event.owner, NO_CONSENT, true);
		case "add unowned":
			return before?.isPermanent ? before : newSharing(null, event.terms, true);
		case "begin visit":
			return before === undefined ? event.first : comeBack(before, now);
		case "join phone":
			return {
				...(before ?? event.first),
				stops: before?.stops === undefined ? event.stops : stopsOf(before),
			};
		default:
			return before && afterLaterEvent(event, before, now);
	}
}

function afterLaterEvent(event: LaterEvent, before: Sharing, now: Moment): Sharing | undefined {
	const { serverMs } = now;
	const stops = stopsOf(before);
	switch (event.kind) {
		case "pause":
			return { ...before, isPaused: true };
		case "resume":
			return { ...before, isPaused: false };
		case "withdraw":
			return withdrawn(before, serverMs);
		case "restore room":
			return interrupt(before, Math.min(event.deletedAt, before.leftAt ?? event.deletedAt), now);
		case "remove":
			// The owner's stop, and a visiting sensor's terms, remain.
			if (before.isPermanent && isActive(before)) return undefined;
			return { ...before, grants: [], isPermanent: false, leftAt: serverMs };
		case "end visit":
			return before.isPermanent ? before : { ...before, leftAt: before.leftAt ?? serverMs };
		case "agree":
			return withAgreement(before, event);
		case "split": {
			const closed = isActive(before) ? interrupt(before, serverMs, now) : before;
			return event.earlier.reduce((sharing, at) => divideAt(sharing, at, now), closed);
		}
		case "pause phone":
			return { ...before, isPaused: true, stops: startStop(stops, "pause", serverMs) };
		case "withdraw phone":
			return { ...withdrawn(before, serverMs), stops: withEarlierStop(stops, serverMs) };
		case "resume phone": {
			if (!hasOpenStop(stops, "pause")) return before;
			const back = { isPaused: false, isWithdrawn: false, isPermanent: true, leftAt: null };
			return { ...before, ...back, stops: endStop(stops, "pause", serverMs) };
		}
		case "hide phone":
			return { ...before, stops: startStop(stops, "private", serverMs) };
		case "show phone":
			return { ...before, isHidden: false, stops: endStop(stops, "private", serverMs) };
		case "receive practice":
			return withPractice(before, event, now);
		case "withhold practice":
			return withoutPractice(before, event, now);
	}
}

function afterShare({ first, history, isImported, keepsTerms }: Share, before: Sharing | undefined): Sharing {
	if (before === undefined || before.terms.live === "none")
		return withHistory(first, history ?? (isImported ? "all" : undefined));
	const terms = isActive(before) || keepsTerms ? before.terms : first.terms;
	if (before.leftAt !== null)
		return withHistory({ ...first, terms, wasStopped: first.wasStopped || before.wasStopped }, history);
	return withHistory({ ...before, ...RESUMED, terms, isPermanent: true }, history, !isActive(before));
}

function afterUpdate(event: Update, before: Sharing | undefined): Sharing {
	const { history, mayResume, paused, sensorId, unhides } = event;
	if (before === undefined || (before.leftAt !== null && !before.isPaused && paused === undefined))
		throw new SensoctoError("not_in_room", { id: sensorId });
	const after = { ...before, ...(unhides && RESUMED), ...(paused !== undefined && { isPaused: paused }) };
	const resumes = (before.isPaused && !after.isPaused) || (before.isHidden && !after.isHidden);
	if (resumes && !mayResume) throw new SensoctoError("forbidden");
	return withHistory(withAgreement(after, event), history, resumes);
}

function withdrawn(before: Sharing, serverMs: number): Sharing {
	// A running visit continues, so that the owner can resume without reconnecting the device.
	const leftAt = before.isPermanent ? serverMs : before.leftAt;
	return { ...before, grants: [], isPaused: true, isWithdrawn: true, isPermanent: false, leftAt };
}

function withAgreement(sharing: Sharing, { audience, terms }: Agreement): Sharing {
	return limitedTo(terms === undefined ? sharing : withTerms(sharing, terms), audience);
}

/** Limits a consent, including an earlier one, to the audience that was shown. */
function limitedTo(sharing: Sharing, shown: RoomAudience | undefined): Sharing {
	return shown === undefined ? sharing : withTerms(sharing, withinShown(sharing.terms, shown));
}

/** @param resumes Whether sharing resumes in the same request, so that all history reaches up to now. */
function withHistory(sharing: Sharing, history: SharedHistory | undefined, resumes = false): Sharing {
	if (history === "all") return withAllHistory(resumes ? { ...sharing, grants: [] } : sharing);
	return history === undefined ? sharing : withoutAllHistory(sharing);
}
