import path from "node:path";
import type { Clock } from "@sensocto/supervision";
import type { Config } from "../../../part.ts";
import { FolderStorage } from "./folder-storage.ts";
import { S3Storage } from "./s3-storage.ts";
import type { SharedStorage } from "./shared-storage.ts";
import { parseStorageUrl } from "./storage-url.ts";

/** Returns the configured shared storage, or undefined if there is none. Does not access it yet. */
export function openSharedStorage({ dataDir, settings }: Config, clock: Clock): SharedStorage | undefined {
	if (settings.FILE_STORAGE_URL === undefined) return undefined;
	const location = parseStorageUrl(settings.FILE_STORAGE_URL);
	const timeoutMs = settings.FILE_STORAGE_TIMEOUT_S * 1_000;
	switch (location.kind) {
		case "s3":
			return new S3Storage(location, { clock, timeoutMs });
		case "folder":
			return new FolderStorage(location.folder, {
				clock,
				timeoutMs,
				cacheFolder: path.join(dataDir, "blobs"),
			});
		case "invalid":
			throw new Error(`FILE_STORAGE_URL: ${location.problem}`);
	}
}
