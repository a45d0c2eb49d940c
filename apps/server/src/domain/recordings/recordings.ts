import { isDeepStrictEqual } from "node:util";
import { ListenerSet, SensoctoError } from "@sensocto/protocol";
import type { Recording } from "@sensocto/protocol/schemas";
import type { Clock, Scope, Worker } from "@sensocto/supervision";
import { sql } from "kysely";
import { coalesce } from "../../infrastructure/coalesce.ts";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import { type RowLimit, withinLimits } from "../../infrastructure/database/row-limits.ts";
import { uuidV7 } from "../../infrastructure/database/uuid-v7.ts";
import type { Identity } from "../../policy/identity.ts";
import { historyStart, may, NO_HISTORY } from "../../policy/may.ts";
import type { Registry } from "../../registry/registry.ts";
import type { AttentionTable } from "../attention/attention-table.ts";
import type { RoomStore } from "../rooms/room-store.ts";
import type { Ownership } from "../sensor-index/ownership.ts";
import type { SensorRecord } from "../sensors/live/sensor-record.ts";
import type { RecordingRow } from "./tables.ts";

/** Maximum number of recordings per user. */
const MAX_PER_USER = 10_000;

/** Returns the limit on a user's recordings, which include the sessions that the user hosts. */
export const recordingLimit = (owner: string): RowLimit => ({
	rows: sql`recordings where owner_id = ${owner}`,
	max: MAX_PER_USER,
	error: () => new SensoctoError("too_many_recordings", { limit: MAX_PER_USER }),
});

/** Returns the limit on the sessions in a practice room. */
export const practiceLimit = (roomId: string): RowLimit => ({
	...recordingLimit(""),
	rows: sql`recordings where room_id = ${roomId}`,
});

/** Interval for checking that owners of running recordings still have access, in ms. */
const CHECK_MS = 1_000;

/** A sensor's clock offset is stored again when it has changed by more than this, in ms. */
const OFFSET_TOLERANCE_MS = 250;

/** Dependencies of {@link Recordings}. */
export interface RecordingsContext {
	readonly clock: Clock;
	readonly database: DatabaseRef;
	readonly attention: AttentionTable;
	readonly ownership: Pick<Ownership, "resource">;
	readonly log: { warn(fields: object, message: string): void };
	readonly registry: Pick<Registry<SensorRecord>, "lookup">;
	readonly store: Pick<RoomStore, "find">;
	/** Returns the current permissions of a user. */
	readonly identityOf: (userId: string) => Identity;
}

/**
 * Named time ranges of sensors. A recording refers to the history and contains no samples itself.
 *
 * While a recording runs, its sensors count as viewed, so that their devices send at full rate. This applies only to sensors whose
 * history the recording's owner may read.
 */
export class Recordings implements Worker {
	readonly #context: RecordingsContext;
	#running: readonly RecordingRow[] = [];
	/** Users who are recording each sensor, by sensor id. */
	#recorders = new Map<string, Set<string>>();
	/** Called with each sensor whose recorders have changed. */
	readonly listeners = new ListenerSet<[sensorId: string]>();
	/** Called when {@link running} may have changed. */
	readonly loaded = new ListenerSet<[]>();

	constructor(context: RecordingsContext) {
		this.#context = context;
	}

	/** Resumes the recordings that were running when the server stopped. */
	async start(scope: Scope): Promise<void> {
		scope.defer(() => this.#setRunning([]));
		scope.every(CHECK_MS, () => {
			this.#update();
			this.#storeOffsets().catch((err: unknown) =>
				this.#context.log.warn({ err }, "failed to store clock offsets; retrying"),
			);
		});
		await this.load();
	}

	/** The running recordings, including sessions. */
	get running(): readonly RecordingRow[] {
		return this.#running;
	}

	/** Loads the running recordings. Call this after each change to the table. */
	readonly load = coalesce(async () => {
		this.#setRunning(
			await this.#kysely.selectFrom("recordings").selectAll().where("to_at", "is", null).execute(),
		);
	});

	/** Returns the users who are recording a sensor now. */
	recordersOf(sensorId: string): string[] {
		return [...(this.#recorders.get(sensorId) ?? [])];
	}

	/** Returns the person with whose permissions a recording runs. Undefined for practice whose person no longer exists. */
	recorderOf({ owner_id, room_id }: RecordingRow): string | undefined {
		return owner_id ?? this.#context.store.find(room_id!)?.practiceOf;
	}

	/** Ends the running recordings of a deleted account. */
	release(owner: string): void {
		this.#setRunning(this.#running.filter(({ owner_id }) => owner_id !== owner));
	}

	/** Whether a caller may see or change a recording of theirs or a session. A session has the permissions of its room. */
	allows(who: Identity, action: "see" | "change", { room_id, sensors }: RecordingRow): boolean {
		if (room_id === null) return true;
		const { ownership, store } = this.#context;
		const room = store.find(room_id);
		return (
			room !== undefined &&
			may(who, action, { kind: "session", room, sensors: sensors.map((id) => ownership.resource(id)) })
		);
	}

	/** @throws SensoctoError `recording_not_found` or `forbidden`, unless a caller may change a recording of theirs */
	async checkChange(who: Identity, owner: string, id: string): Promise<void> {
		const row = await this.#kysely
			.selectFrom("recordings")
			.selectAll()
			.where("id", "=", id)
			.where("owner_id", "=", owner)
			.executeTakeFirst();
		if (row === undefined || !this.allows(who, "see", row))
			throw new SensoctoError("recording_not_found", { id });
		if (!this.allows(who, "change", row)) throw new SensoctoError("forbidden");
	}

	/** Returns a user's recordings, and the sessions that the user started and may still see, newest first. */
	async of(who: Identity, owner: string): Promise<Recording[]> {
		const rows = await this.#kysely
			.selectFrom("recordings")
			.selectAll()
			.where("owner_id", "=", owner)
			.orderBy("from_at", "desc")
			.limit(MAX_PER_USER)
			.execute();
		return rows.filter((row) => this.allows(who, "see", row)).map(viewOf);
	}

	/** Returns a user's recording, unless it is a session. */
	async findPlain(owner: string, id: string): Promise<Recording | undefined> {
		const row = await this.#kysely
			.selectFrom("recordings")
			.selectAll()
			.where("id", "=", id)
			.where("owner_id", "=", owner)
			.where("room_id", "is", null)
			.executeTakeFirst();
		return row && viewOf(row);
	}

	/**
	 * Returns the clock offsets of a recording's sensors in ms, by sensor id. They keep its samples in place if a device's
	 * clock changes later.
	 */
	async clockOffsets(id: string): Promise<ReadonlyMap<string, number>> {
		const row = await this.#kysely
			.selectFrom("recordings")
			.select("clock_offsets")
			.where("id", "=", id)
			.executeTakeFirst();
		return new Map(Object.entries(row?.clock_offsets ?? {}));
	}

	/** Starts a recording, or creates one from a past time range. @throws SensoctoError `too_many_recordings` */
	async add(
		owner: string,
		{ from, name, sensors, to }: { name: string; sensors: string[]; from?: number; to?: number | null },
	): Promise<Recording> {
		const { clock } = this.#context;
		const row = await withinLimits(this.#kysely, [recordingLimit(owner)], (transaction) =>
			transaction
				.insertInto("recordings")
				.values({
					id: uuidV7(clock.now()),
					owner_id: owner,
					name,
					sensors: JSON.stringify(sensors),
					clock_offsets: JSON.stringify(Object.fromEntries(this.#offsetsOf(sensors))),
					from_at: new Date(from ?? clock.now()),
					to_at: to ? new Date(to) : null,
				})
				.returningAll()
				.executeTakeFirstOrThrow(),
		);
		await this.load();
		return viewOf(row);
	}

	/** Renames or stops a recording. An existing end time is kept. @throws SensoctoError `recording_not_found` */
	async change(
		owner: string | null,
		id: string,
		change: { name?: string; ended?: true },
	): Promise<Recording> {
		const now = new Date(this.#context.clock.now());
		const row = await this.#kysely
			.updateTable("recordings")
			.set((row) => ({
				updated_at: now,
				...(change.name !== undefined && { name: change.name }),
				...(change.ended && { to_at: row.fn.coalesce("to_at", row.val(now)), pauses: "{}" }),
			}))
			.where("id", "=", id)
			.where("owner_id", "is not distinct from", owner)
			.returningAll()
			.executeTakeFirst();
		if (row === undefined) throw new SensoctoError("recording_not_found", { id });
		await this.load();
		return viewOf(row);
	}

	/** Deletes a recording but not its samples. @throws SensoctoError `recording_not_found` */
	async remove(owner: string | null, id: string): Promise<void> {
		const row = await this.#kysely
			.deleteFrom("recordings")
			.where("id", "=", id)
			.where("owner_id", "is not distinct from", owner)
			.returning("id")
			.executeTakeFirst();
		if (row === undefined) throw new SensoctoError("recording_not_found", { id });
		await this.load();
	}

	/** Stores the offsets of the recorded devices that are connected to this node. */
	readonly #storeOffsets = coalesce(async () => {
		for (const { clock_offsets, id, sensors } of this.#running) {
			const local = sensors.filter((each) => this.#context.registry.lookup(each)?.devices.size);
			const changed = this.#offsetsOf(local).filter(
				([each, ms]) => !(Math.abs(ms - clock_offsets[each]!) <= OFFSET_TOLERANCE_MS),
			);
			if (changed.length === 0) continue;
			await this.#kysely
				.updateTable("recordings")
				.set({ clock_offsets: sql`clock_offsets || ${JSON.stringify(Object.fromEntries(changed))}::jsonb` })
				.where("id", "=", id)
				.where("to_at", "is", null)
				// A sensor may have been erased meanwhile.
				.where(sql<boolean>`sensors ?& ${changed.map(([each]) => each)}::text[]`)
				.execute();
			await this.load();
		}
	});

	#offsetsOf(sensors: readonly string[]): [sensorId: string, ms: number][] {
		return sensors.flatMap((id) => {
			const ms = this.#context.registry.lookup(id)?.clockOffsetMs ?? null;
			return ms === null ? [] : [[id, ms]];
		});
	}

	#setRunning(rows: readonly RecordingRow[]): void {
		this.#running = rows;
		this.#update();
		this.loaded.emit();
	}

	#update(): void {
		const { attention, identityOf, ownership } = this.#context;
		const [before, now] = [this.#recorders, new Map<string, Set<string>>()];
		for (const row of this.#running) {
			const owner = this.recorderOf(row);
			if (owner === undefined) continue;
			for (const id of row.sensors)
				if (historyStart(identityOf(owner), ownership.resource(id)) !== NO_HISTORY)
					now.set(id, (now.get(id) ?? new Set<string>()).add(owner));
		}
		this.#recorders = now;
		for (const id of new Set([...before.keys(), ...now.keys()])) {
			if (!before.has(id)) attention.add(id, "*", "view");
			if (!now.has(id)) attention.remove(id, "*", "view");
			if (!isDeepStrictEqual(before.get(id), now.get(id))) this.listeners.emit(id);
		}
	}

	get #kysely() {
		return this.#context.database.get().kysely;
	}
}

function viewOf({ from_at, id, name, room_id, sensors, to_at }: RecordingRow): Recording {
	return {
		id,
		name,
		sensors,
		from: from_at.toISOString(),
		to: to_at?.toISOString() ?? null,
		...(room_id !== null && { room_id }),
	};
}
