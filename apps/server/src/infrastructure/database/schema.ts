import type { ColumnType, Generated } from "kysely";

/**
 * Every table and view, for Kysely. Each feature adds its own by declaration merging, in a `tables.ts` in its directory.
 */
export interface Schema {
	housekeeping: HousekeepingTable;
	outbox: OutboxTable;
}

/**
 * A timestamp column that the database sets on insert. There is no trigger, so updates must set `updated_at`
 * themselves.
 */
export type Stamp = ColumnType<Date, Date | undefined, Date>;

/** The creation and update times of a row. */
export interface Stamped {
	created_at: Stamp;
	updated_at: Stamp;
}

/** The state of the `ExpiryClock`. The table has one row. */
export interface HousekeepingTable {
	upgraded_at: Date | null;
	confirmed_at: Date | null;
	jumped_at: Date | null;
	seen_at: Date | null;
}

/** Events to be delivered to other servers. */
export interface OutboxTable {
	id: string;
	at: Generated<Date>;
	topic: string;
	/** Id of the event's subject. */
	subject: string;
	event: ColumnType<unknown, string, never>;
	/** Whether any server has delivered the event to its listeners. */
	is_told: Generated<boolean>;
}
