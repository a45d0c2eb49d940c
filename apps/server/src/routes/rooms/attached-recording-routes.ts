import { open } from "node:fs/promises";
import type { Readable } from "node:stream";
import { SensoctoError } from "@sensocto/protocol";
import { attachedRecordingSchema, doneSchema, importResponseSchema } from "@sensocto/protocol/schemas";
import { z } from "zod";
import type { Me } from "../../accounts/me.ts";
import type { Imports } from "../../domain/imports/imports.ts";
import type { RecordingAttacher } from "../../domain/recordings/recording-attacher.ts";
import type { AttachedRecordings } from "../../domain/rooms/files/attached-recordings.ts";
import type { RoomStore } from "../../domain/rooms/room-store.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import { type Identity, personOf } from "../../policy/identity.ts";
import { may } from "../../policy/may.ts";
import type { BlobFiles } from "../../storage/blobs/blob-files.ts";
import { importView } from "../history/import-routes.ts";
import { roomParams } from "./room-routes.ts";

interface AttachedRecordingRoutesContext {
	readonly attached: AttachedRecordings;
	readonly attacher: RecordingAttacher;
	readonly imports: Pick<Imports, "receive" | "settled" | "view">;
	readonly me: Pick<Me, "account" | "view">;
	readonly store: Pick<RoomStore, "get">;
	/** The files on disk. */
	readonly stored: Pick<BlobFiles, "pathOf">;
}

/** Time that a request waits for its import to finish, in ms. */
const IMPORT_WAIT_MS = 20_000;

/** Maximum length of a file name before its extensions. */
const MAX_NAME_LENGTH = 100;

const tags = ["rooms"];
const params = roomParams.extend({ attached: z.uuid().describe("The attached recording's id.") });

/** Routes for the recordings that people attach to a room. */
export function attachedRecordingRoutes(
	app: TypedApp,
	{ attached, attacher, imports, me, store, stored }: AttachedRecordingRoutesContext,
): void {
	const read = async (
		who: Identity,
		{ attached: id, id: roomId }: z.infer<typeof params>,
		isCheck = false,
	): Promise<{ content: Readable; fileName: string; size: number }> => {
		const { hash, name, size } = await attached.open(who, store.get(roomId), id, isCheck ? "check" : "read");
		const file = await open(stored.pathOf(hash)).catch((cause: unknown) => {
			// The recording has just been removed.
			throw new SensoctoError("recording_not_attached", { id }, { cause });
		});
		const stem = name.normalize("NFKD").replace(/\p{M}/gu, "").replace(/\W+/g, "-").slice(0, MAX_NAME_LENGTH);
		return { content: file.createReadStream(), fileName: `${stem}.ndjson.gz`, size };
	};

	app.get(
		"/api/rooms/:id/recordings",
		{
			config: { permission: "room:see", audit: { exempt: "no past samples" } },
			schema: {
				summary: "List the recordings that are attached to a room",
				description: "Includes those that were attached on other servers.",
				tags,
				params: roomParams,
				response: { 200: z.object({ recordings: z.array(attachedRecordingSchema) }) },
			},
		},
		async ({ identity, params }) => ({ recordings: await attached.list(identity, store.get(params.id)) }),
	);

	app.post(
		"/api/rooms/:id/recordings",
		{
			config: { permission: "room:share", audit: "attach a recording" },
			schema: {
				summary: "Attach my part of a recording to a room",
				description:
					"The file contains the samples of the caller's sensors that everyone in the room may read. " +
					"Holders of the room's tickets can copy it, and their copies cannot be taken back.",
				tags,
				params: roomParams,
				body: z.object({ recording_id: z.uuid().describe("Id of a recording or session that has ended.") }),
				response: { 201: z.object({ recording: attachedRecordingSchema }) },
			},
		},
		async ({ body, identity, params }, reply) => {
			const { display_name: name } = await me.view(identity);
			const id = personOf(identity)?.id ?? (await me.account(identity));
			const recording = await attacher.attach(
				identity,
				{ id, name },
				store.get(params.id),
				body.recording_id,
			);
			reply.code(201);
			return { recording };
		},
	);

	app.get(
		"/api/rooms/:id/recordings/:attached/file",
		{
			config: { permission: "room:see", audit: { inHandler: "export" } },
			schema: {
				summary: "Download an attached recording",
				description: "A file that was attached on another server is fetched from there first.",
				tags,
				params,
				response: {
					200: {
						description: "An export in the format `ndjson`, compressed with gzip.",
						content: { "*/*": { schema: z.unknown() } },
					},
				},
			},
		},
		async ({ identity, method, params }, reply) => {
			const { content, fileName, size } = await read(identity, params, method === "HEAD");
			return reply
				.type("application/gzip")
				.header("content-length", size)
				.header("content-disposition", `attachment; filename="${fileName}"`)
				.header("cache-control", "no-store")
				.send(content);
		},
	);

	app.post(
		"/api/rooms/:id/recordings/:attached/import",
		{
			config: { permission: "room:see", audit: "import an attached recording" },
			schema: {
				summary: "Import an attached recording as sensors of my own",
				description:
					"Needs an account. It responds like `POST /api/imports`, and `POST /api/replays` can then play the sensors.",
				tags,
				params,
				response: { 200: importResponseSchema },
			},
		},
		async ({ identity, params }) => {
			if (!may(identity, "change", { kind: "self" })) throw new SensoctoError("account_needed");
			const { content, fileName, size } = await read(identity, params);
			const headers = { "content-length": String(size) };
			const id = await imports
				.receive(identity, { body: content, headers, name: fileName, options: () => ({}) })
				.finally(() => content.destroy());
			await imports.settled(id, IMPORT_WAIT_MS);
			return { import: importView(await imports.view(identity, id)) };
		},
	);

	app.delete(
		"/api/rooms/:id/recordings/:attached",
		{
			config: { permission: "room:see", audit: "remove an attached recording" },
			schema: {
				summary: "Remove an attached recording from a room",
				description: "Allowed for the person who attached it, and for the hosts.",
				tags,
				params,
				response: { 200: doneSchema },
			},
		},
		async ({ identity, params }) => {
			await attached.remove(identity, store.get(params.id), params.attached);
			return { ok: true };
		},
	);
}
