import type { Clock } from "@sensocto/supervision";
import type { Kysely } from "kysely";
import { z } from "zod";
import type { Schema } from "../../infrastructure/database/schema.ts";
import { uuidV7 } from "../../infrastructure/database/uuid-v7.ts";
import type { PasswordHashing } from "./password-hashing.ts";

/** The fields of an account with a password. */
export const newAccountSchema = z.object({
	name: z.string().trim().min(1).max(100),
	email: z.email().max(254),
	password: z.string().min(8).max(128),
});

/** An account to create. */
export type NewAccount = z.output<typeof newAccountSchema>;

/**
 * Creates an account whose email address counts as confirmed, replacing an unconfirmed registration of that address.
 *
 * Call it in a transaction, after the caller is authorized: hashing the password is expensive.
 *
 * @returns the user's id, or undefined if the address already has a confirmed account
 */
export async function createConfirmedAccount(
	transaction: Kysely<Schema>,
	{ clock, hashing }: { readonly clock: Clock; readonly hashing: PasswordHashing },
	{ email, name, password }: NewAccount,
): Promise<string | undefined> {
	const id = uuidV7(clock.now());
	await transaction
		.deleteFrom("users")
		.where("email", "=", email.toLowerCase())
		.where("email_verified", "=", false)
		.where("is_local", "=", false)
		.execute();
	const created = await transaction
		.insertInto("users")
		.values({ id, name, email: email.toLowerCase(), email_verified: true })
		.onConflict((conflict) => conflict.doNothing())
		.returning("id")
		.executeTakeFirst();
	if (created === undefined) return undefined;
	await transaction
		.insertInto("accounts")
		.values({
			id: uuidV7(clock.now()),
			account_id: id,
			provider_id: "credential",
			user_id: id,
			password: await hashing.hash(password),
		})
		.execute();
	return id;
}
