import { createWriteStream } from "node:fs";
import { mkdir, rename, rm, stat } from "node:fs/promises";
import path from "node:path";
import { pipeline } from "node:stream/promises";
import type { RoomDoc } from "@sensocto/room-doc";
import { type Blob, verified } from "../../storage/blobs/blob-files.ts";
import { LISTS } from "../../storage/documents/list-changes.ts";
import type { PeerNode } from "./peer-node.ts";

const HASH = /^[\da-f]{64}$/;
const UPLOAD = /^\/api\/media\/[\w-]+\/[\w-]+\.\w+$/;

/** The value of `--fetch` that selects every upload in the room's playlists, and every attached recording. */
export const ALL_FILES = "all";

/** Returns the URL path or the content hash that a value of `--fetch` names, or undefined if it names neither. */
export function readFileAddress(text: string): string | undefined {
	const address = URL.parse(text, "http://localhost")?.pathname ?? "";
	if (UPLOAD.test(address)) return address;
	const hash = address.replace(/^\/(api\/blobs\/)?/, "");
	return HASH.test(hash) ? hash : undefined;
}

/** Returns the URL paths of the uploads in a room's playlists, and of its attached recordings. */
export function listedFiles(doc: RoomDoc): string[] {
	const entries = [...LISTS.flatMap((list) => doc.items(list)), ...doc.recordings.values()];
	return entries.map(({ source }) => source).filter((source) => UPLOAD.test(source));
}

/**
 * Downloads a room's file into a folder. The file gets its name only after its hash has been verified.
 * @throws Error if no node sends the file or it cannot be written
 */
export async function saveFile(
	node: PeerNode,
	address: string,
	folder: string,
): Promise<Blob & { file: string }> {
	await mkdir(folder, { recursive: true });
	const file = path.join(folder, path.posix.basename(address));
	const unfinished = `${file}.part`;
	const blob = await node.read(address, async (content, hash) => {
		try {
			await pipeline(verified(content, HASH.test(address) ? address : hash), createWriteStream(unfinished));
			await rename(unfinished, file);
		} finally {
			await rm(unfinished, { force: true });
		}
		return { hash, size: (await stat(file)).size };
	});
	return { file, ...blob };
}
