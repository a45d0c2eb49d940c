import {
	applySensorChange,
	type DirectoryUpdate,
	LIST_REFRESH,
	paceChange,
	SensoctoError,
	type SensorChange,
	type SensorSummary,
	sensorChange,
} from "@sensocto/protocol";
import type { Scope, Worker } from "@sensocto/supervision";
import type { Sight } from "../../../policy/sight.ts";
import type { Registry } from "../../../registry/registry.ts";
import type { AttentionTable } from "../../attention/attention-table.ts";
import type { SensorRecord } from "../live/sensor-record.ts";
import { joinPieces, jsonPieces } from "./json-pieces.ts";
import { summarise } from "./summarise.ts";

/** Somebody who follows the directory; it is given JSON that is written once for all listeners of its kind. */
export interface DirectoryListener {
	/** Whether it wants whole summaries of what changed, or only what differs. */
	readonly mode: "whole" | "changes";
	/** Which sensors it sees; null for everything. */
	readonly sight: Sight | null;
	/** Takes the fields of a {@link DirectoryUpdate}, without the braces around them. */
	tell(fields: Buffer): void;
	/** Its turn has come to be given the whole: it is to ask for that if it still wants it. */
	catchUp(): void;
}

/**
 * What of a sensor has changed: what it is and whether it is there (`state`), how closely it is attended to and how fast
 * it sends for that (`pace`), or its newest values (`activity`).
 */
export type SensorChangeKind = "state" | "pace" | "activity";

/** Changes of state are told this often, in ms. */
const STATE_INTERVAL_MS = 250;

/** Changes of pace are told every so many times that those of state are: with every scroll there are many. */
const PACE_EVERY = 4;

/** Lists sent in one turn of the event loop, in bytes; beyond it whoever wants one waits for a later turn. */
const TURN_BYTES = 1_048_576;

/** While lists of that size are being sent changes are held back, so that one does for all; for so many intervals at most. */
const HELD_INTERVALS = 4;

/**
 * Keeps the directory of sensors that lists and lobbies show, and tells them what changes.
 *
 * Invariants:
 * 1. Changes of state (new, online, attributes) go out within 250 ms, those of pace within 1 s and by themselves; last
 *    values of sensors that merely keep sending are refreshed in turn every 2 s, since whoever watches a sensor has its
 *    stream anyway.
 * 2. `told` is what listeners know of each sensor, while there are any; what differs is told against it. A new listener
 *    is given a state at which nothing of importance is untold.
 * 3. A sensor that left the registry is told as removed, and nothing of it is kept.
 * 4. However many listeners come at once, the list is written once for all who see the same and sent in turns: in between
 *    everything else goes on.
 * 5. Nobody is told of a sensor out of sight; one that comes into sight is told as a new one, one that leaves it as removed.
 */
export class SensorsStateAgent implements Worker {
	readonly #registry: Registry<SensorRecord>;
	readonly #attention: AttentionTable;
	readonly #listeners: Set<DirectoryListener>;
	readonly #changed = new Set<SensorRecord>();
	readonly #paced = new Set<SensorRecord>();
	readonly #active = new Set<SensorRecord>();
	readonly #told = new Map<SensorRecord, SensorSummary>();
	#round = 0;
	/** Every sensor in sight as JSON by the key of the sight, until something is told or {@link STATE_INTERVAL_MS} have passed. */
	readonly #wholes = new Map<string, Buffer>();
	readonly #unlisten = new Map<DirectoryListener, () => void>();
	/** Listeners that wait for their turn to be given that. */
	readonly #waiting = new Set<DirectoryListener>();
	#isWriting = false;
	/** Whether it was given to anybody since the last interval, and how many intervals changes were held back for that. */
	#isWanted = false;
	#heldIntervals = 0;
	#turnBytes = 0;
	#scope: Scope | undefined;

	readonly #noticed: (record: SensorRecord) => void;

	/**
	 * @param listeners owned one level up: a crash of the agent leaves them connected.
	 * @param noticed told of every change of state at once.
	 */
	constructor(
		registry: Registry<SensorRecord>,
		attention: AttentionTable,
		listeners: Set<DirectoryListener>,
		noticed: (record: SensorRecord) => void = () => {},
	) {
		this.#noticed = noticed;
		this.#listeners = listeners;
		this.#registry = registry;
		this.#attention = attention;
	}

	start(scope: Scope): void {
		this.#scope = scope;
		scope.every(STATE_INTERVAL_MS, () => {
			if (this.#isWriting) return;
			if (this.#isHeld && this.#isWanted && ++this.#heldIntervals < HELD_INTERVALS) {
				this.#isWanted = this.#waiting.size > 0;
				return;
			}
			this.#heldIntervals = 0;
			this.#wholes.clear();
			this.#round = (this.#round + 1) % PACE_EVERY;
			this.#tellChanges(this.#round === 0);
		});
		scope.every(LIST_REFRESH.everyMs, () => {
			if (!this.#isHeld) this.#tellActivity();
		});
		scope.defer(
			this.#attention.onChange((sensorId) => {
				const record = this.#registry.lookup(sensorId);
				if (record !== undefined) this.changed(record, "pace");
			}),
		);
	}

	/** Notes that a sensor has changed; hot path for `activity`. */
	changed(record: SensorRecord, what: SensorChangeKind): void {
		(what === "activity" ? this.#active : what === "pace" ? this.#paced : this.#changed).add(record);
		if (what === "state") this.#noticed(record);
	}

	/** Every sensor in sight, each as it is when it is asked for. */
	*all(sight: Sight | null = null): Generator<SensorSummary> {
		for (const record of this.#registry.values())
			if (sight?.sees(record.id) !== false) yield summarise(record, this.#attention);
	}

	/**
	 * Every sensor for a new listener, who follows what changes from here on: the fields of an update.
	 *
	 * Undefined when others have to be served first: the listener is to ask for the {@link whole} once it is told to.
	 */
	follow(listener: DirectoryListener): Buffer | undefined {
		if (!this.#isHeld) this.#tellChanges(true);
		if (this.#listeners.size === 0) this.#told.clear();
		this.#listeners.add(listener);
		const sighted = listener.sight?.onChange((id, isSeen) => this.#sighted(listener, id, isSeen));
		if (sighted !== undefined) this.#unlisten.set(listener, sighted);
		return this.whole(listener);
	}

	/** Every sensor for a follower that was not told something, or undefined as with {@link follow}. */
	whole(listener: DirectoryListener): Buffer | undefined {
		const key = keyOf(listener.sight);
		if (!this.#wholes.has(key)) this.#beginWriting(listener.sight);
		const whole = this.#wholes.get(key);
		if (whole === undefined || this.#turnBytes > TURN_BYTES) {
			this.#waiting.add(listener);
			return undefined;
		}
		this.#waiting.delete(listener);
		this.#isWanted = true;
		this.#turnBytes += whole.length;
		if (this.#turnBytes > TURN_BYTES) this.#scope?.after(0, () => this.#nextTurn());
		return whole;
	}

	/** Whether changes wait: the list is being written, or it is large and better not written anew for everybody. */
	get #isHeld(): boolean {
		return this.#isWriting || [...this.#wholes.values()].some(({ length }) => length > TURN_BYTES);
	}

	#nextTurn(): void {
		this.#turnBytes = 0;
		// A copy: who finds that the list has to be written anew waits again.
		for (const listener of [...this.#waiting]) {
			if (this.#isWriting || this.#turnBytes > TURN_BYTES) return;
			this.#waiting.delete(listener);
			listener.catchUp();
		}
	}

	/** Writes the list as it is in sight; a long one piece by piece, while nothing is told. */
	#beginWriting(sight: Sight | null): void {
		if (this.#isWriting) return;
		this.#isWriting = true;
		const pieces: Buffer[] = [];
		const writing = jsonPieces(this.#summaries(sight));
		const isWritten = (): boolean => {
			// Most lists are one piece, after which the second look finds the end.
			for (let look = 0; look < 2; look++) {
				const { done, value } = writing.next();
				if (done !== true) pieces.push(value);
				else this.#isWriting = false;
			}
			if (!this.#isWriting)
				this.#wholes.set(keyOf(sight), joinPieces('"full":true,"sensors":[', pieces, '],"removed":[]'));
			return !this.#isWriting;
		};
		const goOn = (): void => {
			if (isWritten()) this.#nextTurn();
			else this.#scope?.after(0, goOn);
		};
		if (!isWritten()) this.#scope?.after(0, goOn);
	}

	/** Every sensor, without changes that are yet to be told: they are told against what is noted here. */
	*#summaries(sight: Sight | null): Generator<SensorSummary> {
		for (const record of this.#registry.values()) {
			if (sight?.sees(record.id) === false) continue;
			const isUntold = this.#changed.has(record) || this.#paced.has(record);
			const told = this.#told.get(record);
			const summary = isUntold && told !== undefined ? told : summarise(record, this.#attention);
			// One that the others are yet to be told of stays new to them.
			if (told === undefined && !isUntold) this.#told.set(record, summary);
			yield summary;
		}
	}

	/** Ends what {@link follow} began. */
	unfollow(listener: DirectoryListener): void {
		this.#listeners.delete(listener);
		this.#waiting.delete(listener);
		this.#unlisten.get(listener)?.();
		this.#unlisten.delete(listener);
		if (this.#listeners.size > 0) return;
		this.#told.clear();
		this.#wholes.clear();
	}

	/** A sensor came into a listener's sight, or went out of it. */
	#sighted(listener: DirectoryListener, sensorId: string, isSeen: boolean): void {
		if (!isSeen) return listener.tell(fields({ sensors: [], removed: [sensorId] })());
		const record = this.#registry.lookup(sensorId);
		if (record === undefined) return;
		// Not noted as told: the others may not know it yet.
		const sensor = this.#told.get(record) ?? summarise(record, this.#attention);
		listener.tell(fields({ sensors: [sensor], removed: [] })());
	}

	/** One sensor with its values whole. @throws SensoctoError `sensor_not_found` */
	show(sensorId: string): SensorSummary {
		const sensor = this.get(sensorId);
		if (sensor === undefined) throw new SensoctoError("sensor_not_found", { sensor_id: sensorId });
		return sensor;
	}

	/** The same, or undefined. */
	get(sensorId: string): SensorSummary | undefined {
		const record = this.#registry.lookup(sensorId);
		return record === undefined ? undefined : summarise(record, this.#attention, (payload) => payload);
	}

	/** @param pace whether to tell changes of pace as well. */
	#tellChanges(pace: boolean): void {
		const changed = [...this.#changed];
		this.#changed.clear();
		for (const record of changed) {
			this.#active.delete(record);
			this.#paced.delete(record);
		}
		this.#tell(changed, sensorChange);
		if (!pace) return;
		const paced = [...this.#paced];
		this.#paced.clear();
		this.#tell(paced, paceChange);
	}

	#tellActivity(): void {
		const batch: SensorRecord[] = [];
		for (const record of this.#active) {
			if (batch.length === LIST_REFRESH.sensors) break;
			this.#active.delete(record);
			batch.push(record);
		}
		this.#tell(batch, sensorChange);
	}

	/** @param difference what of a sensor is told to those who know it. */
	#tell(records: readonly SensorRecord[], difference: typeof sensorChange): void {
		if (records.length === 0 || this.#listeners.size === 0) return;
		this.#wholes.clear();
		const { known, removed } = this.#sorted(records);
		const sensors = known.map((record) => summarise(record, this.#attention));
		const { changes, fresh } = this.#differences(known, sensors, difference);
		const whole = fields({ sensors, removed });
		const differing = fields({ sensors: fresh, removed, changes });
		const isEmpty = fresh.length + changes.length + removed.length === 0;
		const ids = [...known.map(({ id }) => id), ...removed];
		for (const listener of this.#listeners) {
			const { mode, sight } = listener;
			if (mode === "changes" && isEmpty) continue;
			if (sight === null || ids.every((id) => sight.sees(id)))
				listener.tell(mode === "whole" ? whole() : differing());
			else {
				const seen = inSight(
					mode === "whole" ? { sensors, removed } : { sensors: fresh, removed, changes },
					sight,
				);
				if (seen !== undefined) listener.tell(fields(seen)());
			}
		}
	}

	/** Which sensors are there, and the ids of those that are no longer. */
	#sorted(records: readonly SensorRecord[]): { known: SensorRecord[]; removed: string[] } {
		const known: SensorRecord[] = [];
		const removed: string[] = [];
		for (const record of records) {
			const registered = this.#registry.lookup(record.id);
			if (registered === record) {
				known.push(record);
				continue;
			}
			this.#told.delete(record);
			// Under the id of one that was forgotten there may be another by now.
			if (registered === undefined) removed.push(record.id);
		}
		return { known, removed };
	}

	#differences(
		records: readonly SensorRecord[],
		sensors: readonly SensorSummary[],
		difference: typeof sensorChange,
	): { fresh: SensorSummary[]; changes: SensorChange[] } {
		const fresh: SensorSummary[] = [];
		const changes: SensorChange[] = [];
		records.forEach((record, i) => {
			const sensor = sensors[i]!;
			const before = this.#told.get(record);
			if (before === undefined) {
				fresh.push(sensor);
				this.#told.set(record, sensor);
				return;
			}
			const change = difference(before, sensor);
			// What is not worth telling stays as it was told, so that small steps add up.
			if (change === undefined) return;
			changes.push(change);
			this.#told.set(record, applySensorChange(before, change));
		});
		return { fresh, changes };
	}
}

const keyOf = (sight: Sight | null): string => sight?.key ?? "";

/** What of an update is in sight; undefined when nothing is. */
function inSight({ changes, removed, sensors }: DirectoryUpdate, sight: Sight): DirectoryUpdate | undefined {
	const seen = {
		sensors: sensors.filter(({ sensor_id }) => sight.sees(sensor_id)),
		removed: removed.filter((id) => sight.sees(id)),
		...(changes && { changes: changes.filter(({ sensor_id }) => sight.sees(sensor_id)) }),
	};
	const count = seen.sensors.length + seen.removed.length + (seen.changes?.length ?? 0);
	return count === 0 ? undefined : seen;
}

/** The fields of an update as JSON, written when the first listener needs them. */
function fields(update: DirectoryUpdate): () => Buffer {
	let bytes: Buffer | undefined;
	return () => (bytes ??= Buffer.from(JSON.stringify(update).slice(1, -1)));
}
