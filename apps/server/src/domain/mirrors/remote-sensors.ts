import type { Ref } from "@sensocto/supervision";
import type { Peers } from "../../infrastructure/cluster/peers.ts";
import type { Ownership } from "../sensor-index/ownership.ts";
import type { Registry } from "../sensor-index/registry.ts";
import type { RemoteOwner, SensorRecord } from "../sensor-index/sensor-record.ts";
import type { SensorChangeKind } from "../sensors/listing/sensors-state-agent.ts";
import type { Sensors } from "../sensors/live/sensors.ts";
import type { SensorNotice, Tenure } from "./messages.ts";
import type { OwnedSensors } from "./owned-sensors.ts";
import type { Subscriptions } from "./subscriptions.ts";

/** Dependencies of {@link RemoteSensors}. */
export interface RemoteSensorsContext {
	readonly owned: OwnedSensors;
	readonly ownership: Pick<Ownership, "adopt">;
	readonly peers: Peers;
	readonly registry: Registry<SensorRecord>;
	readonly sensors: Ref<Sensors>;
	readonly subscriptions: Subscriptions;
	readonly changed: (record: SensorRecord, what: SensorChangeKind) => void;
	/** Makes this node the owner of a sensor. */
	readonly take: (sensorId: string) => Promise<void>;
	/** Transfers one of this node's sensors to a node to which its device has connected more recently. */
	readonly release: (sensorId: string, node: string, tenure: Tenure) => void;
}

/** Keeps the registry's records of the sensors that other nodes own. */
export class RemoteSensors {
	readonly #context: RemoteSensorsContext;
	/** Linked nodes that have sent their complete list. */
	readonly #listed = new Set<string>();

	constructor(context: RemoteSensorsContext) {
		this.#context = context;
	}

	hasListOf(node: string): boolean {
		return this.#listed.has(node);
	}

	/** Replaces the sensors of a node. */
	replace(node: string, notices: readonly SensorNotice[]): void {
		const ids = new Set(notices.map(({ summary }) => summary.sensor_id));
		for (const record of this.of(node)) if (!ids.has(record.id)) this.setOffline(record);
		for (const notice of notices) this.update(node, notice, "state");
		this.#listed.add(node);
	}

	update(node: string, notice: SensorNotice, what: SensorChangeKind): void {
		const { changed, owned, ownership, peers, registry, release, sensors, subscriptions } = this.#context;
		const { connectorType, isStored, owner, since, summary, visibility } = notice;
		const { provenance, sensor_id: id, sensor_name: name, sensor_type: type, source, status } = summary;
		const before = registry.lookup(id)?.remote ?? null;
		if (before?.node !== node && (status === "offline" || since < (before?.since ?? 0))) return;
		const own = owned.get(id);
		if (own !== undefined) {
			if (own.since > since || (own.since === since && peers.id > node)) return;
			release(id, node, notice);
		}
		ownership.adopt({ id, name, type, provenance }, owner, visibility);
		const identity = {
			name,
			type,
			provenance,
			source,
			connectorType,
			connectorId: summary.connector_id,
			connectorName: summary.connector_name,
		};
		const record = sensors.get().registerRemote(id, identity);
		const hasChanged = record.status !== status || before?.node !== node;
		Object.assign(record, {
			identity,
			status,
			isStored: record.isStored || isStored,
			onlineSince: summary.online_since,
			lastSeenAt: summary.last_seen_at,
			leftDeliberately: summary.put_away,
			leftOffsetMs: summary.clock_offset_ms,
			refusal: summary.refusal ?? null,
			dropped: summary.dropped ?? null,
			lastSummary: summary,
		} satisfies Partial<SensorRecord>);
		this.setOwner(record, node, notice, summary);
		if (status === "offline") return this.setOffline(record);
		changed(record, hasChanged ? "state" : what);
		if (hasChanged) subscriptions.appeared(record);
	}

	setOwner(
		record: SensorRecord,
		node: string,
		{ evictions, since }: Tenure,
		state: RemoteOwner["state"],
	): void {
		const { subscriptions, take } = this.#context;
		record.remote = {
			node,
			since,
			evictions,
			state,
			mirror: () => subscriptions.keep(record.id),
			takeOver: () => take(record.id),
		};
	}

	/** Handles a closed link to a node. The node's sensor list no longer counts as current. */
	closed(node: string): void {
		this.#listed.delete(node);
	}

	/** Shows the sensors of an unreachable node as disconnected. */
	disconnect(node: string): void {
		for (const record of this.of(node)) {
			record.status = "disconnected";
			this.#context.changed(record, "state");
		}
	}

	setOffline(record: SensorRecord): void {
		const { sensors, subscriptions } = this.#context;
		subscriptions.end(record);
		record.remote = null;
		record.status = "offline";
		sensors.get().returned(record);
	}

	of(node: string): SensorRecord[] {
		return [...this.#context.registry.values()].filter(({ remote }) => remote?.node === node);
	}
}
