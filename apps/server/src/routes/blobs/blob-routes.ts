import fastifyStatic from "@fastify/static";
import { isRecordingFile } from "@sensocto/peer";
import { SensoctoError } from "@sensocto/protocol";
import { z } from "zod";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import type { Identity } from "../../policy/identity.ts";
import { may } from "../../policy/may.ts";
import type { Resource } from "../../policy/resources.ts";
import type { BlobFiles } from "../../storage/blobs/blob-files.ts";
import type { BlobStorageWorker } from "../../storage/blobs/blob-storage-worker.ts";
import type { BlobStore } from "../../storage/blobs/blob-store.ts";

export const BLOBS_PATH = "/api/blobs/";

export const blobParams = z.object({
	hash: z
		.string()
		.regex(/^[\da-f]{64}$/, { error: "must be a BLAKE3 hash of 64 lowercase hexadecimal digits" }),
});

interface BlobRoutesContext {
	readonly files: BlobFiles;
	readonly store: Pick<BlobStore, "find" | "referencesTo">;
	readonly worker: Pick<BlobStorageWorker, "obtain">;
	readonly room: (id: string) => Resource;
}

/** Serves files by content hash, with range requests, to callers who can see a room that references them. */
export async function blobRoutes(app: TypedApp, context: BlobRoutesContext): Promise<void> {
	const { files, room, store, worker } = context;
	await app.register(fastifyStatic, { root: files.folder, serve: false });
	/** A file that the caller may not see is reported as not found. */
	const find = async (who: Identity, hash: string) => {
		// An attached recording has its own route, which checks the grants of its samples.
		const uploads = (await store.referencesTo(hash)).filter(({ name }) => !isRecordingFile(name));
		const blob = uploads.some(({ roomId }) => may(who, "see", room(roomId)))
			? await store.find(hash)
			: undefined;
		if (blob === undefined) throw new SensoctoError("not_found", { path: BLOBS_PATH + hash });
		return blob;
	};

	app.get(
		`${BLOBS_PATH}:hash`,
		{
			config: { permission: "platform:see", audit: { exempt: "no past samples" } },
			schema: {
				summary: "Download a stored file by its content hash",
				tags: ["files"],
				params: blobParams,
				response: {
					200: {
						description: "The file, or the part requested with `Range`.",
						content: { "*/*": { schema: z.unknown() } },
					},
				},
			},
		},
		async ({ identity, params }, reply) => {
			const blob = await find(identity, params.hash);
			if (!(await worker.obtain(blob)))
				throw new SensoctoError("not_found", { path: BLOBS_PATH + blob.hash });
			return reply.sendFile(files.relativePath(blob.hash), { immutable: true, maxAge: "30d" });
		},
	);
}
