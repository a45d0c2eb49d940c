import { LIMITS } from "@sensocto/protocol";
import { alertSchema } from "@sensocto/protocol/schemas";
import { z } from "zod";
import { type Alerts, MAX_ALERTS } from "../../domain/alerts/alerts.ts";
import type { Ownership } from "../../domain/sensor-index/ownership.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import { historyStart } from "../../policy/may.ts";
import type { LogRead } from "../../storage/audit/audit-log.ts";

interface AlertRoutesContext {
	readonly alerts: Alerts;
	readonly logRead: LogRead;
	readonly ownership: Pick<Ownership, "resource">;
}

/** Number of alerts returned if a request specifies no limit. */
const DEFAULT_LIMIT = 100;

const query = z.object({
	limit: z.coerce
		.number()
		.int()
		.min(1)
		.max(MAX_ALERTS)
		.default(DEFAULT_LIMIT)
		.describe("Maximum number of alerts to return."),
	sensor_id: z.string().min(1).max(LIMITS.idBytes).optional().describe("Only alerts of this sensor."),
});

/** Registers the route that lists novelty alerts. */
export async function alertRoutes(
	app: TypedApp,
	{ alerts, logRead, ownership }: AlertRoutesContext,
): Promise<void> {
	app.get(
		"/api/alerts",
		{
			config: { permission: "platform:see", audit: { inHandler: "read history" } },
			schema: {
				summary: "List recent alerts, newest first",
				tags: ["sensors"],
				querystring: query,
				response: { 200: z.object({ alerts: z.array(alertSchema) }) },
			},
		},
		({ identity, query: { limit, sensor_id } }) => {
			const of = (id: string, at: number): boolean =>
				(sensor_id === undefined || id === sensor_id) && historyStart(identity, ownership.resource(id)) <= at;
			const found = alerts.last(limit, of);
			for (const alert of found) logRead(identity, alert.sensor_id);
			return { alerts: found };
		},
	);
}
