import { randomUUID } from "node:crypto";
import { LIMITS } from "@sensocto/protocol";
import type { Peers } from "../../infrastructure/cluster/peers.ts";
import { ALL_ATTRIBUTES } from "../attention/sensor-interest.ts";
import { WATCHED } from "../delivery/topics/delivery-class.ts";
import type { StreamTopic } from "../delivery/topics/stream-topic.ts";
import { Viewer } from "../delivery/viewers/viewer.ts";
import type { ViewingContext } from "../delivery/viewers/viewing.ts";
import type { Attribute } from "../samples/attribute.ts";
import { REORDER_WINDOW_MS } from "../samples/attribute-ring.ts";
import type { SensorSubscription, StreamNotice } from "./messages.ts";

/**
 * Number of unacknowledged bytes above which a node is treated like a slow viewer. Nodes acknowledge received bytes in
 * their heartbeats, four times per second.
 */
const IN_FLIGHT_BYTES = 8_388_608;

const ringIds = new WeakMap<Attribute, string>();

/** Serves another node's subscriptions. To the lens router, that node is one more viewer of binary frames. */
export class PeerFeed {
	readonly #context: ViewingContext;
	readonly #peers: Peers;
	readonly #node: string;
	readonly #viewer: Viewer;
	readonly #subscriptions = new Map<
		string,
		{ attributes: readonly string[]; readonly topics: Set<StreamTopic> }
	>();
	readonly #unlisten: () => void;
	#hasOpenLobby = false;

	/** @param epoch base of the times in binary frames */
	constructor(context: ViewingContext, peers: Peers, node: string, epoch: number) {
		this.#context = context;
		this.#peers = peers;
		this.#node = node;
		this.#viewer = new Viewer(
			{
				sendBatch: () => {},
				sendBinary: (head, body) => peers.sendBinary(node, Buffer.concat([head, body])),
				announce: (topics) => peers.send(node, "mirrors.streams", { epoch, streams: topics.map(noticeOf) }),
				get bufferedBytes() {
					return Math.max(0, peers.unacknowledgedBytes(node) - IN_FLIGHT_BYTES);
				},
			},
			"binary",
		);
		// `mirrors.seeded` must follow the last sample of a seed.
		this.#viewer.needsWholeSeeds = true;
		this.#unlisten = context.topics.onAttribute((id, attributeId) => this.#attributeChanged(id, attributeId));
	}

	get hasOpenLobby(): boolean {
		return this.#hasOpenLobby;
	}

	/**
	 * Records whether the sensor list is open on the other node. An open list raises the minimum attention level of this
	 * node's sensors.
	 */
	setLobby(isOpen: boolean): void {
		if (isOpen === this.#hasOpenLobby) return;
		this.#hasOpenLobby = isOpen;
		this.#context.attention.lobby(isOpen ? 1 : -1);
	}

	subscribe(subscriptions: readonly SensorSubscription[]): void {
		for (const { attributes, id, level } of subscriptions) {
			if (attributes.length === 0) this.unsubscribe(id);
			if (attributes.length === 0 && level === "none") continue;
			this.#context.attention.setRemote(this.#node, id, level);
			this.#subscriptions.set(id, { attributes, topics: this.#subscriptions.get(id)?.topics ?? new Set() });
		}
		this.#watch(subscriptions);
	}

	unsubscribe(id: string): void {
		const subscription = this.#subscriptions.get(id);
		if (subscription === undefined) return;
		this.#subscriptions.delete(id);
		this.#context.attention.setRemote(this.#node, id, "none");
		if (subscription.topics.size > 0) this.#context.router.peek()?.unwatch(this.#viewer, subscription.topics);
	}

	close(): void {
		this.#unlisten();
		this.setLobby(false);
		for (const id of this.#subscriptions.keys()) this.#context.attention.setRemote(this.#node, id, "none");
		this.#context.router.peek()?.remove(this.#viewer);
	}

	/**
	 * Notifies the other node of an attribute that is new, has new metadata or a new ring, or whose times were shifted.
	 */
	#attributeChanged(id: string, attributeId: string): void {
		const subscription = this.#subscriptions.get(id);
		if (subscription === undefined) return;
		const topic = this.#context.topics.find(id, attributeId);
		if (topic === undefined || !subscription.topics.has(topic)) return this.#watch([{ id, after: [] }]);
		this.#viewer.announce([topic]);
		this.#peers.send(this.#node, "mirrors.seeded", null);
	}

	#watch(subscriptions: readonly Pick<SensorSubscription, "after" | "id">[]): void {
		const { registry, router, topics } = this.#context;
		// Each call of `watch` rebuilds the viewer's group, so topics are batched by seed length. `seedLength` rounds up to
		// keep the number of batches small.
		const bySeed = new Map<number, StreamTopic[]>();
		for (const { after, id } of subscriptions) {
			const [record, subscription] = [registry.lookup(id), this.#subscriptions.get(id)];
			if (record?.remote !== null || subscription === undefined) continue;
			const [wanted, newest] = [new Set(subscription.attributes), new Map(after)];
			for (const attribute of record.store?.values() ?? []) {
				if (!wanted.has(ALL_ATTRIBUTES) && !wanted.has(attribute.id)) continue;
				const topic = topics.topic(id, attribute.id, record.order, attribute);
				if (subscription.topics.has(topic)) continue;
				subscription.topics.add(topic);
				const seedMs = seedLength(attribute.ring.lastTime - (newest.get(attribute.id) ?? 0));
				bySeed
					.set(seedMs, bySeed.get(seedMs) ?? [])
					.get(seedMs)!
					.push(topic);
			}
		}
		for (const [seedMs, group] of bySeed) router.get().watch(this.#viewer, group, WATCHED.focus, seedMs);
		if (bySeed.size > 0) this.#peers.send(this.#node, "mirrors.seeded", null);
	}
}

/**
 * Returns how many ms of past samples to send to a mirror that is `missedMs` behind. The result overlaps the mirror's
 * samples, so that it includes late samples that were inserted before the mirror's newest one.
 */
function seedLength(missedMs: number): number {
	// If the mirror is far ahead, the device's clock was set back without the mirror noticing. Send the maximum.
	if (missedMs < -REORDER_WINDOW_MS) return LIMITS.seedMs;
	return Math.min(LIMITS.seedMs, 2 ** Math.ceil(Math.log2(Math.max(0, missedMs) + REORDER_WINDOW_MS)));
}

function noticeOf({ attributeId, sensorId, source, stream }: StreamTopic): StreamNotice {
	const attribute = source as Attribute;
	if (!ringIds.has(attribute)) ringIds.set(attribute, randomUUID().slice(0, 8));
	const { meta, movedMs, ownFrom, type } = attribute;
	const ring = ringIds.get(attribute)!;
	return { stream, sensorId, attributeId, meta, movedMs, type: type.type, ring, isInherited: ownFrom > 0 };
}
