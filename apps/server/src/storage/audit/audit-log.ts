import { createHash } from "node:crypto";
import { HOUR_MS } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import { type RawBuilder, sql } from "kysely";
import type { Logger } from "pino";
import { coalesce } from "../../infrastructure/coalesce.ts";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import { onlyUuids, uuidV7 } from "../../infrastructure/database/uuid-v7.ts";
import { isLiveForAdmins } from "../../policy/admins.ts";
import { type Identity, isGuestId, personOf } from "../../policy/identity.ts";
import { usesAdminAccess } from "../../policy/may.ts";
import type { SensorResource } from "../../policy/resources.ts";
import { DELETED_USER } from "../erasure/erasure-rules.ts";

/** An action to record in the audit log. */
export interface AuditAction {
	/** A readable name, such as "change" or "remove samples". */
	readonly action: string;
	/** Table of the affected row. `entityId` is the row's key. */
	readonly entity: string;
	readonly entityId: string | null;
	readonly changes?: unknown;
}

/** A stored audit log entry. */
export interface AuditEntry {
	readonly at: Date;
	readonly actor: string;
	readonly action: string;
	readonly changes: object;
}

/** Maximum length of `changes` as JSON. Longer changes are omitted; the row itself has the current values. */
const MAX_CHANGES_LENGTH = 4_096;

const MAX_CACHED_READS = 100_000;
/** Maximum number of entries per statement. */
const BATCH_SIZE = 200;

/** An access to a sensor's history. */
export interface SensorRead {
	readonly at: Date;
	readonly reader: string;
	readonly action: "read history" | "export" | "replay";
	readonly sensor_id: string;
	/** Set if an admin had access to samples that the owner does not share. */
	readonly as_admin?: true;
	/** Set if a ticket holder downloaded the samples. For a file ticket, `reader` is its issuer. */
	readonly ticket?: TicketKind;
}

/** A room's ticket, or the ticket for one file. */
export type TicketKind = "room" | "file";

/** The details that distinguish two accesses by the same actor. */
interface AccessMarks {
	readonly as_admin: boolean;
	readonly ticket: TicketKind | null;
}

/** A change that another person has made to a sensor, its samples or its sharing. */
export interface SensorChange {
	readonly at: Date;
	readonly actor: string;
	readonly action: string;
	readonly sensor_id: string;
}

const READ_ACTIONS: readonly SensorRead["action"][] = ["read history", "export", "replay"];

/** Logs that a caller has received past samples of a sensor, or values computed from them. */
export type LogRead = (who: Identity, sensorId: string) => void;

/** An entry that is ready to be stored. */
interface NewEntry extends AuditAction {
	readonly id: string;
	readonly who: Identity;
}

/** A history read that is not stored yet. */
interface PendingRead {
	readonly key: string;
	readonly who: Identity;
	readonly sensorId: string;
	readonly hour: number;
	readonly changes: object;
}

/** Returns the fields that mark an entry as the use of an admin's full access. */
const adminMark = (who: Identity, sensor: SensorResource): { as_admin?: true } =>
	usesAdminAccess(who, sensor) ? { as_admin: true } : {};

const OPEN_MODE_ACTOR = "this machine";

/** Matches what follows a user's name in the entries of a personal token, as a regular expression of PostgreSQL. */
const VIA_TOKEN = " [(]token .*[)]$";

/** Records changes and who made them. */
export class AuditLog {
	readonly #clock: Clock;
	readonly #database: DatabaseRef;
	readonly #log: Pick<Logger, "warn">;
	/** The pairs of reader and sensor that are logged for the current hour. */
	#reads = { hour: 0, keys: new Set<string>() };
	/** History reads that are not stored yet. One subscription can read thousands of sensors, so they are batched. */
	readonly #pendingReads: PendingRead[] = [];

	constructor({ clock, log }: { clock: Clock; log: Pick<Logger, "warn"> }, database: DatabaseRef) {
		this.#clock = clock;
		this.#database = database;
		this.#log = log;
	}

	/** Logs an action in the background. */
	record(who: Identity, entry: AuditAction): void {
		void this.write(who, entry);
	}

	/**
	 * Logs that a caller read another person's sensor history: one entry per reader, sensor and hour. Reading a replay or
	 * a computed sensor also reads the sensors that it is made from.
	 */
	recordRead(who: Identity, sensor: SensorResource): void {
		for (const source of sensor.inputs ?? []) this.recordRead(who, source);
		if (sensor.original !== undefined) this.recordRead(who, sensor.original);
		if (!isLoggedRead(who, sensor)) return;
		const hour = Math.floor(this.#clock.now() / HOUR_MS) * HOUR_MS;
		if (this.#reads.hour !== hour || this.#reads.keys.size >= MAX_CACHED_READS)
			this.#reads = { hour, keys: new Set() };
		const changes = adminMark(who, sensor);
		const reader = personOf(who)?.id ?? nameOf(who);
		// An ordinary read in the same hour must not hide the use of full access.
		const key = JSON.stringify([reader, sensor.id, sensor.owner, ...Object.keys(changes)]);
		if (this.#reads.keys.has(key)) return;
		this.#reads.keys.add(key);
		this.#pendingReads.push({ key, who, sensorId: sensor.id, hour, changes });
		void this.#storeReads();
	}

	/** Logs that a caller got a sensor's latest values, if that took an admin's full access. */
	recordAdminAccess(who: Identity, sensor: SensorResource): void {
		if (usesAdminAccess(who, sensor) && !isLiveForAdmins(sensor)) this.recordRead(who, sensor);
	}

	readonly #storeReads = coalesce(async () => {
		while (this.#pendingReads.length > 0) {
			const reads = this.#pendingReads.splice(0, BATCH_SIZE);
			const entries = reads.map(({ changes, hour, key, sensorId, who }): NewEntry => {
				// The id is derived from the reader, the sensor and the hour, so a restart cannot duplicate the entry.
				const hash = createHash("sha256").update(key).digest("hex");
				const id = `${uuidV7(hour).slice(0, 15)}${hash.slice(0, 3)}-8${hash.slice(3, 6)}-${hash.slice(6, 18)}`;
				return { id, who, action: "read history", entity: "sensors", entityId: sensorId, changes };
			});
			if (!(await this.#insert(entries))) for (const { key } of reads) this.#reads.keys.delete(key);
		}
	});

	/** Forgets which reads are logged. Call this when a sensor is purged, because its id can be used again. */
	clearCache(): void {
		this.#reads.keys.clear();
	}

	/** Logs that a caller exported or replayed a sensor's history. */
	recordCopy(who: Identity, sensor: SensorResource, action: "export" | "replay", details: object): void {
		const changes = { ...details, ...adminMark(who, sensor) };
		this.record(who, { action, entity: "sensors", entityId: sensor.id, changes });
	}

	/** Returns the reads, exports and replays of these sensors by others while `ownerId` owned them, newest first. */
	async readsOf(sensorIds: readonly string[], ownerId: string, limit: number): Promise<SensorRead[]> {
		const entries = await this.#byOthers(sensorIds, ownerId, limit, sql`action = any(${READ_ACTIONS})`);
		return entries.map(({ action, actor, as_admin, ticket, ...entry }) => ({
			...entry,
			action: action as SensorRead["action"],
			reader: actor,
			...(as_admin && { as_admin }),
			...(ticket && { ticket }),
		}));
	}

	/** Returns all other actions of others on these sensors, so that a new route needs no entry in a list. */
	async changesOf(sensorIds: readonly string[], ownerId: string, limit: number): Promise<SensorChange[]> {
		const entries = await this.#byOthers(sensorIds, ownerId, limit, sql`action <> all(${READ_ACTIONS})`);
		return entries.map(({ as_admin: _, ticket: _ticket, ...entry }) => entry);
	}

	/** Repeated actions are omitted first, so that a frequent actor cannot push a rare one out of the list. */
	async #byOthers(
		sensorIds: readonly string[],
		ownerId: string,
		limit: number,
		isWanted: RawBuilder<unknown>,
	): Promise<(SensorChange & AccessMarks)[]> {
		// An account includes the guests that were moved to it.
		const guestIds = sql`select guest_ids from users where id = any(${onlyUuids([ownerId])}::uuid[])`;
		const ownerIds = sql`${ownerId}::text || (${guestIds})`;
		// The body of a logged change can have a field with the same name.
		const ticket = sql`case when action = 'export' then changes ->> 'ticket' end`;
		// Anyone may hold a ticket that the owner has issued.
		const isByOther = sql`coalesce(actor_id::text, actor_guest_id, '') <> all(${ownerIds}) or ${ticket} is not null`;
		const { rows } = await sql<SensorChange & AccessMarks>`
			select * from (
				select at, actor, action, entity_id as sensor_id, changes ? 'as_admin' as as_admin, ${ticket} as ticket
				from audit_log
				where entity = 'sensors' and entity_id = any(${sensorIds}) and ${isWanted}
					and sensor_owner = any(${ownerIds}) and (${isByOther})
				order by row_number() over (
					partition by coalesce(actor_id::text, actor_guest_id, actor), action, entity_id, changes ? 'as_admin', ${ticket}
					order by at desc
				), at desc
				limit ${limit}
			) as entries order by at desc`.execute(this.#database.get().kysely);
		// On a participant's phone, "this machine" would mean the phone. Rooms call that person "Host".
		return rows.map((row) => ({ ...row, actor: row.actor === OPEN_MODE_ACTOR ? "Host" : row.actor }));
	}

	/** Logs an action. Returns false, after a warning in the server log, if the entry could not be stored. */
	write(who: Identity, action: AuditAction): Promise<boolean> {
		return this.#insert([{ ...action, who, id: uuidV7(this.#clock.now()) }]);
	}

	async #insert(entries: readonly NewEntry[]): Promise<boolean> {
		try {
			await this.#database
				.get()
				.kysely.insertInto("audit_log")
				.values(entries.map((entry) => this.#rowOf(entry)))
				.onConflict((conflict) => conflict.doNothing())
				.execute();
			return true;
		} catch (error) {
			const { action, entity } = entries[0]!;
			this.#log.warn({ err: error, action, entity }, "failed to write an audit log entry");
			return false;
		}
	}

	#rowOf({ action, changes, entity, entityId, id, who }: NewEntry) {
		const json = JSON.stringify(changes ?? {});
		const person = personOf(who);
		const accountId = person === null || person.role === "guest" ? null : person.id;
		// The account may no longer exist: its deletion is logged afterwards.
		const actorId = sql<string | null>`(select id from users where id = ${accountId}::uuid)`;
		// A connection's identity keeps the name that the guest had when it opened.
		const guestId = who.kind === "guest" ? who.id : null;
		const via = who.kind === "token" ? ` (${nameOf(who)})` : "";
		return {
			id,
			at: new Date(this.#clock.now()),
			actor_id: actorId,
			actor_guest_id: guestId,
			actor:
				accountId === null
					? sql<string>`coalesce((select name from guests where id = ${guestId}), ${nameOf(who)})`
					: sql<string>`coalesce((select name || ${via}::text from users where id = ${accountId}::uuid), ${DELETED_USER})`,
			action,
			entity,
			entity_id: entityId,
			changes: json.length > MAX_CHANGES_LENGTH ? "{}" : json,
		};
	}

	/** Changes a person's name in their entries, which other people read in My data. The entries keep the person's id. */
	async renameActor(personId: string, name: string): Promise<void> {
		const renamed = sql<string>`${name} || coalesce(substring(actor from ${VIA_TOKEN}), '')`;
		const isOwn = isGuestId(personId) ? sql`actor_guest_id = ${personId}` : sql`actor_id = ${personId}`;
		await sql`update audit_log set actor = ${renamed} where ${isOwn} and actor <> ${renamed}`.execute(
			this.#database.get().kysely,
		);
	}

	/** Deletes the entries from before a time in ms since 1970, and returns their number. */
	async deleteBefore(time: number): Promise<number> {
		// The pool has no statement timeout, which the first run on a large log could exceed.
		const { pool } = this.#database.get();
		return (await pool.query("delete from audit_log where at < $1", [new Date(time)])).rowCount ?? 0;
	}

	/** Returns the entries about one row, newest first. */
	async of(entity: string, entityId: string, limit = 50): Promise<AuditEntry[]> {
		return this.#database
			.get()
			.kysely.selectFrom("audit_log")
			.select(["at", "actor", "action", "changes"])
			.where("entity", "=", entity)
			.where("entity_id", "=", entityId)
			.orderBy("at", "desc")
			.limit(limit)
			.execute();
	}
}

/** Reads of one's own sensor and of public sensors without an owner, such as simulated ones, are not logged. */
function isLoggedRead(who: Identity, { owner, visibility }: SensorResource): boolean {
	if (owner !== null) return owner !== personOf(who)?.id;
	return visibility !== "public" && who.kind !== "open";
}

function nameOf(who: Identity): string {
	switch (who.kind) {
		case "user":
		case "guest":
			return who.name;
		case "token":
			return `token ${who.name}`;
		case "open":
			return OPEN_MODE_ACTOR;
		default:
			return who.kind;
	}
}
