import {
	ClockMap,
	type ClockName,
	type ClockPeriod,
	offsetAt,
	periodsWithin,
	readAttributeName,
	recordedPeriods,
	SensoctoError,
} from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import type { Work } from "../../infrastructure/heavy-work.ts";
import { knowsSignal } from "../../policy/computed-values.ts";
import { clipRanges, intersectRanges, mergeRanges } from "../../policy/grants.ts";
import type { Identity } from "../../policy/identity.ts";
import { ALL_HISTORY, clockRanges, latestRanges, may, readableRanges, seesLatest } from "../../policy/may.ts";
import type { SensorResource } from "../../policy/resources.ts";
import type { AuditLog } from "../../storage/audit/audit-log.ts";
import type { Ownership } from "../sensor-index/ownership.ts";
import type { SensorIdResolver } from "../sensor-index/sensor-id-resolver.ts";
import { EditClock } from "./clock/edit-clock.ts";
import { ServerClockSignal } from "./clock/server-clock-signal.ts";
import { serverExtent } from "./clock/server-ranges.ts";
import { ALL_TIME, type Signal, type TimeRange } from "./signal.ts";
import { type SensorDescription, SignalCatalogue, type SignalCatalogueContext } from "./signal-catalogue.ts";
import { HistorySignal, type HistorySignalContext, type Opening } from "./stored/history-signal.ts";

/** Dependencies of {@link SignalOpener}. */
export interface SignalOpenerContext extends HistorySignalContext, SignalCatalogueContext {
	readonly audit: Pick<AuditLog, "recordCopy" | "recordRead">;
	readonly clock: Pick<Clock, "now">;
	/** Waits briefly until a sensor's queued samples within ranges of device time are stored. */
	readonly flushForRead: (sensorId: string, ranges: readonly TimeRange[]) => Promise<unknown>;
	readonly idResolver: Pick<SensorIdResolver, "resolveForReading">;
	readonly ownership: Pick<Ownership, "resource">;
}

/** Options for opening a signal. */
export interface SignalOptions {
	/** The clock of all times. Default: the device's. A formula is always on the server's. */
	readonly clock?: ClockName | undefined;
	/** The job that pays for the reads, and whose end stops them. Without one, they wait in no queue. */
	readonly work?: Work | undefined;
}

/** Options for opening the signals of a sensor. */
export interface SensorOptions extends SignalOptions {
	/** Default: all. */
	readonly attributeIds?: readonly string[] | undefined;
	/** The clock offsets that a session or recording has stored, in ms, by sensor id. */
	readonly clockOffsets?: ReadonlyMap<string, number> | undefined;
	/** The server times of that session or recording. Inferred offsets then apply too; see `recordedPeriods`. */
	readonly recorded?: TimeRange | undefined;
	/** False for a copy, which has its own audit entry, and for work whose results no one receives. Default: true. */
	readonly isAudited?: boolean;
	/** Shares the lookups of a request that opens many times. */
	readonly catalogue?: SignalCatalogue | undefined;
}

/** A sensor with stored signals, opened for one caller. */
export interface OpenedSensor {
	readonly id: string;
	readonly requestedId: string;
	/** The signals that the caller may know, in order of creation. */
	readonly signals: readonly Signal[];
	/** Converts times that belong to no sample, such as those of notes. */
	readonly timeline: ClockMap;
	/** The device times that the caller may read, in order. Never empty. */
	readonly readable: readonly TimeRange[];
	/** The clock offset for which `readable` applies, in ms. */
	readonly readableOffsetMs: number;
	/** Returns undefined for a sensor that the server computes. */
	describe(): Promise<SensorDescription | undefined>;
	/** Writes the audit entry of a copy. Call it once the copy can no longer be rejected. */
	logCopy(action: "export" | "replay", details: object): void;
}

/** Opens the only signal of a formula's sensor, for a caller who may read it. */
export type OpenFormula = (who: Identity, sensorId: string, work?: Work) => Promise<Signal>;

/** A caller's access to one sensor. */
interface Access extends Omit<Opening, "attributeId"> {
	readonly who: Identity;
	readonly sensor: SensorResource;
}

/**
 * Opens signals for callers. It is the only way to the history.
 *
 * 1. A caller who may not see a sensor's past gets the same error as for a sensor that does not exist.
 * 2. A caller may know a signal if the policy reveals its name, or if it has a sample that the caller may read.
 * 3. Grants are converted to device time with the offset that a recording has stored, or else with the sensor's latest.
 *    A clock whose offset is unknown counts as correct.
 * 4. A caller's server clock has only the periods of the times that are shared with the caller.
 * 5. Opening a sensor is a read for the audit log, because a stored result can replace its samples. A single signal
 *    writes the entry when it reads a readable time.
 */
export class SignalOpener {
	/** Set by the formulas part, which starts later. */
	openFormula!: OpenFormula;
	readonly #context: SignalOpenerContext;

	constructor(context: SignalOpenerContext) {
		this.#context = context;
	}

	/**
	 * Waits briefly until the accepted samples of a sensor, or of a formula's inputs, are stored. Call it before opening,
	 * because the permissions can change meanwhile. Only readable samples count, so the delay reveals no others.
	 *
	 * @param untilMs The end of the times to read. Earlier samples affect held values and filters, so there is no start.
	 * @throws SensoctoError `sensor_not_found`
	 */
	async awaitQueued(
		who: Identity,
		requestedId: string,
		untilMs: number = ALL_TIME.to,
		clock: ClockName = "device",
	): Promise<void> {
		const { flushForRead, ownership, registry } = this.#context;
		const { formulaOf, id } = this.#resolve(who, requestedId);
		const past = { from: ALL_TIME.from, to: Math.min(untilMs, ALL_TIME.to) };
		const flush = async (sensorId: string): Promise<void> => {
			const sensor = ownership.resource(sensorId);
			const periods = formulaOf || clock === "server" ? registry.lookup(sensorId)?.clockPeriods : undefined;
			const wanted = clipRanges(this.#timelineOf(who, sensor, periods ?? []).toDeviceRanges(past), ALL_TIME);
			const ranges = intersectRanges(readableRanges(who, sensor, this.#listedOffset(sensorId)), wanted);
			if (ranges.length > 0) await flushForRead(sensorId, ranges);
		};
		await Promise.all((formulaOf ?? [id]).map(flush));
	}

	/**
	 * Opens one signal. For a listed sensor this normally takes no query, so an overview can work without the database.
	 *
	 * @param name The attribute's id, or the name that its device gave it.
	 * @throws SensoctoError `sensor_not_found`, `attribute_not_found`, `storage_unavailable`
	 */
	async open(
		who: Identity,
		requestedId: string,
		name: string,
		{ clock, work }: SignalOptions = {},
	): Promise<Signal> {
		const access = await this.#access(who, requestedId);
		if (access.sensor.formulaOf !== undefined) {
			const results = await this.openFormula(who, access.sensorId, work);
			if (results.attributeId === name) return results;
			throw new SensoctoError("attribute_not_found", { attribute_id: name });
		}
		const attributeId = readAttributeName(name)?.id ?? name;
		if (!(await this.#knows(access, attributeId)))
			throw new SensoctoError("attribute_not_found", { attribute_id: name });
		const onRead = (): void => this.#context.audit.recordRead(who, access.sensor);
		const timeline =
			clock === "server" ? await this.timeline(who, access.sensorId, access.catalogue) : undefined;
		// The stored offset would take a lookup of the newest samples of all the sensor's signals.
		const statedOffsetMs = this.#context.registry.lookup(access.sensorId)?.clockOffsetMs;
		return this.#signal({ ...access, attributeId, name, onRead, statedOffsetMs, work }, timeline);
	}

	/**
	 * Opens the past of a signal that a caller follows live: the times that have been readable without a gap until now.
	 * Like the live values, it has no audit entry.
	 *
	 * @param sensorId The actual id.
	 */
	openLive(who: Identity, sensorId: string, attributeId: string): Signal {
		const ranges = readableRanges(
			who,
			this.#context.ownership.resource(sensorId),
			this.#listedOffset(sensorId),
		);
		const readable = ranges.filter(({ to }) => to === Number.POSITIVE_INFINITY);
		return new HistorySignal(this.#context, { attributeId, readable, sensorId, catalogue: this.catalogue() });
	}

	/**
	 * Opens the samples that can be a signal's last value for the owner of an alarm, who may lack access to the history.
	 * The samples must therefore not reach the owner. Like the live values, it has no audit entry.
	 *
	 * @param sensorId The actual id.
	 */
	openForAlarm(who: Identity, sensorId: string, attributeId: string): Signal {
		const readable = latestRanges(
			who,
			this.#context.ownership.resource(sensorId),
			this.#listedOffset(sensorId),
		);
		return new HistorySignal(this.#context, { attributeId, readable, sensorId, catalogue: this.catalogue() });
	}

	/** Returns a test of whether a caller who sees a sensor live may get the last value with a device time in ms. */
	lastValueFilter(who: Identity, sensorId: string): (deviceMs: number) => boolean {
		const sensor = this.#context.ownership.resource(sensorId);
		let ranges: readonly TimeRange[] | undefined;
		return (deviceMs) => {
			if (seesLatest(who, sensor, deviceMs, this.#listedOffset(sensorId))) return true;
			// A pause in any room withholds a latest value from all viewers, but the caller's room may have a grant for it.
			ranges ??= readableRanges(who, sensor, this.#listedOffset(sensorId));
			return ranges.some(({ from, to }) => from <= deviceMs && deviceMs <= to);
		};
	}

	/**
	 * Opens the stored signals of sensors, once the samples that were ingested so far are stored. A listed sensor without
	 * such signals is omitted.
	 *
	 * @throws SensoctoError `sensor_not_found`, `history_not_shared`, `storage_unavailable`, and `attribute_not_found` if
	 * none of the sensors has a requested attribute
	 */
	async openSensors(
		who: Identity,
		requestedIds: readonly string[],
		{ catalogue = this.catalogue(), isAudited = true, ...options }: SensorOptions = {},
	): Promise<OpenedSensor[]> {
		const { audit, idResolver, ownership, registry } = this.#context;
		await catalogue.settle();
		const sensors: OpenedSensor[] = [];
		for (const id of requestedIds) {
			const sensor = await this.openForCopy(who, id, { ...options, catalogue });
			if (sensor !== undefined) sensors.push(sensor);
			else if (options.attributeIds === undefined && !registry.lookup(idResolver.resolveForReading(who, id)))
				throw new SensoctoError("sensor_not_found", { sensor_id: id });
		}
		const found = new Set(sensors.flatMap(({ signals }) => signals.map(({ attributeId }) => attributeId)));
		const missing = options.attributeIds?.find((id) => !found.has(id));
		if (missing !== undefined) throw new SensoctoError("attribute_not_found", { attribute_id: missing });
		if (isAudited) for (const { id } of sensors) audit.recordRead(who, ownership.resource(id));
		return sensors;
	}

	/**
	 * Opens the signals that a sensor has stored already. The audit entry is left to {@link OpenedSensor.logCopy}.
	 *
	 * @returns Undefined if it has none.
	 * @throws SensoctoError `sensor_not_found`, `history_not_shared`, `storage_unavailable`
	 */
	async openForCopy(
		who: Identity,
		requestedId: string,
		options: Omit<SensorOptions, "isAudited"> = {},
	): Promise<OpenedSensor | undefined> {
		const { attributeIds, catalogue = this.catalogue(), clock, clockOffsets, recorded, work } = options;
		const { audit, ownership } = this.#context;
		const { formulaOf, id } = this.#resolve(who, requestedId);
		if (formulaOf !== undefined) return this.#formulaForCopy(who, id, options);
		const rows = await catalogue.signals(id, attributeIds);
		if (rows.length === 0) return undefined;
		const recordedOffsetMs = clockOffsets?.get(id);
		const latestOffsetMs = await this.#latestOffset(ownership.resource(id), catalogue);
		const readableOffsetMs = recordedOffsetMs ?? latestOffsetMs;
		const periods = await catalogue.clockPeriods(id);
		const sensor = ownership.resource(id);
		const timeline = this.#timelineOf(
			who,
			sensor,
			recorded === undefined ? periods : recordedPeriods(periods, recorded, recordedOffsetMs),
		);
		let readable = readableRanges(who, sensor, readableOffsetMs);
		if (recorded !== undefined) {
			// Filters and aligned tables look back beyond a recording, where its offset must grant nothing.
			const allowed = [...timeline.toDeviceRanges(recorded), ...readableRanges(who, sensor, latestOffsetMs)];
			readable = intersectRanges(readable, mergeRanges(allowed));
		}
		if (readable.length === 0) throw new SensoctoError("history_not_shared");
		const statedOffsetMs = recordedOffsetMs ?? offsetAtEnd(who, sensor, periods);
		const access = { catalogue, readable, sensor, statedOffsetMs, who, work, sensorId: id };
		const signals: Signal[] = [];
		for (const row of rows) {
			const opening = { ...access, row, attributeId: row.attribute_id };
			if (await this.#knows(opening, row.attribute_id))
				signals.push(this.#signal(opening, clock === "server" ? timeline : undefined));
		}
		return {
			id,
			requestedId,
			signals,
			timeline,
			readable,
			readableOffsetMs,
			describe: () => catalogue.describeSensor(id),
			logCopy: (action, details) => audit.recordCopy(who, ownership.resource(id), action, details),
		};
	}

	/**
	 * Returns the range that covers the extents of all of a sensor's signals, or null if they have no readable sample.
	 * @throws SensoctoError `sensor_not_found`, `storage_unavailable`
	 */
	async extent(
		who: Identity,
		requestedId: string,
		{ clock, work }: SignalOptions = {},
	): Promise<TimeRange | null> {
		await this.awaitQueued(who, requestedId);
		const { catalogue, readable, sensor, sensorId } = await this.#access(who, requestedId);
		if (sensor.formulaOf !== undefined) return (await this.openFormula(who, sensorId, work)).extent();
		const rows = await catalogue.signals(sensorId);
		const extentOf = (within: TimeRange) =>
			catalogue.extent(sensorId, rows, intersectRanges(readable, [within]));
		const extent = await (clock === "server"
			? serverExtent(await this.timeline(who, sensorId, catalogue), extentOf)
			: extentOf(ALL_TIME));
		if (readable.length > 0) this.#context.audit.recordRead(who, sensor);
		return extent;
	}

	/** Returns a new catalogue for the lookups of one request. Each opening still checks the permissions. */
	catalogue(): SignalCatalogue {
		return new SignalCatalogue(this.#context);
	}

	/** Returns a caller's map between a sensor's clock and the server's. */
	async timeline(who: Identity, sensorId: string, catalogue = this.catalogue()): Promise<ClockMap> {
		const periods = await catalogue.clockPeriods(sensorId);
		return this.#timelineOf(who, this.#context.ownership.resource(sensorId), periods);
	}

	#timelineOf(who: Identity, sensor: SensorResource, periods: readonly ClockPeriod[]): ClockMap {
		if (periods.length === 0) return new ClockMap([], 0);
		const ranges = clockRanges(who, sensor);
		const reachedAt = Math.min(this.#reachedAt(sensor.id), ranges.at(-1)?.to ?? 0);
		return new ClockMap(periodsWithin(periods, ranges), reachedAt);
	}

	/** Returns the server time until which a device has sent. A clock that was set back claims no samples after it. */
	#reachedAt(sensorId: string): number {
		const record = this.#context.registry.lookup(sensorId);
		return (record?.isConnected === false ? record.lastSeenAt : null) ?? this.#context.clock.now();
	}

	/** Returns the clock of a request that edits a sensor's samples. It checks no permission. */
	async editClock(sensorId: string, clock: ClockName): Promise<EditClock> {
		const catalogue = this.catalogue();
		const periods = clock === "server" ? await catalogue.clockPeriods(sensorId) : [];
		return new EditClock(new ClockMap(periods, this.#reachedAt(sensorId)), async (range) => {
			await catalogue.settle();
			return (await catalogue.extent(sensorId, await catalogue.signals(sensorId), [range])) !== null;
		});
	}

	/** @param timeline Given for the server's clock. */
	#signal(opening: Opening, timeline: ClockMap | undefined): Signal {
		if (timeline?.isIdentity) return new HistorySignal(this.#context, { ...opening, clock: "server" });
		const stored = new HistorySignal(this.#context, opening);
		return timeline === undefined ? stored : new ServerClockSignal(stored, timeline);
	}

	/** Returns the latest clock offset of a listed sensor: server time minus device time, in ms. */
	#listedOffset(sensorId: string): number {
		return this.#context.registry.lookup(sensorId)?.clockOffsetMs ?? 0;
	}

	async #latestOffset({ id, inputs }: SensorResource, catalogue: SignalCatalogue): Promise<number> {
		// A sensor that the server computes has the server's clock.
		if (inputs !== undefined) return 0;
		if (this.#context.registry.lookup(id) !== undefined) return this.#listedOffset(id);
		return (await catalogue.storedOffset(id)) ?? 0;
	}

	/** A copy of a formula's results counts as a copy of each of its inputs. */
	async #formulaForCopy(
		who: Identity,
		id: string,
		{ attributeIds, work }: SensorOptions,
	): Promise<OpenedSensor | undefined> {
		const { audit, ownership } = this.#context;
		const signal = await this.openFormula(who, id, work);
		if (attributeIds?.includes(signal.attributeId) === false) return undefined;
		const inputIds = signal.readable.length === 0 ? [] : (ownership.resource(id).formulaOf ?? []);
		return {
			id,
			requestedId: id,
			signals: [signal],
			readable: [ALL_TIME],
			timeline: new ClockMap([], 0),
			readableOffsetMs: 0,
			describe: async () => undefined,
			logCopy: (action, details) => {
				for (const inputId of inputIds) audit.recordCopy(who, ownership.resource(inputId), action, details);
			},
		};
	}

	#resolve(who: Identity, requestedId: string): SensorResource {
		const { idResolver, ownership } = this.#context;
		const sensor = ownership.resource(idResolver.resolveForReading(who, requestedId));
		if (!may(who, "see past", sensor))
			throw new SensoctoError("sensor_not_found", { sensor_id: requestedId });
		return sensor;
	}

	async #access(who: Identity, requestedId: string): Promise<Access> {
		const sensor = this.#resolve(who, requestedId);
		const catalogue = this.catalogue();
		// Access to all times does not depend on the clock, whose offset can take a query.
		const offsetMs = readsAllTimes(who, sensor) ? 0 : await this.#latestOffset(sensor, catalogue);
		return { catalogue, sensor, who, sensorId: sensor.id, readable: readableRanges(who, sensor, offsetMs) };
	}

	/** Whether the caller may learn that a signal exists. The checks that need a query come last. */
	async #knows({ catalogue, readable, row, sensor, who }: Access, attributeId: string): Promise<boolean> {
		if (knowsSignal(who, sensor, attributeId, undefined)) return true;
		if (knowsSignal(who, sensor, attributeId, await catalogue.lastTime(sensor.id, attributeId))) return true;
		return catalogue.hasSamples({ attributeId, row, sensorId: sensor.id }, readable);
	}
}

/** Returns the offset in ms at which a caller's access has ended, if it has, and if the clock was ever wrong. */
function offsetAtEnd(
	who: Identity,
	sensor: SensorResource,
	periods: readonly ClockPeriod[],
): number | undefined {
	const endMs = periods.length === 0 ? undefined : readableRanges(who, sensor).at(-1)?.to;
	return Number.isFinite(endMs) ? Math.round(offsetAt(periods, endMs!)) : undefined;
}

function readsAllTimes(who: Identity, sensor: SensorResource): boolean {
	const [first] = readableRanges(who, sensor, 0);
	return first?.from === ALL_HISTORY && first.to === Number.POSITIVE_INFINITY;
}
