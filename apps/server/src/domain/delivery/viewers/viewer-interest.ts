import { type Lease, LIMITS } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import type { VisibleSensors } from "../../../policy/visible-sensors.ts";
import { KIND, type Kinds } from "../../attention/attention-kind.ts";
import type { AttentionTable } from "../../attention/attention-table.ts";
import { DECLARED, type HeldLease, HeldLeases, SUBSCRIBED } from "../../attention/held-leases.ts";
import { TAIL_MS, TAILS_PER_VIEWER } from "../../attention/tails.ts";
import type { WheelTimer } from "../../attention/timer-wheel.ts";
import { capped, type ViewerCap } from "../../attention/viewer-cap.ts";
import { WATCHED, type WatchLevel } from "../topics/delivery-class.ts";

/** Inactivity after which a viewer's leases lapse, in ms. Heartbeats are sent every 20 s. */
const LEASE_TTL_MS = 45_000;

/** The timeout for a hidden tab. It is longer because browsers run such a tab's timers only once a minute. */
const HIDDEN_LEASE_TTL_MS = 150_000;

/**
 * One viewer's leases and their contribution to the attention table.
 *
 * Invariants:
 * 1. Each (sensor, attribute, kind) counts at most once, however often it is declared. The viewer counts once per
 *    sensor.
 * 2. The counted kinds are derived from the held leases. Nothing counts for a sensor that the viewer may not see, or
 *    after the viewer has lapsed. Only pins count while its tab is hidden. The viewer's cap applies to the rest. Every
 *    change updates the held leases first and then re-evaluates them.
 * 3. New leases are counted before ended ones are removed, so a sensor's level never dips in between.
 * 4. Focus and hover persist for their grace period. No grace period outlives its viewer.
 * 5. A viewer that has sent a heartbeat lapses if it becomes inactive, and counts again with its next activity. A
 *    viewer that has never sent one counts for as long as it is connected.
 */
export class ViewerInterest {
	readonly #table: AttentionTable;
	readonly #clock: Clock;
	readonly #serial: number;
	readonly #visibleSensors: VisibleSensors | null;
	readonly #held = new HeldLeases();
	#tails = 0;
	#hidden = false;
	#cap: ViewerCap = null;
	#lapsed = false;
	#lastActivityMs = 0;
	#deadline: WheelTimer | null = null;

	/** @param visibleSensors the sensors visible to the viewer, or null for all. */
	constructor(table: AttentionTable, clock: Clock, visibleSensors: VisibleSensors | null = null) {
		this.#visibleSensors = visibleSensors;
		this.#table = table;
		this.#clock = clock;
		this.#serial = table.newViewer();
	}

	get #ttl(): number {
		return this.#hidden ? HIDDEN_LEASE_TTL_MS : LEASE_TTL_MS;
	}

	/** Whether the viewer's tab is hidden. */
	get hidden(): boolean {
		return this.#hidden;
	}

	/** Hash of the leases the viewer has declared; see `hashLease`. */
	get hash(): number {
		return this.#held.hash;
	}

	/** Serial number of the viewer's connection. */
	get serial(): number {
		return this.#serial;
	}

	/** Number of subscriptions held. */
	get subscriptions(): number {
		return this.#held.subscriptions;
	}

	/** Returns whether the viewer has a subscription to exactly this attribute id. */
	subscribed(sensorId: string, attributeId: string): boolean {
		return ((this.#held.find(sensorId, attributeId)?.bits ?? 0) & SUBSCRIBED) !== 0;
	}

	/** Starts or ends a subscription, which counts as a view. */
	subscribe(sensorId: string, attributeId: string, on: boolean): void {
		const lease = this.#held.get(sensorId, attributeId);
		this.#held.set(lease, SUBSCRIBED, on);
		this.#evaluate(lease);
	}

	/** Returns the ids of a sensor's subscribed attributes, where `*` means all. */
	subscribedOf(sensorId: string): string[] {
		const held = this.#held.all().filter((lease) => lease.sensorId === sensorId);
		return held.filter(({ bits }) => (bits & SUBSCRIBED) !== 0).map(({ attributeId }) => attributeId);
	}

	/** Re-evaluates the leases on a sensor whose visibility to the viewer has changed. */
	visibilityChanged(sensorId: string): void {
		for (const lease of this.#held.all()) if (lease.sensorId === sensorId) this.#evaluate(lease);
	}

	/** Ends all subscriptions except those for which `keep` returns true. */
	unsubscribeAll(keep: (sensorId: string, attributeId: string) => boolean): void {
		for (const lease of this.#held.all()) {
			if ((lease.bits & SUBSCRIBED) === 0 || keep(lease.sensorId, lease.attributeId)) continue;
			this.subscribe(lease.sensorId, lease.attributeId, false);
		}
	}

	/**
	 * Adds and removes declared leases. Idempotent.
	 *
	 * @returns false, without changing anything, if the viewer would exceed its lease limit.
	 */
	update(add: readonly Lease[], remove: readonly Lease[]): boolean {
		const fresh = add.filter((lease) => !this.#held.declares(lease)).length;
		const ended = remove.filter((lease) => this.#held.declares(lease)).length;
		if (this.#held.declared + fresh - ended > LIMITS.leasesPerViewer) return false;
		for (const lease of add) this.#begin(lease);
		for (const lease of remove) this.#end(lease);
		return true;
	}

	/** Replaces all declared leases with the given set. */
	replace(leases: readonly Lease[]): boolean {
		const wanted = new HeldLeases();
		for (const lease of leases) {
			wanted.set(wanted.get(lease.sensor_id, lease.attribute_id), KIND[lease.kind], true);
		}
		const gone = this.#held.leases().filter((lease) => !wanted.declares(lease));
		return this.update(leases, gone);
	}

	/** Records that the tab was hidden or shown. */
	hide(hidden: boolean): void {
		if (hidden === this.#hidden) return;
		this.#hidden = hidden;
		if (this.#deadline !== null && !this.#lapsed) this.#scheduleTimeout();
		this.#evaluateAll();
	}

	/** Sets the cap on the viewer's leases. */
	limit(cap: ViewerCap): void {
		if (cap === this.#cap) return;
		this.#cap = cap;
		this.#evaluateAll();
	}

	/** Records activity from the viewer. */
	recordActivity(): void {
		this.#lastActivityMs = this.#clock.monotonic();
		if (!this.#lapsed) return;
		this.#lapsed = false;
		this.#scheduleTimeout();
		this.#evaluateAll();
	}

	/** Records a heartbeat. The first one enables the inactivity timeout. */
	heartbeat(): void {
		this.recordActivity();
		if (this.#deadline === null) this.#scheduleTimeout();
	}

	/** Returns how closely the viewer watches an attribute, including leases on the sensor's `*`. */
	watchLevel(sensorId: string, attributeId: string): WatchLevel {
		const kinds = this.#held.declaredKinds(sensorId, attributeId);
		return (kinds & (KIND.focus | KIND.hover | KIND.pin)) !== 0 ? WATCHED.focus : WATCHED.view;
	}

	/** Releases all leases and grace periods immediately, e.g. when the socket closes. */
	clear(): void {
		this.#table.wheel.cancel(this.#deadline);
		this.#deadline = null;
		for (const lease of this.#held.all()) {
			for (const timer of lease.tails?.values() ?? []) this.#table.wheel.cancel(timer);
			this.#tails -= lease.tails?.size ?? 0;
			lease.tails = null;
			this.#held.set(lease, lease.bits, false);
			this.#evaluate(lease);
		}
	}

	#begin({ attribute_id, kind, sensor_id }: Lease): void {
		const lease = this.#held.get(sensor_id, attribute_id);
		this.#held.set(lease, KIND[kind], true);
		if (kind === "focus" || kind === "hover") this.#cancelTail(lease, kind);
		this.#evaluate(lease);
	}

	#end({ attribute_id, kind, sensor_id }: Lease): void {
		const lease = this.#held.find(sensor_id, attribute_id);
		if (lease === undefined || (lease.bits & KIND[kind]) === 0) return;
		this.#held.set(lease, KIND[kind], false);
		if (kind === "focus" || kind === "hover") this.#startTail(lease, kind);
		this.#evaluate(lease);
	}

	/** Starts the grace period of a released lease. */
	#startTail(lease: HeldLease, kind: "focus" | "hover"): void {
		if (this.#tails >= TAILS_PER_VIEWER) return;
		this.#tails++;
		const { load, wheel } = this.#table;
		const end = (): void => {
			this.#tails--;
			lease.tails?.delete(kind);
			this.#evaluate(lease);
		};
		lease.tails ??= new Map();
		lease.tails.set(kind, wheel.schedule(this.#clock.monotonic() + TAIL_MS[kind][load], end));
	}

	/** Cancels the grace period of a lease that has been reacquired. */
	#cancelTail(lease: HeldLease, kind: "focus" | "hover"): void {
		const timer = lease.tails?.get(kind);
		if (timer === undefined) return;
		this.#table.wheel.cancel(timer);
		lease.tails?.delete(kind);
		this.#tails--;
	}

	#scheduleTimeout(): void {
		const { wheel } = this.#table;
		wheel.cancel(this.#deadline);
		this.#deadline = wheel.schedule(this.#lastActivityMs + this.#ttl, () => this.#handleTimeout());
	}

	/** Handles the timeout. The leases lapse unless there has been activity since it was scheduled. */
	#handleTimeout(): void {
		if (this.#clock.monotonic() - this.#lastActivityMs < this.#ttl) return this.#scheduleTimeout();
		this.#lapsed = true;
		this.#evaluateAll();
	}

	#countedKinds({ bits, sensorId, tails }: HeldLease): Kinds {
		if (this.#lapsed || this.#visibleSensors?.sees(sensorId) === false) return 0;
		let kinds = bits & DECLARED;
		if ((bits & SUBSCRIBED) !== 0) kinds |= KIND.view;
		if (tails !== null) for (const kind of tails.keys()) kinds |= KIND[kind];
		return capped(this.#hidden ? kinds & KIND.pin : kinds, this.#cap);
	}

	#evaluateAll(): void {
		for (const lease of this.#held.all()) this.#evaluate(lease);
	}

	#evaluate(lease: HeldLease): void {
		const { attributeId, counted, sensorId } = lease;
		const kinds = this.#countedKinds(lease);
		const viewers = this.#held.count(lease, kinds);
		const [began, ended] = [kinds & ~counted, counted & ~kinds];
		if ((began | ended) === 0) return;
		this.#table.change({ sensorId, attributeId, began, ended, viewers });
	}
}
