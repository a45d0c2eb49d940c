import { checkSchema } from "@sensocto/protocol/schemas";
import { z } from "zod";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import type { ServerChecks } from "../../web/admin/checks/server-checks.ts";

/** The route for the results of the server's checks. */
export function checkRoutes(app: TypedApp, checks: ServerChecks): void {
	app.get(
		"/api/admin/checks",
		{
			config: { permission: "operations:see", audit: { exempt: "no personal data" } },
			schema: {
				summary:
					"Check the disk, storage, backups, jobs, certificate, calls, email, clock, exposure and runtimes",
				tags: ["operations"],
				response: { 200: z.object({ checks: z.array(checkSchema) }) },
			},
		},
		async ({ host }) => ({ checks: await checks.run(host) }),
	);
}
