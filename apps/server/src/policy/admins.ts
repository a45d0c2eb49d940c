/** What the admin role adds to a person's access to sensors. It never overrides the owner's stop. */

import {
	coveredBy,
	type Grant,
	intersectRanges,
	isActive,
	mergeRanges,
	openGrant,
	type ReadableRange,
	type Sharing,
	UNLIMITED,
} from "./grants.ts";
import { actorOf, type Identity, isAdmin } from "./identity.ts";
import type { SensorResource } from "./resources.ts";
import { lentPeriods } from "./wearers.ts";

const ADMIN_ROUTES = /^\/api\/admin(\/|$)/;
const SENSOR_ROUTES = /^\/api\/(sensors|older-sensors|export)(\/|$)/;

/**
 * Whether an admin reads all samples on a route, even if their owner has stopped sharing.
 *
 * @param isRequested Whether the request explicitly asks for it. Only the admin pages need no such request.
 */
export function hasFullAccess(routeUrl: string, isRequested: boolean): boolean {
	return ADMIN_ROUTES.test(routeUrl) || (isRequested && SENSOR_ROUTES.test(routeUrl));
}

/**
 * Whether an owner's stop limits an admin's request. Such a request cannot edit the sensor either, because the settings
 * show recent values, and a new visibility or a repair can reveal the stopped times.
 */
export function isLimitedByStop(who: Identity, sensor: SensorResource): boolean {
	return isAdmin(who) && who.ignoresStops !== true && sensor.owner !== actorOf(who)?.id && wasStopped(sensor);
}

/** Whether the owner of a sensor has ever kept samples from others, or reserved them for a wearer. */
export function wasStopped(sensor: SensorResource): boolean {
	if (sensor.owner === null) return false;
	return isClosed(sensor) || stoppedSharing(sensor).length > 0 || lentPeriods(sensor).length > 0;
}

/** Whether the admin role shows a person's sensor live. A pause in any room prevents it. */
export function isLiveForAdmins(sensor: SensorResource): boolean {
	if (isClosed(sensor)) return false;
	return stoppedSharing(sensor).every((sharing) => isActive(sharing) && openGrant(sharing) !== undefined);
}

/**
 * Returns the times of a person's sensor that the admin role covers: those that no stop has kept from anyone.
 *
 * @param clockOffsetMs See `rangeOf`.
 */
export function rangesForAdmins(sensor: SensorResource, clockOffsetMs?: number): ReadableRange[] {
	if (isClosed(sensor)) return [];
	const rangesOf = (grants: readonly Grant[]): ReadableRange[] =>
		mergeRanges(grants.flatMap((grant) => coveredBy(grant, clockOffsetMs)));
	let ranges = rangesOf([UNLIMITED]);
	for (const { grants } of stoppedSharing(sensor)) ranges = intersectRanges(ranges, rangesOf(grants));
	return ranges;
}

/** Whether the admin role covers no time at all, because the sensor is private, withdrawn or used for practice. */
function isClosed({ rooms, visibility, wasWithdrawn }: SensorResource): boolean {
	if (visibility === "private" || wasWithdrawn === true) return true;
	for (const [room] of rooms) if (room.practiceOf !== undefined) return true;
	return false;
}

/** Returns each sharing that has had a stop. The grants to everyone keep a pause even after its room is deleted. */
function stoppedSharing({ owner, publicSharing, rooms }: SensorResource): Sharing[] {
	const stopped = publicSharing === undefined ? [] : [publicSharing];
	for (const [, sharing] of rooms) if (sharing.wasStopped && sharing.owner === owner) stopped.push(sharing);
	return stopped;
}
