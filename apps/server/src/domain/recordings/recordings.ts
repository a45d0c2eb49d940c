import { isDeepStrictEqual } from "node:util";
import { ListenerSet, SensoctoError } from "@sensocto/protocol";
import type { Recording } from "@sensocto/protocol/schemas";
import type { Clock, Scope, Worker } from "@sensocto/supervision";
import { coalesce } from "../../infrastructure/coalesce.ts";
import type { Retries } from "../../infrastructure/retries.ts";
import type { Identity } from "../../policy/identity.ts";
import { historyStart, may, NO_HISTORY } from "../../policy/may.ts";
import type { AttentionTable } from "../attention/attention-table.ts";
import type { Room } from "../rooms/room.ts";
import type { RoomStore } from "../rooms/room-store.ts";
import { type RecordingChange, RecordingRows } from "./recording-rows.ts";
import type { RecordingRow } from "./tables.ts";
import { type CheckedAssignment, Wearers, type WearersContext } from "./wearers.ts";

/** Interval for checking that owners of running recordings still have access, in ms. */
const CHECK_MS = 1_000;

/** A sensor's clock offset is stored again when it has changed by more than this, in ms. */
const OFFSET_TOLERANCE_MS = 250;

/** A user's new recording. Times are in ms since 1970. */
interface PlainRecording {
	readonly name: string;
	readonly sensors: string[];
	/** A room whose sensors are added while the recording runs. */
	readonly follows?: Room | undefined;
	readonly from?: number;
	readonly to?: number | null;
	readonly assignments: readonly CheckedAssignment[];
}

/** Dependencies of {@link Recordings}. */
export interface RecordingsContext extends Omit<WearersContext, "rows"> {
	readonly clock: Clock;
	readonly attention: AttentionTable;
	readonly retries: Pick<Retries, "run">;
	readonly store: Pick<RoomStore, "find" | "onChange" | "resource">;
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
	readonly rows: RecordingRows;
	readonly wearers: Wearers;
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
		const afterWrite = async (): Promise<void> => {
			await this.load();
			await this.#endPeriods();
		};
		this.rows = new RecordingRows({ ...context, afterWrite });
		this.wearers = new Wearers({ ...context, rows: this.rows });
	}

	/** Resumes the recordings that were running when the server stopped. */
	async start(scope: Scope): Promise<void> {
		scope.defer(() => this.#setRunning([]));
		const { retries, store } = this.#context;
		scope.every(CHECK_MS, () => {
			this.#update();
			void retries.run("add the sensors of rooms to recordings", this.#storeNewcomers);
			void retries.run("store the clock offsets of recordings", this.#storeOffsets);
			void this.#endPeriods();
		});
		// A room may store a guest's samples only during a recording, so the first ones cannot wait for the next check.
		scope.defer(
			store.onChange(({ id }, { kind }) => {
				if (kind === "sensor added" && this.#running.some((row) => row.followed_room_id === id))
					this.#update();
			}),
		);
		await this.load();
	}

	/** The running recordings, including sessions. */
	get running(): readonly RecordingRow[] {
		return this.#running;
	}

	/** Loads the running recordings. Each write through {@link rows} calls this. */
	readonly load = coalesce(async () => {
		this.#setRunning(await this.rows.running());
	});

	/** Returns the users who are recording a sensor now. */
	recordersOf(sensorId: string): string[] {
		return [...(this.#recorders.get(sensorId) ?? [])];
	}

	/** Returns the person with whose permissions a recording runs. Undefined for practice whose person no longer exists. */
	recorderOf(row: RecordingRow): string | undefined {
		return row.kind === "practice" ? this.#context.store.find(row.room_id)?.practiceOf : row.owner_id;
	}

	/** Returns the sensors of a room that a person's recording or session gets now. Those of absent members are offline. */
	recordable(room: Room, recorderId: string): string[] {
		const { registry } = this.#context;
		return [...room.sensors.keys()].filter(
			(id) => registry.lookup(id)?.status === "online" && this.#mayRecord(recorderId, id),
		);
	}

	/** Ends the running recordings of a deleted account. */
	release(owner: string): void {
		this.#setRunning(this.#running.filter(({ owner_id }) => owner_id !== owner));
	}

	/** Whether a caller may see or change a recording of theirs or a session. A session has the permissions of its room. */
	allows(
		who: Identity,
		action: "see" | "change",
		{ from_at, id, kind, room_id, sensors }: RecordingRow,
	): boolean {
		if (kind === "plain") return true;
		const { ownership, registry, store } = this.#context;
		const isRoomDeleted = store.find(room_id) === undefined;
		if (isRoomDeleted && kind === "practice") return false;
		const isKept = (id: string): boolean => registry.lookup(id)?.identity.provenance !== "simulated";
		return may(who, action, {
			kind: "session",
			id,
			room: store.resource(room_id),
			isRoomDeleted,
			sensors: (isRoomDeleted ? sensors.filter(isKept) : sensors).map((id) => ownership.resource(id)),
			startedAt: from_at.getTime(),
		});
	}

	/** Returns a user's recordings, and the sessions that the user started and may still see, newest first. */
	async of(who: Identity, owner: string): Promise<Recording[]> {
		const rows = await this.rows.ownedBy(owner);
		return rows.filter((row) => this.allows(who, "see", row)).map(viewOf);
	}

	/** Starts a recording, or creates one from a past time range. @throws SensoctoError `too_many_recordings` */
	async add(
		owner: string,
		{ assignments, follows, from, name, sensors: named, to }: PlainRecording,
	): Promise<Recording> {
		const sensors = [...new Set([...named, ...(follows ? this.recordable(follows, owner) : [])])];
		const clockOffsets = Object.fromEntries(this.#offsetsOf(sensors));
		const row = await this.wearers.assignNew(
			{
				kind: "plain",
				ownerId: owner,
				followedRoomId: follows?.id,
				name,
				sensors,
				from,
				to,
				clockOffsets,
			},
			assignments,
		);
		return viewOf(row);
	}

	/** Renames or stops a user's recording. @throws SensoctoError `recording_not_found`, `forbidden` */
	async change(who: Identity, owner: string, id: string, change: RecordingChange): Promise<Recording> {
		await this.#checkChange(who, owner, id);
		if (change.ended) await this.#storeNewcomers();
		return viewOf(await this.rows.change(id, change));
	}

	/** Deletes a user's recording but not its samples. @throws SensoctoError `recording_not_found`, `forbidden` */
	async remove(who: Identity, owner: string, id: string): Promise<void> {
		await this.#checkChange(who, owner, id);
		await this.rows.remove(id);
	}

	async #checkChange(who: Identity, owner: string, id: string): Promise<void> {
		const row = await this.rows.find(id);
		if (row?.owner_id !== owner || !this.allows(who, "see", row))
			throw new SensoctoError("recording_not_found", { id });
		if (!this.allows(who, "change", row)) throw new SensoctoError("forbidden");
	}

	/** Returns the room that a recording follows, while its owner can see that room. */
	#followedBy({ followed_room_id, owner_id }: RecordingRow): Room | undefined {
		const { identityOf, store } = this.#context;
		const room = followed_room_id === null ? undefined : store.find(followed_room_id);
		return room !== undefined && may(identityOf(owner_id!), "see", room) ? room : undefined;
	}

	#mayRecord(recorderId: string, sensorId: string): boolean {
		const { identityOf, ownership } = this.#context;
		return historyStart(identityOf(recorderId), ownership.resource(sensorId)) !== NO_HISTORY;
	}

	/** Adds the sensors that have come into the followed rooms. Several nodes may add the same ones. */
	readonly #storeNewcomers = coalesce(async () => {
		for (const row of this.#running) {
			const room = this.#followedBy(row);
			if (room === undefined) continue;
			const known = new Set(row.sensors);
			const added = this.recordable(room, row.owner_id!).filter((id) => !known.has(id));
			if (added.length > 0) await this.rows.addSensors(row.id, added);
		}
	});

	async #endPeriods(): Promise<void> {
		const { ownership, retries } = this.#context;
		if (ownership.wornNow().size > 0) await retries.run("end the periods of wearers", this.#endFinished);
	}

	readonly #endFinished = coalesce(() =>
		this.wearers.endFinished(this.#context.ownership.wornNow(), this.#running),
	);

	/** Stores the offsets of the recorded devices that are connected to this node. */
	readonly #storeOffsets = coalesce(async () => {
		for (const { clock_offsets, id, sensors } of this.#running) {
			const local = sensors.filter((each) => this.#context.registry.lookup(each)?.devices.size);
			const changed = this.#offsetsOf(local).filter(
				([each, ms]) => !(Math.abs(ms - clock_offsets[each]!) <= OFFSET_TOLERANCE_MS),
			);
			if (changed.length > 0) await this.rows.addClockOffsets(id, Object.fromEntries(changed));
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
		const { attention } = this.#context;
		const [before, now] = [this.#recorders, new Map<string, Set<string>>()];
		for (const row of this.#running) {
			const owner = this.recorderOf(row);
			if (owner === undefined) continue;
			for (const id of [...row.sensors, ...(this.#followedBy(row)?.sensors.keys() ?? [])])
				if (this.#mayRecord(owner, id)) now.set(id, (now.get(id) ?? new Set<string>()).add(owner));
		}
		this.#recorders = now;
		for (const id of new Set([...before.keys(), ...now.keys()])) {
			if (!before.has(id)) attention.add(id, "*", "view");
			if (!now.has(id)) attention.remove(id, "*", "view");
			if (!isDeepStrictEqual(before.get(id), now.get(id))) this.listeners.emit(id);
		}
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
