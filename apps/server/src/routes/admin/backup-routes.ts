import { SensoctoError } from "@sensocto/protocol";
import { backupStatusSchema } from "@sensocto/protocol/schemas";
import { z } from "zod";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import type { Backups } from "../../storage/backup/backups.ts";

const tags = ["operations"];

/** Routes that list, start and download the automatic backups. */
export function backupRoutes(app: TypedApp, backups: Backups): void {
	app.get(
		"/api/admin/backups",
		{
			config: { permission: "operations:see", audit: { exempt: "no personal data" } },
			schema: { summary: "List the automatic backups", tags, response: { 200: backupStatusSchema } },
		},
		() => backups.refresh(),
	);

	app.post(
		"/api/admin/backups",
		{
			config: { permission: "operations:change", audit: "start a backup" },
			schema: {
				summary: "Start a backup",
				description: "The backup continues in the background. If one is running, no second one starts.",
				tags,
				response: { 202: backupStatusSchema },
			},
		},
		async (_request, reply) => {
			backups.request();
			return reply.code(202).send(backups.status);
		},
	);

	app.get(
		"/api/admin/backups/:name",
		{
			// A backup contains the server's secrets, which give full access.
			config: { permission: "operations:change", audit: "download a backup" },
			schema: {
				summary: "Download a backup",
				tags,
				params: z.object({ name: z.string().describe("The file name from the list.") }),
				response: {
					200: {
						description: "The backup.",
						content: { "application/octet-stream": { schema: z.unknown() } },
					},
				},
			},
		},
		async ({ params, url }, reply) => {
			const backup = await backups.open(params.name);
			if (backup === undefined) throw new SensoctoError("not_found", { path: url });
			return reply
				.type("application/octet-stream")
				.header("content-length", backup.bytes)
				.header("content-disposition", `attachment; filename="${params.name}"`)
				.header("cache-control", "no-store")
				.send(backup.content);
		},
	);
}
