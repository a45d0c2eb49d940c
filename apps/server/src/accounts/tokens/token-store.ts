import { createHash, randomBytes } from "node:crypto";
import { isRecord, phrase, SensoctoError } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import { sql } from "kysely";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import { type RowLimit, withinLimits } from "../../infrastructure/database/row-limits.ts";
import { uuidV7 } from "../../infrastructure/database/uuid-v7.ts";
import type { Person } from "../../policy/identity.ts";
import type { CredentialCheck } from "../credentials.ts";
import type { TokensTable } from "./tables.ts";

const SECRET_BYTES = 32;

/** Prefix of every token. It makes tokens recognisable and keeps them from looking like command-line options. */
export const TOKEN_PREFIX = "sns_";

/** Returns the secret of a token with these bytes. */
export const secretOf = (bytes: Buffer): string => `${TOKEN_PREFIX}${bytes.toString("base64url")}`;

/** Expiry time of a token that never expires, in ms. */
export const NEVER_MS = Date.UTC(9999, 11, 31);

/** Maximum number of valid access tokens of a user. */
const MAX_TOKENS = 10_000;

const tokenLimit = (ownerId: string): RowLimit => ({
	rows: sql`tokens where owner_id = ${ownerId} and purpose = 'api' and revoked_at is null and expires_at > now()`,
	max: MAX_TOKENS,
	error: () => new SensoctoError("quota_exceeded", { limit: MAX_TOKENS, of: phrase`access tokens` }),
});

export type TokenPurpose = TokensTable["purpose"];

/** Returns whether the claims of an access token permit commands. */
export const allowsCommands = (claims: unknown): boolean => isRecord(claims) && claims.may_command === true;

/** The data of a valid token. */
export interface StoredToken {
	id: string;
	subject: string;
	/** Absent for an operator token. */
	owner?: Person;
	/** The owner's epoch, unless it is 0. */
	epoch?: number;
	claims: unknown;
	expiresAtMs: number;
}

/** Stores revocable tokens. The database contains only their hashes, so a copy of it grants no access. */
export class TokenStore {
	readonly #database: DatabaseRef;
	readonly #clock: Clock;
	readonly #checkParents: CredentialCheck;

	/** @param checkParents Without it, every token that has a parent is invalid. */
	constructor(database: DatabaseRef, clock: Clock, checkParents: CredentialCheck = async () => new Set()) {
		this.#database = database;
		this.#clock = clock;
		this.#checkParents = checkParents;
	}

	/** Creates a token. Its secret is returned only here. */
	async issue(token: {
		purpose: TokenPurpose;
		/** The user or purpose that the token identifies, e.g. a connector id. */
		subject: string;
		claims?: object;
		/** The account that may list and revoke the token. */
		ownerId?: string | undefined;
		/** Name of the credential on which the token depends; see `credentialOf`. */
		parent?: string | null;
		/** Infinity for a token that never expires. */
		ttlMs: number;
		/** The bytes of the secret. Default: random ones. */
		bytes?: Buffer;
	}): Promise<{ id: string; secret: string; expiresAtMs: number }> {
		const secret = secretOf(token.bytes ?? randomBytes(SECRET_BYTES));
		const id = uuidV7(this.#clock.now());
		const expiresAtMs = Math.min(this.#clock.now() + token.ttlMs, NEVER_MS);
		const { kysely } = this.#database.get();
		const { ownerId = null, purpose, subject } = token;
		const insert = (db: typeof kysely): Promise<unknown> =>
			db
				.insertInto("tokens")
				.values({
					id,
					token_hash: hashOf(secret),
					purpose,
					subject,
					owner_id: ownerId,
					parent: token.parent ?? null,
					claims: JSON.stringify(token.claims ?? {}),
					expires_at: new Date(expiresAtMs),
				})
				.execute();
		const isPersonal = purpose === "api" && ownerId !== null;
		await (isPersonal ? withinLimits(kysely, [tokenLimit(ownerId)], insert) : insert(kysely));
		return { id, secret, expiresAtMs };
	}

	/**
	 * Returns a token's data, or `undefined` if it is unknown, revoked, expired, for another purpose, owned by a banned
	 * user, or if its parent is invalid.
	 */
	async verify(secret: string, purpose: TokenPurpose): Promise<StoredToken | undefined> {
		const rows = await this.#valid(purpose)
			.select([
				"tokens.id",
				"subject",
				"claims",
				"expires_at",
				"users.id as owner_id",
				"role",
				"epoch",
				"parent",
			])
			.where("token_hash", "=", hashOf(secret))
			.execute();
		const [row] = await this.withValidParent(rows);
		return (
			row && {
				id: row.id,
				subject: row.subject,
				claims: row.claims,
				expiresAtMs: row.expires_at.getTime(),
				...(row.owner_id !== null && { owner: { id: row.owner_id, role: row.role! } }),
				...(row.epoch && { epoch: row.epoch }),
			}
		);
	}

	/** Consumes a token and returns its subject. Of concurrent calls, only one succeeds. */
	async redeem(secret: string, purpose: TokenPurpose): Promise<string | undefined> {
		const now = new Date(this.#clock.now());
		const rows = await this.#database
			.get()
			.kysely.updateTable("tokens")
			.set({ revoked_at: now, updated_at: now })
			.where("token_hash", "=", hashOf(secret))
			.where("purpose", "=", purpose)
			.where("revoked_at", "is", null)
			.where("expires_at", ">", now)
			.returning(["subject", "parent"])
			.execute();
		return (await this.withValidParent(rows))[0]?.subject;
	}

	/** Returns the rows of `tokens` that have a valid parent or none. */
	async withValidParent<Row extends { parent: string | null }>(rows: readonly Row[]): Promise<Row[]> {
		const valid = await this.#checkParents(rows.flatMap(({ parent }) => parent ?? []));
		return rows.filter(({ parent }) => parent === null || valid.has(parent));
	}

	/** Returns an account's valid access tokens, newest first, without their secrets. */
	async ofOwner(
		ownerId: string,
	): Promise<{ id: string; name: string; created_at: Date; expires_at: Date; may_command: boolean }[]> {
		const rows = await this.#database
			.get()
			.kysely.selectFrom("tokens")
			.select(["id", "subject as name", "created_at", "expires_at", "claims"])
			.where("owner_id", "=", ownerId)
			.where("purpose", "=", "api")
			.where("revoked_at", "is", null)
			.where("expires_at", ">", new Date(this.#clock.now()))
			.orderBy("id", "desc")
			.execute();
		return rows.map(({ claims, ...token }) => ({ ...token, may_command: allowsCommands(claims) }));
	}

	/**
	 * Revokes a token. With `ownerId`, only a token of that account. Returns false if it is unknown or already revoked.
	 */
	async revoke(id: string, ownerId?: string): Promise<boolean> {
		const now = new Date(this.#clock.now());
		const { numUpdatedRows } = await this.#database
			.get()
			.kysely.updateTable("tokens")
			.set({ revoked_at: now, updated_at: now })
			.where("id", "=", id)
			.$if(ownerId !== undefined, (query) => query.where("owner_id", "=", ownerId!))
			.where("revoked_at", "is", null)
			.executeTakeFirst();
		return numUpdatedRows > 0n;
	}

	/** Makes a valid access token last until it is revoked. With `ownerId`, only a token of that account. Returns whether there is one. */
	async removeExpiry(id: string, ownerId?: string): Promise<boolean> {
		const now = new Date(this.#clock.now());
		const { numUpdatedRows } = await this.#database
			.get()
			.kysely.updateTable("tokens")
			.set({ expires_at: new Date(NEVER_MS), updated_at: now })
			.where("id", "=", id)
			.$if(ownerId !== undefined, (query) => query.where("owner_id", "=", ownerId!))
			.where("purpose", "=", "api")
			.where("revoked_at", "is", null)
			.where("expires_at", ">", now)
			.executeTakeFirst();
		return numUpdatedRows > 0n;
	}

	/** Builds a query for the currently valid tokens, joined with their owners. */
	#valid(purpose: TokenPurpose) {
		return this.#database
			.get()
			.kysely.selectFrom("tokens")
			.leftJoin("users", "users.id", "tokens.owner_id")
			.where("purpose", "=", purpose)
			.where("revoked_at", "is", null)
			.where("expires_at", ">", new Date(this.#clock.now()))
			.where("users.banned", "is not", true);
	}
}

/** The secret has 256 random bits, so a fast hash is sufficient. */
function hashOf(secret: string): Buffer {
	return createHash("sha256").update(secret).digest();
}
