import { myDataSchema } from "@sensocto/protocol/schemas";
import type { Me } from "../../accounts/me.ts";
import type { OwnSensors } from "../../domain/privacy/own-sensors.ts";
import type { Quotas } from "../../domain/quotas/quotas.ts";
import type { Wearers } from "../../domain/recordings/wearers.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import type { AuditLog } from "../../storage/audit/audit-log.ts";

const MAX_ENTRIES = 200;

interface MyDataRoutesContext {
	readonly audit: Pick<AuditLog, "changesOf" | "readsOf">;
	readonly me: Me;
	readonly ownSensors: OwnSensors;
	readonly quotas: Pick<Quotas, "usage">;
	readonly wearers: Pick<Wearers, "wornBy">;
}

/** The "My data" overview, for users and guests. */
export function myDataRoutes(
	app: TypedApp,
	{ audit, me, ownSensors, quotas, wearers }: MyDataRoutesContext,
): void {
	app.get(
		"/api/me/data",
		{
			config: { permission: "self:see", audit: { exempt: "own data" } },
			schema: {
				summary: "List my sensors, who can see them and who has read their history",
				tags: ["accounts"],
				response: { 200: myDataSchema },
			},
		},
		async ({ identity }) => {
			const { id } = await me.view(identity);
			const sensors = await ownSensors.list(identity, id);
			const sensorIds = sensors.map(({ sensor_id }) => sensor_id);
			const reads = await audit.readsOf(sensorIds, id, MAX_ENTRIES);
			const changes = await audit.changesOf(sensorIds, id, MAX_ENTRIES);
			return {
				sensors,
				worn: wearers.wornBy(identity, id),
				reads,
				changes,
				usage: await quotas.usage(identity),
			};
		},
	);
}
