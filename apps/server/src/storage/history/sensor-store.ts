import { type ClockPeriod, LIMITS } from "@sensocto/protocol";
import { type Kysely, sql } from "kysely";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import type { Schema } from "../../infrastructure/database/schema.ts";
import {
	interruptedSeries,
	type NewestHour,
	type NewestSample,
	newestSamples,
	presentSamples,
	reachedSinceSetBack,
} from "./newest-samples.ts";
import type { SignalSource } from "./removal/affected-series.ts";
import type { Provenance } from "./tables.ts";
import { storable } from "./write/describe-sensors.ts";

/** An attribute as stored. */
export interface StoredAttribute {
	attributeId: string;
	attributeType: string;
	unit: string | null;
	samplingRateHz: number | null;
	displayName: string | null;
	provenance: Provenance;
	derivedFrom: string | null;
	delivery: "every" | "latest" | "event";
	/** 32- or 64-bit floats, or JSON. */
	precision: 32 | 64 | "json";
	stride: number;
	/**
	 * The newest sample: a number, an array of `stride` numbers (NaN where missing), or a structured value. A large
	 * string is truncated, and any other large value is null.
	 */
	last: { timestamp: number; sample: unknown } | null;
	/** The latest date in ms, if that is in the future and the newest sample has arrived since. */
	futureMs?: number;
	/** Set if the newest sample is a gap after earlier numbers. */
	isInterrupted?: true;
}

/** A sensor as stored. */
export interface StoredSensor {
	sensorId: string;
	name: string;
	type: string;
	connectorId: string | null;
	connectorName: string | null;
	connectorType: string | null;
	provenance: Provenance;
	source: string | null;
	/** Server time in ms. */
	lastSeenMs: number | null;
	/** Server time minus device time at the newest sample, and the correction added to the device time. Both in ms. */
	clockOffsetMs?: number | null;
	clockSetMs?: number | null;
	clockPeriods?: readonly ClockPeriod[];
	attributes: StoredAttribute[];
}

interface DescribedAttribute extends NewestHour {
	sensor_id: string;
	attribute_id: string;
	attribute_type: string;
	unit: string | null;
	sampling_rate_hz: number | null;
	display_name: string | null;
	provenance: Provenance;
	derived_from: string | null;
	delivery: StoredAttribute["delivery"];
	value_kind: "float4" | "float8" | "jsonb";
	stride: number;
}

interface AttributeRow extends DescribedAttribute {
	newest: NewestSample | undefined;
	/** The sample with the latest date. */
	latest: NewestSample | undefined;
	isInterrupted: boolean;
}

/** One page of sensors. `total` counts the matches of all pages. */
export interface SensorNames {
	readonly total: number;
	readonly sensors: { sensor_id: string; sensor_name: string }[];
}

/** Reads stored sensors, to list offline sensors and to restore the state of those that reconnect. */
export class SensorStore {
	readonly #database: DatabaseRef;

	constructor(database: DatabaseRef) {
		this.#database = database;
	}

	/** Loads the most recently seen sensors with their attributes and newest samples, most recent first. */
	loadRecent(limit: number): Promise<StoredSensor[]> {
		// Exclude sensors that the server derives from others. They have history, but no device that could reconnect.
		return this.#load((sensors) =>
			sensors
				.where("s.provenance", "<>", "derived")
				.orderBy("s.last_seen_at", (order) => order.desc().nullsLast())
				.limit(limit),
		);
	}

	/** Loads the given sensors in the format of {@link loadRecent}, in no particular order. Skips unknown ids. */
	find(sensorIds: readonly string[]): Promise<StoredSensor[]> {
		const ids = sensorIds.map(storable);
		return this.#load((sensors) =>
			sensors.where("s.provenance", "<>", "derived").where("s.external_id", "in", ids),
		);
	}

	/** Returns the source of each of a sensor's attributes, including the withdrawn ones. */
	sourcesOf(sensorId: string): Promise<SignalSource[]> {
		return this.#database
			.get()
			.kysely.selectFrom("sensor_attributes as a")
			.innerJoin("sensors as s", "s.id", "a.sensor_id")
			.select(["a.attribute_id", "a.derived_from"])
			.where("s.external_id", "=", storable(sensorId))
			.execute();
	}

	/** Returns the names of the given sensors whose id or name contains `q`, ordered by id and starting behind `after`. */
	async names(
		sensorIds: readonly string[],
		{ after = "", limit, q = "" }: { after?: string | undefined; limit: number; q?: string | undefined },
	): Promise<SensorNames> {
		const { rows } = await sql<SensorNames>`
			with matches as (
				select external_id as sensor_id, name as sensor_name from sensors
				where external_id = any(${sensorIds}) and provenance <> 'derived' and removed_at is null
					and strpos(lower(name || ' ' || external_id), lower(${storable(q)})) > 0
			), page as (select * from matches where sensor_id > ${storable(after)} order by sensor_id limit ${limit})
			select (select count(*) from matches) as total,
				(select coalesce(json_agg(page order by sensor_id), '[]') from page) as sensors`.execute(
			this.#database.get().kysely,
		);
		return rows[0]!;
	}

	async #load(narrow: (all: SensorQuery) => SensorQuery): Promise<StoredSensor[]> {
		const shown = sensorQuery(this.#database.get().kysely).where("s.removed_at", "is", null);
		const sensors = await narrow(shown).execute();
		const rows = await this.#loadAttributes(
			new Map(
				sensors.map((each) => [each.id, reachedSinceSetBack(each.clock?.periods ?? [], each.last_seen_at)]),
			),
		);
		const attributes = Map.groupBy(rows, (row) => row.sensor_id);
		return sensors.map((sensor) => ({
			...clockOf(attributes.get(sensor.id) ?? []),
			...(sensor.clock !== null && { clockPeriods: sensor.clock.periods }),
			sensorId: sensor.external_id,
			name: sensor.name,
			type: sensor.sensor_type,
			connectorId: sensor.connector_id,
			connectorName: sensor.connector_name,
			connectorType: sensor.connector_type,
			provenance: sensor.provenance,
			source: sensor.source,
			lastSeenMs: sensor.last_seen_at?.getTime() ?? null,
			attributes: (attributes.get(sensor.id) ?? []).map(toAttribute),
		}));
	}

	/**
	 * Marks sensors as offline after a crash, and ends their open connection and pause records at their last-seen time.
	 *
	 * @param sensorIds the sensors of a dead node. Omit it only if no other node is running, and before accepting devices.
	 */
	async closeOpenConnections(sensorIds?: readonly string[]): Promise<void> {
		const isChosen = sensorIds === undefined ? sql`true` : sql`s.external_id = any(${sensorIds})`;
		const { kysely } = this.#database.get();
		await sql`
			update sensor_connections c set updated_at = now(),
				disconnected_at = greatest(c.connected_at, coalesce(s.last_seen_at, c.connected_at))
			from sensors s where s.id = c.sensor_id and c.disconnected_at is null and ${isChosen}`.execute(kysely);
		await sql`
			update sensor_pauses p set updated_at = now(),
				resumed_at = greatest(p.paused_at, coalesce(s.last_seen_at, p.paused_at))
			from sensors s where s.id = p.sensor_id and p.resumed_at is null and ${isChosen}`.execute(kysely);
		await sql`update sensors s set status = 'offline', updated_at = now() where status <> 'offline' and ${isChosen}`.execute(
			kysely,
		);
		await sql`update connectors c set status = 'offline', updated_at = now() where status <> 'offline'
			and not exists (select from sensors s where s.connector_id = c.id and s.status <> 'offline')`.execute(
			kysely,
		);
	}

	/**
	 * Loads the attributes of sensors with their newest samples. If a sensor has too many, loads the newest.
	 *
	 * @param sensors The result of {@link reachedSinceSetBack}, by row id.
	 */
	async #loadAttributes(sensors: ReadonlyMap<string, number | undefined>): Promise<AttributeRow[]> {
		const { kysely } = this.#database.get();
		const { rows } = await sql<DescribedAttribute>`
			select a.sensor_id, a.series_id, a.attribute_id, a.attribute_type, a.unit, a.sampling_rate_hz, a.display_name,
				a.provenance, a.derived_from, a.delivery, a.value_kind, a.stride, h.hour
			from (
				select *, row_number() over (partition by sensor_id order by series_id desc) as place
				from sensor_attributes where sensor_id = any(${[...sensors.keys()]}::uuid[]) and not is_withdrawn
			) a
			left join lateral (
				select hour from history_hours where series_id = a.series_id and (expired_at is null or dirty)
				order by hour desc limit 1
			) h on true
			where a.place <= ${LIMITS.attributesPerSensor}
			order by a.sensor_id, a.created_at, a.series_id`.execute(kysely);
		const latest = await newestSamples(kysely, rows);
		const newest = new Map(latest);
		const reached = new Map(rows.map(({ sensor_id, series_id }) => [series_id, sensors.get(sensor_id)]));
		for (const sample of await presentSamples(kysely, latest, reached)) newest.set(sample.series_id, sample);
		// A derived signal can be unknown for hours, and no device's value can change its type.
		const measured = rows.filter(({ provenance }) => provenance !== "derived");
		const interrupted = await interruptedSeries(
			kysely,
			measured.flatMap(({ series_id }) => newest.get(series_id) ?? []),
		);
		return rows.map((row) => ({
			...row,
			newest: newest.get(row.series_id),
			latest: latest.get(row.series_id),
			isInterrupted: interrupted.has(row.series_id),
		}));
	}
}

/** Builds a query for all sensors, joined with their connectors. */
function sensorQuery(kysely: Kysely<Schema>) {
	return kysely
		.selectFrom("sensors as s")
		.leftJoin("connectors as c", "c.id", "s.connector_id")
		.select([
			"s.id",
			"s.external_id",
			"s.name",
			"s.sensor_type",
			"s.provenance",
			"s.source",
			"s.last_seen_at",
			"s.clock",
		])
		.select(["c.external_id as connector_id", "c.name as connector_name", "c.connector_type"]);
}

type SensorQuery = ReturnType<typeof sensorQuery>;

/** Returns the clock state stored with a sensor's newest sample. */
function clockOf(rows: readonly AttributeRow[]): Pick<StoredSensor, "clockOffsetMs" | "clockSetMs"> {
	const samples = rows.flatMap(({ newest }) => newest ?? []);
	const shownAt = ({ at, offset_ms }: NewestSample): number => at.getTime() + (offset_ms ?? 0);
	const newest = samples.toSorted((a, b) => shownAt(b) - shownAt(a))[0];
	return { clockOffsetMs: newest?.offset_ms ?? null, clockSetMs: newest?.clock_set_ms ?? null };
}

function toAttribute(row: AttributeRow): StoredAttribute {
	return {
		attributeId: row.attribute_id,
		attributeType: row.attribute_type,
		unit: row.unit,
		samplingRateHz: row.sampling_rate_hz,
		displayName: row.display_name,
		provenance: row.provenance,
		derivedFrom: row.derived_from,
		delivery: row.delivery,
		precision: row.value_kind === "jsonb" ? "json" : row.value_kind === "float4" ? 32 : 64,
		stride: row.stride,
		last: row.newest ? { timestamp: row.newest.at.getTime(), sample: sampleOf(row, row.newest) } : null,
		...(row.latest !== row.newest && { futureMs: row.latest!.at.getTime() }),
		...(row.isInterrupted && { isInterrupted: true }),
	};
}

function sampleOf({ stride, value_kind }: AttributeRow, { numbers, value }: NewestSample): unknown {
	if (!numbers) return value;
	const readable = value_kind === "float4" ? numbers.map((number) => Number(number.toPrecision(7))) : numbers;
	return stride === 1 ? readable[0] : readable;
}
