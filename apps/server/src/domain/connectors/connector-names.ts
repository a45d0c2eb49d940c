import type { Scope, Worker } from "@sensocto/supervision";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import type { Ownership } from "../sensor-index/ownership.ts";
import type { Registry } from "../sensor-index/registry.ts";
import type { SensorRecord } from "../sensor-index/sensor-record.ts";

/** Dependencies of {@link ConnectorNames}. */
export interface ConnectorNamesContext {
	readonly database: DatabaseRef;
	readonly ownership: Pick<Ownership, "onOwner" | "resource">;
	readonly registry: Registry<SensorRecord>;
	/** Subscribes to sensor changes other than new values. */
	readonly onChange: (listener: (record: SensorRecord) => void) => () => void;
	/** Notifies the directory that a sensor has changed. */
	readonly changed: (record: SensorRecord) => void;
}

/**
 * Copies each sensor's owner and custom connector name to its record.
 *
 * Invariant: every registered sensor has its owner and the name that this owner gave its connector, regardless of the
 * name that the connector reports.
 */
export class ConnectorNames implements Worker {
	readonly #context: ConnectorNamesContext;
	readonly #names = new Map<string, string>();

	constructor(context: ConnectorNamesContext) {
		this.#context = context;
	}

	async start(scope: Scope): Promise<void> {
		const { changed, onChange, ownership, registry } = this.#context;
		await this.#load();
		for (const record of registry.values()) this.#apply(record);
		scope.defer(onChange((record) => this.#apply(record)));
		// Refresh the record when the owner changes, so that the new owner does not see the device name that the previous
		// owner chose.
		scope.defer(
			ownership.onOwner((sensorId) => {
				const record = registry.lookup(sensorId);
				if (record !== undefined) changed(record);
			}),
		);
	}

	/** Applies a new connector name for these sensor owners. Null restores the connector's own name. */
	renamed(connectorId: string, owners: readonly (string | null)[], name: string | null): void {
		const { changed, registry } = this.#context;
		for (const owner of owners) this.#remember(connectorId, owner, name);
		for (const record of registry.values()) if (record.identity.connectorId === connectorId) changed(record);
	}

	/** Reloads the names after any node has renamed these connectors. */
	async reload(connectorIds: readonly string[]): Promise<void> {
		await this.#load();
		const { changed, registry } = this.#context;
		const ids = new Set(connectorIds);
		for (const record of registry.values()) if (ids.has(record.identity.connectorId)) changed(record);
	}

	async #load(): Promise<void> {
		const rows = await this.#context.database
			.get()
			.kysely.selectFrom("owned_connectors")
			.select(["owner_id", "connector_id", "name"])
			.where("name", "is not", null)
			.execute();
		this.#names.clear();
		for (const { connector_id, name, owner_id } of rows) this.#remember(connector_id, owner_id, name);
	}

	#remember(connectorId: string, owner: string | null, name: string | null): void {
		if (name === null) this.#names.delete(keyOf(owner, connectorId));
		else this.#names.set(keyOf(owner, connectorId), name);
	}

	#apply(record: SensorRecord): void {
		const { owner } = this.#context.ownership.resource(record.id);
		if (owner !== null || record.ownerId !== undefined) record.ownerId = owner;
		record.givenConnectorName = this.#names.get(keyOf(owner, record.identity.connectorId)) ?? null;
	}
}

const keyOf = (owner: string | null, connectorId: string): string => `${owner ?? ""} ${connectorId}`;
