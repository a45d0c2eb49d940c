import type { Generated } from "kysely";

declare module "../../infrastructure/database/schema.ts" {
	interface Schema {
		guests: GuestsTable;
	}
}

/** A browser or app in which a guest is signed in. */
export interface DeviceDetails {
	readonly user_agent: string | null;
	/** ISO 8601. */
	readonly created_at: string;
}

/** A person without an account. */
export interface GuestsTable {
	id: string;
	name: string;
	/** Earlier names, newest first; see `RenamedPeople`. */
	former_names: Generated<string[]>;
	/** SHA-256 of each of the guest's secrets. */
	key_hashes: Buffer[];
	/** By key hash in hexadecimal. A device whose details are not known has no entry. */
	devices: Generated<Record<string, DeviceDetails>>;
	/** Keyed hash of the IP network from which the guest was created. */
	network_hash: string;
	seen_at: Date;
	is_remembered: Generated<boolean>;
	/** Number of times that a link for a new device has replaced the secrets. */
	generation: Generated<number>;
	/** When the current generation started. */
	generation_at: Generated<Date>;
	/** The room of the host's link that created the current secrets; null if they have full access. */
	restricted_to: string | null;
	/** The secrets that were replaced. They grant no access, but let an old device learn why it is signed out. */
	replaced_key_hashes: Generated<Buffer[]>;
}
