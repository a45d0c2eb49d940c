import path from "node:path";
import { isRecordingFile } from "@sensocto/peer";
import { SensoctoError } from "@sensocto/protocol";
import { z } from "zod";
import type { AttachedRecordings } from "../../domain/rooms/files/attached-recordings.ts";
import type { RoomStore } from "../../domain/rooms/room-store.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import { type Identity, personOf } from "../../policy/identity.ts";
import { may } from "../../policy/may.ts";
import type { BlobReference } from "../../storage/blobs/blob-store.ts";
import type { BlobsPart } from "../../storage/blobs/part.ts";
import { BLOBS_PATH, blobParams } from "./blob-routes.ts";

const blobTicket = blobParams.extend({
	size: z.int().describe("Bytes."),
	url: z.string(),
	endpoint: z
		.string()
		.nullable()
		.describe("Iroh ticket of the node that has the file; null while the node is not directly reachable."),
	ticket: z
		.string()
		.nullable()
		.describe("For `sendme receive`, valid for a day at most. Null while Iroh is not running."),
});

interface BlobTicketRoutesContext extends Pick<BlobsPart, "blobs" | "obtain" | "tickets"> {
	readonly attached: Pick<AttachedRecordings, "list" | "open">;
	readonly rooms: Pick<RoomStore, "get" | "resource">;
	readonly whileValid: (who: Identity, end: () => void) => () => void;
	/** Public base URL of this server. If undefined, it is derived from the request. */
	readonly publicUrl: string | undefined;
	/** Returns the Iroh ticket for connecting to this node, or null while it is not directly reachable. */
	readonly endpoint: () => string | null;
}

/** An upload or an attached recording that a caller may download. */
interface Readable extends BlobReference {
	readonly recordingId?: string;
}

/** Issues tickets for the files that a caller may download. */
export function blobTicketRoutes(app: TypedApp, context: BlobTicketRoutesContext): void {
	const { attached, blobs, endpoint, obtain, publicUrl, rooms, tickets, whileValid } = context;
	const readable = async (who: Identity, hash: string): Promise<Readable[]> => {
		const found: Readable[] = [];
		for (const reference of await blobs.referencesTo(hash)) {
			if (!may(who, "see", rooms.resource(reference.roomId))) continue;
			if (!isRecordingFile(reference.name)) found.push(reference);
			else
				for (const recording of await attached.list(who, rooms.get(reference.roomId)))
					if (recording.hash === hash) found.push({ ...reference, recordingId: recording.id });
		}
		return found;
	};

	app.get(
		`${BLOBS_PATH}:hash/ticket`,
		{
			config: { permission: "platform:see", audit: { inHandler: "export" } },
			schema: {
				summary: "Get the download locations of a stored file",
				description:
					"Download an upload or an attached recording from `url` over HTTP, or with `ticket` over Iroh. The servers in `IROH_PEERS` can also use `endpoint`.",
				tags: ["files"],
				params: blobParams,
				response: { 200: blobTicket },
			},
		},
		async ({ host, identity, params: { hash }, protocol }) => {
			const files = await readable(identity, hash);
			const blob = files.length > 0 ? await blobs.find(hash) : undefined;
			if (blob === undefined) throw new SensoctoError("not_found", { path: BLOBS_PATH + hash });
			const { name, recordingId, roomId } = files[0]!;
			const ticket = await tickets.issue({
				hash,
				// The request names no room, so a removal or a revocation in any of them ends the ticket.
				roomIds: files.map((file) => file.roomId),
				fileName: path.posix.basename(name),
				issuerId: personOf(identity)?.id ?? identity.kind,
				isAllowed: async () => {
					const present = new Set((await readable(identity, hash)).map(keyOf));
					return files.every((file) => present.has(keyOf(file)));
				},
				open: async () => {
					// This writes the audit entry.
					if (recordingId !== undefined)
						await attached.open(identity, rooms.get(roomId), recordingId, "ticket");
					return obtain(blob);
				},
				whileValid: (end) => whileValid(identity, end),
			});
			const route =
				recordingId === undefined ? BLOBS_PATH + hash : `/api/rooms/${roomId}/recordings/${recordingId}/file`;
			return {
				...blob,
				url: `${publicUrl ?? `${protocol}://${host}`}${route}`,
				endpoint: endpoint(),
				ticket,
			};
		},
	);
}

const keyOf = ({ name, roomId }: BlobReference): string => `${roomId} ${name}`;
