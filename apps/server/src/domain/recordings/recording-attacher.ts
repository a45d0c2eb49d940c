import { pipeline, Readable } from "node:stream";
import { isDeepStrictEqual } from "node:util";
import { createGzip } from "node:zlib";
import { type ExportedSignal, WRITERS } from "@sensocto/formats";
import { RECORDING_EXTENSION } from "@sensocto/peer";
import { phrase, SensoctoError } from "@sensocto/protocol";
import type { AttachedRecording } from "@sensocto/protocol/schemas";
import type { Clock } from "@sensocto/supervision";
import { uuidV7 } from "../../infrastructure/database/uuid-v7.ts";
import { SingleFlight } from "../../infrastructure/single-flight.ts";
import { mayAttach, rangesForRoom } from "../../policy/attached-recordings.ts";
import { clipRanges, type ReadableRange } from "../../policy/grants.ts";
import { type Identity, personOf, withListedIds } from "../../policy/identity.ts";
import { termsOf } from "../../policy/sharing.ts";
import type { Blob } from "../../storage/blobs/blob-files.ts";
import type { BlobStore } from "../../storage/blobs/blob-store.ts";
import { REACH_MS } from "../../storage/history/removal/affected-series.ts";
import type { Exports } from "../exports/exports.ts";
import type { Uploads } from "../quotas/uploads.ts";
import type { AttachedRecordingRows } from "../rooms/files/attached-recording-rows.ts";
import { type AttachedRecordings, MAX_ATTACHED, prefixOf } from "../rooms/files/attached-recordings.ts";
import type { RoomFiles } from "../rooms/files/room-files.ts";
import type { AttachedSensor } from "../rooms/files/tables.ts";
import type { Room } from "../rooms/room.ts";
import type { Ownership } from "../sensor-index/ownership.ts";
import type { Recordings } from "./recordings.ts";
import type { RecordingRow } from "./tables.ts";

/** Dependencies of {@link RecordingAttacher}. */
export interface RecordingAttacherContext {
	readonly attached: Pick<AttachedRecordings, "add" | "findOwn" | "list">;
	readonly attachedRows: Pick<AttachedRecordingRows, "lastEdit">;
	readonly blobs: Pick<BlobStore, "store">;
	readonly clock: Clock;
	readonly exports: Pick<Exports, "readSelected">;
	readonly files: Pick<RoomFiles, "spaceOf">;
	readonly ownership: Pick<Ownership, "resource">;
	readonly recordings: Pick<Recordings, "allows" | "rows">;
	readonly uploads: Pick<Uploads, "receive">;
}

/** The user or guest who attaches a recording. */
interface Author {
	readonly id: string;
	readonly name: string;
}

/** Exports a person's own part of a recording to a file of a room. */
export class RecordingAttacher {
	readonly #context: RecordingAttacherContext;
	readonly #running = new SingleFlight<string, AttachedRecording>();

	constructor(context: RecordingAttacherContext) {
		this.#context = context;
	}

	/**
	 * Attaches the samples of the caller's sensors that everyone in the room may read. A repeated call returns the
	 * recording that is already attached.
	 *
	 * @throws SensoctoError `recording_not_found`, `recording_running`, `history_for_hosts`, `nothing_to_attach`,
	 * `room_full`, or the error of an upload
	 */
	attach(who: Identity, author: Author, room: Room, recordingId: string): Promise<AttachedRecording> {
		const key = `${room.id} ${recordingId} ${author.id}`;
		return this.#running.run(key, () => this.#attach(who, author, room, recordingId));
	}

	async #attach(who: Identity, author: Author, room: Room, recordingId: string): Promise<AttachedRecording> {
		const { attached, clock } = this.#context;
		for (const feature of ["sharing", "files", "editing"] as const) room.require(feature);
		const recording = await this.#find(who, author, recordingId);
		if (recording.to_at === null) throw new SensoctoError("recording_running");
		if (termsOf(room).history === "hosts") throw new SensoctoError("history_for_hosts");
		const earlier = await attached.findOwn(who, room, author.id, recording.id);
		if (earlier !== undefined) return earlier;
		if ((await attached.list(who, room)).length >= MAX_ATTACHED)
			throw new SensoctoError("room_full", {
				limit: MAX_ATTACHED,
				of: phrase`attached recordings in a room`,
			});

		const span = { from: recording.from_at.getTime(), to: recording.to_at.getTime() };
		const { sensors, signals } = await this.#select(who, room, recording, span);
		if (signals.length === 0) throw new SensoctoError("nothing_to_attach");
		const file = await this.#store(who, room, signals);
		const id = uuidV7(clock.now());
		const periods = sensors.flatMap((sensor) => sensor.periods);
		return attached.add(who, room, {
			...file,
			id,
			room_id: room.id,
			source: `${prefixOf(room.id)}${id}${RECORDING_EXTENSION}`,
			recording_id: recording.id,
			name: recording.name,
			author_id: author.id,
			author_name: author.name,
			uploader_id: personOf(who)?.id ?? null,
			from_at: new Date(periods.reduce((first, { from }) => Math.min(first, from), span.to)),
			to_at: new Date(periods.reduce((last, { to }) => Math.max(last, to), span.from)),
			sensors,
		});
	}

	/** Returns a recording of the caller, or a session that the caller may see. */
	async #find(who: Identity, author: Author, id: string): Promise<RecordingRow> {
		const { recordings } = this.#context;
		const row = await recordings.rows.find(id);
		const isOthers = row?.kind === "plain" && row.owner_id !== author.id;
		if (row === undefined || isOthers || !recordings.allows(who, "see", row))
			throw new SensoctoError("recording_not_found", { id });
		return row;
	}

	/** Returns the caller's signals in a recording, and what their file depends on. @param span In server time. */
	async #select(
		who: Identity,
		room: Room,
		recording: RecordingRow,
		span: ReadableRange,
	): Promise<{ sensors: AttachedSensor[]; signals: ExportedSignal[] }> {
		const { attachedRows, exports, ownership } = this.#context;
		const own = new Map<string, Pick<AttachedSensor, "last_edit" | "last_undo_ms" | "periods">>();
		for (const id of recording.sensors) {
			const periods = clipRanges(rangesForRoom(room, ownership.resource(id)), span);
			if (periods.length > 0 && mayAttach(who, ownership.resource(id)))
				own.set(id, { periods, ...(await attachedRows.lastEdit(id)) });
		}
		const deviceSpans = new Map<string, ReadableRange>();
		const select = (id: string, offsetMs: number): ReadableRange[] => {
			const { periods } = own.get(id)!;
			const deviceSpan = { from: span.from - offsetMs, to: span.to - offsetMs };
			deviceSpans.set(id, deviceSpan);
			// The grants may have grown since `periods` was read, but only those periods are checked later.
			const isSame = isDeepStrictEqual(
				clipRanges(rangesForRoom(room, ownership.resource(id)), span),
				periods,
			);
			return isSame ? clipRanges(rangesForRoom(room, ownership.resource(id), offsetMs), deviceSpan) : [];
		};
		const offsets = new Map(Object.entries(recording.clock_offsets));
		const signals = await exports.readSelected(withListedIds(who), [...own.keys()], select, offsets);
		const sensors: AttachedSensor[] = [];
		for (const [id, ofSensor] of Map.groupBy(signals, ({ sensorId }) => sensorId)) {
			const { from, to } = deviceSpans.get(id)!;
			// A derived value also depends on the samples before it.
			const reachMs = ofSensor.some(({ provenance }) => provenance === "derived") ? REACH_MS : 0;
			sensors.push({ sensor_id: id, ...own.get(id)!, from_ms: from - reachMs, to_ms: to });
		}
		return { sensors, signals };
	}

	/** Stores the file like an upload, so that the same limits apply. It has no annotations, which have other authors. */
	async #store(who: Identity, room: Room, signals: readonly ExportedSignal[]): Promise<Blob> {
		const { blobs, clock, files, uploads } = this.#context;
		const { write, writeBytes = write } = WRITERS.ndjson;
		const lines = Readable.from(writeBytes({ signals, notes: [], nowMs: clock.now() }), {
			objectMode: false,
		});
		// An error of the export is read from `errored` below.
		const body = pipeline(lines, createGzip(), () => {});
		try {
			return await uploads.receive({ who, body, headers: {} }, [files.spaceOf(room.id)], (content) =>
				blobs.store(content),
			);
		} catch (error) {
			throw body.errored ?? error;
		} finally {
			body.destroy();
		}
	}
}
