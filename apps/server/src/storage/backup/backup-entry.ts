import type { AppliedMigration } from "../../infrastructure/database/migrate.ts";
import type { SecretFingerprint } from "./secret-fingerprint.ts";

/** A table or partition. */
export interface TableDescription {
	readonly name: string;
	/** The columns that COPY writes, in order. */
	readonly columns: readonly string[];
	/** Whether the rows are stored in its partitions. */
	readonly isPartitioned: boolean;
	/** For a partition, the partitioned table and the bound as SQL. */
	readonly parent: string | null;
	readonly bound: string | null;
}

/** The state of a sequence. The value is text, because it can exceed 2^53. */
export interface SequenceState {
	readonly name: string;
	readonly value: string;
	readonly isCalled: boolean;
}

/** The structure of a database. Its migrations recreate everything that is not listed here. */
export interface DatabaseDescription {
	readonly migrations: readonly AppliedMigration[];
	readonly tables: readonly TableDescription[];
	readonly sequences: readonly SequenceState[];
}

/** Describes a backup. */
export interface Manifest extends DatabaseDescription {
	readonly kind: "manifest";
	readonly version: string;
	/** Time of the database snapshot, in ISO 8601. */
	readonly createdAt: string;
	readonly secret: SecretFingerprint | null;
}

/** Introduces rows of a table. */
export interface TableHeader {
	readonly kind: "table";
	readonly name: string;
	/** Whether the rows have the binary format of COPY instead of its text format. */
	readonly isBinary?: boolean;
}

/**
 * An entry of a backup. Entries appear in this order: state files with their path in `DATA_DIR`, the manifest, stored
 * files, and tables. A table is one entry in the text format of COPY, or any number of entries in its binary format. A
 * `deleted-blob` is a stored file that was deleted after the snapshot.
 */
export interface BackupEntry {
	readonly header:
		| { readonly kind: "state"; readonly path: string }
		| Manifest
		| { readonly kind: "blob"; readonly hash: string }
		| { readonly kind: "deleted-blob"; readonly hash: string }
		| TableHeader;
	readonly content: AsyncIterable<Uint8Array> | Iterable<Uint8Array>;
}
