import { LOBBY_ROOM_ID, SensoctoError } from "@sensocto/protocol";
import type { Release, Scope, Worker } from "@sensocto/supervision";
import type { TimeRange } from "../domain/reading/signal.ts";
import type { Room } from "../domain/rooms/room.ts";
import type { RoomStore } from "../domain/rooms/room-store.ts";
import type { Ownership } from "../domain/sensor-index/ownership.ts";
import type { SensorRecord } from "../domain/sensor-index/sensor-record.ts";
import type { SensorRemovals } from "../domain/sensors/removal/sensor-removals.ts";
import { type Identity, personOf } from "../policy/identity.ts";
import { may } from "../policy/may.ts";
import { EndedSensors, type EndedSensorsContext } from "./ended-sensors.ts";
import { type OpenReplayContext, openReplay } from "./open-replay.ts";
import type { Original, Originals } from "./originals.ts";
import type { Replay } from "./replay.ts";
import type { ReplayedSensor } from "./replayed-sensor.ts";

/** Maximum number of concurrently replayed sensors. Each signal holds up to two pages of samples in memory. */
const MAX_SENSORS = { ofAll: 100, ofOnePerson: 50 } as const;

/** Interval for sending due samples, in ms. Real devices do not send more often. */
const TICK_MS = 50;

/** Time slice per tick, in ms, after which other live data is processed. */
const SLICE_MS = 8;

/** Interval for rechecking permissions and removing the live sensors of finished replays, in ms. */
const CHECK_MS = 1_000;

/** A request to start a replay. */
export interface ReplayRequest {
	readonly sensors: readonly string[];
	/** Server times in ms. Default: from the first to the last sample. */
	readonly range: Partial<TimeRange>;
	readonly speed: number;
	readonly isLoop: boolean;
	/** Null for the lobby. */
	readonly roomId: string | null;
	/** For the default, see {@link Replays.nameOf}. */
	readonly name: string | undefined;
}

/** Dependencies of {@link Replays}. */
export interface ReplaysContext extends OpenReplayContext, EndedSensorsContext {
	readonly originals: Pick<Originals, "find" | "nameOf" | "read">;
	readonly ownership: Pick<Ownership, "claim" | "replays" | "resource">;
	readonly removals: Pick<SensorRemovals, "removeSensor" | "stored">;
	readonly rooms: Pick<RoomStore, "find">;
	/** Subscribes to changed and removed sensors. Returns an unsubscribe function. */
	readonly onSensor: (listener: (record: SensorRecord) => void) => Release;
	/** Resolves once all samples ingested so far are stored. */
	readonly settled: () => Promise<void>;
}

/** Capacity that a replay reserves against `MAX_SENSORS`, from the time it is requested. */
interface Reservation {
	readonly owner: string | null;
	readonly sensors: number;
}

/**
 * Replays stored sensors as live sensors.
 *
 * Invariants:
 * 1. A replay's live sensor exists only while it plays. It is then removed with its stored samples, which the
 *    original still has.
 * 2. It stops when its original is removed or hidden from the user who started it, or when its room is closed.
 * 3. At most {@link MAX_SENSORS} play concurrently.
 */
export class Replays implements Worker {
	readonly #context: ReplaysContext;
	readonly #reservations = new Map<Replay, Reservation>();
	readonly #reserved = new Set<Reservation>();
	readonly #ended: EndedSensors;
	#scope!: Scope;
	#ticking: Release | undefined;
	/** Rotates the replay with which each tick starts, so that none is starved. */
	#ticks = 0;

	constructor(context: ReplaysContext) {
		this.#context = context;
		this.#ended = new EndedSensors(context);
	}

	async start(scope: Scope): Promise<void> {
		const { onSensor, registry } = this.#context;
		this.#scope = scope;
		this.#ended.takeLeft();
		// In a cluster, another node can die at any time, so look for leftover replay sensors periodically.
		if (this.#context.isAbandoned !== undefined) scope.every(10 * CHECK_MS, () => this.#ended.takeLeft());
		scope.every(CHECK_MS, () => {
			this.#check();
			return this.removeEnded();
		});
		scope.defer(onSensor(({ id }) => registry.lookup(id) === undefined && this.#gone(id)));
		scope.defer(() => {
			for (const replay of this.#all) this.#end(replay);
		});
		await this.removeEnded();
	}

	/** Removes the sensors of ended replays now. They show values that their viewers may no longer be allowed to see. */
	removeEnded(): Promise<void> {
		return this.#ended.remove();
	}

	/** Returns the replays in which the caller can see at least one sensor, newest first. */
	of(who: Identity): Replay[] {
		return this.#all.filter((replay) => this.seen(who, replay).length > 0).reverse();
	}

	/** Returns the live sensors of a replay that the caller can see. */
	seen(who: Identity, { sensors }: Replay): ReplayedSensor[] {
		const { ownership } = this.#context;
		return [...sensors].filter(({ sensorId }) => may(who, "see", ownership.resource(sensorId)));
	}

	/** Returns a replay's name. The default is that of the first sensor that the caller can see. */
	nameOf(who: Identity, replay: Replay): string {
		const { name, sensors } = replay.options;
		const seen = this.seen(who, replay);
		return name ?? sensors.find((sensor) => seen.includes(sensor))?.originalName ?? "Replay";
	}

	/** Whether the caller may pause and stop a replay. The user who started it and the hosts of its room may. */
	mayChange(who: Identity, { options: { room, sensors } }: Replay): boolean {
		const { ownership } = this.#context;
		if (room !== undefined && may(who, "change", room)) return true;
		return sensors.some(({ sensorId }) => may(who, "change", ownership.resource(sensorId)));
	}

	/**
	 * Starts a replay.
	 * @throws SensoctoError `sensor_not_found`, `room_not_found`, `forbidden`, `too_many_replays`, `nothing_to_replay`,
	 * `storage_unavailable`
	 */
	async play(who: Identity, request: ReplayRequest): Promise<Replay> {
		const { isLoop, range, roomId, speed } = request;
		const room = this.#room(who, roomId);
		const sensorIds = [...new Set(request.sensors)];
		const place = this.#reserve({ owner: personOf(who)?.id ?? null, sensors: sensorIds.length });
		try {
			await this.#context.settled();
			const originals: Original[] = [];
			for (const id of sensorIds) {
				const original = await this.#context.originals.find(who, id, range, speed);
				if (original !== undefined) originals.push(original);
			}
			if (originals.length === 0) throw new SensoctoError("nothing_to_replay");
			const opening = { who, originals, name: request.name, speed, isLoop, room };
			const replay = await openReplay(this.#context, opening, {
				run: (work) => this.#scope.run(work),
				close: (sensor) => this.#close(sensor),
			});
			for (const original of originals) original.logCopy("replay", {});
			this.#reservations.set(replay, place);
			this.#ticking ??= this.#scope.every(TICK_MS, () => this.#tick());
			return replay;
		} catch (error) {
			this.#reserved.delete(place);
			throw error;
		}
	}

	/** Pauses or resumes a replay. @throws SensoctoError `replay_not_found`, `forbidden` */
	pause(who: Identity, id: string, isPaused: boolean): Replay {
		const replay = this.#find(who, id);
		const now = this.#context.clock.now();
		if (isPaused) replay.pause(now);
		else replay.clock.resume(now);
		return replay;
	}

	/** Stops a replay. @throws SensoctoError `replay_not_found`, `forbidden` */
	end(who: Identity, id: string): void {
		this.#end(this.#find(who, id));
	}

	get #all(): Replay[] {
		return [...this.#reservations.keys()];
	}

	#find(who: Identity, id: string): Replay {
		const replay = this.of(who).find(({ options }) => options.id === id);
		if (replay === undefined) throw new SensoctoError("replay_not_found", { id });
		if (!this.mayChange(who, replay)) throw new SensoctoError("forbidden");
		return replay;
	}

	#room(who: Identity, id: string | null): Room | undefined {
		if (id === null || id === LOBBY_ROOM_ID) return undefined;
		const room = this.#context.rooms.find(id);
		if (room === undefined || !may(who, "see", room))
			throw new SensoctoError("room_not_found", { room_id: id });
		if (!may(who, "share", room)) throw new SensoctoError("forbidden");
		return room;
	}

	#reserve(place: Reservation): Reservation {
		const refuse = (limit: number, of: string, places: readonly Reservation[]): void => {
			const count = places.reduce((sum, { sensors }) => sum + sensors, 0);
			if (count > limit) throw new SensoctoError("too_many_replays", { limit, of });
		};
		const all = [...this.#reserved, place];
		const own = all.filter(({ owner }) => owner === place.owner);
		refuse(MAX_SENSORS.ofOnePerson, "per person", own);
		refuse(MAX_SENSORS.ofAll, "on this server", all);
		this.#reserved.add(place);
		return place;
	}

	#tick(): void {
		const { clock } = this.#context;
		const until = clock.monotonic() + SLICE_MS;
		const isLate = () => clock.monotonic() >= until;
		const all = this.#all;
		const first = this.#ticks++ % all.length;
		for (const replay of [...all.slice(first), ...all.slice(0, first)])
			if (!replay.tick(clock.now(), isLate)) this.#end(replay);
	}

	/** Stops the sensors whose room or channel has closed, or that the user who started the replay can no longer see. */
	#check(): void {
		const { ownership, rooms } = this.#context;
		for (const replay of this.#all) {
			const { room, who } = replay.options;
			const isRoomClosed = room !== undefined && rooms.find(room.id) !== room;
			const isHidden = (id: string) => !may(who, "see past", ownership.resource(id));
			this.#drop(
				replay,
				({ isClosed, originalId, sensorId }) =>
					isRoomClosed || isClosed || isHidden(originalId) || isHidden(sensorId),
			);
		}
	}

	/** Handles a sensor that left the registry. If it was deleted, its replays stop. */
	#gone(id: string): void {
		const isOf = ({ originalId }: ReplayedSensor) => originalId === id;
		const playing = this.#all.filter(({ sensors }) => [...sensors].some(isOf));
		if (playing.length === 0) return;
		this.#scope.run(async () => {
			// A sensor also leaves the registry after a long time offline, but is then still stored. If the database is down,
			// assume that the sensor is stored.
			const isStored = await this.#context.removals.stored([id]).then(
				({ length }) => length > 0,
				() => true,
			);
			if (!isStored) for (const replay of playing) this.#drop(replay, isOf);
		});
	}

	/** Stops some sensors of a replay, and the replay itself if none remain. */
	#drop(replay: Replay, isDropped: (sensor: ReplayedSensor) => boolean): void {
		for (const sensor of replay.sensors)
			if (isDropped(sensor)) {
				replay.sensors.delete(sensor);
				this.#close(sensor);
			}
		if (replay.sensors.size === 0) this.#end(replay);
	}

	#end(replay: Replay): void {
		const place = this.#reservations.get(replay);
		if (place === undefined) return;
		this.#reservations.delete(replay);
		this.#reserved.delete(place);
		replay.options.reading.abort();
		for (const sensor of replay.sensors) this.#close(sensor);
		if (this.#reservations.size > 0) return;
		this.#ticking?.();
		this.#ticking = undefined;
	}

	#close(sensor: ReplayedSensor): void {
		sensor.close();
		this.#ended.add(sensor.sensorId);
	}
}
