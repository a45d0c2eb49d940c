import { LIMITS, SensoctoError } from "@sensocto/protocol";
import { connectorSchema } from "@sensocto/protocol/schemas";
import type { FastifyRequest } from "fastify";
import { z } from "zod";
import type { Connector } from "../../domain/connectors/connector-resources.ts";
import type { Connectors, SensorFilter } from "../../domain/connectors/connectors.ts";
import type { Ownership } from "../../domain/sensor-index/ownership.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import { type Identity, type Person, personOf } from "../../policy/identity.ts";
import { may, seesEverything } from "../../policy/may.ts";
import type { AuditLog } from "../../storage/audit/audit-log.ts";

interface ConnectorRoutesContext {
	readonly audit: AuditLog;
	readonly connectors: Connectors;
	readonly ownership: Pick<Ownership, "resource">;
}

const tags = ["connectors"];
const params = connectorSchema.pick({ id: true });
const answer = { 200: z.object({ connector: connectorSchema }) };

/** Registers the routes for listing, renaming and removing the caller's devices. */
export async function connectorRoutes(
	app: TypedApp,
	{ audit, connectors, ownership }: ConnectorRoutesContext,
): Promise<void> {
	/** An admin reaches other people's devices, but an owner's stop applies. */
	const seenBy =
		(who: Identity): SensorFilter =>
		(sensorId) =>
			may(who, "see", ownership.resource(sensorId));

	/** Returns the requested connector and the user whose sensors it is scoped to. @throws SensoctoError `not_found` */
	const found = async (
		{ identity, params, url }: FastifyRequest,
		action: "see" | "change",
	): Promise<{ connector: Connector; person: Person | null }> => {
		const { id } = params as { id: string };
		const person = seesEverything(identity) ? null : personOf(identity);
		const connector = await connectors.find(id, person, seenBy(identity));
		const isAllowed = may(identity, action, { kind: "connector", id, owner: person?.id ?? null });
		if (connector === undefined || !isAllowed) throw new SensoctoError("not_found", { path: url });
		return { connector, person };
	};

	app.get(
		"/api/connectors",
		{
			config: { permission: "self:see", audit: { exempt: "own data" } },
			schema: {
				summary: "List my devices",
				tags,
				response: { 200: z.object({ connectors: z.array(connectorSchema) }) },
			},
		},
		async ({ identity }) => ({ connectors: await connectors.list(personOf(identity), seenBy(identity)) }),
	);

	app.get(
		"/api/connectors/:id",
		{
			config: { permission: "self:see", audit: { exempt: "own data" } },
			schema: { summary: "Get a device and its sensors", tags, params, response: answer },
		},
		async (request) => ({ connector: (await found(request, "see")).connector }),
	);

	app.put(
		"/api/connectors/:id",
		{
			config: { permission: "self:change", audit: { inHandler: "rename" } },
			schema: {
				summary: "Rename a device",
				description: "The name is kept even if the device later reports a different one.",
				tags,
				params,
				body: z.object({
					name: z
						.string()
						.trim()
						.min(1)
						.max(LIMITS.nameLength)
						.nullable()
						.describe("null restores the name that the device reports."),
				}),
				response: answer,
			},
		},
		async (request) => {
			const { name } = request.body;
			const { connector, person } = await found(request, "change");
			await connectors.rename(connector.id, person, name);
			note(request, "rename", { name });
			return { connector: (await found(request, "see")).connector };
		},
	);

	app.delete(
		"/api/connectors/:id",
		{
			config: { permission: "self:change", audit: { inHandler: "forget" } },
			schema: {
				summary: "Remove a disconnected device",
				description: "Its sensors and their history are kept. The device is listed again when it reconnects.",
				tags,
				params,
				response: { 200: z.object({ ok: z.literal(true), message: z.string() }) },
			},
		},
		async (request) => {
			const { connector, person } = await found(request, "change");
			await connectors.forget(connector.id, person);
			note(request, "forget", {});
			return {
				ok: true as const,
				message: `${connector.name} was removed. Its sensors keep their history.`,
			};
		},
	);

	const note = ({ identity, params }: FastifyRequest, action: string, changes: object): void =>
		audit.record(identity, {
			action,
			entity: "connectors",
			entityId: (params as { id: string }).id,
			changes,
		});
}
