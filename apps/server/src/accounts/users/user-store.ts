import { SensoctoError } from "@sensocto/protocol";
import type { preferencesSchema, ResponseBody, sessionSchema } from "@sensocto/protocol/schemas";
import type { Clock } from "@sensocto/supervision";
import { type Selectable, sql } from "kysely";
import type { z } from "zod";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import { onlyUuids, uuidV7 } from "../../infrastructure/database/uuid-v7.ts";
import { languageOf, type MailLanguage } from "../../infrastructure/mail/mail-language.ts";
import { requireAnotherAdmin } from "./last-admin.ts";
import type { person } from "./person.ts";
import type { UsersTable } from "./tables.ts";

/** A session as shown to its owner, without its token. */
export type SessionEntry = Readonly<z.output<typeof sessionSchema>>;

/** A stored user. */
export type UserProfile = Pick<
	Selectable<UsersTable>,
	| ("id" | "name" | "email" | "email_verified" | "image" | "role")
	| ("time_zone" | "is_public" | "is_local" | "two_factor_enabled" | "created_at")
>;

/** A change to a user's editable fields. */
export type PersonChange = Partial<z.infer<typeof person>>;

/** Display name of the local user, who acts without signing in. Visitors of a shared server see it. */
const LOCAL_NAME = "Host";

/** The local user's name in older databases. Visitors mistook it for themselves. */
const OLD_LOCAL_NAME = "You";

/** Stores users and their related data, except for the data that better-auth manages. */
export class UserStore {
	/** Called after this node has stored a user's name. */
	onRenamed: (userId: string) => Promise<void> = async () => {};
	readonly #database: DatabaseRef;
	readonly #clock: Clock;
	readonly #listeners = new Set<(userId: string) => Promise<void>>();
	#localId: Promise<string> | undefined;

	constructor(database: DatabaseRef, clock: Clock) {
		this.#database = database;
		this.#clock = clock;
	}

	/** Returns the id of the local user, who owns everything that is created without signing in. */
	localOwner(): Promise<string> {
		const ensure = async (): Promise<string> => {
			const id = await this.#ensureLocal();
			// The policy must know the user before it checks access to the first thing that they own.
			await this.#notify(id);
			return id;
		};
		this.#localId ??= ensure().catch((error: unknown) => {
			this.#localId = undefined;
			throw error;
		});
		return this.#localId;
	}

	/** Calls `listener` with the id of each changed or deleted user. Returns a function that unsubscribes. */
	onChange(listener: (userId: string) => Promise<void>): () => void {
		this.#listeners.add(listener);
		return () => this.#listeners.delete(listener);
	}

	/** Notifies the listeners of users that another node has changed. Returns the ids of those that were deleted. */
	async reload(userIds: readonly string[]): Promise<string[]> {
		const rows = await this.#database
			.get()
			.kysely.selectFrom("users")
			.select("id")
			.where(sql<boolean>`id = any(${userIds}::uuid[])`)
			.execute();
		for (const id of userIds) await this.#notify(id);
		const existing = new Set(rows.map(({ id }) => id));
		return userIds.filter((id) => !existing.has(id));
	}

	async #notify(userId: string): Promise<void> {
		for (const listener of this.#listeners) await listener(userId);
	}

	async profile(userId: string): Promise<UserProfile | undefined> {
		return this.#kysely
			.selectFrom("users")
			.select([
				"id",
				"name",
				"email",
				"email_verified",
				"image",
				"role",
				"time_zone",
				"is_public",
				"is_local",
			])
			.select(["two_factor_enabled", "created_at"])
			.where("id", "=", userId)
			.executeTakeFirst();
	}

	/** Returns the ids of the guests that have moved to an account. */
	async guestIds(userId: string): Promise<string[]> {
		const user = this.#kysely.selectFrom("users").select("guest_ids").where("id", "=", userId);
		return (await user.executeTakeFirst())?.guest_ids ?? [];
	}

	/** Returns the names of users by id. Ids without an account have no entry. */
	async names(ids: readonly string[]): Promise<ReadonlyMap<string, string>> {
		const userIds = onlyUuids(ids);
		if (userIds.length === 0) return new Map();
		const rows = await this.#kysely
			.selectFrom("users")
			.select(["id", "name"])
			.where(sql<boolean>`id = any(${userIds}::uuid[])`)
			.execute();
		return new Map(rows.map(({ id, name }) => [id, name]));
	}

	/**
	 * Updates a user and notifies the listeners.
	 * @throws SensoctoError `conflict` with `needsAnotherAdmin`, if the user is the last admin
	 */
	async change(userId: string, change: PersonChange, { needsAnotherAdmin = false } = {}): Promise<void> {
		await this.#kysely.transaction().execute(async (db) => {
			if (needsAnotherAdmin) await requireAnotherAdmin(db, userId);
			await db
				.updateTable("users")
				.set({ ...change, updated_at: this.#now })
				.where("id", "=", userId)
				.execute();
		});
		await this.#notify(userId);
		if (change.name !== undefined) await this.onRenamed(userId);
	}

	/** Removes a user's second factor, for one who lost both the authenticator and the recovery codes. */
	async resetTotp(userId: string): Promise<void> {
		await sql`with removed as (delete from two_factors where user_id = ${userId})
			update users set two_factor_enabled = false where id = ${userId}`.execute(this.#kysely);
		await this.#notify(userId);
	}

	/** Returns a user's sessions, most recently used first. */
	async sessions(userId: string): Promise<SessionEntry[]> {
		return this.#kysely
			.selectFrom("sessions")
			.select(["id", "created_at", "updated_at as last_used_at", "expires_at", "ip_address", "user_agent"])
			.where("user_id", "=", userId)
			.where("expires_at", ">", this.#now)
			.orderBy("updated_at", "desc")
			.execute();
	}

	/** Revokes one session of a user, or all except one. Returns the ids of the revoked sessions. */
	async revokeSessions(
		userId: string,
		which: { only: string } | { except: string | null },
	): Promise<string[]> {
		const rows = await this.#kysely
			.deleteFrom("sessions")
			.where("user_id", "=", userId)
			.$if("only" in which, (query) => query.where("id", "=", (which as { only: string }).only))
			.$if("except" in which && which.except !== null, (query) =>
				query.where("id", "<>", (which as { except: string }).except),
			)
			.returning("id")
			.execute();
		return rows.map(({ id }) => id);
	}

	/** Counts the signed-in users and their sessions. */
	async signedIn(): Promise<{ people: number; sessions: number }> {
		return this.#kysely
			.selectFrom("sessions")
			.select(({ fn }) => [
				fn.count<number>("user_id").distinct().as("people"),
				fn.countAll<number>().as("sessions"),
			])
			.where("expires_at", ">", this.#now)
			.executeTakeFirstOrThrow();
	}

	/** Returns the recipient of a notification; undefined for a deleted or banned account. */
	async recipient(userId: string): Promise<(UserProfile & { readonly language: MailLanguage }) | undefined> {
		const profile = await this.profile(userId);
		if (profile === undefined || (await this.#isBanned(userId))) return undefined;
		const { ui_state } = await this.preferences(userId);
		return { ...profile, language: languageOf(String(ui_state.language ?? "")) };
	}

	/** Returns the admins who can receive email. The local user has no real address. */
	async admins(): Promise<(UserProfile & { readonly language: MailLanguage })[]> {
		const rows = await this.#kysely
			.selectFrom("users")
			.select("id")
			.where("role", "=", "admin")
			.where("is_local", "=", false)
			.orderBy("email")
			.execute();
		const admins = await Promise.all(rows.map(({ id }) => this.recipient(id)));
		return admins.filter((admin) => admin !== undefined);
	}

	/** Returns a user's saved UI state and last path. */
	async preferences(userId: string): Promise<ResponseBody<typeof preferencesSchema>> {
		const row = await this.#kysely
			.selectFrom("user_preferences")
			.select(["ui_state", "last_path"])
			.where("user_id", "=", userId)
			.executeTakeFirst();
		return row ?? { ui_state: {}, last_path: null };
	}

	/**
	 * Merges a change into a user's preferences in one statement, so concurrent changes to different keys are all
	 * applied. A key set to null is removed.
	 */
	async mergePreferences(
		userId: string,
		change: { ui_state?: object | undefined; last_path?: string | null | undefined },
	): Promise<void> {
		const state = JSON.stringify(change.ui_state ?? {});
		const path = change.last_path;
		await sql`
			insert into user_preferences (user_id, ui_state, last_path)
			values (${userId}, jsonb_strip_nulls(${state}::jsonb), ${path ?? null})
			on conflict (user_id) do update set updated_at = now(),
				ui_state = jsonb_strip_nulls(user_preferences.ui_state || ${state}::jsonb),
				last_path = case when ${path !== undefined} then excluded.last_path else user_preferences.last_path end`.execute(
			this.#kysely,
		);
	}

	/** Returns the ids of a user's favourite sensors, most recently added first. */
	async favorites(userId: string): Promise<string[]> {
		const rows = await this.#kysely
			.selectFrom("favorites")
			.innerJoin("sensors", "sensors.id", "favorites.sensor_id")
			.select("sensors.external_id")
			.where("favorites.user_id", "=", userId)
			.orderBy("favorites.created_at", "desc")
			.execute();
		return rows.map(({ external_id }) => external_id);
	}

	/** @returns whether the sensor is known */
	async addFavorite(userId: string, sensorId: string): Promise<boolean> {
		const row = await this.#kysely
			.insertInto("favorites")
			.columns(["user_id", "sensor_id"])
			.expression((from) =>
				from
					.selectFrom("sensors")
					.select([sql<string>`${userId}::uuid`.as("user_id"), "id as sensor_id"])
					.where("external_id", "=", sensorId),
			)
			.onConflict((conflict) => conflict.columns(["user_id", "sensor_id"]).doUpdateSet({ user_id: userId }))
			.returning("sensor_id")
			.executeTakeFirst();
		return row !== undefined;
	}

	async removeFavorite(userId: string, sensorId: string): Promise<void> {
		await this.#kysely
			.deleteFrom("favorites")
			.where("user_id", "=", userId)
			.where("sensor_id", "in", (from) =>
				from.selectFrom("sensors").select("id").where("external_id", "=", sensorId),
			)
			.execute();
	}

	/** Returns the stored data of a user, without credentials. */
	async exportOf(userId: string) {
		const sensorRows = this.#kysely
			.selectFrom("sensors")
			.select(["external_id as id", "name", "created_at", "last_seen_at"])
			.where("owner_id", "=", userId)
			// The temporary sensor of a replay has the name of its original, which can be another person's.
			.where(sql<boolean>`not (provenance = 'replayed' and external_id ~ '^replay-[0-9a-f]{12}-')`)
			.execute();
		// Other users may have devices with the same id and name, so the times come from this user's sensors.
		const connectorRows = this.#kysely
			.selectFrom("connectors as c")
			.innerJoin("sensors as s", "s.connector_id", "c.id")
			.leftJoin("owned_connectors as o", (on) =>
				on.onRef("o.connector_id", "=", "c.external_id").on("o.owner_id", "=", userId),
			)
			.where("s.owner_id", "=", userId)
			.groupBy(["c.id", "o.name"])
			.select(({ fn }) => [
				"c.external_id as id",
				"c.name",
				"o.name as given_name",
				fn.min("s.created_at").as("created_at"),
				fn.max("s.last_seen_at").as("last_seen_at"),
			])
			.execute();
		const roomRows = this.#kysely
			.selectFrom("room_memberships as m")
			.innerJoin("rooms as r", "r.id", "m.room_id")
			.select(["r.id", "r.name", "m.role", "m.joined_at"])
			.where("m.user_id", "=", userId)
			.where("r.deleted_at", "is", null)
			.execute();
		const noteRows = this.#kysely
			.selectFrom("room_annotations")
			.select(["id", "room_id", "sensor_id", "type", "at", "data"])
			.where("author_id", "=", userId)
			.execute();
		const recordingRows = this.#kysely
			.selectFrom("recordings")
			.select(["id", "name", "sensors", "from_at as from", "to_at as to"])
			// A session belongs to its room, and stays there when its host leaves.
			.where(
				sql<boolean>`(owner_id = ${userId}
					and (room_id is null or room_id in (select room_id from room_memberships where user_id = ${userId}))
					or room_id = any(array(select id from rooms where practice_user_id = ${userId})))`,
			)
			.execute();
		const thresholdRows = this.#kysely
			.selectFrom("thresholds")
			.select(["id", "sensor_id", "attribute_id", "above", "below", "webhook", "created_at"])
			.select(["webhook_body", "webhook_headers"])
			.where("owner_id", "=", userId)
			.execute();
		const mappingRows = this.#kysely
			.selectFrom("message_mappings")
			.select(["id", "topic", "path", "sensor_id", "attribute_id", "unit", "scale", "offset"])
			.where("owner_id", "=", userId)
			.execute();
		const tokenRows = this.#kysely
			.selectFrom("tokens")
			.select(["id", "subject as name", "created_at", "expires_at", "revoked_at"])
			.select(sql<boolean>`claims @> '{"may_command": true}'`.as("may_command"))
			.where("owner_id", "=", userId)
			.execute();
		// Awaited together: otherwise a query that fails while another is awaited would be an unhandled rejection.
		const [profile, preferences, message_mappings, ...others] = await Promise.all([
			this.profile(userId),
			this.preferences(userId),
			mappingRows,
			this.sessions(userId),
			this.favorites(userId),
			tokenRows,
			connectorRows,
			sensorRows,
			roomRows,
			noteRows,
			recordingRows,
			thresholdRows,
		]);
		if (profile === undefined) throw new SensoctoError("account_needed");
		const [sessions, favorites, tokens, connectors, sensors, rooms, annotations, recordings, thresholds] =
			others;
		const mine = { connectors, sensors, rooms, annotations, recordings, thresholds, message_mappings };
		return { profile, preferences, sessions, favorites, tokens, ...mine };
	}

	/** Deletes a user's row and everything that cascades from it. */
	async remove(userId: string): Promise<void> {
		await this.#kysely.deleteFrom("users").where("id", "=", userId).execute();
		await this.#notify(userId);
	}

	async #isBanned(userId: string): Promise<boolean> {
		const row = await this.#kysely
			.selectFrom("users")
			.select("banned")
			.where("id", "=", userId)
			.executeTakeFirst();
		return row?.banned !== false;
	}

	async #ensureLocal(): Promise<string> {
		const find = () =>
			this.#kysely.selectFrom("users").select("id").where("is_local", "=", true).executeTakeFirst();
		const found = await find();
		if (found !== undefined) {
			await this.#kysely
				.updateTable("users")
				.set({ name: LOCAL_NAME })
				.where("id", "=", found.id)
				.where("name", "=", OLD_LOCAL_NAME)
				.execute();
			return found.id;
		}
		await this.#kysely
			.insertInto("users")
			.values({
				id: uuidV7(this.#clock.now()),
				name: LOCAL_NAME,
				email: "owner@localhost",
				role: "admin",
				is_local: true,
			})
			.onConflict((conflict) => conflict.doNothing())
			.execute();
		const { id } = (await find())!;
		await this.#notify(id);
		return id;
	}

	get #kysely() {
		return this.#database.get().kysely;
	}

	get #now(): Date {
		return new Date(this.#clock.now());
	}
}
