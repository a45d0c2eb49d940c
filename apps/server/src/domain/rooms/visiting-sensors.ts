import type { RoomAudience } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import type { Ownership } from "../sensor-index/ownership.ts";
import type { Room } from "./room.ts";
import type { RoomStore } from "./room-store.ts";
import type { RoomSharing } from "./sharing/room-sharing.ts";

/** Time that a disconnected sensor stays in the room, in ms, because most devices reconnect. */
const LOST_MS = 30_000;

/** Dependencies of {@link VisitingSensors}. */
export interface VisitingSensorsContext {
	readonly clock: Clock;
	readonly ownership: Pick<Ownership, "resource">;
	readonly sharing: Pick<RoomSharing, "beginVisit" | "endVisit">;
	readonly store: Pick<RoomStore, "having" | "onChange">;
	/** Whether this node acts for a sensor; default: always. */
	readonly isResponsible?: (sensorId: string) => boolean;
}

/**
 * Manages sensors that are in a room only while their device is connected, as requested in the device's join.
 *
 * When their owner leaves, is removed or becomes a viewer, the sensors are removed. They return when the owner
 * rejoins.
 */
export class VisitingSensors {
	readonly #context: VisitingSensorsContext;
	/** Number of connections of each visiting sensor, by room id. A restored room is a new object with the same id. */
	readonly #visits = new Map<string, Map<string, number>>();

	/**
	 * Visits for which this node is responsible but has no device connection, by room and sensor id. Each value is the
	 * monotonic time at which the visit was first found in that state.
	 */
	#orphans = new Map<string, number>();

	constructor(context: VisitingSensorsContext) {
		this.#context = context;
		context.store.onChange((room, event) => {
			if ("personId" in event) this.#follow(room, event.personId);
		});
	}

	/** Adds a sensor for the duration of its device's connection. Returns a function that ends the visit. */
	async begin(room: Room, sensorId: string, shown?: RoomAudience): Promise<() => void> {
		const visits = this.#visits.get(room.id) ?? new Map<string, number>();
		const before = visits.get(sensorId);
		// A permanent sensor of the room stays in it.
		if (before === undefined && (!room.offers("sharing") || room.sharing.get(sensorId)?.isPermanent))
			return () => {};
		this.#visits.set(room.id, visits.set(sensorId, (before ?? 0) + 1));
		const { clock, sharing } = this.#context;
		if (before === undefined || !room.visitors.has(sensorId)) await sharing.beginVisit(room, sensorId, shown);
		return () => clock.setTimeout(() => this.#end(room, sensorId), LOST_MS);
	}

	/** Ends the visits that began on another node, if the device has not resumed them here. Call this regularly in a cluster. */
	sweep(): void {
		const { clock, isResponsible, sharing, store } = this.#context;
		const orphans = new Map<string, number>();
		for (const room of store.having("visitors"))
			for (const sensorId of room.visitors) {
				if (this.#visits.get(room.id)?.has(sensorId) || isResponsible?.(sensorId) === false) continue;
				const key = `${room.id} ${sensorId}`;
				orphans.set(key, this.#orphans.get(key) ?? clock.monotonic());
				// The room may have been deleted meanwhile.
				if (clock.monotonic() - orphans.get(key)! >= LOST_MS)
					sharing.endVisit(room, sensorId).catch(() => {});
			}
		this.#orphans = orphans;
	}

	#end(room: Room, sensorId: string): void {
		const visits = this.#visits.get(room.id);
		const left = (visits?.get(sensorId) ?? 1) - 1;
		if (left > 0) return void visits?.set(sensorId, left);
		visits?.delete(sensorId);
		if (visits?.size === 0) this.#visits.delete(room.id);
		// The device has moved to another node, which continues or ends the visit.
		if (this.#context.isResponsible?.(sensorId) === false) return;
		// Fails if the room was deleted during a database outage. Restoring a room ends its visits.
		this.#context.sharing.endVisit(room, sensorId).catch(() => {});
	}

	#follow(room: Room, personId: string): void {
		const { ownership, sharing } = this.#context;
		const role = room.members.get(personId);
		const shares = role !== undefined && role !== "viewer";
		for (const sensorId of new Set([...(this.#visits.get(room.id)?.keys() ?? []), ...room.visitors])) {
			if (ownership.resource(sensorId).owner !== personId) continue;
			if (shares && this.#context.isResponsible?.(sensorId) === false) continue;
			const moved = shares ? sharing.beginVisit(room, sensorId) : sharing.endVisit(room, sensorId);
			// If the room is full or was deleted meanwhile, the sensor is skipped.
			moved.catch(() => {});
		}
	}
}
