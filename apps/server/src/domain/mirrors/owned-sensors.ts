import type { Clock } from "@sensocto/supervision";
import type { Peers } from "../../infrastructure/cluster/peers.ts";
import type { AttentionTable } from "../attention/attention-table.ts";
import type { Ownership } from "../sensor-index/ownership.ts";
import type { Registry } from "../sensor-index/registry.ts";
import type { SensorRecord } from "../sensor-index/sensor-record.ts";
import { summariseAsStored } from "../sensors/listing/summarise.ts";
import type { SensorNotice, Tenure } from "./messages.ts";
import { dropMirror } from "./subscriptions.ts";

/** Time in ms after which this node gives up a sensor that it took over for a device whose join then failed. */
const JOIN_MS = 10_000;

/** Dependencies of {@link OwnedSensors}. */
export interface OwnedSensorsContext {
	readonly attention: AttentionTable;
	readonly clock: Clock;
	readonly ownership: Pick<Ownership, "accessOf">;
	readonly peers: Peers;
	readonly registry: Registry<SensorRecord>;
}

/** The sensors that this node owns. Their state is sent to all nodes; their latest values only on request. */
export class OwnedSensors {
	readonly #context: OwnedSensorsContext;
	readonly #owned = new Map<string, Tenure & { readonly takenAt: number }>();
	readonly #changed = new Set<SensorRecord>();
	/** The activity state of each sensor that was last sent to each node, by node id. */
	readonly #sent = new Map<string, WeakMap<SensorRecord, string>>();

	constructor(context: OwnedSensorsContext) {
		this.#context = context;
	}

	get size(): number {
		return this.#owned.size;
	}

	get(id: string): Tenure | undefined {
		return this.#owned.get(id);
	}

	add(id: string, tenure: Tenure): void {
		this.#owned.set(id, { ...tenure, takenAt: this.#context.clock.monotonic() });
	}

	delete(id: string): void {
		this.#owned.delete(id);
	}

	/** Queues a change of a sensor's state. Returns true if the caller must schedule a {@link flush}. */
	changed(record: SensorRecord): boolean {
		if (record.remote !== null) return false;
		// Take ownership again if a device joined just as this node was giving the sensor up.
		if (record.devices.size > 0 && !this.#owned.has(record.id))
			this.add(record.id, { since: this.#context.clock.now(), evictions: [] });
		if (!this.#owned.has(record.id) || this.#changed.has(record)) return false;
		return this.#changed.add(record).size === 1;
	}

	flush(): void {
		const records = [...this.#changed].filter(({ id }) => this.#owned.has(id));
		this.#changed.clear();
		const notices = records.flatMap((record) => (isStarting(record) ? [] : this.#notice(record)));
		if (notices.length > 0) this.#context.peers.broadcast("sensors.changed", notices);
		for (const { summary } of notices)
			if (summary.status === "offline") this.#owned.delete(summary.sensor_id);
	}

	/** Gives up ownership of the sensors whose device failed to join. */
	sweep(): void {
		const { clock, registry } = this.#context;
		for (const [id, { takenAt }] of this.#owned) {
			const record = registry.lookup(id);
			if ((record?.status ?? "offline") !== "offline" || clock.monotonic() - takenAt < JOIN_MS) continue;
			if (record === undefined) this.#owned.delete(id);
			else this.#changed.add(record);
			if (record?.sensor === null) dropMirror(record);
		}
		this.flush();
	}

	/** Sends all sensors over a link that has just opened. */
	opened(node: string): void {
		this.#sent.set(node, new WeakMap());
		this.#context.peers.send(node, "sensors.all", this.#active(node));
	}

	closed(node: string): void {
		this.#sent.delete(node);
	}

	/** Sends a node the sensors that have new values or a changed send rate since that node's last request. */
	sendActivity(node: string): void {
		const notices = this.#active(node);
		if (notices.length > 0) this.#context.peers.send(node, "sensors.activity", notices);
	}

	#active(node: string): SensorNotice[] {
		const { attention, registry } = this.#context;
		const sent = this.#sent.get(node);
		const notices: SensorNotice[] = [];
		for (const id of this.#owned.keys()) {
			const record = registry.lookup(id);
			if (record === undefined || record.status === "offline") continue;
			const pace = record.sensor?.sentPace;
			const activity = `${record.lastSeenAt} ${attention.level(id)} ${pace?.recommended_batch_window} ${pace?.paused}`;
			if (sent?.get(record) === activity) continue;
			sent?.set(record, activity);
			notices.push(this.#notice(record));
		}
		return notices;
	}

	#notice(record: SensorRecord): SensorNotice {
		const { attention, ownership } = this.#context;
		const { evictions, since } = this.#owned.get(record.id)!;
		const { ownerId: owner = null, visibility = "room" } = ownership.accessOf(record.id);
		const { identity, isStored } = record;
		return {
			since,
			evictions,
			owner,
			visibility,
			isStored,
			connectorType: identity.connectorType,
			summary: summariseAsStored(record, attention),
		};
	}
}

const isStarting = ({ devices, status }: SensorRecord): boolean => status === "offline" && devices.size > 0;
