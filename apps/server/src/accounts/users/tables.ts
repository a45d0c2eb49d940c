import type { JsonValue } from "@sensocto/protocol";
import type { ColumnType, Generated } from "kysely";
import type { Stamp, Stamped } from "../../infrastructure/database/schema.ts";

declare module "../../infrastructure/database/schema.ts" {
	interface Schema {
		users: UsersTable;
		sessions: SessionsTable;
		accounts: AccountsTable;
		verifications: VerificationsTable;
		two_factors: TwoFactorsTable;
		user_preferences: UserPreferencesTable;
		favorites: FavoritesTable;
	}
}

/** Users. The ban columns and `role` belong to better-auth. */
export interface UsersTable extends Stamped {
	id: string;
	name: string;
	/** Earlier names, newest first; see `RenamedPeople`. */
	former_names: Generated<string[]>;
	email: string;
	email_verified: Generated<boolean>;
	image: string | null;
	role: Generated<"user" | "admin">;
	banned: Generated<boolean>;
	ban_reason: string | null;
	ban_expires: Date | null;
	time_zone: string | null;
	is_public: Generated<boolean>;
	/** Marks the local user, who acts without signing in. There is at most one. */
	is_local: Generated<boolean>;
	two_factor_enabled: Generated<boolean>;
	/** If set, a verified address no longer links the OpenID provider at sign-in. */
	has_unlinked_provider: Generated<boolean>;
	/** Incremented by a trigger when `banned`, `role` or `two_factor_enabled` changes. */
	epoch: Generated<number>;
	/** The epoch in which `banned` last changed. */
	ban_epoch: Generated<number>;
	/** The epoch in which `role` last changed. */
	role_epoch: Generated<number>;
	/** The guests that were moved to this account. Their shared annotations are signed, and keep these ids. */
	guest_ids: Generated<string[]>;
}

export interface SessionsTable extends Stamped {
	id: string;
	/** Valid only together with its signature, so a copy of the database grants no access. */
	token: string;
	user_id: string;
	expires_at: Date;
	ip_address: string | null;
	user_agent: string | null;
	impersonated_by: string | null;
}

/** A user's sign-in method. */
export interface AccountsTable extends Stamped {
	id: string;
	account_id: string;
	provider_id: string;
	/** The OpenID provider of a link. Null for a password. */
	issuer: string | null;
	user_id: string;
	access_token: string | null;
	refresh_token: string | null;
	id_token: string | null;
	access_token_expires_at: Date | null;
	refresh_token_expires_at: Date | null;
	scope: string | null;
	/** argon2id */
	password: string | null;
}

/** Pending verifications, such as email links and unfinished sign-ins. */
export interface VerificationsTable extends Stamped {
	id: string;
	identifier: string;
	value: string;
	expires_at: Date;
}

/** A user's second factor, written by better-auth. The secret and the recovery codes are encrypted. */
export interface TwoFactorsTable {
	id: string;
	user_id: string;
	secret: string;
	backup_codes: string;
	verified: Generated<boolean>;
	failed_verification_count: Generated<number>;
	locked_until: Date | null;
}

export interface UserPreferencesTable extends Stamped {
	user_id: string;
	ui_state: ColumnType<Record<string, JsonValue>, string | undefined, string>;
	last_path: string | null;
}

export interface FavoritesTable {
	user_id: string;
	sensor_id: string;
	created_at: Stamp;
}
