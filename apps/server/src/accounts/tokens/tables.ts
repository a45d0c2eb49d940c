import type { ColumnType } from "kysely";
import type { Stamped } from "../../infrastructure/database/schema.ts";

declare module "../../infrastructure/database/schema.ts" {
	interface Schema {
		tokens: TokensTable;
	}
}

export interface TokensTable extends Stamped {
	id: string;
	owner_id: string | null;
	/** SHA-256 of the secret. */
	token_hash: Buffer;
	purpose:
		| "viewer"
		| "session"
		| "connector"
		| "magic_link"
		| "api"
		| "first_admin"
		| "invitation"
		| "device_link"
		| "phone_code"
		| "phone_key";
	subject: string;
	claims: ColumnType<unknown, string | undefined, string>;
	expires_at: Date;
	revoked_at: Date | null;
	/** Name of the credential that created the token. Null for access tokens, which are independent. */
	parent: string | null;
	/** When the owner was warned that the token will expire. */
	warned_at: Date | null;
}
