import type { Recipe } from "@sensocto/formats";
import type { ErrorDetails, PhraseData } from "@sensocto/protocol";
import type { ColumnType, Generated } from "kysely";
import type { Stamp } from "../../infrastructure/database/schema.ts";

declare module "../../infrastructure/database/schema.ts" {
	interface Schema {
		imports: ImportsTable;
		imported_recordings: ImportedRecordingsTable;
	}
}

/** Completed file imports. */
export interface ImportsTable {
	id: string;
	/** Id of the importing user; empty if there is none. */
	owner: string;
	/** Names and formats of the files. */
	files: ColumnType<readonly ImportedFile[], string, never>;
	/** The sensors that received the samples. */
	sensors: ColumnType<readonly ImportedSensor[], string, never>;
	samples: number;
	/** Number of stored samples that it has given other values. */
	replaced: Generated<number>;
	problems: ColumnType<readonly ImportProblem[], string, never>;
	/** The user's choices; null if there were none. */
	recipe: ColumnType<Recipe | null, string | null, never>;
	/** Identifies the kind of file that the recipe is meant for. */
	recipe_key: string | null;
	created_at: Stamp;
}

export interface ImportedFile {
	readonly name: string;
	readonly format: string | null;
}

export interface ImportedSensor {
	readonly sensor_id: string;
	readonly sensor_name: string;
	readonly attributes: readonly string[];
	/** Times of the sensor's first and last imported sample, in ISO 8601 format. */
	readonly from: string;
	readonly to: string;
}

export interface ImportProblem {
	readonly reason: string;
	readonly message: string;
	/** The message of a note, for translation. */
	readonly phrase?: PhraseData;
	/** Details of the error that made the import fail. */
	readonly details?: ErrorDetails;
}

/** Recordings that a user has already imported, identified by their content and how it was interpreted. */
export interface ImportedRecordingsTable {
	owner: string;
	fingerprint: string;
	import_id: string;
}
