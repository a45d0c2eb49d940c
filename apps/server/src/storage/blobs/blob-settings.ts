import { z } from "zod";
import { integer } from "../../setting-kinds.ts";
import { parseStorageUrl } from "./shared/storage-url.ts";

/** Settings for shared file storage. */
export const blobSettings = {
	FILE_STORAGE_URL: z
		.string()
		.superRefine((text, context) => {
			const location = parseStorageUrl(text);
			if (location.kind === "invalid") context.addIssue({ code: "custom", message: location.problem });
		})
		.optional()
		.describe(
			"Shared storage for uploads and history files: `https://KEY:SECRET@host/bucket/prefix?region=…` for S3, or the absolute path of a folder. DATA_DIR/blobs then becomes a cache.",
		),
	FILE_CACHE_MB: integer(0, 100_000_000)
		.default(2_000)
		.describe("Size to which DATA_DIR/blobs is reduced every minute if FILE_STORAGE_URL is set."),
	// The maximum is below 30 s, because deleting a file holds a database connection, which is closed after 30 s.
	FILE_STORAGE_TIMEOUT_S: integer(1, 25)
		.default(10)
		.describe("An access to shared storage fails if no data is sent or received for this long."),
};
