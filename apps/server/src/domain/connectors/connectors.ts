import { BoundedMap, phrase, SensoctoError } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import { type Selectable, sql } from "kysely";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import { uuidV7 } from "../../infrastructure/database/uuid-v7.ts";
import type { Retries } from "../../infrastructure/retries.ts";
import type { Person } from "../../policy/identity.ts";
import type { ConnectorsTable } from "../../storage/history/tables.ts";
import { storable } from "../../storage/history/write/describe-sensors.ts";
import type { Registry } from "../sensor-index/registry.ts";
import type { SensorRecord } from "../sensor-index/sensor-record.ts";
import type { ConnectorNames } from "./connector-names.ts";
import type { Connector } from "./connector-resources.ts";
import type { OwnedConnectorsTable } from "./tables.ts";

/** A stored connector with the sensors that match the query. */
interface ConnectorRow extends Selectable<ConnectorsTable> {
	/** Owners of these sensors. Null means the platform. */
	readonly owners: readonly (string | null)[];
	readonly sensors: Connector["sensors"];
	readonly sensor_types: string[];
	readonly given_name: string | null;
	readonly token: Connector["token"];
	readonly forgotten_at: Date | null;
}

/** Whether the caller may see a sensor. */
export type SensorFilter = (sensorId: string) => boolean;

/** Dependencies of {@link Connectors}. */
export interface ConnectorsContext {
	readonly clock: Clock;
	readonly database: DatabaseRef;
	readonly names: Pick<ConnectorNames, "renamed">;
	readonly registry: Pick<Registry<SensorRecord>, "lookup">;
	readonly retries: Pick<Retries, "run">;
}

/** Default names of connectors that report none. */
const NAMELESS: readonly string[] = ["Unknown", "HTTP", "MQTT"];

/** A connected connector counts as idle after this long without data, in ms. */
const IDLE_MS = 120_000;

/** Maximum number of cached device tokens. The cache avoids repeated writes. */
const MAX_CACHED_TOKENS = 10_000;

/**
 * The devices and apps that send sensor data.
 *
 * 1. A connector belongs to the owners of its sensors. Each owner sees only their own sensors, their own name for it,
 *    and timestamps that reveal nothing about other owners. In all methods, `person` selects the owner; null selects
 *    all.
 * 2. The connection status comes from the live sensors, because the database lags slightly.
 */
export class Connectors {
	readonly #context: ConnectorsContext;
	/** The token that each device last used, by owner and connector. */
	readonly #lastTokens = new BoundedMap<string, string>(MAX_CACHED_TOKENS);

	constructor(context: ConnectorsContext) {
		this.#context = context;
	}

	/** Returns the connectors that have not been removed, most recently seen first. */
	async list(person: Person | null, sees: SensorFilter): Promise<Connector[]> {
		return limitedTo(await this.#rows(person, null), sees).flatMap((carrier) => this.#view(carrier) ?? []);
	}

	/** Returns a connector, or undefined if it does not exist or was removed. */
	async find(id: string, person: Person | null, sees: SensorFilter): Promise<Connector | undefined> {
		const [carrier] = limitedTo(await this.#rows(person, id), sees);
		return carrier && this.#view(carrier);
	}

	/** Renames a connector. Null restores the name that it reports. */
	async rename(id: string, person: Person | null, name: string | null): Promise<void> {
		const [carrier] = await this.#rows(person, id);
		if (carrier === undefined) return;
		await this.#saveSettings(carrier, { name });
		this.#context.names.renamed(carrier.external_id, carrier.owners, name);
	}

	/** Hides a connector from lists until it reconnects. @throws SensoctoError `conflict` while it is connected */
	async forget(id: string, person: Person | null): Promise<void> {
		const [carrier] = await this.#rows(person, id);
		if (carrier === undefined) return;
		if (this.#view(carrier)?.status !== "offline")
			throw new SensoctoError("conflict", {
				received: phrase`the device is still connected; switch it off first`,
			});
		await this.#saveSettings(carrier, { forgotten_at: new Date(this.#context.clock.now()) });
	}

	/** Records which access token a device used, so that its owner can block it by revoking the token. */
	recordToken(connectorId: string, tokenId: string, ownerId: string): void {
		const key = `${ownerId} ${connectorId}`;
		if (this.#lastTokens.get(key) === tokenId) return;
		this.#lastTokens.set(key, tokenId);
		const connector = { external_id: storable(connectorId), owners: [ownerId] };
		const save = () => this.#saveSettings(connector, { token_id: tokenId });
		void this.#context.retries.run(`store the access token id of connector ${key}`, save);
	}

	async #saveSettings(
		{ external_id, owners }: Pick<ConnectorRow, "external_id" | "owners">,
		change: Partial<Pick<Selectable<OwnedConnectorsTable>, "name" | "forgotten_at" | "token_id">>,
	): Promise<void> {
		const now = this.#context.clock.now();
		const rows = owners.map((owner_id) => ({
			id: uuidV7(now),
			owner_id,
			connector_id: external_id,
			...change,
		}));
		await this.#kysely
			.insertInto("owned_connectors")
			.values(rows)
			.onConflict((conflict) =>
				conflict.columns(["owner_id", "connector_id"]).doUpdateSet({ ...change, updated_at: new Date(now) }),
			)
			.execute();
	}

	async #rows(person: Person | null, id: string | null): Promise<ConnectorRow[]> {
		// Guests own no stored connectors.
		if (person?.role === "guest") return [];
		// Derived sensors are computed by the server and have no device.
		const { rows } = await sql<ConnectorRow>`
			select c.*, max(g.name) as given_name, max(g.forgotten_at) as forgotten_at,
				min(s.created_at) as created_at, max(s.last_seen_at) as last_seen_at,
				max((select max(k.connected_at) from sensor_connections k where k.sensor_id = s.id)) as connected_at,
				greatest(max(s.updated_at), max(g.updated_at)) as updated_at,
				array_agg(distinct s.owner_id) as owners,
				array(select distinct k.sensor_type from connector_sensor_types k where k.connector_id = c.id
					and ${person === null ? sql`true` : sql`k.owner_id = ${person.id}`} order by 1) as sensor_types,
				(array_agg(json_build_object('id', t.id, 'name', t.subject)) filter (where t.id is not null))[1] as token,
				json_agg(json_build_object('id', s.id, 'sensor_id', s.external_id, 'sensor_name', s.name,
					'sensor_type', s.sensor_type) order by s.name, s.id) as sensors
			from sensors s join connectors c on c.id = s.connector_id
			left join owned_connectors g
				on g.connector_id = c.external_id and g.owner_id is not distinct from s.owner_id
			left join tokens t
				on t.id = g.token_id and t.revoked_at is null and t.expires_at > ${new Date(this.#context.clock.now())}
			where s.provenance <> 'derived' and s.removed_at is null
				and ${person === null ? sql`true` : sql`s.owner_id = ${person.id}`}
				and ${id === null ? sql`true` : sql`c.id = ${id}`}
			group by c.id order by max(s.last_seen_at) desc nulls last`.execute(this.#kysely);
		return rows;
	}

	/** Returns undefined for a connector that was removed and has not been seen since. */
	#view(carrier: ConnectorRow): Connector | undefined {
		const { clock, registry } = this.#context;
		const records = carrier.sensors.flatMap(({ sensor_id }) => registry.lookup(sensor_id) ?? []);
		const connected = records.filter(({ isConnected }) => isConnected);
		const seenAt = Math.max(
			carrier.last_seen_at?.getTime() ?? 0,
			...records.map(({ lastSeenAt }) => lastSeenAt ?? 0),
		);
		const connectedAt = Math.min(...connected.map(({ onlineSince }) => onlineSince ?? clock.now()));
		if (connected.length === 0 && seenAt <= (carrier.forgotten_at?.getTime() ?? -1)) return undefined;
		const isIdle = clock.now() - Math.max(seenAt, connectedAt) > IDLE_MS;
		return {
			id: carrier.id,
			name: carrier.given_name ?? ownName(carrier),
			device_name: carrier.name,
			connector_id: carrier.external_id,
			connector_type: typeOf(carrier),
			status: connected.length === 0 ? "offline" : isIdle ? "idle" : "online",
			configuration: {},
			last_seen_at: seenAt === 0 ? null : new Date(seenAt).toISOString(),
			connected_at:
				(connected.length === 0 ? carrier.connected_at : new Date(connectedAt))?.toISOString() ?? null,
			inserted_at: carrier.created_at.toISOString(),
			updated_at: carrier.updated_at.toISOString(),
			token: carrier.token,
			sensor_types: carrier.sensor_types,
			sensors: carrier.sensors.map((sensor) => ({
				...sensor,
				sensor_name: registry.lookup(sensor.sensor_id)?.name ?? sensor.sensor_name,
			})),
		};
	}

	get #kysely() {
		return this.#context.database.get().kysely;
	}
}

/** Omits the sensors that a caller may not see, and the connectors that have no others. */
function limitedTo(rows: readonly ConnectorRow[], sees: SensorFilter): ConnectorRow[] {
	return rows.flatMap((row) => {
		const sensors = row.sensors.filter(({ sensor_id }) => sees(sensor_id));
		return sensors.length === 0 ? [] : { ...row, sensors };
	});
}

/** Returns a connector's name, or the name of its first sensor if it reports none. */
function ownName({ name, sensors }: ConnectorRow): string {
	return NAMELESS.includes(name) ? (sensors[0]?.sensor_name ?? name) : name;
}

/** Maps every other transport to `iot`, because older clients know only these four types. */
function typeOf({ transport }: ConnectorRow): Connector["connector_type"] {
	return transport === "web" || transport === "native" || transport === "simulator" ? transport : "iot";
}
