import { SensoctoError } from "@sensocto/protocol";
import type { Peers } from "../../infrastructure/cluster/peers.ts";
import { SingleFlight } from "../../infrastructure/single-flight.ts";
import { LANES_MS } from "../delivery/topics/delivery-class.ts";
import type { ViewingContext } from "../delivery/viewers/viewing.ts";
import type { SensorRecord } from "../sensor-index/sensor-record.ts";
import { summariseAsStored } from "../sensors/listing/summarise.ts";
import type { Tenure } from "./messages.ts";
import type { OwnedSensors } from "./owned-sensors.ts";
import type { RemoteSensors } from "./remote-sensors.ts";
import type { Subscriptions } from "./subscriptions.ts";

/** How long a join waits for the previous owner node, in ms. */
const RELEASE_MS = 2_000;
/**
 * Limits how often a sensor can move between nodes by disconnecting a device. Further moves within the window fail.
 * Without the limit, two devices with the same id on different nodes would disconnect each other forever.
 */
const EVICTIONS = { max: 2, withinMs: 10_000 } as const;

/** Dependencies of {@link SensorMoves}. */
export interface SensorMovesContext extends ViewingContext {
	readonly owned: OwnedSensors;
	readonly peers: Peers;
	readonly remote: Pick<RemoteSensors, "setOwner">;
	readonly subscriptions: Subscriptions;
	/** Stops sending a sensor to other nodes. */
	readonly unsubscribeAll: (sensorId: string) => void;
	/** Stores the samples accepted so far, and drops the history writer's state for the sensor. */
	readonly flushHistory: (record: SensorRecord) => Promise<void>;
}

/** Moves a sensor to the node that has its newest connection, without losing or repeating a sample. */
export class SensorMoves {
	readonly #context: SensorMovesContext;
	readonly #taking = new SingleFlight<string, void>();

	constructor(context: SensorMovesContext) {
		this.#context = context;
	}

	/**
	 * Makes this node the owner. Call this before the join is answered and before `last_seq` is read.
	 * @throws SensoctoError `sensor_id_in_use`
	 */
	async take(id: string): Promise<void> {
		const { clock, owned, registry } = this.#context;
		const record = registry.lookup(id);
		if (record === undefined || record.remote === null)
			return owned.add(id, owned.get(id) ?? { since: clock.now(), evictions: [] });
		await this.#taking.run(id, () => this.#takeFromOwner(record));
	}

	/**
	 * Hands a sensor to another node: closes its channels, sends the pending frames and stores the pending samples. The
	 * rings remain as a mirror. Returns whether a device was disconnected.
	 */
	async release(id: string, node: string, tenure: Tenure): Promise<boolean> {
		const { attention, flushHistory, owned, registry, remote, router, subscriptions, unsubscribeAll } =
			this.#context;
		const record = registry.lookup(id);
		owned.delete(id);
		if (record?.remote !== null) return false;
		const wasConnected = record.devices.size > 0;
		const summary = summariseAsStored(record, attention);
		// Count the eviction now, because the device can reconnect here before the new owner has announced it.
		const evictions = wasConnected ? [...tenure.evictions, tenure.since] : tenure.evictions;
		// Set the new owner first, so that this node does not announce the sensor as offline when it stops it.
		remote.setOwner(record, node, { since: tenure.since, evictions }, summary);
		this.evict(record);
		for (let lane = 0; lane < LANES_MS.length; lane++) router.peek()?.flush(lane);
		unsubscribeAll(id);
		subscriptions.keep(id);
		await flushHistory(record);
		return wasConnected;
	}

	/** Disconnects a sensor's devices from this node and stops its workers, because another node now owns the sensor. */
	evict(record: SensorRecord): void {
		const { status } = record;
		for (const device of [...record.devices]) device.end?.();
		record.sensor?.leave();
		record.status = status;
		record.clock = null;
	}

	async #takeFromOwner(record: SensorRecord): Promise<void> {
		const { clock, owned, peers, subscriptions } = this.#context;
		const { id } = record;
		const { node, since, evictions: earlier } = record.remote!;
		const now = clock.now();
		const evictions = earlier.filter((at) => now - at < EVICTIONS.withinMs);
		if (record.status === "online" && evictions.length >= EVICTIONS.max)
			throw new SensoctoError("sensor_id_in_use", { sensor_id: id, retry_after: EVICTIONS.withinMs / 1_000 });
		const tenure = { since: Math.max(now, since + 1), evictions };
		subscriptions.keep(id);
		subscriptions.flush();
		const wasConnected = await peers
			.call<boolean>(node, "sensors.release", { id, tenure }, RELEASE_MS)
			.catch(() => undefined);
		for (const attribute of record.store?.values() ?? []) {
			attribute.takeOver();
			// The previous owner may have accepted samples that never reached the mirror.
			if (wasConnected === undefined) attribute.markGap();
		}
		subscriptions.forget(id);
		record.remote = null;
		record.status = "offline";
		owned.add(id, { since: tenure.since, evictions: wasConnected ? [...evictions, now] : evictions });
	}
}
