import type { ColumnType } from "kysely";

declare module "../../infrastructure/database/schema.ts" {
	interface Schema {
		view_links: ViewLinksTable;
	}
}

/** The live links of saved views. */
export interface ViewLinksTable {
	id: string;
	view_id: string;
	/** SHA-256 of the key. */
	key_hash: Buffer;
	/** The fingerprints of the formulas that the creator has agreed to show. */
	formulas: ColumnType<readonly string[], string, string>;
	expires_at: Date | null;
	last_opened_at: Date | null;
	created_at: Date;
	/** The time of the last change to the link or its view. */
	updated_at: Date;
}
