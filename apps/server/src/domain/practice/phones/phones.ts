import { roomSensorId, UPLOADS_SUFFIX } from "@sensocto/protocol";
import { type Grant, isStoppedDuring, rangeOf, type Sharing, type Stop } from "../../../policy/grants.ts";
import type { Visibility } from "../../../policy/resources.ts";
import { termsOf } from "../../../policy/sharing.ts";
import type { SessionRow } from "../../recordings/tables.ts";
import type { Room } from "../../rooms/room.ts";
import type { RoomStore } from "../../rooms/room-store.ts";
import { interrupt, newSharing } from "../../rooms/sharing/grant-changes.ts";
import type { GrantStore } from "../../rooms/sharing/grant-store.ts";
import type { Moment } from "../../rooms/sharing/moment.ts";
import type { Ownership } from "../../sensor-index/ownership.ts";
import type { Registry } from "../../sensor-index/registry.ts";
import { plainId } from "../../sensor-index/sensor-id-resolver.ts";
import type { SensorRecord } from "../../sensors/live/sensor-record.ts";
import { afterPhoneEvent, hasOpenStop, type PhoneEvent, stopsOf } from "./stops.ts";
import { withoutTimes, withUpload } from "./upload-grants.ts";

/** The connector of a sensor that holds uploads. */
export const UPLOADS_CONNECTOR_ID = "practice";

/** A phone's stream can start this much earlier, and end this much later, than its practice, in ms. */
const STREAM_MARGIN_MS = 30_000;

/** A practice that reaches the server after its end. Times are server times in ms. */
export interface Upload {
	readonly from: number;
	/** Exclusive. */
	readonly until: number;
	/** The earliest possible start, if the times are a guess. */
	readonly earliestFrom: number | undefined;
	readonly signals: readonly string[];
}

/** One of a phone's sensors in a practice room. */
interface Entry {
	readonly room: Room;
	readonly sensorId: string;
	readonly sharing: Sharing;
}

/** Dependencies of {@link Phones}. */
export interface PhonesContext {
	readonly grants: Pick<GrantStore, "change">;
	readonly ownership: Pick<Ownership, "change" | "resource">;
	readonly registry: Pick<Registry<SensorRecord>, "lookup">;
	readonly store: Pick<RoomStore, "ofSensor" | "practiceRoomsOf">;
}

/**
 * The devices that run a practice by themselves. Programs rely on both of a phone's sensors: the one that streams during a
 * practice, and the one that holds the uploads. This class makes them act as one. See the README for the rules.
 */
export class Phones {
	readonly #context: PhonesContext;

	constructor(context: PhonesContext) {
		this.#context = context;
	}

	/** Returns all sensors of the phone that has this sensor, and none if it is another kind of sensor. */
	sensorsOf(sensorId: string): string[] {
		return idsOf(this.#entries(sensorId));
	}

	/** Returns the other sensors that have the same practice as this one. */
	copiesOf(sensorId: string): string[] {
		return this.sensorsOf(sensorId).filter((id) => id !== sensorId);
	}

	/** Whether a sensor holds uploads. Another device may use the same suffix. */
	holdsUploads(sensorId: string): boolean {
		if (!plainId(sensorId).endsWith(UPLOADS_SUFFIX)) return false;
		const record = this.#context.registry.lookup(sensorId);
		if (record === undefined || record.identity.connectorId === UPLOADS_CONNECTOR_ID) return true;
		// The sensor gets its connector only with its first upload.
		return record.status === "offline" && !record.lastSummary?.attributes.length;
	}

	/** Applies the person's action to the phone that has this sensor. */
	async apply(event: PhoneEvent, sensorId: string): Promise<void> {
		const entries = this.#entries(sensorId);
		for (const { room, sensorId: id } of entries)
			await this.#change(room, id, entries, (before, now) => afterPhoneEvent(event, before, now));
	}

	/** Ends a pause or a withdrawal. "Only me" lasts for as long as any of the phone's sensors is private. */
	async resume(sensorId: string): Promise<void> {
		await this.apply("resume", sensorId);
		if (!this.#isAnyPrivate(this.sensorsOf(sensorId))) await this.apply("show", sensorId);
	}

	/** Resumes all of a person's phones that have a stop. */
	async resumeAll(personId: string): Promise<void> {
		for (const room of this.#context.store.practiceRoomsOf(personId))
			for (const [sensorId, sharing] of [...room.sharing])
				if (hasOpenStop(stopsOf(sharing))) await this.resume(sensorId);
	}

	/** Sets the visibility of any sensor. A phone's other sensors follow, but never become public. */
	async setVisibility(sensorId: string, visibility: Visibility): Promise<void> {
		const { ownership } = this.#context;
		const isPrivate = visibility === "private";
		// The stop is stored first and ends last, so that a crash in between withholds.
		if (isPrivate || this.#isAnyPrivate(this.sensorsOf(sensorId))) await this.apply("hide", sensorId);
		await ownership.change(sensorId, { visibility });
		for (const id of this.copiesOf(sensorId))
			if (visibility !== "public" || this.#isAnyPrivate([id]))
				await ownership.change(id, { visibility: isPrivate ? "private" : "room" });
		if (!isPrivate) await this.apply("show", sensorId);
	}

	/**
	 * Keeps a phone's stop in force when one of its sensors enters a room by itself, at the start or the end of a practice.
	 * Returns whether there is such a stop.
	 */
	async keepStop(room: Room, sensorId: string): Promise<boolean> {
		if (room.practiceOf === undefined) return false;
		const entries = this.#entries(sensorId, room);
		if (!hasOpenStop(stopsOfAll(entries))) return false;
		await this.#change(room, sensorId, entries, (before) => ({ ...before, isPaused: true }));
		if (this.#isAnyPrivate(idsOf(entries))) await this.setVisibility(sensorId, "private");
		return true;
	}

	/** Writes the one grant of an upload. It has no audience if the phone had a stop at any time that the practice may cover. */
	async addUpload(
		room: Room,
		sensorId: string,
		{ earliestFrom, from, signals, until }: Upload,
	): Promise<void> {
		// The sensor of a former guest keeps all of its grants in their first practice room.
		const home = this.#practiceRoomOf(sensorId) ?? room;
		await this.keepStop(home, sensorId);
		await this.#change(home, sensorId, this.#entries(sensorId, home), (before, now) => {
			const possible =
				earliestFrom === undefined
					? { from, until }
					: {
							from: Math.min(from, earliestFrom),
							until: Math.max(until, now.serverMs),
							isGuess: true as const,
						};
			const audience = isStoppedDuring(before, possible) ? "none" : before.terms.history;
			const grant: Grant = {
				...possible,
				audience,
				signals,
				deviceFrom: from,
				deviceUntil: until,
				isUpload: true,
			};
			const { grants } = interrupt(before, now.serverMs, now);
			return { ...before, isPaused: true, grants: withUpload(grants, grant) };
		});
		// If sharing has changed during the practice, a host must not keep a part of it in the stream.
		for (const { sensorId: id, sharing } of this.#entries(sensorId)) {
			const ends = [...sharing.grants, ...stopsOf(sharing)].map((each) => each.until);
			const hasChanged = ends.some((end) => end !== null && from < end && end < until);
			if (hasChanged && !this.holdsUploads(id)) await this.#withhold(id, from, until, 0);
		}
	}

	/** Takes the samples of a practice from the hosts, in every sensor that has them. */
	async takeBack({ clock_offsets, from_at, sensors, to_at }: SessionRow): Promise<void> {
		const from = from_at.getTime();
		const until = to_at?.getTime() ?? Infinity;
		for (const id of sensors) await this.#withhold(id, from, until, clock_offsets[id]);
		for (const id of sensors.filter((each) => this.holdsUploads(each)).flatMap((each) => this.copiesOf(each)))
			await this.#withhold(id, from - STREAM_MARGIN_MS, until + STREAM_MARGIN_MS, 0);
	}

	/** Removes a period of server time from a sensor's grants of practice. A phone's clock has no offset. */
	async #withhold(
		sensorId: string,
		from: number,
		until: number,
		clockOffsetMs: number | undefined,
	): Promise<void> {
		const { grants, store } = this.#context;
		const change = (before: Sharing, now: Moment): Sharing => {
			const offsetMs = Math.round(clockOffsetMs ?? now.offsetMs);
			const withheld: Grant = {
				audience: "none",
				from,
				until,
				deviceFrom: from - offsetMs,
				deviceUntil: until - offsetMs,
				isUpload: true,
			};
			const closed = interrupt(before, now.serverMs, now);
			// A later upload at these times must find that they are withheld.
			if (this.holdsUploads(sensorId)) return { ...closed, grants: withUpload(closed.grants, withheld) };
			return { ...closed, grants: withoutTimes(closed.grants, rangeOf(withheld, 0)) };
		};
		for (const room of store.ofSensor(sensorId).filter(isPracticeRoom))
			await grants.change(room.id, sensorId, (before, now) => before && change(before, now));
	}

	/** Changes a sensor's state. A sensor without stored stops starts with those of its phone. */
	#change(
		room: Room,
		sensorId: string,
		phone: readonly Entry[],
		change: (before: Sharing, now: Moment) => Sharing,
	): Promise<void> {
		const { grants, ownership } = this.#context;
		const first = newSharing(ownership.resource(sensorId).owner, termsOf(room), true);
		return grants.change(room.id, sensorId, (before = first, now) => {
			const stops = before.stops === undefined ? stopsOfAll(phone) : stopsOf(before);
			const after = change({ ...before, stops }, now);
			// Uploads have closed grants only.
			return this.holdsUploads(sensorId) ? { ...after, isPaused: true } : after;
		});
	}

	#entries(sensorId: string, practiceRoom = this.#practiceRoomOf(sensorId)): Entry[] {
		const { ownership, store } = this.#context;
		if (practiceRoom === undefined) return [];
		const rooms = store.practiceRoomsOf(practiceRoom.practiceOf!);
		const deviceOf = (id: string): string | undefined => {
			const suffixes = this.holdsUploads(id)
				? [UPLOADS_SUFFIX]
				: rooms.map((room) => roomSensorId("", room.id));
			const suffix = suffixes.find((each) => plainId(id).endsWith(each));
			return suffix && plainId(id).slice(0, -suffix.length);
		};
		const device = deviceOf(sensorId);
		if (device === undefined) return [];
		const { owner } = ownership.resource(sensorId);
		return rooms
			.flatMap((room) => Array.from(room.sharing, ([id, sharing]) => ({ room, sensorId: id, sharing })))
			.filter(
				(entry) => deviceOf(entry.sensorId) === device && ownership.resource(entry.sensorId).owner === owner,
			);
	}

	#practiceRoomOf(sensorId: string): Room | undefined {
		return this.#context.store.ofSensor(sensorId).find(isPracticeRoom);
	}

	#isAnyPrivate(sensorIds: readonly string[]): boolean {
		return sensorIds.some((id) => this.#context.ownership.resource(id).visibility === "private");
	}
}

const isPracticeRoom = (room: Room): boolean => room.practiceOf !== undefined;

const idsOf = (entries: readonly Entry[]): string[] => [...new Set(entries.map(({ sensorId }) => sensorId))];

const stopsOfAll = (entries: readonly Entry[]): Stop[] => entries.flatMap(({ sharing }) => stopsOf(sharing));
