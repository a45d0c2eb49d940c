import type { Generated } from "kysely";

declare module "../../../infrastructure/database/schema.ts" {
	interface Schema {
		history_packing: HistoryPackingTable;
	}
}

/** The progress of `HistoryPacker`. The table has at most one row. */
export interface HistoryPackingTable {
	is_only: Generated<boolean>;
	/** The days before this time are packed. It is `infinity` once all are. */
	packed_until: Date;
}
