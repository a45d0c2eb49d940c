import { ListenerSet } from "@sensocto/protocol";
import { listsSignal } from "../../policy/computed-values.ts";
import { readsAllFormulas } from "../../policy/formulas.ts";
import { type Sharing, someResumed } from "../../policy/grants.ts";
import { actorOf, type Identity, personOf, readerOf } from "../../policy/identity.ts";
import {
	ALL_HISTORY,
	clockStart,
	historyStart,
	latestStart,
	liveStart,
	may,
	seesEverything,
	seesLatest,
} from "../../policy/may.ts";
import type { SensorResource } from "../../policy/resources.ts";
import { type SignalAccess, VisibleSensors } from "../../policy/visible-sensors.ts";

/** The lookups of `Ownership` that permission checks need. */
interface Sensors {
	computedFor(roomId: string): string[];
	formulaIds(authorId?: string): Iterable<string>;
	ids(): Iterable<string>;
	ownedBy(personId: string): string[];
	publicIds(): Iterable<string>;
	resource(id: string): SensorResource;
	wornBy(personId: string): string[];
}

/** A room with the state of each sensor that is or was shared with it. */
interface SharingRoom {
	readonly id: string;
	readonly sharing: ReadonlyMap<string, Sharing>;
}

/**
 * Propagates changes of a sensor's permissions to its viewers and to other listeners.
 *
 * Invariant: every open {@link VisibleSensors} is up to date before a listener is called.
 */
export class SensorAudience {
	readonly #sensors: Sensors;
	readonly #visibleSets = new Map<VisibleSensors, Identity>();
	readonly #listeners = new Map<string, Set<() => void>>();
	readonly #anyListeners = new ListenerSet<[sensorId: string]>();
	/** Returns every room through which a person may see sensors. Set by the rooms part, which starts later. */
	roomsInReach: (personId: string) => Iterable<SharingRoom> = () => [];

	constructor(sensors: Sensors) {
		this.#sensors = sensors;
	}

	/** Returns the live set of sensors that a caller may see, or null if they see everything. Close it after use. */
	visibleTo(who: Identity): VisibleSensors | null {
		if (seesEverything(who) && readsAllFormulas(who)) return null;
		const sensors = this.#sensors;
		// Only formulas are hidden from a caller with full access.
		const hidable = seesEverything(who) && readerOf(who) === null ? [] : sensors.ids();
		const ids = [...(this.candidatesFor(who) ?? [...hidable, ...sensors.formulaIds()])];
		const sees = (id: string): boolean => may(who, "see", sensors.resource(id));
		const visibleSensors = new VisibleSensors(
			// An admin also sees the sensors that `Ownership` has no entry for.
			seesEverything(who) ? { allExcept: ids.filter((id) => !sees(id)) } : ids.filter(sees),
			(closed) => this.#visibleSets.delete(closed),
			(id, clockOffsetMs) => historyStart(who, sensors.resource(id), clockOffsetMs),
			(id, deviceMs, clockOffsetMs) => seesLatest(who, sensors.resource(id), deviceMs, clockOffsetMs),
			this.#signalAccess(who),
			(id, clockOffsetMs) => liveStart(who, sensors.resource(id), clockOffsetMs),
			(id) => clockStart(who, sensors.resource(id)),
		);
		this.#visibleSets.set(visibleSensors, who);
		return visibleSensors;
	}

	/**
	 * Returns the sensors that a caller might see live, or null if that could be any sensor. This only narrows a search, and
	 * `may` decides about each of them. A new way to see a sensor must be added here too.
	 */
	candidatesFor(who: Identity): Set<string> | null {
		const person = personOf(who);
		if (person === null || person.role === "admin") return null;
		const sensors = this.#sensors;
		const ids = new Set([
			...sensors.ownedBy(person.id),
			...sensors.wornBy(person.id),
			...sensors.formulaIds(person.id),
			...sensors.publicIds(),
		]);
		for (const room of this.roomsInReach(person.id)) {
			for (const [id, { leftAt }] of room.sharing) if (leftAt === null) ids.add(id);
			for (const id of sensors.computedFor(room.id)) ids.add(id);
		}
		return ids;
	}

	/** Subscribes to changes of one sensor's owner or visibility. Returns a function that unsubscribes. */
	onChange(sensorId: string, listener: () => void): () => void {
		const listeners = this.#listeners.get(sensorId) ?? new Set();
		this.#listeners.set(sensorId, listeners.add(listener));
		return () => {
			listeners.delete(listener);
			if (listeners.size === 0 && this.#listeners.get(sensorId) === listeners)
				this.#listeners.delete(sensorId);
		};
	}

	/** Calls `listener` with every sensor whose owner or audience may have changed. */
	onAnyChange(listener: (sensorId: string) => void): void {
		this.#anyListeners.add(listener);
	}

	/** Re-evaluates who can see a sensor, and notifies the listeners. */
	sensorChanged(id: string): void {
		const sensor = this.#sensors.resource(id);
		for (const [visibleSensors, who] of this.#visibleSets) visibleSensors.set(id, may(who, "see", sensor));
		for (const listener of [...(this.#listeners.get(id) ?? [])]) listener();
		this.#anyListeners.emit(id);
	}

	/** Hides a sensor that no longer exists from all viewers. */
	sensorRemoved(id: string): void {
		for (const visibleSensors of this.#visibleSets.keys()) visibleSensors.forget(id);
	}

	/** Re-evaluates the sensors that are in a room, after its members or settings have changed. */
	roomChanged(room: Pick<SharingRoom, "sharing">): void {
		for (const [id, { leftAt }] of room.sharing) if (leftAt === null) this.sensorChanged(id);
	}

	#signalAccess(who: Identity): SignalAccess {
		const sensors = this.#sensors;
		const hasResumed = (id: string): boolean => someResumed(sensors.resource(id), () => true);
		const joinedLate = ({ sharing }: SharingRoom): boolean =>
			[...sharing.keys()].some((id) => latestStart(who, sensors.resource(id), 0) !== ALL_HISTORY);
		const personId = actorOf(who)?.id ?? "";
		return {
			lists: (id, attributeId, lastMs) => listsSignal(who, sensors.resource(id), attributeId, lastMs),
			isPersonal: () =>
				sensors.wornBy(personId).length > 0 ||
				sensors.ownedBy(personId).some(hasResumed) ||
				[...this.roomsInReach(personId)].some(joinedLate),
		};
	}
}
