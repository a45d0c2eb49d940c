import {
	type Grant,
	isActive,
	type LinkSharing,
	openGrant,
	rangeOf,
	type Sharing,
	UNLIMITED,
} from "../../../policy/grants.ts";
import { mapGrants, mapLinks } from "../../../policy/map-grants.ts";
import type { Terms } from "../../../policy/sharing.ts";
import type { OwnerChange } from "../../sensor-index/owner-rows.ts";
import type { Moment } from "./moment.ts";

/** Maximum number of grants per sensor and room. Beyond it, the room loses the oldest. */
const MAX_GRANTS = 1_000;

/** A visiting sensor that returns within this time keeps its grants, in ms. */
const RETURN_MS = 600_000;

/** Longest time that the server is assumed to need to notice that a clock was set back, in ms. */
const NOTICE_MS = 600_000;

/** A smaller overlap of a grant with a device's present time is jitter, in ms. */
const JITTER_MS = 1_000;

/** Returns the state of a sensor that is new to a room. {@link settle} opens its first grant. */
export function newSharing(owner: string | null, terms: Terms, isPermanent: boolean): Sharing {
	const stops = { isPaused: false, isWithdrawn: false, isHidden: false, wasStopped: false };
	return { owner, terms, grants: [], ...stops, isPermanent, leftAt: null };
}

/**
 * Opens or closes a grant as the other fields require. Every change passes through this function, so no change can
 * leave a grant open while sharing is stopped.
 *
 * @param roomDeletedAt Server time in ms at which the room was deleted, or null.
 */
export function settle(sharing: Sharing, now: Moment, roomDeletedAt: number | null): Sharing {
	if (sharing.isPaused || sharing.isHidden) {
		const until = Math.min(now.serverMs, sharing.leftAt ?? Infinity, roomDeletedAt ?? Infinity);
		return followClock(interrupt(sharing, until, now), now);
	}
	if (!isActive(sharing)) return sharing;
	if (openGrant(sharing) !== undefined)
		return startsInFuture(sharing, now) ? startNow(sharing, now) : sharing;
	// A device can upload samples from a stop later, which also distorts the estimate of its clock offset.
	const stopEnd = sharing.wasStopped ? Math.floor(now.serverMs - Math.max(now.offsetMs, 0)) : -Infinity;
	const grant: Grant = {
		audience: sharing.terms.history,
		from: now.serverMs,
		until: null,
		deviceFrom: now.nextDeviceMs === null ? null : Math.max(now.nextDeviceMs, stopEnd),
		deviceUntil: null,
		...(now.future !== undefined && { except: now.future }),
	};
	return { ...sharing, grants: [...sharing.grants, grant].slice(-MAX_GRANTS) };
}

/** Whether the open grant starts at a time of a clock that was ahead, and that is now correct. */
export function startsInFuture(sharing: Sharing, now: Pick<Moment, "provenOffsetMs" | "serverMs">): boolean {
	const isCorrect = now.provenOffsetMs !== null && Math.abs(now.provenOffsetMs) < JITTER_MS;
	return isCorrect && (openGrant(sharing)?.deviceFrom ?? 0) > now.serverMs + NOTICE_MS;
}

/** Lets the open grant cover new samples again. The samples that the clock has dated in the future before it stay hidden. */
function startNow(sharing: Sharing, { future, serverMs }: Moment): Sharing {
	const open = openGrant(sharing)!;
	if (future === undefined) return sharing;
	const except = {
		from: Math.min(future.from, open.except?.from ?? Infinity),
		to: Math.max(open.deviceFrom! - 1, open.except?.to ?? -Infinity),
	};
	return { ...sharing, grants: sharing.grants.with(-1, { ...open, deviceFrom: serverMs, except }) };
}

/**
 * Shortens the grants of a stopped sensor whose clock was set back, because its new samples get times that were shared.
 * Returns the same object if there is no such overlap.
 */
export function followClock(sharing: Sharing, now: Pick<Moment, "provenOffsetMs" | "serverMs">): Sharing {
	const stoppedAt = sharing.grants.at(-1)?.until ?? null;
	if (stoppedAt === null || now.provenOffsetMs === null) return sharing;
	const end = Math.floor(Math.max(stoppedAt, now.serverMs - NOTICE_MS) - now.provenOffsetMs);
	const overlaps = ({ deviceUntil }: Grant): boolean => deviceUntil !== null && deviceUntil > end + JITTER_MS;
	if (!sharing.grants.some(overlaps)) return sharing;
	const shorten = (grant: Grant): Grant =>
		overlaps(grant) ? { ...grant, deviceUntil: end - JITTER_MS } : grant;
	return mapGrants(sharing, shorten);
}

/**
 * Returns a sensor's grants to everyone after a change. Undefined means one grant of all times.
 *
 * @param isPrivate Whether the sensor is private after the change.
 */
export function changePublic(
	before: Sharing | undefined,
	{ publicGrants, visibility }: OwnerChange,
	isPrivate: boolean,
	now: Moment,
): Sharing | undefined {
	const base = before === undefined || publicGrants === "all history" ? ALWAYS_PUBLIC : before;
	const stops = publicGrants === "pause" || publicGrants === "withdraw";
	const isPaused = stops || (base.isPaused && visibility !== "public" && publicGrants !== "resume");
	const grants = publicGrants === "withdraw" ? [] : base.grants;
	const after = settle({ ...base, grants, isPaused, isHidden: isPrivate }, now, null);
	return after.wasStopped ? after : undefined;
}

/** Returns a sensor's grants to live links after a change. A stop from before a link's creation does not apply to it. */
export function changeLinks(
	before: LinkSharing | undefined,
	{ link, publicGrants, visibility }: OwnerChange,
	{ isPrivate, wasPrivate }: { readonly isPrivate: boolean; readonly wasPrivate: boolean },
	now: Moment,
): LinkSharing | undefined {
	const stops = publicGrants === "pause" || publicGrants === "withdraw";
	return mapLinks(link ? { [link.id]: ALWAYS_PUBLIC, ...before } : before, (sharing, id) => {
		const isResumed = link?.id === id && link.resumes;
		const staysPaused =
			sharing.isPaused && !isResumed && visibility !== "public" && publicGrants !== "resume";
		const isHidden = isPrivate && !isResumed && (sharing.isHidden || !wasPrivate);
		return settle({ ...sharing, isPaused: stops || staysPaused, isHidden }, now, null);
	});
}

const ALWAYS_PUBLIC: Sharing = {
	...newSharing(null, { live: "public", history: "public", isStored: true }, true),
	grants: [UNLIMITED],
};

/** Closes the open grant at a server time, which is now or earlier. */
export function interrupt(sharing: Sharing, until: number, now: Moment): Sharing {
	const open = openGrant(sharing);
	if (open === undefined) return { ...sharing, wasStopped: true };
	const estimate = Math.floor(until - now.offsetMs);
	const next = now.nextDeviceMs ?? estimate;
	const deviceUntil = until === now.serverMs ? next : Math.min(next, estimate);
	const shownFrom = (sharing.wasStopped ? open.deviceFrom : null) ?? Number.NEGATIVE_INFINITY;
	const shown = [...now.newest].filter(([, time]) => time >= shownFrom && time < deviceUntil);
	const closed: Grant = {
		...open,
		until,
		deviceFrom: open.from === null ? null : rangeOf(open, now.offsetMs).from,
		deviceUntil,
		signals: shown.map(([attributeId]) => attributeId),
	};
	const isEmpty = open.from !== null && open.from >= until;
	return {
		...sharing,
		wasStopped: true,
		grants: [...sharing.grants.slice(0, -1), ...(isEmpty ? [] : [closed])],
	};
}

/** Divides the closed grant that contains a server time into two, which together cover the same samples. */
export function divideAt(sharing: Sharing, at: number, { offsetMs }: Moment): Sharing {
	const divide = (grant: Grant): Grant[] => {
		if (grant.isUpload) return [grant];
		if (grant.until === null || at >= grant.until || at <= (grant.from ?? -Infinity)) return [grant];
		const { from, to } = rangeOf(grant, offsetMs);
		const deviceAt = Math.min(Math.max(Math.floor(at - offsetMs), from), to + 1);
		// A signal may have been sent only in the later part, so the earlier one names none.
		const earlier = { ...grant, until: at, deviceUntil: deviceAt, signals: [] };
		return [earlier, { ...grant, from: at, deviceFrom: deviceAt }];
	};
	return { ...sharing, grants: sharing.grants.flatMap(divide) };
}

/** Brings back a visiting sensor. Samples that reached the server while it was away stay hidden. */
export function comeBack(sharing: Sharing, now: Moment): Sharing {
	const { leftAt } = sharing;
	if (leftAt === null) return sharing;
	const hasSent = now.nextDeviceMs !== null && now.nextDeviceMs + now.offsetMs > leftAt + 1;
	const back = { ...(hasSent ? interrupt(sharing, leftAt, now) : sharing), leftAt: null };
	return now.serverMs - leftAt <= RETURN_MS ? back : { ...back, grants: [] };
}

/** Applies a new consent to the live signals and to the open grant. Closed grants keep their audience. */
export function withTerms(sharing: Sharing, terms: Terms): Sharing {
	const grants = sharing.grants.map((each) =>
		each.until === null ? { ...each, audience: terms.history } : each,
	);
	return { ...sharing, terms, grants };
}

/** Replaces the grants by one that covers all earlier samples, and ends where the last grant does. */
export function withAllHistory(sharing: Sharing): Sharing {
	// One grant of all uploads would also span the pauses, and so have no reader.
	if (sharing.grants.some(({ isUpload }) => isUpload))
		return {
			...sharing,
			grants: sharing.grants.map((each) => ({ ...each, audience: sharing.terms.history })),
		};
	const { deviceUntil = null, until = null } = sharing.grants.at(-1) ?? {};
	const grant: Grant = { audience: sharing.terms.history, from: null, until, deviceFrom: null, deviceUntil };
	if (sharing.grants.at(-1)?.signals === undefined) return { ...sharing, grants: [grant] };
	const signals = [...new Set(sharing.grants.flatMap((each) => each.signals ?? []))];
	return { ...sharing, grants: [{ ...grant, signals }] };
}

/** Deletes the grant that covers all earlier samples, if there is one. */
export function withoutAllHistory(sharing: Sharing): Sharing {
	return { ...sharing, grants: sharing.grants.filter(({ from }) => from !== null) };
}
