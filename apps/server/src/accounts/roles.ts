import type { Scope, Worker } from "@sensocto/supervision";
import { sql } from "kysely";
import type { DatabaseRef } from "../infrastructure/database/database.ts";
import type { Retries } from "../infrastructure/retries.ts";
import { ANONYMOUS, type Identity, isGuestId, personOf, withoutAdminRole } from "../policy/identity.ts";
import type { Guests } from "./guests/guests.ts";

/** Interval for reloading, in ms. */
const RELOAD_MS = 1_000;

/** Dependencies of {@link Roles}. */
export interface RolesContext {
	readonly database: DatabaseRef;
	readonly guests: Pick<Guests, "nameOf">;
	/** Whether admin rights require two-factor authentication. */
	readonly isTotpRequired: boolean;
	readonly retries: Pick<Retries, "run">;
}

/**
 * The current role of every person, for permission checks that happen outside a request, such as those for thresholds,
 * recordings, tickets and annotations relayed by peers.
 *
 * Only admins and banned users are cached. During a database outage, the last known roles apply.
 */
export class Roles implements Worker {
	readonly #context: RolesContext;
	#localUserId: string | undefined;
	#special = new Map<string, "admin" | "admin without TOTP" | "banned">();

	constructor(context: RolesContext) {
		this.#context = context;
	}

	/** Id of the local user of open mode, once that user has been stored. */
	get localUserId(): string | undefined {
		return this.#localUserId;
	}

	async start(scope: Scope): Promise<void> {
		await this.reload();
		scope.every(RELOAD_MS, () => this.#context.retries.run("reload roles", () => this.reload()));
	}

	/** @throws SensoctoError `storage_unavailable` */
	async reload(): Promise<void> {
		const { database, isTotpRequired } = this.#context;
		const rows = await database
			.get()
			.kysely.selectFrom("users")
			.select(["id", "banned", "is_local", "role", "two_factor_enabled"])
			.where(sql<boolean>`(role = 'admin' or banned or is_local)`)
			.execute();
		this.#localUserId = rows.find(({ is_local }) => is_local)?.id;
		const special = rows.filter(({ banned, role }) => banned || role === "admin");
		this.#special = new Map(
			special.map(({ banned, id, is_local, two_factor_enabled }) => {
				const lacksTotp = isTotpRequired && !two_factor_enabled && !is_local;
				return [id, banned ? "banned" : lacksTotp ? "admin without TOTP" : "admin"];
			}),
		);
	}

	/** Returns an identity with a person's current permissions. A banned user or expired guest is anonymous. */
	identityOf(id: string): Identity {
		if (isGuestId(id)) {
			const name = this.#context.guests.nameOf(id);
			return name === undefined ? ANONYMOUS : { kind: "guest", id, name };
		}
		const role = this.#special.get(id);
		if (role === "banned") return ANONYMOUS;
		return { kind: "token", name: "", person: { id, role: role === "admin" ? "admin" : "user" } };
	}

	/** Whether a user is an admin who must enable two-factor authentication first. */
	needsTotp(id: string): boolean {
		return this.#special.get(id) === "admin without TOTP";
	}

	/** Downgrades an admin's identity to the `user` role while the admin has not enabled the required second factor. */
	restrict(who: Identity): Identity {
		const person = personOf(who);
		if (!this.#context.isTotpRequired || person?.role !== "admin" || this.#special.get(person.id) === "admin")
			return who;
		return withoutAdminRole(who);
	}
}
