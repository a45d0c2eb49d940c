import type { Clock } from "@sensocto/supervision";
import { sql } from "kysely";
import type { DatabaseRef } from "../infrastructure/database/database.ts";
import { type Identity, personOf, withoutAdminRole } from "../policy/identity.ts";
import { signInOf } from "./guests/guests.ts";

const ADMIN = "+admin";

/**
 * Matches a credential name: `KIND:ID`, then `@NUMBER` unless it is 0, then `+admin` if it needs that role. The number is
 * a user's epoch, or a guest's device.
 */
const NAME = /^(\w+):([^@+]*)(?:@(\d+))?(\+admin)?$/;

/** Returns those of the given credential names that are valid. @throws SensoctoError `storage_unavailable` */
export type CredentialCheck = (names: readonly string[]) => Promise<ReadonlySet<string>>;

/**
 * Returns the name of the credential behind an identity, or null if it cannot be revoked (open mode, internal clients).
 *
 * The name contains no secret. Everything that a session or token creates or opens stores it as its parent, and is valid
 * only while the name is. A name that has become invalid stays invalid, because it includes the user's epoch.
 *
 * @param isAllowed The permission that the derived access needs. If the caller has it without the admin role, the name
 * survives the loss of that role.
 */
export function credentialOf(caller: Identity, isAllowed?: (who: Identity) => boolean): string | null {
	const who = isAllowed?.(withoutAdminRole(caller)) ? withoutAdminRole(caller) : caller;
	if (who.kind === "guest") return `guest:${signInOf(who)}${who.deviceId ? `@${who.deviceId}` : ""}`;
	if (who.kind !== "user" && who.kind !== "token") return personCredentialOf(who);
	const suffix = (who.epoch ? `@${who.epoch}` : "") + (personOf(who)?.role === "admin" ? ADMIN : "");
	if (who.kind === "user") return `session:${who.sessionId}${suffix}`;
	return who.tokenId === undefined ? personCredentialOf(who) : `token:${who.tokenId}${suffix}`;
}

/** Returns the `KIND:ID` of a credential name, which stays the same when the user's epoch or role changes. */
export const withoutConditions = (name: string): string => name.replace(/[@+].*/, "");

/** Returns a credential name that is valid if the person was never banned, demoted or deleted. Null without a person, and in open mode. */
export function personCredentialOf(who: Identity): string | null {
	const person = personOf(who);
	if (person === null || person.hostsAllRooms) return null;
	return person.role === "guest"
		? `guest:${person.id}`
		: `user:${person.id}${person.role === "admin" ? ADMIN : ""}`;
}

/** Dependencies of {@link credentialCheck}. */
export interface CredentialsContext {
	readonly clock: Clock;
	readonly database: DatabaseRef;
	/** Whether a guest's {@link signInOf sign-in} is valid, on the given device or else on any. */
	readonly isSignedIn: (signIn: string, deviceId: number | undefined) => boolean;
	/** Whether admin rights require two-factor authentication. */
	readonly isTotpRequired: boolean;
}

/** Creates a check that needs at most one query for any number of names. */
export function credentialCheck({
	clock,
	database,
	isSignedIn,
	isTotpRequired,
}: CredentialsContext): CredentialCheck {
	return async (names) => {
		const parsed = names.map((name) => {
			const [, kind = "", id = "", digits = 0, admin] = NAME.exec(name) ?? [];
			return { name, kind, id, number: Number(digits), needsAdmin: admin !== undefined };
		});
		const valid = new Set(
			parsed.flatMap(({ id, kind, name, number }) =>
				kind === "guest" && isSignedIn(id, number || undefined) ? name : [],
			),
		);
		if (parsed.every(({ kind }) => kind === "guest")) return valid;
		const idsOf = (kind: string): string[] => parsed.flatMap((each) => (each.kind === kind ? each.id : []));
		const now = new Date(clock.now());
		// The first epoch from which a name is valid, without and with the admin role.
		const { rows } = await sql<{ key: string; user_from: number; admin_from: number | null }>`
			select key, coalesce(ban_epoch, 0) as user_from, case
				when role <> 'admin' then null
				when is_local or not ${isTotpRequired} then greatest(ban_epoch, role_epoch)
				when two_factor_enabled then epoch
			end as admin_from
			from (
				select 'session:' || id as key, user_id from sessions
				where id = any(${idsOf("session")}::uuid[]) and expires_at > ${now}
				union all
				select 'token:' || id, owner_id from tokens
				where id = any(${idsOf("token")}::uuid[]) and revoked_at is null and expires_at > ${now}
				union all
				select 'user:' || id, id from users where id = any(${idsOf("user")}::uuid[])
			) as credentials left join users on users.id = user_id
			where banned is not true`.execute(database.get().kysely);
		const byKey = new Map(rows.map((row) => [row.key, row]));
		for (const { id, kind, name, needsAdmin, number: epoch } of parsed) {
			const from = byKey.get(`${kind}:${id}`)?.[needsAdmin ? "admin_from" : "user_from"];
			if (epoch >= (from ?? Number.POSITIVE_INFINITY)) valid.add(name);
		}
		return valid;
	};
}
