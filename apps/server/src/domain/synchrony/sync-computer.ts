import { SYNCHRONY_LIMITS, type SynchronyKind, type SynchronyUpdate } from "@sensocto/protocol";
import { ShiftTest } from "@sensocto/signals";
import type { Clock, Release, Scope, Worker } from "@sensocto/supervision";
import type { SynchronyReading, Wires } from "../../bio/wires.ts";
import { UNRESTRICTED } from "../../policy/identity.ts";
import type { SignalOpener } from "../reading/signal-opener.ts";
import type { Attribute } from "../samples/attribute.ts";
import type { Registry } from "../sensor-index/registry.ts";
import type { SensorRecord } from "../sensor-index/sensor-record.ts";
import type { Sources } from "../sensor-index/sources.ts";
import { visibleRecords } from "../sensor-index/visible-records.ts";
import { COMPARED_TYPES } from "./phase-input.ts";
import { pastOf, SyncGroup } from "./sync-group.ts";
import { SyncMember } from "./sync-member.ts";
import type { SynchronyRoom, SynchronyWatches, WatchedGroup } from "./synchrony-watches.ts";

/** Dependencies of {@link SyncComputer}. */
export interface SyncComputerContext {
	readonly clock: Clock;
	readonly opener: Pick<SignalOpener, "openLive">;
	/** Returns a uniform random number in 0..1. */
	readonly random: () => number;
	readonly registry: Registry<SensorRecord>;
	readonly sources?: Pick<Sources, "onRestart" | "startOf">;
	readonly watches: SynchronyWatches;
	readonly wires: Wires;
}

/** Groups are compared twice a second. */
const STEP_MS = 500;

/** Group membership is refreshed at every fourth step. */
const MEMBERS_EVERY = 4;

/** The index of the lobby or a room is published internally at every second step. */
const WIRE_EVERY = 2;

/** How long phases are retained after the last viewer leaves, in ms. Samples stay in memory for at least this long. */
const RETAIN_MS = 55_000;

/**
 * Length of history loaded when viewing starts, in ms. It suffices to decide whether the group is in sync, and to show
 * 5 minutes of trend.
 */
const PAST_MS = 480_000;

/** Maximum number of history samples per sensor: 20 per second. */
const PAST_SAMPLES = 9_600;

/** A watched group with its members. */
interface Running {
	readonly group: SyncGroup;
	sensors: SensorRecord[];
}

/**
 * Computes breathing and heart-rate synchrony for the groups that are being viewed.
 *
 * Invariants:
 * 1. Nothing is computed without a viewer. Phases are retained for about a minute, in case a viewer returns or reloads.
 * 2. Each attribute is read once, however many groups it belongs to.
 * 3. Recent samples that are no longer in memory are loaded from the history, so that a late viewer sees the same
 *    state. Meanwhile, updates use the available data.
 * 4. Phases are compared in server time. Device times are corrected by the measured offset.
 */
export class SyncComputer implements Worker {
	readonly #context: SyncComputerContext;
	readonly #test: ShiftTest;
	readonly #running = new Map<WatchedGroup, Running>();
	readonly #members = new Map<Attribute, SyncMember>();
	#scope!: Scope;
	#timer: Release | null = null;
	#forget: Release | null = null;
	#send: (reading: SynchronyReading) => void = () => {};
	#steps = 0;

	constructor(context: SyncComputerContext) {
		this.#context = context;
		this.#test = new ShiftTest(context.random, SYNCHRONY_LIMITS.members);
	}

	start(scope: Scope): void {
		const { sources, watches, wires } = this.#context;
		this.#scope = scope;
		this.#send = wires.synchrony.produceIn(scope, "SyncComputer");
		scope.defer(watches.onWatch(() => this.#wake()));
		if (sources !== undefined) scope.defer(sources.onRestart((sensorId) => this.#restart(sensorId)));
		this.#wake();
	}

	/** Number of attributes followed at the moment. */
	get followed(): number {
		return this.#members.size;
	}

	/** Discards a sensor's phases, and the verdicts and pairs of its groups. */
	#restart(sensorId: string): void {
		for (const [attribute, member] of this.#members)
			if (member.sensorId === sensorId) this.#members.delete(attribute);
		for (const [watched, { sensors }] of this.#running)
			if (sensors.some(({ id }) => id === sensorId)) this.#running.delete(watched);
	}

	#wake(): void {
		if (this.#timer !== null || this.#context.watches.size === 0) return;
		this.#forget?.();
		this.#forget = null;
		this.#steps = 0;
		this.#timer = this.#scope.every(STEP_MS, () => this.#step());
	}

	#step(): void {
		const { clock, watches } = this.#context;
		const watched = new Set(watches.groups);
		for (const group of this.#running.keys()) if (!watched.has(group)) this.#running.delete(group);
		if (watched.size === 0) return this.#sleep();
		const lookUp = this.#steps % MEMBERS_EVERY === 0;
		const used = new Set<Attribute>();
		const publishedForLobby = new Set<SynchronyKind>();
		for (const each of watched) {
			const running = this.#runningOf(each, lookUp);
			const members = this.#membersOf(each.kind, running.sensors);
			for (const { attribute } of members) used.add(attribute);
			const update = running.group.read(members, clock.now());
			if (each.wantsPast) {
				each.wantsPast = false;
				const past = pastOf(members);
				if (past !== undefined) update.past = past;
			}
			const json = JSON.stringify(update);
			for (const listener of each.listeners) listener(json);
			if (this.#steps % WIRE_EVERY !== 0) continue;
			// Publish only the index of a complete room, or of the lobby as an admin sees it.
			const { kind, sensors, visibleSensors } = each;
			if (sensors !== null) {
				if (visibleSensors === null && "id" in sensors) this.#publish(update, sensors, clock.now());
			} else if (visibleSensors?.seesByDefault !== false && !publishedForLobby.has(kind)) {
				publishedForLobby.add(kind);
				this.#publish(update, null, clock.now());
			}
		}
		for (const attribute of this.#members.keys()) if (!used.has(attribute)) this.#members.delete(attribute);
		this.#steps++;
	}

	#sleep(): void {
		this.#timer?.();
		this.#timer = null;
		this.#forget = this.#scope.after(RETAIN_MS, () => this.#members.clear());
	}

	#runningOf(watched: WatchedGroup, lookUp: boolean): Running {
		const earlier = this.#running.get(watched);
		const known = earlier !== undefined && mayInclude(watched, earlier.sensors) ? earlier : undefined;
		if (known !== undefined && !lookUp) return known;
		const running = known ?? { group: new SyncGroup(watched.kind, this.#test), sensors: [] };
		running.sensors = this.#sensorsOf(watched);
		this.#running.set(watched, running);
		return running;
	}

	#sensorsOf({ kind, sensors, visibleSensors }: WatchedGroup): SensorRecord[] {
		const { registry } = this.#context;
		const found: SensorRecord[] = [];
		const named = sensors !== null && "id" in sensors ? sensors.sensors() : sensors;
		const all =
			named === null
				? visibleRecords(registry, visibleSensors ?? null)
				: Array.from(named, (id) => registry.lookup(id));
		for (const record of all) {
			if (record === undefined || visibleSensors?.sees(record.id) === false) continue;
			const isRemote =
				record.remote !== null &&
				record.lastSummary?.attributes.some((each) => each.attribute_type === COMPARED_TYPES[kind]);
			if (isRemote) record.remote!.mirror();
			else if (attributeOf(kind, record) === undefined) continue;
			found.push(record);
			if (found.length === SYNCHRONY_LIMITS.members) break;
		}
		return found;
	}

	/** Returns the current members of a group, after reading their new samples. */
	#membersOf(kind: SynchronyKind, sensors: readonly SensorRecord[]): SyncMember[] {
		return sensors.flatMap((record) => {
			const attribute = attributeOf(kind, record);
			const startMs = this.#context.sources?.startOf(record) ?? Number.NEGATIVE_INFINITY;
			if (attribute === undefined || attribute.ring.lastTime < startMs) return [];
			let member = this.#members.get(attribute);
			if (member === undefined) {
				member = new SyncMember(kind, record.id, attribute, startMs);
				this.#members.set(attribute, member);
				this.#scope.run(this.#recall(member, record));
			}
			member.catchUp(record.clockOffsetMs ?? 0);
			return member;
		});
	}

	async #recall(member: SyncMember, { clockOffsetMs, id }: SensorRecord): Promise<void> {
		const { attribute } = member;
		const { clock, opener, watches } = this.#context;
		const toMs = clock.now() - (clockOffsetMs ?? 0);
		const range = { from: Math.min(toMs, Math.max(toMs - PAST_MS, member.startMs)), to: toMs };
		// The result is shared among viewers, so the member's start limits the range instead of a caller's permissions.
		const signal = opener.openLive(UNRESTRICTED, id, attribute.id);
		// If the database is unavailable, only the samples in memory are used.
		const past = await signal.overview(range, { maxPoints: PAST_SAMPLES }).catch(() => undefined);
		if (past === undefined || past.samples === 0 || this.#members.get(attribute) !== member) return;
		const values = past.v as (number | null)[];
		member.recall(
			past.dt.map((ms, i) => [past.t0 + ms, values[i] ?? Number.NaN] as const),
			clockOffsetMs ?? 0,
		);
		for (const group of watches.groups) group.wantsPast = true;
	}

	#publish({ index, kind, members, p_value }: SynchronyUpdate, room: SynchronyRoom | null, at: number): void {
		const { registry } = this.#context;
		this.#send({
			at,
			kind,
			room: room?.id ?? null,
			sources: [...(room?.sensors() ?? [])].filter((id) => isCompared(registry.lookup(id))),
			members: members.filter(({ accepted }) => accepted).length,
			index,
			pValue: p_value,
		});
	}
}

/** Whether all of these sensors are still in a group's room, and visible to its viewer. */
function mayInclude({ sensors, visibleSensors }: WatchedGroup, records: readonly SensorRecord[]): boolean {
	const inRoom = sensors !== null && "id" in sensors ? new Set(sensors.sensors()) : undefined;
	return records.every(({ id }) => inRoom?.has(id) !== false && visibleSensors?.sees(id) !== false);
}

/** Whether a sensor contributes to any kind of synchrony. The result does not depend on the kinds that this node computes. */
function isCompared(record: SensorRecord | undefined): boolean {
	if (record === undefined || record.status === "offline") return false;
	const live = Array.from(record.store?.values() ?? [], ({ type }) => type.type);
	const announced = record.lastSummary?.attributes.map(({ attribute_type }) => attribute_type) ?? [];
	return Object.values(COMPARED_TYPES).some((type) => live.includes(type) || announced.includes(type));
}

/** Returns the sensor's attribute to compare, preferring a measured one to a derived one. */
function attributeOf(kind: SynchronyKind, record: SensorRecord): Attribute | undefined {
	if (record.status === "offline" || record.store === null) return undefined;
	let found: Attribute | undefined;
	for (const attribute of record.store.values()) {
		if (attribute.type.type !== COMPARED_TYPES[kind]) continue;
		if (attribute.meta.derivedFrom === null) return attribute;
		found ??= attribute;
	}
	return found;
}
