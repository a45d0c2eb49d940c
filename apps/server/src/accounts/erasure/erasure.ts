import { LOBBY_ROOM_ID, SensoctoError } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import { type Selectable, sql } from "kysely";
import type { Wearers } from "../../domain/recordings/wearers.ts";
import type { Annotations } from "../../domain/rooms/annotations/annotations.ts";
import type { Ownership } from "../../domain/sensor-index/ownership.ts";
import type { SensorRemovals } from "../../domain/sensors/removal/sensor-removals.ts";
import { coalesce } from "../../infrastructure/coalesce.ts";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import { onlyUuids } from "../../infrastructure/database/uuid-v7.ts";
import { clipRanges, coveredBy, type Wearing } from "../../policy/grants.ts";
import { isGuestId, UNRESTRICTED } from "../../policy/identity.ts";
import type { DocumentRegistry } from "../../storage/documents/document-registry.ts";
import { applyErasureRules } from "../../storage/erasure/erasure-rules.ts";
import type { ErasuresTable } from "../../storage/erasure/tables.ts";
import { FOR_EVER } from "../../storage/history/removal/affected-series.ts";
import type { FileErasure } from "./file-erasure.ts";

/** Delay before an erasure is repeated, in ms. */
const REPEAT_MS = 60_000;

/** Dependencies of {@link Erasure}. */
export interface ErasureContext {
	readonly annotations: Pick<Annotations, "remove">;
	readonly clock: Clock;
	readonly database: DatabaseRef;
	readonly documents: Pick<DocumentRegistry, "call" | "has">;
	readonly files: Pick<FileErasure, "erase">;
	/** Resolves once all nodes have stored what their devices have sent. */
	readonly flushHistory: () => Promise<void>;
	readonly mailbox: { forget(email: string): void };
	readonly ownership: Pick<Ownership, "change" | "ownedBy">;
	/** Reloads the cached rows that the rules have changed, given the person's sensors. */
	readonly reload: (sensorIds: readonly string[]) => Promise<void>;
	readonly removals: Pick<SensorRemovals, "find" | "lookUp" | "removeSamples" | "removeSensor" | "unload">;
	readonly wearers: Pick<Wearers, "erase">;
}

/**
 * Erases people. `ERASURE_RULES` covers the tables; this class covers sensors, room documents and files.
 *
 * Invariants:
 * 1. The deletion of a user or guest queues an erasure in the same transaction, so it is completed after a crash.
 * 2. Every step can be repeated. A queued erasure runs twice, because requests and other nodes may still write to the
 *    person's rows during the first pass.
 * 3. A room is queued before its document changes, so the change history never retains erased content.
 */
export class Erasure {
	readonly #context: ErasureContext;

	constructor(context: ErasureContext) {
		this.#context = context;
	}

	/** Erases the data of a user or guest. Call it before and after deleting the person's row. */
	async erasePerson(id: string): Promise<void> {
		const { rows } = await sql<{ email: string | null; guest_ids: string[] }>`
			select email, guest_ids from users where id = any(${onlyUuids([id])}::uuid[])
			union all select null, '{}' from guests where id = ${id}`.execute(this.#kysely);
		const [person] = rows;
		if (person !== undefined) {
			await this.#queueVisitedRooms([id, ...person.guest_ids]);
			await this.#detachTransferred(id);
			await this.#eraseData([id, ...person.guest_ids], []);
			if (person.email !== null) this.#context.mailbox.forget(person.email);
			return;
		}
		if (isGuestId(id))
			await this.#kysely
				.insertInto("erasures")
				.values({ kind: "person", subject_ids: [id] })
				.execute();
		await this.run();
	}

	/** Removes the annotations about a sensor from their documents, before the sensor is purged. */
	async beforePurge(sensorId: string): Promise<void> {
		await this.#removeAnnotations("sensor_id", [sensorId]);
	}

	/** Runs the queued erasures that are due. Returns the errors of those that failed, which stay in the queue. */
	readonly run = coalesce(async (): Promise<unknown[]> => {
		const { clock } = this.#context;
		const due = this.#kysely
			.selectFrom("erasures")
			.selectAll()
			.where((is) => is("repeat_at", "is", null).or("repeat_at", "<=", new Date(clock.now())));
		const errors: unknown[] = [];
		const failed = (error: unknown): void => void errors.push(error);
		for (const erasure of await due.where("kind", "<>", "document history").execute())
			await this.#pass(erasure).catch(failed);
		const rooms = await due.where("kind", "=", "document history").execute();
		for (const [roomId, rows] of Map.groupBy(rooms, ({ subject_ids }) => subject_ids[0]!))
			await this.#forgetHistory(roomId, rows).catch(failed);
		return errors;
	});

	async #pass({
		id,
		kind,
		repeat_at,
		sensor_row_ids,
		subject_ids,
	}: Selectable<ErasuresTable>): Promise<void> {
		if (kind === "person") await this.#eraseData(subject_ids, sensor_row_ids);
		else if (kind === "annotation") await this.#removeAnnotation(subject_ids[0]!, subject_ids[1]!);
		else if (kind === "room file") await this.#eraseFile(subject_ids[0]!, subject_ids[1]!);
		else await this.#eraseLobbyFiles(subject_ids[0]!);
		const repeatAt = new Date(this.#context.clock.now() + REPEAT_MS);
		if (repeat_at !== null) await this.#kysely.deleteFrom("erasures").where("id", "=", id).execute();
		else
			await this.#kysely.updateTable("erasures").set({ repeat_at: repeatAt }).where("id", "=", id).execute();
	}

	async #eraseData(personIds: readonly string[], sensorRowIds: readonly string[]): Promise<void> {
		const { database, files, ownership, reload, removals } = this.#context;
		const sensorIds = await this.#sensorsOf(personIds, sensorRowIds);
		for (const sensorId of sensorIds) {
			// Make the sensor private first, because its signals and notes stay in the database until it is purged.
			await ownership.change(sensorId, { visibility: "private" });
			const record = await removals.find(sensorId).catch(ignore("sensor_not_found"));
			if (record !== undefined) await removals.removeSensor(record, null);
		}
		for (const id of personIds) await this.#context.wearers.erase(id, (...worn) => this.#eraseWorn(...worn));
		await this.#removeAnnotations("author_id", personIds);
		for (const uploader_id of personIds) await this.#queueRooms(await files.erase({ uploader_id }));
		await applyErasureRules(database.get().pool, "person", personIds);
		await applyErasureRules(database.get().pool, "device", sensorIds);
		await reload(sensorIds);
	}

	/** Deletes the samples that a person has worn on another person's sensor. The sensor's owner cannot undo that. */
	async #eraseWorn(sensorId: string, { period }: Wearing): Promise<void> {
		const { removals } = this.#context;
		const record = await removals.lookUp(sensorId);
		if (record === undefined) return;
		// A range of all times would delete the sensor itself.
		const ranges = clipRanges(coveredBy(period, record.clockOffsetMs ?? 0), { from: 1, to: FOR_EVER });
		for (const { from, to } of ranges) {
			const { id } = await removals.removeSamples(record, null, { fromMs: from, toMs: to });
			await sql`
				with purged as (update removals set purge_at = 'epoch' where id = ${id})
				update sample_edits set undo_until = 'epoch' where id = ${id}`.execute(this.#kysely);
		}
	}

	/** Detaches the sensors that an account has transferred from its devices. A device that still sends reattaches. */
	async #detachTransferred(userId: string): Promise<void> {
		const { rows } = await sql<{ id: string }>`
			select distinct s.external_id as id from connector_sensor_types k join sensors s using (connector_id)
			where k.owner_id = any(${onlyUuids([userId])}::uuid[]) and k.owner_id = any(s.former_owner_ids)`.execute(
			this.#kysely,
		);
		const sensorIds = rows.map(({ id }) => id);
		// Drop them from memory, so that the history writer does not store the device's name again.
		for (const sensorId of sensorIds) await this.#context.removals.unload(sensorId);
		if (sensorIds.length > 0) await this.#context.flushHistory();
		await applyErasureRules(this.#context.database.get().pool, "transferred", sensorIds);
		await this.#context.reload(sensorIds);
	}

	/** Guests are temporary, and their uploads must not fill the lobby permanently. Their other data stays in reports. */
	async #eraseLobbyFiles(guestId: string): Promise<void> {
		await this.#queueRooms(await this.#context.files.erase({ uploader_id: guestId, room_id: LOBBY_ROOM_ID }));
	}

	async #eraseFile(roomId: string, name: string): Promise<void> {
		await this.#queueRooms(await this.#context.files.erase({ room_id: roomId, name }));
	}

	/** Includes sensors that another node has just stored, and those whose row is not stored yet. */
	async #sensorsOf(personIds: readonly string[], rowIds: readonly string[]): Promise<string[]> {
		const { rows } = await sql<{ external_id: string }>`
			select external_id from sensors where owner_id = any(${onlyUuids(personIds)}::uuid[])
				or guest_id = any(${personIds}) and owner_id is null
				or id = any(${rowIds}::uuid[]) and owner_id is null and guest_id is null`.execute(this.#kysely);
		const inMemory = personIds.flatMap((id) => this.#context.ownership.ownedBy(id));
		return [...new Set([...inMemory, ...rows.map(({ external_id }) => external_id)])];
	}

	async #removeAnnotations(column: "author_id" | "sensor_id", ids: readonly string[]): Promise<void> {
		const notes = await this.#kysely
			.selectFrom("room_annotations")
			.select(["room_id", "id"])
			.where(column, "in", ids)
			.execute();
		// Delete through the room's document. If only the database row were deleted, the document would restore it.
		for (const [roomId, own] of Map.groupBy(notes, ({ room_id }) => room_id))
			await this.#changeDocument(roomId, async () => {
				for (const { id } of own)
					await this.#context.annotations
						.remove(UNRESTRICTED, roomId, id)
						.catch(ignore("not_in_room", "looking_only"));
			});
	}

	#removeAnnotation(roomId: string, id: string): Promise<void> {
		const { annotations } = this.#context;
		return this.#changeDocument(roomId, () =>
			annotations.remove(UNRESTRICTED, roomId, id).catch(ignore("not_in_room")),
		);
	}

	/** Queues the room again after the change, because another node may have cleared the history in between. */
	async #changeDocument(roomId: string, change: () => Promise<void>): Promise<void> {
		await this.#queueRooms([roomId]);
		await change().catch(ignore("looking_only"));
		await this.#queueRooms([roomId]);
	}

	/** Queues the rooms whose history may contain annotations or files that were deleted before the erasure. */
	async #queueVisitedRooms(personIds: readonly string[]): Promise<void> {
		await sql`
			with account as (select id from users where id = any(${onlyUuids(personIds)}::uuid[]))
			insert into erasures (kind, subject_ids)
			select 'document history', array[d.room_id::text] from room_docs d
			where d.room_id::text in (
				select ${LOBBY_ROOM_ID}::text
				union select room_id::text from room_memberships where user_id in (table account)
				union select room_id::text from room_guests where guest_id = any(${personIds})
				union select entity_id from audit_log
					where entity = 'rooms' and (actor_id = (table account) or actor_guest_id = any(${personIds}))
			)`.execute(this.#kysely);
	}

	async #queueRooms(roomIds: readonly string[]): Promise<void> {
		const rows = roomIds.map((id) => ({ kind: "document history" as const, subject_ids: [id] }));
		if (rows.length > 0) await this.#kysely.insertInto("erasures").values(rows).execute();
	}

	async #forgetHistory(roomId: string, rows: readonly { id: string }[]): Promise<void> {
		const { documents } = this.#context;
		if (await documents.has(roomId)) await documents.call(roomId, { kind: "forget history" });
		const ids = rows.map(({ id }) => id);
		await this.#kysely.deleteFrom("erasures").where("id", "in", ids).execute();
	}

	get #kysely() {
		return this.#context.database.get().kysely;
	}
}

const ignore =
	(...codes: SensoctoError["code"][]) =>
	(error: unknown): undefined => {
		if (!(error instanceof SensoctoError && codes.includes(error.code))) throw error;
	};
