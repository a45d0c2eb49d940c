import type { AccountsPart } from "../../accounts/part.ts";
import type { NamesPart } from "../../domain/names/part.ts";
import type { RoomsPart } from "../../domain/rooms/part.ts";
import type { SensorsPart } from "../../domain/sensors/part.ts";
import type { DatabasePart } from "../../infrastructure/database/part.ts";
import type { Base } from "../../part.ts";
import type { AuditPart } from "../../storage/audit/part.ts";
import { Erasure } from "./erasure.ts";
import { peopleRoutes } from "./people-routes.ts";

interface Ground {
	readonly accounts: AccountsPart;
	readonly names: NamesPart;
	readonly rooms: RoomsPart;
	readonly audit: AuditPart;
	readonly database: DatabasePart;
	readonly sensors: SensorsPart;
}

/** Public profiles, and the erasure of personal data. */
export function peoplePart(
	{ log, parts }: Base,
	{ accounts, audit, database, names, rooms, sensors }: Ground,
) {
	const { ownership, registry } = names;
	const erasure = new Erasure({
		ownership,
		annotations: rooms.annotations,
		audit: audit.log,
		database: database.ref,
		removals: sensors.removals,
	});
	accounts.beforeDeletion((userId) => erasure.eraseUser(userId));
	ownership.onGone((sensorId) => {
		erasure
			.eraseSensor(sensorId)
			.catch((error: unknown) =>
				log.error({ err: error, sensorId }, "failed to erase the notes and names of a deleted sensor"),
			);
	});
	return parts.make({
		routes: (app) => peopleRoutes(app, { ...accounts, ownership, registry, rooms: rooms.store }),
	});
}
