import { randomUUID } from "node:crypto";
import { LIMITS } from "@sensocto/protocol";
import { z } from "zod";
import { credentialOf } from "../../accounts/credentials.ts";
import { ownerTag, type ViewerTokens } from "../../accounts/tokens/viewer-tokens.ts";
import type { Ownership } from "../../domain/sensor-index/ownership.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import { actorOf } from "../../policy/identity.ts";
import { may } from "../../policy/may.ts";

interface ViewerRoutesContext {
	readonly ownership: Pick<Ownership, "resource">;
	readonly viewerTokens: ViewerTokens;
}

const body = z
	.object({
		view_id: z
			.string()
			.min(1)
			.max(LIMITS.idBytes)
			.optional()
			.describe("Id of the view. Default: a random id."),
		sensors: z
			.array(z.string().min(1).max(LIMITS.idBytes))
			.max(1_000)
			.optional()
			.describe("Sensors that the token gives access to. Default: all that the caller may see."),
	})
	.nullish();

const createdToken = z.object({
	token: z.string(),
	view_id: z.string(),
	topic: z.string().describe("Channel topic to join with this token."),
	expires_at: z.iso.datetime(),
});

/** Registers the route that issues tokens for the legacy viewer channel. */
export async function viewerRoutes(app: TypedApp, context: ViewerRoutesContext): Promise<void> {
	app.post(
		"/api/viewer-tokens",
		{
			config: { permission: "self:change", audit: "create a viewer token" },
			schema: {
				summary: "Create a token for the channel viewer:data:<token>",
				tags: ["viewers"],
				body,
				response: { 200: createdToken },
			},
		},
		(request) => {
			const viewId = request.body?.view_id ?? randomUUID();
			const actor = actorOf(request.identity);
			const person = actor
				? { id: actor.id, role: actor.role, hostsAllRooms: actor.hostsAllRooms }
				: undefined;
			const owners = request.body?.sensors
				?.map((sensorId) => context.ownership.resource(sensorId))
				.map((sensor) =>
					sensor.isNew !== true && may(request.identity, "see", sensor) ? ownerTag(sensor) : null,
				);
			const { token, expiresAt } = context.viewerTokens.sign(
				viewId,
				request.body?.sensors ?? null,
				person,
				credentialOf(request.identity),
				owners,
			);
			return {
				token,
				view_id: viewId,
				topic: `viewer:data:${token}`,
				expires_at: new Date(expiresAt).toISOString(),
			};
		},
	);
}
