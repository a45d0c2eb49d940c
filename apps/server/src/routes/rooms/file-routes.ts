import type { Readable } from "node:stream";
import fastifyStatic from "@fastify/static";
import { FILES_PATH, mediaType } from "@sensocto/peer";
import { SensoctoError } from "@sensocto/protocol";
import { z } from "zod";
import type { Uploads } from "../../domain/quotas/uploads.ts";
import type { RoomFiles } from "../../domain/rooms/files/room-files.ts";
import type { RoomStore } from "../../domain/rooms/room-store.ts";
import { FILE_SCHEMA, type TypedApp } from "../../infrastructure/typed-app.ts";
import { personOf } from "../../policy/identity.ts";
import { may } from "../../policy/may.ts";
import type { BlobFiles } from "../../storage/blobs/blob-files.ts";
import { roomParams } from "./room-routes.ts";

const tags = ["rooms"];
const fileParams = roomParams.extend({
	file: z.string().regex(/^[\w-]+\.\w+$/, { error: "must be a file name" }),
});

/** The content type depends on the file name. */
const file = {
	description: "The file, or the part requested with `Range`.",
	content: { "*/*": { schema: z.unknown() } },
};

interface FileRoutesContext {
	readonly files: RoomFiles;
	readonly uploads: Pick<Uploads, "receive">;
	readonly store: Pick<RoomStore, "find" | "resource">;
	/** The files on disk. */
	readonly stored: BlobFiles;
}

/** Routes for room files: streaming uploads, and downloads with range requests. */
export async function fileRoutes(
	app: TypedApp,
	{ files, store, stored, uploads }: FileRoutesContext,
): Promise<void> {
	await app.register(fastifyStatic, { root: stored.folder, serve: false });
	// Uploads are streamed, not parsed. Their size is counted as they are written to disk.
	app.removeAllContentTypeParsers();
	app.addContentTypeParser("*", (_request, body, done) => done(null, body));
	app.post(
		"/api/rooms/:id/files",
		{
			config: { permission: "room:take part", audit: "upload a file" },
			schema: {
				summary: "Upload an audio, video or 3D file to a room",
				description: "The body is the raw file. The extension of `name` determines its type.",
				tags,
				params: roomParams,
				querystring: z.object({ name: z.string().min(1).max(255).describe("The file's name.") }),
				rawBody: { "application/octet-stream": { schema: FILE_SCHEMA } },
				response: {
					201: z.object({
						url: z.string().describe("URL path of the uploaded file."),
						hash: z
							.string()
							.describe("BLAKE3 hash of the content, which also identifies the file under /api/blobs."),
					}),
				},
			},
		},
		async ({ body, headers, identity, params, query }, reply) => {
			store.find(params.id)?.require("files");
			if (body === undefined || body === null)
				throw new SensoctoError("bad_request", { received: "a request without a file" });
			const added = await uploads.receive(
				{ who: identity, body: body as Readable, headers },
				[files.spaceOf(params.id)],
				(content) => files.add(params.id, query.name, content, personOf(identity)?.id),
			);
			reply.code(201);
			return added;
		},
	);

	app.get(
		`${FILES_PATH}:id/:file`,
		{
			config: { permission: "platform:see", audit: { exempt: "no past samples" } },
			schema: {
				summary: "Download a room file",
				description:
					"Requires access to a room that contains the file. A file that was uploaded on another server is fetched from there first. The header `X-Content-Hash` has its BLAKE3 hash.",
				tags,
				params: fileParams,
				response: { 200: file },
			},
		},
		async ({ identity, params }, reply) => {
			const path = `${FILES_PATH}${params.id}/${params.file}`;
			const found = await files.find(path, (roomId) => may(identity, "see", store.resource(roomId)));
			if (found === undefined) throw new SensoctoError("not_found", { path });
			return reply
				.header("x-content-hash", found.hash)
				.type(mediaType(params.file))
				.sendFile(stored.relativePath(found.hash), { immutable: true, maxAge: "30d", contentType: false });
		},
	);
}
