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
import { everyWhile } from "../../../infrastructure/idle-timers.ts";
import type { VisibleSensors } from "../../../policy/visible-sensors.ts";
import type { AttentionTable } from "../../attention/attention-table.ts";
import type { Registry } from "../../sensor-index/registry.ts";
import type { SensorRecord } from "../../sensor-index/sensor-record.ts";
import { visibleRecords } from "../../sensor-index/visible-records.ts";
import { joinChunks, jsonChunks } from "./json-chunks.ts";
import { withPeriodsSince } from "./listed-periods.ts";
import { summarise, withListedSignals, withoutValues } from "./summarise.ts";

/** A subscriber of the directory. It receives JSON that is serialised once for all listeners of the same mode. */
export interface DirectoryListener {
	/** Whether the listener receives full summaries of changed sensors or only the changed fields. */
	readonly mode: "whole" | "changes";
	/** The sensors that the listener may see, or null if it may see all sensors. */
	readonly visibleSensors: VisibleSensors | null;
	/** Receives the fields of a {@link DirectoryUpdate}, without the enclosing braces. */
	update(fields: Buffer): void;
	/** Signals that the listener can now request the full list, if it still needs it. */
	catchUp(): void;
}

/**
 * Kind of a sensor change: metadata or connection status (`state`), attention level or batch window (`pace`), or newest
 * values (`activity`).
 */
export type SensorChangeKind = "state" | "pace" | "activity";

/** Interval for publishing state changes, in ms. */
const STATE_INTERVAL_MS = 250;

/** Interval for publishing pace changes, in ms. It is longer because scrolling causes many of them. */
const PACE_INTERVAL_MS = 1_000;

/** Bytes of full lists to send per event loop turn. Further listeners wait for a later turn. */
const TURN_BYTES = 1_048_576;

/**
 * Maximum number of intervals for which changes are deferred while a large list is being sent. Publishing a change
 * would invalidate the serialised list, which other listeners can otherwise reuse.
 */
const HELD_INTERVALS = 4;

/**
 * Maintains the sensor directory shown in lists and lobbies, and publishes its changes.
 *
 * Invariants:
 * 1. State changes (new, online, attributes) are published within 250 ms. Pace changes are published separately, within
 *    1 s. Last values are refreshed round-robin every 2 s, because a sensor's viewers receive its stream anyway.
 * 2. While there are listeners, `#published` contains the summary they last received of each sensor. Differences are
 *    computed against it. The list that a new listener receives is consistent with these summaries, so the listener
 *    misses no important change.
 * 3. A sensor that leaves the registry is published as removed, and no state is retained for it.
 * 4. The full list is serialised once for all listeners that see the same sensors. It is sent over several event loop
 *    turns, so that other work can run.
 * 5. A listener receives only sensors that it may see. A sensor that becomes visible is published as new, and one that
 *    becomes hidden as removed.
 */
export class SensorsStateAgent implements Worker {
	readonly #registry: Registry<SensorRecord>;
	readonly #attention: AttentionTable;
	readonly #listeners: Set<DirectoryListener>;
	readonly #changed = new Set<SensorRecord>();
	readonly #paced = new Set<SensorRecord>();
	readonly #active = new Set<SensorRecord>();
	readonly #published = new Map<SensorRecord, SensorSummary>();
	#round = 0;
	/**
	 * Full lists as JSON, by `VisibleSensors.key`. Cleared when a change is published or after {@link STATE_INTERVAL_MS}.
	 */
	readonly #fullLists = new Map<string, Buffer>();
	readonly #unlisten = new Map<DirectoryListener, () => void>();
	/** Listeners that are waiting for the full list. */
	readonly #waiting = new Set<DirectoryListener>();
	#isWriting = false;
	/** Whether a full list was sent since the last interval, and for how many intervals changes have been deferred. */
	#isWanted = false;
	#heldIntervals = 0;
	#turnBytes = 0;
	#scope: Scope | undefined;
	#wake: (() => void) | undefined;

	readonly #noticed: (record: SensorRecord) => void;
	readonly #redact: (summary: SensorSummary) => SensorSummary;
	readonly #isSameForAll: (redacted: SensorSummary) => boolean;
	readonly #hasPersonalPeriods: (summary: SensorSummary) => boolean;
	/** Sensors of which a listener has received only some signals or values. A difference would not add the others. */
	readonly #partlyListed = new Set<string>();

	/**
	 * @param listeners The sensors part owns this set, so that subscriptions survive a crash of the agent.
	 * @param noticed Called immediately on every state change.
	 * @param redact Removes the values that must not be published.
	 * @param isSameForAll Whether every viewer of a sensor gets all signals and values of its redacted summary.
	 * @param hasPersonalPeriods Whether the viewers of a sensor get different clock periods.
	 */
	constructor(
		registry: Registry<SensorRecord>,
		attention: AttentionTable,
		listeners: Set<DirectoryListener>,
		noticed: (record: SensorRecord) => void = () => {},
		redact: (summary: SensorSummary) => SensorSummary = (summary) => summary,
		isSameForAll: (redacted: SensorSummary) => boolean = () => true,
		hasPersonalPeriods: (summary: SensorSummary) => boolean = () => false,
	) {
		this.#hasPersonalPeriods = hasPersonalPeriods;
		this.#isSameForAll = isSameForAll;
		this.#redact = redact;
		this.#noticed = noticed;
		this.#listeners = listeners;
		this.#registry = registry;
		this.#attention = attention;
	}

	start(scope: Scope): void {
		this.#scope = scope;
		const hasListeners = (): boolean => this.#listeners.size + this.#waiting.size > 0;
		this.#wake = everyWhile(scope, STATE_INTERVAL_MS, hasListeners, () => {
			if (this.#isWriting) return;
			if (this.#isHeld && this.#isWanted && ++this.#heldIntervals < HELD_INTERVALS) {
				this.#isWanted = this.#waiting.size > 0;
				return;
			}
			this.#heldIntervals = 0;
			this.#fullLists.clear();
			// A count of the calls would depend on when other people's sensors have woken the timer.
			const round = Math.floor(scope.clock.monotonic() / PACE_INTERVAL_MS);
			this.#publishChanges(round !== this.#round);
			this.#round = round;
		});
		scope.every(LIST_REFRESH.everyMs, () => {
			if (!this.#isHeld) this.#publishActivity();
		});
		scope.defer(
			this.#attention.onChange((sensorId) => {
				const record = this.#registry.lookup(sensorId);
				if (record !== undefined) this.changed(record, "pace");
			}),
		);
	}

	/** Records that a sensor has changed. Hot path for `activity`. */
	changed(record: SensorRecord, what: SensorChangeKind): void {
		(what === "activity" ? this.#active : what === "pace" ? this.#paced : this.#changed).add(record);
		if (what !== "state") return;
		this.#wake?.();
		this.#noticed(record);
	}

	/** Yields a summary of every visible sensor, computed lazily. */
	*all(visibleSensors: VisibleSensors | null = null): Generator<SensorSummary> {
		for (const record of visibleRecords(this.#registry, visibleSensors))
			yield this.#listed(this.#redact(summarise(record, this.#attention)), visibleSensors);
	}

	/**
	 * Subscribes a listener to changes and returns the full list as the fields of an update.
	 *
	 * Returns undefined if the listener has to wait. It should then call {@link fullList} from its `catchUp`.
	 */
	follow(listener: DirectoryListener): Buffer | undefined {
		if (!this.#isHeld) this.#publishChanges(true);
		if (this.#listeners.size === 0) this.#published.clear();
		this.#listeners.add(listener);
		const unlisten = listener.visibleSensors?.onChange((id, isSeen) =>
			this.#visibilityChanged(listener, id, isSeen),
		);
		if (unlisten !== undefined) this.#unlisten.set(listener, unlisten);
		return this.fullList(listener);
	}

	/** Returns the full list for a listener that missed an update, or undefined as in {@link follow}. */
	fullList(listener: DirectoryListener): Buffer | undefined {
		const { visibleSensors } = listener;
		const written = (): Buffer | undefined =>
			this.#fullLists.get(keyOf(visibleSensors)) ?? this.#fullLists.get(ownKeyOf(visibleSensors));
		if (written() === undefined) this.#beginWriting(visibleSensors);
		const whole = written();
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

	/** Whether changes are deferred, because the list is being serialised or is too large to serialise per listener. */
	get #isHeld(): boolean {
		return this.#isWriting || [...this.#fullLists.values()].some(({ length }) => length > TURN_BYTES);
	}

	#nextTurn(): void {
		this.#turnBytes = 0;
		// Iterate over a copy, because a listener is added again if the list has to be rebuilt.
		for (const listener of [...this.#waiting]) {
			if (this.#isWriting || this.#turnBytes > TURN_BYTES) return;
			this.#waiting.delete(listener);
			listener.catchUp();
		}
	}

	/**
	 * Serialises the list of visible sensors. A long list is serialised in chunks, and changes are deferred meanwhile.
	 */
	#beginWriting(visibleSensors: VisibleSensors | null): void {
		if (this.#isWriting) return;
		this.#isWriting = true;
		const chunks: Buffer[] = [];
		let isPersonal = false;
		const writing = jsonChunks(
			this.#summaries(visibleSensors, () => {
				isPersonal = true;
			}),
		);
		const isWritten = (): boolean => {
			// Take two steps, so that a list of one chunk (the usual case) is completed in a single call.
			for (let step = 0; step < 2; step++) {
				const { done, value } = writing.next();
				if (done !== true) chunks.push(value);
				else this.#isWriting = false;
			}
			if (!this.#isWriting)
				this.#fullLists.set(
					(isPersonal ? ownKeyOf : keyOf)(visibleSensors),
					joinChunks('"full":true,"sensors":[', chunks, '],"removed":[]'),
				);
			return !this.#isWriting;
		};
		const resume = (): void => {
			if (isWritten()) this.#nextTurn();
			else this.#scope?.after(0, resume);
		};
		if (!isWritten()) this.#scope?.after(0, resume);
	}

	/**
	 * Yields the last published summary of each visible sensor, or a new summary if the sensor has no pending change.
	 * Pending changes are sent later as differences from these summaries.
	 *
	 * @param onPersonal Called for a summary whose clock periods depend on the viewer.
	 */
	*#summaries(visibleSensors: VisibleSensors | null, onPersonal: () => void): Generator<SensorSummary> {
		for (const record of visibleRecords(this.#registry, visibleSensors)) {
			const isUnpublished = this.#changed.has(record) || this.#paced.has(record);
			const published = this.#published.get(record);
			const summary =
				isUnpublished && published !== undefined ? published : summarise(record, this.#attention);
			// A new sensor that awaits publication is not added to `#published`, so that other listeners still receive it as
			// new.
			if (published === undefined && !isUnpublished) this.#published.set(record, summary);
			if (this.#hasPersonalPeriods(summary)) onPersonal();
			yield this.#listed(this.#redact(summary), visibleSensors);
		}
	}

	/** Returns a redacted summary with the signals, values and clock periods that a viewer gets. */
	#listed(redacted: SensorSummary, visibleSensors: VisibleSensors | null): SensorSummary {
		if (visibleSensors === null) return redacted;
		const summary = this.#hasPersonalPeriods(redacted)
			? withPeriodsSince(redacted, visibleSensors.clockStart(redacted.sensor_id))
			: redacted;
		if (this.#isSameForAll(summary)) return summary;
		this.#partlyListed.add(summary.sensor_id);
		const { clock_offset_ms, sensor_id } = summary;
		return withoutValues(
			withListedSignals(summary, visibleSensors.signals.lists),
			(deviceMs) => !visibleSensors.seesLatest(sensor_id, deviceMs, clock_offset_ms ?? 0),
		);
	}

	/** Unsubscribes a listener. */
	unfollow(listener: DirectoryListener): void {
		this.#listeners.delete(listener);
		this.#waiting.delete(listener);
		this.#unlisten.get(listener)?.();
		this.#unlisten.delete(listener);
		if (this.#listeners.size > 0) return;
		this.#published.clear();
		this.#fullLists.clear();
	}

	/** Handles a sensor that became visible or hidden for a listener. */
	#visibilityChanged(listener: DirectoryListener, sensorId: string, isSeen: boolean): void {
		if (!isSeen) return listener.update(fields({ sensors: [], removed: [sensorId] })());
		const record = this.#registry.lookup(sensorId);
		if (record === undefined) return;
		// Do not add the summary to `#published`, because the other listeners may not have received this sensor yet.
		const sensor = this.#published.get(record) ?? summarise(record, this.#attention);
		listener.update(
			fields({ sensors: [this.#listed(this.#redact(sensor), listener.visibleSensors)], removed: [] })(),
		);
	}

	/** Returns one sensor with untruncated values. @throws SensoctoError `sensor_not_found` */
	show(sensorId: string): SensorSummary {
		const sensor = this.get(sensorId);
		if (sensor === undefined) throw new SensoctoError("sensor_not_found", { sensor_id: sensorId });
		return sensor;
	}

	/** Like {@link show}, but returns undefined for an unknown sensor. */
	get(sensorId: string): SensorSummary | undefined {
		const record = this.#registry.lookup(sensorId);
		return record && this.#redact(summarise(record, this.#attention, (payload) => payload));
	}

	/** @param pace Whether to publish pace changes as well. */
	#publishChanges(pace: boolean): void {
		const changed = [...this.#changed];
		this.#changed.clear();
		for (const record of changed) {
			this.#active.delete(record);
			this.#paced.delete(record);
		}
		this.#publish(changed, sensorChange);
		if (!pace) return;
		const paced = [...this.#paced];
		this.#paced.clear();
		this.#publish(paced, paceChange);
	}

	#publishActivity(): void {
		const batch: SensorRecord[] = [];
		for (const record of this.#active) {
			if (batch.length === LIST_REFRESH.sensors) break;
			this.#active.delete(record);
			batch.push(record);
		}
		this.#publish(batch, sensorChange);
	}

	/** @param difference Computes the change to send for a sensor that listeners already know. */
	#publish(records: readonly SensorRecord[], difference: typeof sensorChange): void {
		if (records.length === 0 || this.#listeners.size === 0) return;
		this.#fullLists.clear();
		const { known, removed } = this.#partition(records);
		const sensors = known.map((record) => this.#redact(summarise(record, this.#attention)));
		const { changes, fresh } = this.#differences(known, sensors, difference);
		const whole = fields({ sensors, removed });
		const differing = fields({ sensors: fresh, removed, changes });
		const isEmpty = fresh.length + changes.length + removed.length === 0;
		const ids = [...known.map(({ id }) => id), ...removed];
		const hasSameValues = fresh.every((sensor) => this.#isSameForAll(sensor));
		const isSameForAll = {
			whole: hasSameValues && !sensors.some(this.#hasPersonalPeriods),
			changes: hasSameValues && !fresh.some(this.#hasPersonalPeriods),
		};
		for (const listener of this.#listeners) {
			const { mode, visibleSensors } = listener;
			if (mode === "changes" && isEmpty) continue;
			if (visibleSensors === null || (isSameForAll[mode] && ids.every((id) => visibleSensors.sees(id))))
				listener.update(mode === "whole" ? whole() : differing());
			else {
				const seen = onlyVisible(
					mode === "whole" ? { sensors, removed } : { sensors: fresh, removed, changes },
					visibleSensors,
				);
				if (seen === undefined) continue;
				const listed = seen.sensors.map((sensor) => this.#listed(sensor, visibleSensors));
				listener.update(fields({ ...seen, sensors: listed })());
			}
		}
	}

	/** Splits records into registered sensors and the ids of removed ones. */
	#partition(records: readonly SensorRecord[]): { known: SensorRecord[]; removed: string[] } {
		const known: SensorRecord[] = [];
		const removed: string[] = [];
		for (const record of records) {
			const registered = this.#registry.lookup(record.id);
			if (registered === record) {
				known.push(record);
				continue;
			}
			this.#published.delete(record);
			this.#partlyListed.delete(record.id);
			// Do not report the id as removed if a new sensor has reused it.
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
			const before = this.#published.get(record);
			const isPersonal =
				!this.#isSameForAll(sensor) ||
				(before?.clock_periods !== sensor.clock_periods && this.#hasPersonalPeriods(sensor));
			if (this.#partlyListed.delete(record.id) || before === undefined || isPersonal) {
				fresh.push(sensor);
				this.#published.set(record, sensor);
				return;
			}
			const change = difference(before, sensor);
			// Keep the published summary if the change is insignificant, so that small changes accumulate.
			if (change === undefined) return;
			changes.push(change);
			this.#published.set(record, applySensorChange(before, change));
		});
		return { fresh, changes };
	}
}

const keyOf = (visibleSensors: VisibleSensors | null): string => visibleSensors?.key ?? "";

/** Returns the key of a list that no other viewer may get. */
const ownKeyOf = (visibleSensors: VisibleSensors | null): string => String(visibleSensors?.serial ?? "");

/** Returns the visible part of an update, or undefined if that is empty. */
function onlyVisible(
	{ changes, removed, sensors }: DirectoryUpdate,
	visibleSensors: VisibleSensors,
): DirectoryUpdate | undefined {
	const seen = {
		sensors: sensors.filter(({ sensor_id }) => visibleSensors.sees(sensor_id)),
		removed: removed.filter((id) => visibleSensors.sees(id)),
		...(changes && { changes: changes.filter(({ sensor_id }) => visibleSensors.sees(sensor_id)) }),
	};
	const count = seen.sensors.length + seen.removed.length + (seen.changes?.length ?? 0);
	return count === 0 ? undefined : seen;
}

/** Returns a function that serialises the fields of an update on first use. */
function fields(update: DirectoryUpdate): () => Buffer {
	let bytes: Buffer | undefined;
	return () => (bytes ??= Buffer.from(JSON.stringify(update).slice(1, -1)));
}
