import type { Migration } from "kysely/migration";

/** Changes no table. Its row in `kysely_migration` stores the state of the upgrade gate of version 1.8. */
export const upgradeGateOf18Migration: Migration = {
	async up(): Promise<void> {},
};
