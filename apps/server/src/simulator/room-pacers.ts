import { pacerAt, type SharedPacer } from "@sensocto/protocol";
import type { Scenario } from "@sensocto/simulator";
import type { Scope } from "@sensocto/supervision";
import type { LiveRooms } from "../domain/rooms/live/live-rooms.ts";
import type { RoomStore } from "../domain/rooms/room-store.ts";
import type { Ownership } from "../domain/sensor-index/ownership.ts";
import { coalesce } from "../infrastructure/coalesce.ts";

/** Interval for reading the pacers, in ms. A pacer announces its first breath as far ahead. */
const POLL_MS = 1_000;

/** Dependencies of {@link watchPacers}. */
export interface RoomPacersContext {
	readonly live: { get(): Pick<LiveRooms, "pacer"> };
	readonly ownership: Pick<Ownership, "resource">;
	readonly rooms: Pick<RoomStore, "find">;
}

/** Keeps track of the pacers in the rooms of a scenario's people, and returns the running one for a sensor. */
export function watchPacers(
	scope: Scope,
	{ connectors }: Scenario,
	{ live, ownership, rooms }: RoomPacersContext,
): (sensorId: string, timeMs: number) => SharedPacer | undefined {
	const followers = connectors
		.flatMap(({ sensors }) => sensors)
		.filter(({ traits }) => traits.follows_pacer !== undefined);
	const roomIdsOf = (sensorId: string): string[] =>
		Array.from(ownership.resource(sensorId).rooms, ([{ id }]) => id);
	let pacers = new Map<string, SharedPacer | undefined>();
	const poll = coalesce(async () => {
		const current = new Map<string, SharedPacer | undefined>();
		for (const id of new Set(followers.flatMap((sensor) => roomIdsOf(sensor.id)))) {
			const room = rooms.find(id);
			// While a room restarts or moves to another node, its pacer continues as it was.
			if (room !== undefined)
				current.set(
					id,
					await live
						.get()
						.pacer(room)
						.catch(() => pacers.get(id)),
				);
		}
		pacers = current;
	});
	if (followers.length > 0) scope.every(POLL_MS, poll);
	return (sensorId, timeMs) =>
		roomIdsOf(sensorId)
			.map((id) => pacers.get(id))
			.find((pacer) => pacer !== undefined && pacerAt(pacer, timeMs) !== undefined);
}
