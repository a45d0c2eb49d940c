import { SensoctoError } from "@sensocto/protocol";
import { z } from "zod";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import { DOWNLOAD_PATH, type OneTimeDownloads } from "../../storage/blobs/one-time-downloads.ts";

/** Serves one-time downloads to servers that received a token over their direct connection. */
export function downloadRoutes(app: TypedApp, downloads: OneTimeDownloads): void {
	downloads.port = () => {
		const address = app.server.address();
		return typeof address === "object" ? address?.port : undefined;
	};
	app.get(
		`${DOWNLOAD_PATH}:name`,
		{
			// For servers only: the file is encrypted with a key that was sent over their direct connection.
			config: { permission: "in handler", audit: { exempt: "no past samples" } },
			schema: {
				hide: true,
				params: z.object({
					name: z.string().regex(/^[\da-f]{64}$/, { error: "must be a one-time download token" }),
				}),
			},
		},
		({ params, url }, reply) => {
			const file = downloads.open(params.name);
			if (file === undefined) throw new SensoctoError("not_found", { path: url });
			// The downloading server does not reuse the connection.
			return reply.header("connection", "close").type("application/octet-stream").send(file);
		},
	);
}
