import path from "node:path";
import { systemClock } from "@sensocto/supervision";
import {
	silentLogger,
	type TemporaryDatabase,
} from "../apps/server/src/infrastructure/database/temporary-database.ts";
import { BlobFiles } from "../apps/server/src/storage/blobs/blob-files.ts";
import { BlobStore } from "../apps/server/src/storage/blobs/blob-store.ts";
import { DayMover } from "../apps/server/src/storage/history/files/day-mover.ts";
import type { FetchFile } from "../apps/server/src/storage/history/files/restore-day.ts";
import { reclaimSpace } from "../apps/server/src/storage/history/testing/reclaim-space.ts";

/** The result of {@link moveToFiles}. */
interface DayFiles {
	/** Number of series-days that were moved. */
	readonly moved: number;
	readonly moveMs: number;
	/** Total size of the files. */
	readonly bytes: number;
	readonly obtain: FetchFile;
}

/** Moves all days but the last of each series into files. */
export async function moveToFiles(database: TemporaryDatabase): Promise<DayFiles> {
	const files = new BlobFiles(path.join(database.dataDir, "blobs"));
	await files.open(0);
	const context = { clock: systemClock, database };
	const blobs = new BlobStore({ ...context, files, log: { debug: () => {} } });
	const mover = new DayMover({
		...context,
		log: silentLogger,
		afterDays: 1,
		store: (body) => blobs.store(body),
	});
	const startedAt = performance.now();
	const moved = await mover.run();
	await reclaimSpace(database);
	return {
		moved,
		moveMs: performance.now() - startedAt,
		bytes: files.bytes,
		obtain: async ({ hash }) => path.join(files.folder, files.relativePath(hash)),
	};
}
