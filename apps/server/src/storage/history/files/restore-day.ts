import type pg from "pg";
import type { Blob } from "../../blobs/blob-files.ts";
import { timestamp } from "../read/chunk-query.ts";
import { sectionsOf, unpackSection } from "./chunk-file.ts";

/** Makes a blob available on this server. @returns its path, or undefined if no reachable server has it */
export type FetchFile = (file: Blob) => Promise<string | undefined>;

/** Default for callers without a blob store. */
export const NO_FILES: FetchFile = async () => undefined;

/**
 * Restores the samples of a UTC day from their files into the database. Series without a file are unaffected.
 *
 * Call this before modifying samples, so that deleted samples do not survive in a file that is kept for the day's
 * remaining samples.
 * @param at any time within the day, in ms
 * @throws Error if a file is missing
 */
export async function restoreDay(
	client: pg.ClientBase,
	seriesIds: readonly number[],
	at: number,
	obtain: FetchFile,
): Promise<void> {
	const { rows } = await client.query<{ series_id: number; hash: string; starts: number[] }>(
		`delete from history_files
		where series_id = any($1::int[]) and day = date_trunc('day', $2::timestamptz, 'UTC') returning series_id, hash, starts`,
		[seriesIds, timestamp(at)],
	);
	for (const { hash, series_id: seriesId, starts } of rows)
		for (const section of sectionsOf(starts)) {
			// Call `obtain` for every section, so that the file is not evicted from the cache however long the restore takes.
			const path = await obtain({ hash, size: starts.at(-1)! });
			if (path === undefined) throw new Error(`history file ${hash} was not found on any server`);
			await unpackSection(client, seriesId, path, section);
		}
}
