import { DAY_MS, phrase, SensoctoError } from "@sensocto/protocol";
import type { SignupMode } from "@sensocto/protocol/schemas";
import type { Clock } from "@sensocto/supervision";
import type { DatabaseAccess, DatabaseRef } from "../../infrastructure/database/database.ts";
import { type Identity, personOf } from "../../policy/identity.ts";
import { credentialOf } from "../credentials.ts";
import { TokenStore } from "../tokens/token-store.ts";
import { createConfirmedAccount, type NewAccount } from "../users/confirmed-account.ts";
import type { PasswordHashing } from "../users/password-hashing.ts";

/** Lifetime of an invitation, in ms. */
const LIFETIME_MS = 7 * DAY_MS;

const PURPOSE = "invitation";

/** An invitation that has not been used, revoked or expired. */
export interface Invitation {
	readonly id: string;
	readonly email: string;
	readonly expires_at: Date;
}

/** Dependencies of {@link Invitations}. */
export interface InvitationsContext {
	readonly clock: Clock;
	readonly database: DatabaseRef;
	readonly hashing: PasswordHashing;
	readonly signup: SignupMode;
	readonly tokens: Pick<TokenStore, "verify" | "withValidParent">;
}

/**
 * Links that create an account without a mail server.
 *
 * Invariants:
 * 1. The admin chooses the email address, so the invited user cannot claim someone else's.
 * 2. An invitation is valid only while the session or token that created it is valid and has admin rights. It is used
 *    up in the transaction that creates the account.
 * 3. An invitation never gives access to an existing confirmed account.
 */
export class Invitations {
	readonly #context: InvitationsContext;

	constructor(context: InvitationsContext) {
		this.#context = context;
	}

	/**
	 * Creates an invitation and revokes earlier ones for the same address.
	 *
	 * @throws SensoctoError `signup_disabled`, or `conflict` if the address has an account
	 */
	async create(address: string, admin: Identity): Promise<Invitation & { secret: string }> {
		const email = address.toLowerCase();
		return this.#transaction(async (access) => {
			const { kysely } = access;
			const user = await kysely
				.selectFrom("users")
				.select("id")
				.where("email", "=", email)
				.where("email_verified", "=", true)
				.executeTakeFirst();
			if (user !== undefined) throw accountExists();
			await kysely.deleteFrom("tokens").where("purpose", "=", PURPOSE).where("subject", "=", email).execute();
			const { expiresAtMs, id, secret } = await new TokenStore(
				{ get: () => access },
				this.#context.clock,
			).issue({
				purpose: PURPOSE,
				subject: email,
				ownerId: personOf(admin)?.id,
				parent: credentialOf(admin),
				ttlMs: LIFETIME_MS,
			});
			return { id, email, secret, expires_at: new Date(expiresAtMs) };
		});
	}

	/** Returns the pending invitations, newest first. */
	async list(): Promise<Invitation[]> {
		const { clock, database, tokens } = this.#context;
		const rows = await database
			.get()
			.kysely.selectFrom("tokens")
			.select(["id", "subject as email", "expires_at", "parent"])
			.where("purpose", "=", PURPOSE)
			.where("expires_at", ">", new Date(clock.now()))
			.orderBy("id", "desc")
			.execute();
		return (await tokens.withValidParent(rows)).map(({ parent: _, ...invitation }) => invitation);
	}

	/** Revokes an invitation. Returns false if it does not exist. */
	async revoke(id: string): Promise<boolean> {
		return deleteInvitation(this.#context.database.get(), id);
	}

	/**
	 * Creates the invited account and returns its id.
	 *
	 * @throws SensoctoError `signup_disabled`, `invalid_invitation`, or `conflict` if the address has an account by now
	 */
	async accept(secret: string, account: Omit<NewAccount, "email">): Promise<string> {
		const token = await this.#context.tokens.verify(secret, PURPOSE);
		return this.#transaction(async (access) => {
			// An invitation from an earlier version has no parent, and depends only on its creator's role.
			const isValid = token !== undefined && (token.owner?.role ?? "admin") === "admin";
			// Of concurrent requests, only one deletes the row.
			if (!isValid || !(await deleteInvitation(access, token.id)))
				throw new SensoctoError("invalid_invitation");
			const id = await createConfirmedAccount(access.kysely, this.#context, {
				...account,
				email: token.subject,
			});
			if (id === undefined) throw accountExists();
			return id;
		});
	}

	async #transaction<T>(work: (access: DatabaseAccess) => Promise<T>): Promise<T> {
		const { database, signup } = this.#context;
		if (signup === "closed") throw new SensoctoError("signup_disabled");
		const { kysely, pool } = database.get();
		return kysely.transaction().execute((transaction) => work({ kysely: transaction, pool }));
	}
}

/** Deletes the row instead of marking it as revoked, because it contains an email address. */
async function deleteInvitation({ kysely }: DatabaseAccess, id: string): Promise<boolean> {
	const { numDeletedRows } = await kysely
		.deleteFrom("tokens")
		.where("purpose", "=", PURPOSE)
		.where("id", "=", id)
		.executeTakeFirst();
	return numDeletedRows > 0n;
}

function accountExists(): SensoctoError {
	return new SensoctoError("conflict", { received: phrase`this email address already has an account` });
}
