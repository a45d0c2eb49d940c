import { isDeepStrictEqual } from "node:util";
import { ListenerSet, phrase, SensoctoError } from "@sensocto/protocol";
import type { QuietHours, Threshold as ThresholdAnswer } from "@sensocto/protocol/schemas";
import type { Clock } from "@sensocto/supervision";
import { sql, type Updateable } from "kysely";
import type { Logger } from "pino";
import type { Peers } from "../../infrastructure/cluster/peers.ts";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import { withinLimits } from "../../infrastructure/database/row-limits.ts";
import { uuidV7 } from "../../infrastructure/database/uuid-v7.ts";
import { PendingWrites } from "../../infrastructure/pending-writes.ts";
import { SetIndex } from "../../infrastructure/set-index.ts";
import { CHANNEL_NAMES, type Channel, noDeliveries } from "./alarm-channels.ts";
import {
	type Alarm,
	type AlarmState,
	activeAlarm,
	isNotificationDue,
	nextVersion,
	stateOf,
} from "./alarm-state.ts";
import { type Bounds, defaultMargin, isPossible } from "./bounds.ts";
import { isSilenced } from "./quiet-hours.ts";
import { type Rescaling, rescalingAfter, rescalingOf, type SignalConversion } from "./rescaled-limits.ts";
import type { ThresholdsTable } from "./tables.ts";
import { choiceColumns, deliveryColumns, stateColumns, thresholdOf } from "./threshold-rows.ts";

/** Returns a group of columns that is stored as one. */
type Columns = (threshold: Threshold) => Updateable<ThresholdsTable>;

type Delivery = NonNullable<Threshold["deliveries"][Channel]>;

/** The settings of a threshold that its owner chooses. */
export interface ThresholdSettings extends Bounds {
	/** The signal's unit when the limits were set; null if it had none. */
	readonly unit: string | null;
	/** Server time at which the limits were last set or confirmed, in ms. */
	readonly limitsSetAt: number;
	/** Null if the signal's scale has never changed. */
	readonly rescaling: Rescaling | null;
	readonly sound: boolean;
	readonly mail: boolean;
	/** Whether an email also reports the end of an alarm. */
	readonly mailOnEnd: boolean;
	readonly webhook: string | null;
	readonly webhookFormat: ThresholdAnswer["webhook_format"];
	/** Whether a webhook with a message gets summaries of an outage. */
	readonly webhookGrouped: boolean;
	/** JSON text with placeholders, which overrides the format. */
	readonly webhookBody: string | null;
	readonly webhookHeaders: Readonly<Record<string, string>> | null;
	readonly quiet: QuietHours | null;
	readonly onOffline: boolean;
	/** Whether an overdue signal is notified, unless `noDataS` is set. If null, `onOffline` decides. */
	readonly onOverdue: boolean | null;
	readonly noDataS: number | null;
	/** Time for which a limit must be crossed before an alarm is raised. */
	readonly forS: number | null;
	/** Minimum time between two notifications. */
	readonly pauseS: number;
}

/** When a threshold's limits were entered, and how the scale of one signal has changed since. */
export type LimitsScale = Pick<ThresholdSettings, "limitsSetAt" | "rescaling">;

/** Limits that a user has set for a signal. */
export interface Threshold extends ThresholdSettings, AlarmState {
	readonly id: string;
	readonly owner: string;
	/** Empty after the sensor was purged. */
	readonly sensorId: string;
	/** Empty if the threshold only watches whether the sensor is offline. */
	readonly attributeId: string;
	readonly mutedUntil: number | null;
	readonly failure: ThresholdAnswer["failure"];
	readonly deliveries: ThresholdAnswer["deliveries"];
}

/** The editable fields of a threshold. */
export type ThresholdChange = Partial<ThresholdSettings & Pick<Threshold, "mutedUntil">> & {
	isAcknowledged?: true;
};

/** Called when a threshold changes. `is` gives the kind of change. Only the node that deletes it gets `deleted`; the others get `gone`. */
export type ThresholdListener = (
	threshold: Threshold,
	is: "raised" | "ended" | "changed" | "reloaded" | "deleted" | "gone",
	before?: Threshold,
) => void;

/** Maximum number of thresholds per user. */
const MAX_PER_USER = 100;

/**
 * The thresholds of all users. This state outlives the worker that evaluates them, so it survives a crash.
 *
 * Invariant: user changes are stored before the response is sent. Alarms are published immediately, also to
 * the other nodes, and stored afterwards.
 */
export class Thresholds {
	readonly listeners = new ListenerSet<Parameters<ThresholdListener>>();
	/** The columns that are not stored yet, by threshold id. One node may deliver while another evaluates. */
	readonly unsaved: PendingWrites<string, ReadonlySet<Columns>>;
	readonly #byId = new Map<string, Threshold>();
	readonly #idsByOwner = new SetIndex<string, string>();
	readonly #idsBySensor = new SetIndex<string, string>();
	readonly #database: DatabaseRef;
	readonly #clock: Clock;
	readonly #peers: Peers;

	constructor(database: DatabaseRef, clock: Clock, log: Logger, peers: Peers) {
		this.#database = database;
		this.#clock = clock;
		this.#peers = peers;
		this.unsaved = new PendingWrites({
			name: "Alarm states",
			log,
			delayMs: 0,
			batchSize: 1,
			write: async (batch) => {
				for (const [id, groups] of batch) await this.#save(id, groups);
			},
		});
		peers.on<AlarmState & { id: string }>("thresholds.state", (other) => {
			const known = this.#byId.get(other.id);
			if (known === undefined) return;
			this.#merge(known, { ...known, ...other });
			this.#saveLater(known.id); // The other node may stop before the database is back.
		});
	}

	/** Loads all thresholds from the database. */
	async load(): Promise<void> {
		const rows = await this.#kysely.selectFrom("thresholds").selectAll().orderBy("id").execute();
		for (const row of rows) if (!this.#byId.has(row.id)) this.#index(thresholdOf(row));
	}

	/** Reloads thresholds that any node has changed. Listeners get `reloaded` for each difference. */
	async reload(ids: readonly string[]): Promise<void> {
		if (this.unsaved.size > 0) await this.unsaved.tryFlush();
		const before = new Map(ids.map((id) => [id, this.#byId.get(id)]));
		const rows = await this.#kysely
			.selectFrom("thresholds")
			.selectAll()
			.where(sql<boolean>`id = any(${ids}::uuid[])`)
			.execute();
		const stored = new Map(rows.map((row) => [row.id, thresholdOf(row)]));
		for (const id of ids) {
			const [known, now] = [this.#byId.get(id), stored.get(id)];
			// Skip a threshold that this node changed during the query. Storing that change triggers another reload.
			if (known !== before.get(id)) continue;
			if (now === undefined) {
				if (known !== undefined) this.#drop(known);
			} else this.#merge(known, now);
		}
	}

	/** Returns all thresholds, oldest first. */
	all(): Iterable<Threshold> {
		return this.#byId.values();
	}

	find(id: string): Threshold | undefined {
		return this.#byId.get(id);
	}

	/** Returns a user's thresholds. */
	of(owner: string): Threshold[] {
		return Array.from(this.#idsByOwner.get(owner), (id) => this.#byId.get(id)!);
	}

	/** Returns the thresholds that any user has set for a sensor. */
	ofSensor(sensorId: string): Threshold[] {
		return Array.from(this.#idsBySensor.get(sensorId), (id) => this.#byId.get(id)!);
	}

	/** Creates a threshold. @throws SensoctoError `bad_request` for invalid limits, `too_many_thresholds` */
	async add(
		signal: Pick<Threshold, "owner" | "sensorId" | "attributeId">,
		choice: Partial<ThresholdSettings>,
	): Promise<Threshold> {
		const defaults = {
			above: null,
			below: null,
			unit: null,
			limitsSetAt: this.#clock.now(),
			rescaling: null,
			sound: false,
			mail: false,
			mailOnEnd: false,
			webhook: null,
			webhookFormat: "auto" as const,
			webhookBody: null,
			webhookHeaders: null,
			webhookGrouped: false,
			quiet: null,
			onOffline: true,
			onOverdue: null,
			noDataS: null,
			forS: null,
			pauseS: 60,
		};
		const chosen = { ...defaults, ...choice };
		const state = {
			id: uuidV7(this.#clock.now()),
			mutedUntil: null,
			alarm: null,
			isArmed: false,
			pending: null,
			notified: null,
			reason: null,
			lastValueAt: null,
			last: null,
			obstacle: null,
			version: 0,
			failure: null,
			deliveries: noDeliveries(),
		};
		const threshold = { ...signal, ...state, margin: defaultMargin(chosen), ...chosen };
		checkPossible(threshold);
		const limit = {
			rows: sql`thresholds where owner_id = ${signal.owner}`,
			max: MAX_PER_USER,
			error: () => new SensoctoError("too_many_thresholds", { limit: MAX_PER_USER }),
		};
		await withinLimits(this.#kysely, [limit], (transaction) =>
			transaction
				.insertInto("thresholds")
				.values({
					id: threshold.id,
					owner_id: signal.owner,
					sensor_id: signal.sensorId,
					attribute_id: signal.attributeId,
					...choiceColumns(threshold),
				})
				.execute(),
		);
		this.#take(threshold, "changed");
		return threshold;
	}

	/** Changes a user's threshold. @throws SensoctoError `bad_request`, `threshold_not_found` */
	async change(
		owner: string,
		id: string,
		{ isAcknowledged, ...change }: ThresholdChange,
	): Promise<Threshold> {
		const changed = (threshold: Threshold): Threshold => {
			const alarm =
				threshold.alarm && isAcknowledged ? { ...threshold.alarm, isAcknowledged } : threshold.alarm;
			// A default margin follows the limits. That of a much larger limit could prevent the alarm from ending.
			const isDefault = threshold.margin === defaultMargin(threshold);
			const margin = isDefault ? defaultMargin({ ...threshold, ...change }) : threshold.margin;
			return { ...threshold, margin, ...change, alarm: isOver(alarm) ? null : alarm };
		};
		const before = this.#get(owner, id);
		const wanted = changed(before);
		checkPossible(wanted);
		const [old, columns] = [before, wanted].map(
			(each): Record<string, unknown> => ({ ...choiceColumns(each), ...stateColumns(each) }),
		);
		const different = Object.entries(columns!).filter(
			([name, value]) => !isDeepStrictEqual(value, old![name]),
		);
		await this.#update(id, Object.fromEntries(different));
		const now = this.#get(owner, id);
		const threshold = changed(now);
		this.#take(threshold, "changed");
		// An alarm started or ended during the write.
		if (now !== before) this.#saveLater(id);
		return threshold;
	}

	/** Suspends the limits that any user has set for a signal, until that user converts or confirms them. A calibration suspends none. */
	async rescale(
		conversion: SignalConversion,
		isReached: (limits: LimitsScale) => boolean = () => true,
	): Promise<void> {
		for (const threshold of this.ofSensor(conversion.sensorId)) {
			const { above, attributeId, below, id, limitsSetAt, owner } = threshold;
			if (attributeId !== conversion.attributeId || (above ?? below) === null) continue;
			if (!isReached({ limitsSetAt, rescaling: rescalingOf(threshold.rescaling, conversion) })) continue;
			const rescaling = rescalingAfter(threshold, conversion, this.#clock.now());
			if (rescaling !== threshold.rescaling) await this.change(owner, id, { rescaling });
		}
	}

	/** Deletes a user's threshold. @throws SensoctoError `threshold_not_found` */
	async remove(owner: string, id: string): Promise<void> {
		const threshold = this.#get(owner, id);
		await this.#kysely.deleteFrom("thresholds").where("id", "=", id).execute();
		this.#drop(this.#byId.get(id) ?? threshold, "deleted");
	}

	/** Removes everything about a purged sensor from its thresholds, which remain listed until their owners delete them. */
	forget(sensorId: string): void {
		for (const threshold of this.ofSensor(sensorId)) {
			const { alarm, id, noDataS, notified, onOffline } = threshold;
			// The same change as in `ERASURE_RULES`.
			const settings = {
				unit: null,
				rescaling: null,
				noDataS: null,
				onOffline: onOffline || noDataS !== null,
			};
			const kept = { alarm: alarm?.reason ? alarm : null, notified: notified?.reason ? notified : null };
			const detached = { ...threshold, ...settings, ...kept, sensorId: "", attributeId: "" };
			this.#take({ ...detached, pending: null, last: null, lastValueAt: null, isArmed: false }, "reloaded");
			this.#saveLater(id, (each) => ({
				...choiceColumns(each),
				...stateColumns(each),
				sensor_id: "",
				attribute_id: "",
			}));
		}
	}

	/** Drops the thresholds of a deleted account from memory. Their rows were deleted with the account. */
	release(owner: string): void {
		for (const threshold of this.of(owner)) this.#drop(threshold);
	}

	/** Updates a threshold's state, and marks it as notified unless a mute is in force. */
	setState(
		id: string,
		state: Partial<AlarmState>,
		is: "raised" | "ended" | "changed" = "changed",
	): Threshold {
		const known = this.#byId.get(id);
		if (known === undefined) throw new SensoctoError("threshold_not_found", { id });
		const now = this.#clock.now();
		const threshold = { ...known, ...state, version: nextVersion(known, now) };
		if (isNotificationDue(threshold, now)) {
			const active = activeAlarm(threshold);
			threshold.notified = active && { ...active, isSilent: false };
			threshold.alarm = threshold.notified ?? threshold.alarm;
		}
		this.#peers.broadcast("thresholds.state", { id, ...stateOf(threshold) });
		this.#take(threshold, is);
		this.#saveLater(id);
		return threshold;
	}

	/** Records the result of an attempt on a channel, or clears it. */
	setDelivery(id: string, by: Channel, result: Omit<Delivery, "at"> | null): void {
		const threshold = this.#byId.get(id);
		if (threshold === undefined) return;
		const delivery =
			result && threshold[by] ? { ...result, at: new Date(this.#clock.now()).toISOString() } : null;
		if (delivery === threshold.deliveries[by]) return;
		const deliveries = { ...threshold.deliveries, [by]: delivery };
		const [failure = null] = [by, ...CHANNEL_NAMES].flatMap((each) => {
			const last = deliveries[each];
			if (last?.status === "failed") return { at: last.at, by: each, reason: last.reason! };
			return last?.status === "retrying" && threshold.failure?.by === each ? threshold.failure : [];
		});
		this.#take({ ...threshold, deliveries, failure }, "changed");
		this.#saveLater(id, deliveryColumns);
	}

	#merge(known: Threshold | undefined, stored: Threshold): void {
		const { alarm } = stored;
		const isSameAlarm = known?.alarm?.at === alarm?.at;
		const wasSilent = isSameAlarm
			? known?.alarm?.isSilent === true
			: alarm !== null && isSilenced(stored, alarm.at);
		const isNewlyNotified = stored.notified !== null && stored.notified.at !== known?.notified?.at;
		const isSilent = wasSilent && !isNewlyNotified;
		let merged: Threshold = {
			...stored,
			alarm: alarm && { ...(isSameAlarm && known?.alarm), ...alarm, isSilent },
		};
		const unsaved = this.unsaved.get(stored.id);
		if (known && known.version > stored.version) merged = { ...merged, ...stateOf(known) };
		// A copy of the same state has lost its undefined fields, and would look like a change.
		if (known?.version === stored.version) {
			const { last, notified, obstacle, reason } = known;
			merged = { ...merged, last, notified, obstacle, reason };
		}
		if (known && unsaved?.has(deliveryColumns))
			merged = { ...merged, deliveries: known.deliveries, failure: known.failure };
		if (!isDeepStrictEqual(known, merged)) this.#take(merged, "reloaded");
	}

	#take(threshold: Threshold, is: "raised" | "ended" | "changed" | "reloaded"): void {
		const before = this.#byId.get(threshold.id);
		this.#index(threshold);
		this.listeners.emit(threshold, is, before);
	}

	/** A threshold keeps its owner, but loses a sensor that is purged. */
	#index(threshold: Threshold): void {
		const { id, owner, sensorId } = threshold;
		const before = this.#byId.get(id);
		if (before !== undefined && before.sensorId !== sensorId) this.#idsBySensor.delete(before.sensorId, id);
		this.#byId.set(id, threshold);
		this.#idsByOwner.add(owner, id);
		this.#idsBySensor.add(sensorId, id);
	}

	/** Queues a write of the alarm state. Writes run sequentially, and each stores the latest state. */
	#saveLater(id: string, columns: Columns = stateColumns): void {
		this.unsaved.mark(id, new Set(this.unsaved.get(id)).add(columns));
	}

	async #save(id: string, groups: ReadonlySet<Columns>): Promise<void> {
		const threshold = this.#byId.get(id);
		if (threshold === undefined) return;
		const values = [...groups].map((columns) => columns(threshold));
		await this.#update(id, Object.assign({}, ...values));
	}

	async #update(id: string, columns: Updateable<ThresholdsTable>): Promise<void> {
		await this.#kysely
			.updateTable("thresholds")
			.set({ ...columns, updated_at: new Date(this.#clock.now()) })
			.where("id", "=", id)
			.execute();
	}

	#get(owner: string, id: string): Threshold {
		const threshold = this.#byId.get(id);
		if (threshold === undefined || threshold.owner !== owner)
			throw new SensoctoError("threshold_not_found", { id });
		return threshold;
	}

	#drop(threshold: Threshold, is: "deleted" | "gone" = "gone"): void {
		const { id, owner, sensorId } = this.#byId.get(threshold.id) ?? threshold;
		this.#byId.delete(id);
		this.#idsByOwner.delete(owner, id);
		this.#idsBySensor.delete(sensorId, id);
		this.listeners.emit(threshold, is);
	}

	get #kysely() {
		return this.#database.get().kysely;
	}
}

/** Whether an alarm has both ended and been acknowledged. */
function isOver(alarm: Alarm | null): boolean {
	return alarm?.isAcknowledged === true && alarm.endedAt !== null;
}

/** @throws SensoctoError `bad_request` */
function checkPossible(choice: Threshold): void {
	const needsSignal = (choice.above ?? choice.below ?? choice.noDataS) !== null;
	if (needsSignal && choice.attributeId === "" && choice.sensorId !== "")
		throw new SensoctoError("bad_request", { received: "a limit or `no_data_s` without an `attribute_id`" });
	if (!needsSignal && !choice.onOffline && !choice.onOverdue)
		throw new SensoctoError("bad_request", { received: "a threshold without a condition" });
	if (!isPossible(choice))
		throw new SensoctoError("bad_request", {
			received: phrase`limits that are too close together: the upper one must exceed the lower one by more than twice the margin`,
		});
}
