import { type Control, isSameControl, LIMITS } from "@sensocto/protocol";
import { type Selectable, sql } from "kysely";
import type { Logger } from "pino";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import type { UpgradeGate } from "../../infrastructure/database/upgrade-gate.ts";
import { PendingWrites, type Unstored } from "../../infrastructure/pending-writes.ts";
import type { ControlsTable } from "./tables.ts";

/** The stored settings of one signal's control. */
export type ControlRow = Readonly<Selectable<ControlsTable>>;

/** The owner's part of a row. */
export type Choice = Pick<ControlRow, "chosen" | "is_announced" | "is_removed">;

/** The device's part of a row. */
type Declaration = Pick<ControlRow, "declared" | "device_unit" | "field" | "state_topic">;

/** The choice that leaves the control to the device. */
export const NO_CHOICE: Choice = { chosen: null, is_announced: false, is_removed: false };

const NO_DECLARATION: Declaration = { declared: null, device_unit: null, field: null, state_topic: null };

/** Returns the control that applies. The owner's choice wins. */
export const controlOf = (row: ControlRow | undefined): Control | undefined =>
	row?.chosen ?? (row?.is_removed ? undefined : (row?.declared ?? undefined));

/** Dependencies of {@link Controls}. */
export interface ControlsContext {
	readonly database: DatabaseRef;
	readonly gate: Pick<UpgradeGate, "isOpen">;
	readonly log: Logger;
	exists(sensorId: string): boolean;
	/** Called with the controls that apply to a sensor, whenever they may have changed. */
	changed(sensorId: string, controls: ReadonlyMap<string, Control>): void;
}

/**
 * The controls of all sensors.
 *
 * 1. An owner's choice is stored before it takes effect.
 * 2. A device's declaration takes effect immediately and is stored later, so a join never waits for the database.
 */
export class Controls {
	/** The ids of the sensors whose declarations are not stored yet. */
	readonly unsaved: PendingWrites<string>;
	readonly #context: ControlsContext;
	readonly #bySensor = new Map<string, ReadonlyMap<string, ControlRow>>();
	readonly #announced = new Map<string, ControlRow[]>();

	constructor(context: ControlsContext) {
		this.#context = context;
		const write = (batch: ReadonlyMap<string, void>) => this.#write([...batch.keys()]);
		this.unsaved = new PendingWrites({ name: "Declared controls", log: context.log, write });
	}

	/** Returns the row of a signal, if it has one. */
	find(sensorId: string, attributeId: string): ControlRow | undefined {
		return this.#bySensor.get(sensorId)?.get(attributeId);
	}

	/** Returns the rows of the controls that their owners announce to Home Assistant. */
	announced(): ControlRow[] {
		return [...this.#announced.values()].flat();
	}

	/** Stores the owner's choice. @throws SensoctoError `storage_unavailable` */
	async choose(sensorId: string, attributeId: string, choice: Choice): Promise<void> {
		const columns = { ...choice, chosen: choice.chosen && JSON.stringify(choice.chosen) };
		await this.#kysely
			.insertInto("controls")
			.values({ sensor_id: sensorId, attribute_id: attributeId, ...columns })
			.onConflict((conflict) => conflict.columns(["sensor_id", "attribute_id"]).doUpdateSet(columns))
			.execute();
		this.#change(sensorId, attributeId, choice);
	}

	/** Records what a device declares about a signal. Omitted fields are unchanged. */
	declare(sensorId: string, attributeId: string, declaration: Partial<Declaration>): void {
		const row = this.find(sensorId, attributeId);
		const before = row ?? NO_DECLARATION;
		const after = { ...before, ...declaration };
		const isSame =
			isSameControl(before.declared ?? undefined, after.declared ?? undefined) &&
			before.device_unit === after.device_unit &&
			before.field === after.field &&
			before.state_topic === after.state_topic;
		const isFull =
			row === undefined && (this.#bySensor.get(sensorId)?.size ?? 0) >= LIMITS.attributesPerSensor;
		if (isSame || isFull) return;
		this.#change(sensorId, attributeId, declaration);
		this.unsaved.mark(sensorId);
	}

	/** Drops the controls of a sensor that no longer exists. Erasure deletes its rows. */
	forget(sensorId: string): void {
		this.unsaved.delete(sensorId);
		if (this.#bySensor.has(sensorId)) this.#set(sensorId, new Map());
	}

	/** Loads the controls of these sensors, or of all. */
	async load(sensorIds?: readonly string[]): Promise<void> {
		const all = this.#kysely.selectFrom("controls").selectAll();
		const query = sensorIds === undefined ? all : all.where(sql<boolean>`sensor_id = any(${sensorIds})`);
		const stored = Map.groupBy(await query.execute(), (row) => row.sensor_id);
		for (const id of sensorIds ?? stored.keys()) {
			const rows = new Map<string, ControlRow>(stored.get(id)?.map((row) => [row.attribute_id, row]));
			for (const [attributeId, own] of this.unsaved.has(id) ? (this.#bySensor.get(id) ?? []) : []) {
				const { chosen, is_announced, is_removed } = rows.get(attributeId) ?? NO_CHOICE;
				rows.set(attributeId, { ...own, chosen, is_announced, is_removed });
			}
			this.#set(id, rows);
		}
	}

	#change(sensorId: string, attributeId: string, change: Partial<ControlRow>): void {
		const blank = { sensor_id: sensorId, attribute_id: attributeId, ...NO_CHOICE, ...NO_DECLARATION };
		const row = { ...(this.find(sensorId, attributeId) ?? blank), ...change };
		this.#set(sensorId, new Map(this.#bySensor.get(sensorId)).set(attributeId, row));
	}

	#set(sensorId: string, rows: ReadonlyMap<string, ControlRow>): void {
		if (rows.size > 0) this.#bySensor.set(sensorId, rows);
		else this.#bySensor.delete(sensorId);
		const active = [...rows.values()].filter(controlOf);
		const announced = active.filter((row) => row.is_announced);
		if (announced.length > 0) this.#announced.set(sensorId, announced);
		else this.#announced.delete(sensorId);
		this.#context.changed(sensorId, new Map(active.map((row) => [row.attribute_id, controlOf(row)!])));
	}

	/** A declaration waits for its sensor's row, and for the gate, because the previous release would not erase it. */
	async #write(sensorIds: readonly string[]): Promise<Unstored<string>> {
		const { exists, gate } = this.#context;
		for (const id of sensorIds) if (!exists(id)) this.forget(id);
		if (!gate.isOpen) return { postponed: sensorIds };
		const declarations = sensorIds.flatMap((id) => [...(this.#bySensor.get(id)?.values() ?? [])]);
		const { rows } = await sql<{ sensor_id: string }>`
			insert into controls (sensor_id, attribute_id, declared, device_unit, state_topic, field)
			select sensor_id, attribute_id, declared, device_unit, state_topic, field
			from jsonb_populate_recordset(null::controls, ${JSON.stringify(declarations)}::jsonb)
			where exists (select from sensors where external_id = sensor_id)
			on conflict (sensor_id, attribute_id) do update
				set declared = excluded.declared, device_unit = excluded.device_unit,
					state_topic = excluded.state_topic, field = excluded.field
			returning sensor_id`.execute(this.#kysely);
		const stored = new Set(rows.map(({ sensor_id }) => sensor_id));
		return { postponed: sensorIds.filter((id) => !stored.has(id)) };
	}

	get #kysely() {
		return this.#context.database.get().kysely;
	}
}
