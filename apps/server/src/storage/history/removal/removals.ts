import { HOUR_MS, ListenerSet, phrase, SensoctoError } from "@sensocto/protocol";
import type { Clock, Scope, Worker } from "@sensocto/supervision";
import type pg from "pg";
import type { Logger } from "pino";
import type { DatabaseRef } from "../../../infrastructure/database/database.ts";
import { inTransaction } from "../../../infrastructure/database/in-transaction.ts";
import type { WrittenPositions } from "../../../infrastructure/database/replica/written-positions.ts";
import { uuidV7 } from "../../../infrastructure/database/uuid-v7.ts";
import { Job } from "../../../infrastructure/job.ts";
import { applyErasureRules } from "../../erasure/erasure-rules.ts";
import { type FetchFile, NO_FILES } from "../files/restore-day.ts";
import { affectedSeries, type SelectedSamples } from "./affected-series.ts";
import { addEdit, type EditTransaction, markUndone } from "./edit-list.ts";
import { restoreSamples } from "./join-series.ts";
import { deleteSensors, deleteSeries, moveOut } from "./move-samples.ts";
import { type ChangedSamples, moveTimesOut, moveValuesOut, type ValueRange } from "./move-values.ts";
import { purgeOriginals } from "./rescale-samples.ts";
import { hideNotes, purgeNotes } from "./sensor-notes.ts";
import type { RemovedSeriesTable } from "./tables.ts";

/** A request to remove samples. */
export interface RemovalRequest extends SelectedSamples {
	/** Account id of the requesting user, if any. */
	readonly actorId: string | null;
	/** Whether to remove the sensor itself as well. */
	readonly isWhole?: boolean;
	/** Shared by the removals of one deletion that has several, which are undone together. */
	readonly deletionId?: string | undefined;
}

/** Removed samples that are hidden from all readers but can still be restored. */
export interface Removal extends RemovalRequest {
	readonly id: string;
	/** Server time in ms after which the samples are permanently deleted. */
	readonly purgeAt: number;
}

/** Time during which removed samples can be restored, in ms. */
export const UNDO_MS = 600_000;

/** Interval between checks for removals to purge, in ms. */
const PURGE_EVERY_MS = 30_000;

/** Dependencies of {@link Removals}. */
export interface RemovalsContext {
	readonly database: DatabaseRef;
	readonly clock: Clock;
	readonly log: Logger;
	/** Resolves once all samples accepted so far are stored. */
	readonly stored: () => Promise<void>;
	/** Fetches the file of a day that was moved out of the database. See `DayMover`. */
	readonly obtain?: FetchFile;
	/** Deletes the day files that no series uses any more. */
	readonly eraseUnusedFiles?: () => Promise<void>;
	/** Notified of changes, to keep replica reads consistent. */
	readonly written?: Pick<WrittenPositions, "changed"> | undefined;
}

/**
 * Removes stored samples at a user's request. They are hidden immediately and deleted permanently after {@link UNDO_MS}.
 *
 * Invariants:
 * 1. A sample belongs either to its own series or to a removal's hidden series, never to both, even after a crash.
 * 2. A removed sensor stays hidden until its samples are restored or its device sends again.
 */
export class Removals implements Worker {
	readonly #context: RemovalsContext;
	readonly job: Job;
	readonly #goneListeners = new ListenerSet<[sensorId: string]>();
	/** Whether day files may contain purged samples. It starts as true, because a crash may have interrupted a purge. */
	#hasFilesToErase = true;
	/** Erases the data about a sensor that is outside the tables. If it throws, the sensor is purged later. */
	beforePurge: (sensorId: string) => Promise<void> = async () => {};

	constructor(context: RemovalsContext) {
		this.#context = context;
		this.job = new Job({ name: "Purge deleted samples", everyMs: PURGE_EVERY_MS, ...context });
	}

	start(scope: Scope): void {
		this.job.start(scope, () => this.purge());
	}

	/** Calls `listener` for each permanently deleted sensor. Returns a function that unsubscribes. */
	onSensorDeleted(listener: (sensorId: string) => void): () => void {
		return this.#goneListeners.add(listener);
	}

	/** Removes samples, and the values that were computed from them. @throws SensoctoError `storage_unavailable` */
	async remove(request: RemovalRequest): Promise<Removal> {
		return this.edit(request.sensorId, (transaction) => removeSamples(transaction, request));
	}

	/**
	 * Removes the samples of one attribute that have certain values, and the values that were computed from them.
	 * @throws SensoctoError `attribute_not_found`, `conflict`
	 */
	removeValues(request: RemovalRequest, values: ValueRange): Promise<Removal & ChangedSamples> {
		return this.edit(request.sensorId, async (transaction) => {
			const { client, now } = transaction;
			const { rows } = await client.query<{ series_id: number }>(
				`select series_id from sensor_attributes a join sensors s on s.id = a.sensor_id
				where s.external_id = $1 and a.attribute_id = $2`,
				[request.sensorId, request.attributeId],
			);
			const seriesId = rows[0]?.series_id;
			if (seriesId === undefined)
				throw new SensoctoError("attribute_not_found", { attribute_id: request.attributeId });
			const removal = await insertRemoval(client, request, now);
			const [hidden] = await hiddenSeries(client, removal, [seriesId]);
			const { parts, ...moved } = await moveValuesOut(
				transaction,
				{ from: seriesId, to: hidden!.kept_as },
				request,
				values,
			);
			if (moved.samples === 0)
				throw new SensoctoError("conflict", {
					received: phrase`no sample in the time range has such a value`,
				});
			const affected = await affectedSeries(client, request, parts);
			affected.delete(seriesId);
			for (const { kept_as: to, series_id: from } of await hiddenSeries(client, removal, [
				...affected.keys(),
			]))
				await moveTimesOut(transaction, { from, to }, affected.get(from)!);
			await addEdit(transaction, { ...removal, ...moved, kind: "mark", undoUntil: removal.purgeAt });
			return { ...removal, ...moved };
		});
	}

	/** Edits a sensor's history in one transaction, after its pending samples are stored. */
	async edit<T>(sensorId: string, work: (transaction: EditTransaction) => Promise<T>): Promise<T> {
		const { clock, database, obtain = NO_FILES, stored, written } = this.#context;
		// Fail fast if the database is down. `stored()` would wait for it to return.
		await database.get().kysely.selectFrom("removals").select("id").limit(1).execute();
		await stored();
		const result = await inTransaction(database.get().pool, async (client) => {
			// The edits of a sensor run one after the other, on whichever node.
			await client.query("select pg_advisory_xact_lock(hashtextextended($1, 0))", [`edits of ${sensorId}`]);
			return work({ client, obtain, sensorId, now: clock.now() });
		});
		written?.changed(sensorId);
		return result;
	}

	/** Returns the removals of a sensor that can still be undone, newest first. */
	async of(sensorId: string): Promise<Removal[]> {
		const rows = await this.#context.database
			.get()
			.kysely.selectFrom("removals")
			.selectAll()
			.where("sensor_id", "=", sensorId)
			.where("purge_at", ">", new Date(this.#context.clock.now()))
			.orderBy("id", "desc")
			.execute();
		return rows.map((row) => ({
			id: row.id,
			sensorId: row.sensor_id,
			attributeId: row.attribute_id,
			fromMs: row.from_at.getTime(),
			toMs: row.to_at.getTime(),
			actorId: row.actor_id,
			deletionId: row.deletion_id ?? undefined,
			purgeAt: row.purge_at.getTime(),
		}));
	}

	/** Restores removed samples, all or none. @throws SensoctoError `removal_over` if a removal has expired. */
	undo(sensorId: string, ...ids: readonly string[]): Promise<void> {
		return this.edit(sensorId, async (transaction) => {
			const { client, now, obtain } = transaction;
			for (const id of ids) {
				const { rowCount } = await client.query(
					"select from removals where id = $1 and sensor_id = $2 and purge_at > $3 for update",
					[id, sensorId, new Date(now)],
				);
				if (rowCount === 0) throw new SensoctoError("removal_over");
				const { rows } = await client.query<{ series_id: number; kept_as: number }>(
					"select series_id, kept_as from removed_series where removal_id = $1 order by series_id",
					[id],
				);
				for (const { kept_as: from, series_id: to } of rows)
					await restoreSamples(client, { from, to }, obtain);
				await client.query("delete from removals where id = $1", [id]);
				await markUndone(transaction, id);
			}
			await markSensor(client, sensorId, null);
		});
	}

	/** Unhides a removed sensor because its device has reconnected. */
	async restoreSensor(sensorId: string): Promise<void> {
		await this.#transaction((client) => markSensor(client, sensorId, null));
	}

	/** Permanently deletes the samples of expired removals. @returns the number of removals purged */
	async purge(): Promise<number> {
		let purged = 0;
		await this.#transaction(async (client) => {
			const { rows: expired } = await client.query<{ id: string }>(
				"select id from removals where purge_at <= $1 for update skip locked",
				[new Date(this.#context.clock.now())],
			);
			if (expired.length === 0) return;
			purged = expired.length;
			const ids = expired.map(({ id }) => id);
			const { rows } = await client.query<{ kept_as: number }>(
				"select kept_as from removed_series where removal_id = any($1::uuid[])",
				[ids],
			);
			await deleteSeries(
				client,
				rows.map(({ kept_as }) => kept_as),
			);
			await purgeNotes(client, ids);
			await client.query("delete from removals where id = any($1::uuid[])", [ids]);
		});
		if (purged > 0) this.#hasFilesToErase = true;
		await this.#transaction((client) => purgeOriginals(client, this.#context.clock.now()));
		const errors = await this.#purgeSensors(
			"removed_at <= $1",
			new Date(this.#context.clock.now() - UNDO_MS),
		);
		await this.#eraseFiles();
		if (errors.length > 0) throw errors[0];
		return purged;
	}

	/**
	 * Erases all unused day files, because an edit unpacks a day and leaves its file behind, with all of its samples.
	 * Without a purge, such a file keeps the grace period that protects a running backup.
	 */
	async #eraseFiles(): Promise<void> {
		if (!this.#hasFilesToErase) return;
		this.#hasFilesToErase = false;
		try {
			await this.#context.eraseUnusedFiles?.();
		} catch (error) {
			this.#hasFilesToErase = true;
			throw error;
		}
	}

	/** Purges removed sensors early, so that an import can reuse their ids. A real device's sensor stays restorable. */
	async purgeReplaced(sensorIds: readonly string[]): Promise<void> {
		const condition = "removed_at is not null and provenance = 'replayed' and external_id = any($1::text[])";
		for (const error of await this.#purgeSensors(condition, sensorIds)) this.job.fail(error);
	}

	/**
	 * Deletes the removed sensors that meet an SQL condition, and everything that refers to them.
	 * @returns the errors of {@link beforePurge}, whose sensors remain
	 */
	async #purgeSensors(condition: string, value: unknown): Promise<Error[]> {
		const { database } = this.#context;
		const expired = `select id, external_id from sensors where ${condition} and status = 'offline'`;
		const ready: string[] = [];
		const errors: Error[] = [];
		for (const { external_id: sensorId, id } of (await database.get().pool.query(expired, [value])).rows)
			await this.beforePurge(sensorId).then(
				() => ready.push(id),
				(error: Error) => errors.push(error),
			);
		if (ready.length === 0) return errors;
		const gone: string[] = [];
		await this.#transaction(async (client) => {
			// Skip locked rows: the device of such a sensor is reconnecting, which clears `removed_at`.
			const { rows } = await client.query<{ id: string; external_id: string }>(
				`${expired} and id = any($2::uuid[]) for update skip locked`,
				[value, ready],
			);
			if (rows.length === 0) return;
			gone.push(...rows.map(({ external_id }) => external_id));
			await applyErasureRules(client, "sensor", gone);
			await deleteSensors(client, gone);
		});
		if (gone.length > 0) this.#hasFilesToErase = true;
		for (const id of gone) this.#goneListeners.emit(id);
		return errors;
	}

	#transaction(work: (client: pg.ClientBase) => Promise<void>): Promise<void> {
		return inTransaction(this.#context.database.get().pool, work);
	}
}

/** Does the work of {@link Removals.remove} in a running transaction. */
export async function removeSamples(transaction: EditTransaction, request: RemovalRequest): Promise<Removal> {
	const { isWhole = false, ...what } = request;
	const { client, now, obtain } = transaction;
	const removal = await insertRemoval(client, what, now);
	await addEdit(transaction, { ...removal, kind: "delete", undoUntil: removal.purgeAt });
	const affected = await affectedSeries(client, request);
	for (const { kept_as: to, series_id: from } of await hiddenSeries(client, removal, [...affected.keys()]))
		for (const range of affected.get(from)!)
			await moveOut(client, { from, to }, range, Math.floor(now / HOUR_MS) * HOUR_MS, obtain);
	if (isWhole) {
		await markSensor(client, request.sensorId, new Date(now));
		await hideNotes(client, removal);
	}
	return removal;
}

async function insertRemoval(client: pg.ClientBase, request: RemovalRequest, now: number): Promise<Removal> {
	const removal: Removal = { ...request, id: uuidV7(now), purgeAt: now + UNDO_MS };
	await client.query(
		`insert into removals (id, sensor_id, attribute_id, from_at, to_at, actor_id, purge_at, deletion_id)
		values ($1, $2, $3, $4, $5, $6, $7, $8)`,
		[
			removal.id,
			request.sensorId,
			request.attributeId,
			new Date(request.fromMs),
			new Date(request.toMs),
			request.actorId,
			new Date(removal.purgeAt),
			request.deletionId ?? null,
		],
	);
	return removal;
}

/** Creates a hidden series for each series from which a removal takes samples. */
async function hiddenSeries(
	client: pg.ClientBase,
	{ id }: Removal,
	seriesIds: readonly number[],
): Promise<RemovedSeriesTable[]> {
	const { rows } = await client.query<RemovedSeriesTable>(
		`insert into removed_series (removal_id, series_id, kept_as)
		select $1, series_id, nextval(pg_get_serial_sequence('sensor_attributes', 'series_id'))
		from unnest($2::int[]) series_id
		returning *`,
		[id, seriesIds],
	);
	return rows;
}

/** Sets the time at which a sensor was removed. Null means that it is not removed. */
async function markSensor(client: pg.ClientBase, sensorId: string, removedAt: Date | null): Promise<void> {
	await client.query(
		"update sensors set removed_at = $2, updated_at = now() where external_id = $1 and removed_at is distinct from $2",
		[sensorId, removedAt],
	);
}
