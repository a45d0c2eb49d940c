import { reportedChangeSchema } from "@sensocto/protocol/schemas";
import { z } from "zod";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import { REPORT_PAGE } from "../../infrastructure/upgrades/read-report.ts";
import type { UpgradeReport } from "../../infrastructure/upgrades/upgrade-report.ts";

const tags = ["operations"];

/** Routes for the upgrade report. */
export function upgradeRoutes(app: TypedApp, report: UpgradeReport): void {
	app.get(
		"/api/admin/upgrade-report",
		{
			config: { permission: "operations:see", audit: { exempt: "no past samples" } },
			schema: {
				summary: "List what upgrades have changed on this server",
				description: `Each change has up to ${REPORT_PAGE} of its entries.`,
				tags,
				querystring: z.object({
					offset: z.coerce.number().int().min(0).default(0).describe("Entries to skip in each change."),
				}),
				response: { 200: z.object({ changes: z.array(reportedChangeSchema) }) },
			},
		},
		async ({ query }) => ({ changes: await report.read(query.offset) }),
	);

	app.delete(
		"/api/admin/upgrade-report/:kind",
		{
			config: { permission: "operations:change", audit: "mark an upgrade step as done" },
			schema: {
				summary: "Mark a change as done, which removes it from the upgrade report",
				tags,
				params: z.object({ kind: z.string().regex(/^\w+$/).describe("The `kind` from the list.") }),
				response: { 204: z.undefined().describe("The change is no longer listed.") },
			},
		},
		async ({ params }, reply) => {
			await report.markDone(params.kind);
			return reply.code(204).send();
		},
	);
}
