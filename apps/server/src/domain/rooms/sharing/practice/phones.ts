import { roomSensorId, UPLOADS_SUFFIX } from "@sensocto/protocol";
import type { Sharing, Stop } from "../../../../policy/grants.ts";
import type { Visibility } from "../../../../policy/resources.ts";
import { termsOf } from "../../../../policy/sharing.ts";
import type { Ownership } from "../../../sensor-index/ownership.ts";
import type { Registry } from "../../../sensor-index/registry.ts";
import { plainId } from "../../../sensor-index/sensor-id-resolver.ts";
import type { SensorRecord } from "../../../sensor-index/sensor-record.ts";
import type { Room } from "../../room.ts";
import type { RoomStore } from "../../room-store.ts";
import { newSharing } from "../grant-changes.ts";
import type { GrantEvent, PhoneAction } from "../grant-events.ts";
import type { GrantStore } from "../grant-store.ts";
import type { SharingStep } from "../sharing-step.ts";
import { hasOpenStop, stopsOf } from "./stops.ts";
import type { Upload } from "./upload-grants.ts";

/** The connector of a sensor that holds uploads. */
export const UPLOADS_CONNECTOR_ID = "practice";

/** A phone's stream can start this much earlier, and end this much later, than its practice, in ms. */
const STREAM_MARGIN_MS = 30_000;

/** One of a phone's sensors in a practice room. */
interface Entry {
	readonly room: Room;
	readonly sensorId: string;
	readonly sharing: Sharing;
}

/** The columns of a session that identify its samples. */
interface PracticeSession {
	readonly sensors: readonly string[];
	readonly clock_offsets: Readonly<Record<string, number>>;
	readonly from_at: Date;
	readonly to_at: Date | null;
}

/** Dependencies of {@link Phones}. */
export interface PhonesContext {
	readonly grants: Pick<GrantStore, "commit">;
	readonly ownership: Pick<Ownership, "resource">;
	readonly registry: Pick<Registry<SensorRecord>, "lookup">;
	readonly store: Pick<RoomStore, "ofSensor" | "practiceRoomsOf">;
}

/**
 * The devices that run a practice by themselves. Programs rely on both of a phone's sensors: the one that streams during a
 * practice, and the one that holds the uploads. This class makes them act as one. See the README for the rules.
 *
 * A method that returns steps changes nothing. Its caller commits them with the rest of the change.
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

	/** Returns the other sensors that have copies of this one's uploads. Nothing is a copy of a stream. */
	copiesOf(sensorId: string): string[] {
		return this.holdsUploads(sensorId) ? this.othersOf(sensorId) : [];
	}

	/** Returns the other sensors of the phone that has this sensor. */
	othersOf(sensorId: string): string[] {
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
	steps(kind: PhoneAction, sensorId: string, entries = this.#entries(sensorId)): SharingStep[] {
		return entries.map(({ room, sensorId: id }) => this.#step(room, id, entries, { kind }));
	}

	/** Ends a pause or a withdrawal. "Only me" lasts for as long as any of the phone's sensors is private. */
	resumeSteps(sensorId: string): SharingStep[] {
		const steps = this.steps("resume phone", sensorId);
		if (!this.#isAnyPrivate(this.sensorsOf(sensorId))) steps.push(...this.steps("show phone", sensorId));
		return steps;
	}

	/** Returns the sensors of a person's phones that have a stop, optionally one with a given cause. */
	stoppedOf(personId: string, cause?: Stop["cause"]): string[] {
		return this.#context.store
			.practiceRoomsOf(personId)
			.flatMap((room) => [...room.sharing])
			.filter(([id, sharing]) => hasOpenStop(stopsOf(sharing), cause) && this.sensorsOf(id).length > 0)
			.map(([id]) => id);
	}

	/** Sets the visibility of any sensor. A phone's other sensors follow, but never become public. */
	setVisibility(sensorId: string, visibility: Visibility): Promise<void> {
		return this.#context.grants.commit(this.visibilitySteps(sensorId, visibility));
	}

	/** Returns the steps of {@link setVisibility}. */
	visibilitySteps(
		sensorId: string,
		visibility: Visibility,
		entries = this.#entries(sensorId),
	): SharingStep[] {
		const isPrivate = visibility === "private";
		const ids = idsOf(entries);
		const steps = isPrivate || this.#isAnyPrivate(ids) ? this.steps("hide phone", sensorId, entries) : [];
		steps.push({ of: "visibility", sensorId, change: { visibility } });
		for (const id of ids.filter((each) => each !== sensorId))
			if (visibility !== "public" || this.#isAnyPrivate([id]))
				steps.push({
					of: "visibility",
					sensorId: id,
					change: { visibility: isPrivate ? "private" : "room" },
				});
		if (!isPrivate) steps.push(...this.steps("show phone", sensorId, entries));
		return steps;
	}

	/**
	 * Keeps a phone's stop in force when one of its sensors enters a room by itself, at the start or the end of a practice.
	 * Returns no step without such a stop.
	 */
	keptStopSteps(room: Room, sensorId: string): SharingStep[] {
		if (room.practiceOf === undefined) return [];
		const entries = this.#entries(sensorId, room);
		if (!hasOpenStop(stopsOfAll(entries))) return [];
		const steps = [this.#step(room, sensorId, entries, { kind: "pause" })];
		if (this.#isAnyPrivate(idsOf(entries))) steps.push(...this.visibilitySteps(sensorId, "private", entries));
		return steps;
	}

	/** Adds the one grant of an upload. */
	uploadSteps(room: Room, sensorId: string, upload: Upload): SharingStep[] {
		const { from, until } = upload;
		// The sensor of a former guest keeps all of its grants in their first practice room.
		const home = this.#practiceRoomOf(sensorId) ?? room;
		const entries = this.#entries(sensorId, home);
		const steps = this.keptStopSteps(home, sensorId);
		steps.push(this.#step(home, sensorId, entries, { kind: "receive practice", ...upload }));
		// If sharing has changed during the practice, a host must not keep a part of it in the stream.
		for (const { sensorId: id, sharing } of entries) {
			const ends = [...sharing.grants, ...stopsOf(sharing)].map((each) => each.until);
			const hasChanged = ends.some((end) => end !== null && from < end && end < until);
			if (hasChanged && !this.holdsUploads(id)) steps.push(...this.#withhold(id, from, until, 0));
		}
		return steps;
	}

	/** Takes the samples of a practice from the hosts, in every sensor that has them. */
	takeBack({ clock_offsets, from_at, sensors, to_at }: PracticeSession): Promise<void> {
		const from = from_at.getTime();
		const until = to_at?.getTime() ?? Infinity;
		const copies = sensors.flatMap((id) => this.copiesOf(id));
		return this.#context.grants.commit([
			...sensors.flatMap((id) => this.#withhold(id, from, until, clock_offsets[id])),
			...copies.flatMap((id) => this.#withhold(id, from - STREAM_MARGIN_MS, until + STREAM_MARGIN_MS, 0)),
		]);
	}

	#withhold(sensorId: string, from: number, until: number, clockOffsetMs: number | undefined): SharingStep[] {
		const holdsUploads = this.holdsUploads(sensorId);
		const events: GrantEvent[] = [{ kind: "withhold practice", from, until, clockOffsetMs, holdsUploads }];
		const rooms = this.#context.store.ofSensor(sensorId).filter(isPracticeRoom);
		return rooms.map(({ id }) => ({ of: "sensor", roomId: id, sensorId, events }));
	}

	#step(room: Room, sensorId: string, phone: readonly Entry[], event: GrantEvent): SharingStep {
		const first = newSharing(this.#context.ownership.resource(sensorId).owner, termsOf(room), true);
		const events: GrantEvent[] = [{ kind: "join phone", first, stops: stopsOfAll(phone) }, event];
		// Uploads have closed grants only.
		if (this.holdsUploads(sensorId)) events.push({ kind: "pause" });
		return { of: "sensor", roomId: room.id, sensorId, events };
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
