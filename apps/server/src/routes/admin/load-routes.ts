import { type SystemLoad as Label, SYSTEM_LOADS } from "@sensocto/protocol";
import { loadSchema } from "@sensocto/protocol/schemas";
import { z } from "zod";
import { loadView } from "../../domain/load/load-view.ts";
import type { SystemLoad } from "../../domain/load/system-load.ts";
import { nodeQuery } from "../../infrastructure/cluster/routes-on-owner.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";

interface LoadRoutesContext {
	readonly load: SystemLoad;
}

const body = z.object({
	label: z
		.enum(SYSTEM_LOADS as [Label, ...Label[]])
		.nullable()
		.describe("Load level to report to devices and viewers. null restores the measured level."),
});

/** Registers the route that overrides the load label, for load drills. */
export async function loadRoutes(app: TypedApp, { load }: LoadRoutesContext): Promise<void> {
	app.post(
		"/api/admin/load",
		{
			config: { permission: "operations:change", audit: "override the load level", node: "of query" },
			schema: {
				summary: "Override the load level",
				querystring: nodeQuery,
				tags: ["operations"],
				body,
				response: { 200: z.object({ load: loadSchema.nullable() }) },
			},
		},
		(request) => {
			load.inject(request.body.label);
			return { load: load.reading === undefined ? null : loadView(load.reading) };
		},
	);
}
