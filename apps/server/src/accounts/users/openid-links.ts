/*
 * A link is identified by its issuer and subject together (OpenID Connect Core 1.0, section 5.7). The authentication library
 * knows only `account_id`, which is unique: it is the subject, with the issuer in front if another issuer's link has that subject.
 */
import type { Kysely } from "kysely";
import type { Schema } from "../../infrastructure/database/schema.ts";
import { PROVIDER_ID } from "./openid-provider.ts";

/** Whether a row of `accounts` is a link to this issuer. A link without an issuer awaits {@link recordIssuer}. */
export function isLinkTo(issuer: string, row: { provider_id: string; issuer: string | null }): boolean {
	return row.provider_id === PROVIDER_ID && (row.issuer ?? issuer) === issuer;
}

/** Stores the configured issuer in the links that have none, of one user or of all. */
export async function recordIssuer(db: Kysely<Schema>, issuer: string, userId?: string): Promise<void> {
	await db
		.updateTable("accounts")
		.set({ issuer })
		.where("provider_id", "=", PROVIDER_ID)
		.where("issuer", "is", null)
		.$if(userId !== undefined, (query) => query.where("user_id", "=", userId!))
		.execute();
}

/** Returns the `account_id` of a subject's link to this issuer, or else an unused one for a new link. */
export async function accountIdOf(db: Kysely<Schema>, issuer: string, subject: string): Promise<string> {
	const qualified = `${issuer} ${subject}`;
	const links = await db
		.selectFrom("accounts")
		.select(["account_id", "provider_id", "issuer"])
		.where("provider_id", "=", PROVIDER_ID)
		.where("account_id", "in", [subject, qualified])
		.execute();
	return links.find((link) => isLinkTo(issuer, link))?.account_id ?? (links.length > 0 ? qualified : subject);
}
