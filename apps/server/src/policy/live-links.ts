/** The permissions of a live link's holder. A link has its own grants of each sensor, which a stop closes like a room's. */

import { coveredBy, mergeRanges, openGrant, type ReadableRange, subtractRanges } from "./grants.ts";
import { type Identity, type Person, personOf } from "./identity.ts";
import type { SensorResource } from "./resources.ts";
import { lentPeriods, openPeriods, reservedRanges } from "./wearers.ts";

/** The identity under which the server reads for a link's holders. No request or socket ever has it. */
export function linkIdentity(linkId: string, creator: Person, sensorIds: Iterable<string>): Identity {
	return { kind: "view", linkId, person: creator, sensors: new Set(sensorIds), usesListedIds: true };
}

/** Whether a person may show a device's sensor on a link. Admins act as the owners of sensors that have none. */
export function mayLink(person: Person, sensor: SensorResource): boolean {
	// A replay, a formula and a room's synchrony contain the samples of other sensors.
	const isOriginal = !sensor.original && !sensor.formulaOf && !sensor.inputs && !sensor.sources;
	if (!isOriginal || sensor.isNew || person.role === "guest") return false;
	return sensor.owner === null ? person.role === "admin" : sensor.owner === person.id;
}

/**
 * Returns the times of a device's sensor that a link may read. There are none while its sharing is stopped, or while
 * another person wears it.
 *
 * @param clockOffsetMs See `rangeOf`.
 * @returns Undefined if the caller is no link.
 */
export function rangesForLink(
	who: Identity,
	sensor: SensorResource,
	clockOffsetMs?: number,
): ReadableRange[] | undefined {
	if (who.kind !== "view" || who.linkId === undefined || sensor.formulaOf !== undefined) return undefined;
	const [creator, sharing] = [personOf(who), sensor.linkSharing?.[who.linkId]];
	if (creator === null || !mayLink(creator, sensor) || !sharing || !openGrant(sharing)) return [];
	if (openPeriods(sensor).length > 0) return [];
	const granted = mergeRanges(sharing.grants.flatMap((grant) => coveredBy(grant, clockOffsetMs)));
	return subtractRanges(granted, reservedRanges(lentPeriods(sensor), clockOffsetMs));
}
