import type { ColumnType } from "kysely";
import type { Analysed } from "./person-results.ts";

declare module "../../infrastructure/database/schema.ts" {
	interface Schema {
		session_results: SessionResultsTable;
	}
}

/** One person's results in a finished session or recording. Any row may be deleted; see `SessionResults`. */
export interface SessionResultsTable {
	session_id: string;
	/** Identifies the person's signals and the options. */
	variant: string;
	/** A hash of everything that the results depend on. */
	fingerprint: string;
	/** The rows of `history_hours` that were read, each as the series id, a space and the hour in seconds since 1970. */
	source_hours: string[];
	/** They have sensor ids in place of names. */
	results: ColumnType<Analysed, string, string>;
}
