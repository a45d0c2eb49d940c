import { SensoctoError } from "@sensocto/protocol";
import { assignmentSchema, doneSchema, wornAudienceSchema } from "@sensocto/protocol/schemas";
import { z } from "zod";
import type { Me } from "../../accounts/me.ts";
import type { Recordings } from "../../domain/recordings/recordings.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import { actorOf } from "../../policy/identity.ts";
import { sensorParams } from "./sensor-routes.ts";

interface WearerRoutesContext {
	readonly me: Pick<Me, "view">;
	readonly recordings: Pick<Recordings, "allows" | "rows" | "wearers">;
}

const tags = ["recordings"];
const recording = z.uuid().describe("The id of a session or recording.");
const params = sensorParams.extend({ recording });
const done = { 200: doneSchema };

/** Registers the routes with which an owner assigns a sensor, and with which its wearer decides who reads the period. */
export function wearerRoutes(app: TypedApp, { me, recordings }: WearerRoutesContext): void {
	const { rows, wearers } = recordings;

	app.put(
		"/api/sensors/:id/wearers/:recording",
		{
			config: { permission: "sensor:change", audit: "assign a wearer" },
			schema: {
				summary: "Assign my sensor to the person who wears it in a session or recording",
				description: "It applies from the start of the session or recording, and replaces an earlier wearer.",
				tags,
				params,
				body: assignmentSchema,
				response: done,
			},
		},
		async ({ body, identity, params }) => {
			const row = await rows.find(params.recording);
			const isOthers = row?.kind === "plain" && row.owner_id !== actorOf(identity)?.id;
			if (row === undefined || isOthers || !recordings.allows(identity, "see", row))
				throw new SensoctoError("recording_not_found", { id: params.recording });
			await wearers.assign(row, wearers.check(identity, params.id, body, row));
			return { ok: true };
		},
	);

	app.delete(
		"/api/sensors/:id/wearers/:recording",
		{
			config: { permission: "sensor:change", audit: "remove a wearer" },
			schema: {
				summary: "Remove the wearer of my sensor in a session or recording",
				description: "The sensor's sharing then applies to these times again.",
				tags,
				params,
				response: done,
			},
		},
		async ({ identity, params }) => {
			await wearers.unassign(identity, params.id, params.recording.toLowerCase());
			return { ok: true };
		},
	);

	app.patch(
		"/api/me/worn/:recording",
		{
			config: { permission: "self:see", audit: "change sharing" },
			schema: {
				summary: "Share or withdraw what I have worn in a session or recording",
				tags,
				params: z.object({ recording }),
				body: z.object({ audience: wornAudienceSchema }),
				response: done,
			},
		},
		async ({ body, identity, params }) => {
			await wearers.setAudience((await me.view(identity)).id, params.recording.toLowerCase(), body.audience);
			return { ok: true };
		},
	);
}
