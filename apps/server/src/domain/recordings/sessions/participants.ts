import { type AttributeSummary, MAX_WORN_SENSORS } from "@sensocto/protocol";
import type { GuidedSession } from "@sensocto/protocol/schemas";
import { getOrInsert } from "../../../infrastructure/get-or-insert.ts";
import { clipRanges, type ReadableRange, rangeOf, type Wearing } from "../../../policy/grants.ts";
import { type Identity, isGuestId } from "../../../policy/identity.ts";
import { may, mayKnowName, readableRanges } from "../../../policy/may.ts";
import { PAIRED_PREFIX } from "../../../policy/pairing.ts";
import { isHostRole } from "../../../policy/rooms.ts";
import { lentPeriods } from "../../../policy/wearers.ts";
import type { RoomStore } from "../../rooms/room-store.ts";
import type { Ownership } from "../../sensor-index/ownership.ts";
import type { Registry } from "../../sensor-index/registry.ts";
import type { SensorRecord } from "../../sensor-index/sensor-record.ts";
import { isSession } from "../recording-rows.ts";
import type { RecordingRow, SessionRow } from "../tables.ts";

type Participant = GuidedSession["participants"][number];

/** The signals of a body, each with the attribute types that measure it. */
const BODY_MEASURES: readonly (readonly string[])[] = [
	["ecg", "ppg", "heartrate", "rr"],
	["respiration", "breathing_rate"],
	...["eeg", "emg", "eog", "eda", "spo2", "temperature"].map((type) => [type]),
];

/** Dependencies of {@link Participants}. */
export interface ParticipantsContext {
	readonly guests: { nameOf(id: string): string | undefined };
	readonly users: { names(ids: readonly string[]): Promise<ReadonlyMap<string, string>> };
	readonly ownership: Pick<Ownership, "resource">;
	readonly registry: Pick<Registry<SensorRecord>, "lookup">;
	/** Returns undefined for a sensor that is not listed. */
	readonly signalsOf: (sensorId: string) => readonly AttributeSummary[] | undefined;
	readonly store: Pick<RoomStore, "find" | "of">;
}

/**
 * Groups the sensors of sessions and recordings by person.
 *
 * A session stores only sensor ids. People are derived from the sensors' wearers, or else from their current owners, so
 * that a renamed, converted or erased account needs no change to any session. In a recording, only wearers count, because
 * one account can own the sensors of many people.
 */
export class Participants {
	readonly #context: ParticipantsContext;

	constructor(context: ParticipantsContext) {
		this.#context = context;
	}

	/** Returns the display names of users and guests. People who no longer exist are omitted. */
	async names(ids: readonly string[]): Promise<Map<string, string>> {
		const { guests, users } = this.#context;
		const names = new Map(await users.names(ids));
		for (const id of ids.filter(isGuestId)) {
			const name = guests.nameOf(id);
			if (name !== undefined) names.set(id, name);
		}
		return names;
	}

	/** Returns the participants of each row, limited to the sensors whose history of that time the caller may read. */
	async of(who: Identity, rows: readonly RecordingRow[]): Promise<Participant[][]> {
		const { ownership, registry, store } = this.#context;
		const groups = rows.map((row) => this.#byWearer(who, row));
		const people = new Set(groups.flatMap((group) => [...group.keys()].filter((id) => id !== null)));
		const names = await this.names(
			[...people].filter((id) => mayKnowName(who, { kind: "profile", id, isPublic: false }, store.of(id))),
		);
		// A phone has a grant for each practice, so its ranges are computed only once.
		const ranges = new Map<string, readonly ReadableRange[]>();
		const rangesOf = (id: string): readonly ReadableRange[] =>
			getOrInsert(ranges, id, () => readableRanges(who, ownership.resource(id)));
		return rows.map((row, index) =>
			[...groups[index]!].flatMap(([wearerId, all]): Participant[] => {
				const sensors = all.filter((id) => clipRanges(rangesOf(id), spanOf(row)).length > 0);
				const given = all[0] === undefined ? undefined : this.#assignment(all[0], row)?.name;
				const name = wearerId === null ? undefined : (given ?? names.get(wearerId));
				if (name === undefined)
					return sensors.map((id) => ({
						user_id: null,
						name: registry.lookup(id)?.name ?? id,
						sensors: [id],
					}));
				if (sensors.length === 0 && all.length > 0) return [];
				return [
					{ ...(given ? { user_id: null, name_id: wearerId! } : { user_id: wearerId }), name, sensors },
				];
			}),
		);
	}

	/** Groups a row's sensors. A finished practice without any counts for its person, but has no grant for a host. */
	#byWearer(who: Identity, row: RecordingRow): Map<string | null, string[]> {
		const { room_id, sensors, to_at } = row;
		const isEmpty = room_id !== null && sensors.length === 0 && to_at !== null;
		const room = isEmpty ? this.#context.store.find(room_id) : undefined;
		if (room?.practiceOf !== undefined && may(who, "guide", room)) return new Map([[room.practiceOf, []]]);
		const wearers = isSession(row) ? this.#wornByOwners(row) : undefined;
		return Map.groupBy(sensors, (id) => this.#assignment(id, row)?.wearerId ?? wearers?.get(id) ?? null);
	}

	#assignment(sensorId: string, { id }: RecordingRow): Wearing | undefined {
		return this.#context.ownership
			.resource(sensorId)
			.wearers?.findLast(({ recordingId }) => recordingId === id);
	}

	/** Returns the owners of a session's unassigned sensors that count as worn by them, by sensor id. */
	#wornByOwners(row: SessionRow): Map<string, string> {
		const { ownership } = this.#context;
		// An overlapping recording can have assigned a sensor for a part of the session.
		const isFree = (id: string): boolean =>
			this.#assignment(id, row) === undefined &&
			!lentPeriods(ownership.resource(id)).some(
				({ period }) => clipRanges([rangeOf(period)], spanOf(row)).length > 0,
			);
		const worn = new Map<string, string>();
		for (const [ownerId, owned] of Map.groupBy(row.sensors.filter(isFree), (id) =>
			this.#ownerOf(id, row.room_id),
		))
			if (ownerId !== null) for (const id of this.#wornAmong(ownerId, owned, row)) worn.set(id, ownerId);
		return worn;
	}

	/**
	 * Returns those of an owner's sensors that count as one person. Two that measure the same are two people, unless the
	 * person has shared them from a browser or a paired phone. A host's browser may also connect other people's devices.
	 */
	#wornAmong(ownerId: string, sensorIds: readonly string[], row: SessionRow): readonly string[] {
		const { registry, signalsOf, store } = this.#context;
		if (sensorIds.length > MAX_WORN_SENSORS) return [];
		if (sensorIds.length < 2 || row.kind === "practice") return sensorIds;
		const isHost = ownerId === row.owner_id || isHostRole(store.find(row.room_id)?.members.get(ownerId));
		const isPersonal = (id: string): boolean =>
			id.startsWith(PAIRED_PREFIX) || (!isHost && registry.lookup(id)?.identity.connectorType === "browser");
		const devices = sensorIds.filter((id) => !isPersonal(id)).map(signalsOf);
		const isOnePerson = BODY_MEASURES.every((types) => {
			const measures = ({ attribute_type, provenance }: AttributeSummary): boolean =>
				provenance !== "derived" && types.includes(attribute_type);
			return devices.filter((signals) => signals?.some(measures) ?? isHost).length < 2;
		});
		return isOnePerson ? sensorIds : sensorIds.filter(isPersonal);
	}

	/** Simulated and replayed sensors do not measure their owner. In practice, a sensor without an owner measures the person. */
	#ownerOf(sensorId: string, roomId: string): string | null {
		const { ownership, registry, store } = this.#context;
		const provenance = registry.lookup(sensorId)?.identity.provenance;
		return provenance === "simulated" || provenance === "replayed"
			? null
			: (ownership.resource(sensorId).owner ?? store.find(roomId)?.practiceOf ?? null);
	}
}

/** Returns the server times of a session or recording. */
const spanOf = ({ from_at, to_at }: RecordingRow): ReadableRange => ({
	from: from_at.getTime(),
	to: (to_at?.getTime() ?? Number.POSITIVE_INFINITY) - 1,
});
