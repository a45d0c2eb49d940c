import type { AttentionLevel } from "@sensocto/protocol";
import type { Peers } from "../../infrastructure/cluster/peers.ts";
import { ALL_ATTRIBUTES } from "../attention/sensor-interest.ts";
import type { ViewingContext } from "../delivery/viewers/viewing.ts";
import { AttributeStore } from "../samples/attribute-store.ts";
import type { ByteLedger } from "../samples/budget/byte-ledger.ts";
import type { SensorRecord } from "../sensor-index/sensor-record.ts";
import type { SensorSubscription } from "./messages.ts";

/** Time in ms for which a mirror is kept after its last viewer has left, so that it survives a page reload. */
const LINGER_MS = 10_000;
/** A sensor counts as newly connected for this long, in ms. */
const FRESH_MS = 5_000;

interface Entry {
	/** The mirrored attributes. The set only grows until the mirror is dropped, so that rings have no holes. */
	readonly attributes: Set<string>;
	/** Monotonic time until which the mirror stays. */
	neededUntil: number;
	/**
	 * Server time in ms until which the sensor counts as newly connected. Viewers on this node subscribed before it
	 * connected, so all of its samples are live samples for them.
	 */
	freshUntil: number;
	/** The attributes that the sensor had when the mirror began; undefined if the owner node was unreachable. */
	initial?: ReadonlySet<string> | undefined;
	/** The subscription that was last sent to the owner node. */
	sent: { readonly node: string; readonly level: AttentionLevel; readonly attributes: number } | undefined;
}

/** Dependencies of {@link Subscriptions}. */
export interface SubscriptionsContext extends Omit<ViewingContext, "router"> {
	readonly ledger: ByteLedger;
	/** Returns the device time in ms at which a sensor's sharing last resumed; see `Sources`. */
	readonly resumeOf: (record: SensorRecord) => number;
	readonly peers: Peers;
}

/**
 * Subscribes to remote sensors. It sends each owner node the attention level of its sensors on this node, and the
 * attributes to mirror.
 */
export class Subscriptions {
	readonly #context: SubscriptionsContext;
	readonly #entries = new Map<string, Entry>();
	readonly #due = new Set<string>();

	constructor(context: SubscriptionsContext) {
		this.#context = context;
	}

	/** Number of mirrored sensors. */
	get mirrors(): number {
		return [...this.#entries.values()].filter(({ attributes }) => attributes.size > 0).length;
	}

	/**
	 * Schedules an update of a sensor's subscription. Updates are batched, because one request from a viewer can affect
	 * thousands of sensors.
	 */
	update(id: string): void {
		if ((this.#context.registry.lookup(id)?.remote ?? null) === null) return;
		if (this.#due.size === 0) queueMicrotask(() => this.flush());
		this.#due.add(id);
	}

	/** Mirrors all attributes of a sensor for the next ten seconds. */
	keep(id: string): void {
		const entry = this.#entry(id);
		entry.neededUntil = this.#context.clock.monotonic() + LINGER_MS;
		if (entry.attributes.has(ALL_ATTRIBUTES)) return;
		entry.attributes.add(ALL_ATTRIBUTES);
		this.update(id);
	}

	/** Handles a change of a sensor's owner node or status. */
	appeared({ id, onlineSince, store }: SensorRecord): void {
		if (store === null && this.#watched(id).length > 0)
			this.#entry(id).freshUntil = (onlineSince ?? 0) + FRESH_MS;
		this.update(id);
	}

	/**
	 * Whether viewers on this node had already subscribed when an attribute appeared. If so, they receive its first
	 * samples live instead of as a seed.
	 */
	isFresh(id: string, attributeId: string): boolean {
		const entry = this.#entries.get(id);
		if (entry === undefined) return false;
		return this.#context.clock.now() < entry.freshUntil || entry.initial?.has(attributeId) === false;
	}

	/** Subscribes again over a link that has reopened. */
	resend(node: string): void {
		for (const entry of this.#entries.values()) if (entry.sent?.node === node) entry.sent = undefined;
		for (const { id, remote } of this.#context.registry.values()) if (remote?.node === node) this.update(id);
	}

	/** Drops the mirror of a sensor that has gone offline. */
	end(record: SensorRecord): void {
		this.#entries.delete(record.id);
		dropMirror(record);
	}

	/** Removes the subscription to a sensor that this node now owns. The mirrored samples remain as the sensor's own. */
	forget(id: string): void {
		this.#entries.delete(id);
	}

	/** Drops the mirrors that are no longer needed. Call this every second. */
	sweep(): void {
		for (const id of this.#entries.keys()) this.#due.add(id);
		this.flush();
	}

	flush(): void {
		const { peers, registry } = this.#context;
		const byNode = new Map<string, SensorSubscription[]>();
		for (const id of this.#due) {
			const record = registry.lookup(id);
			const node = record?.remote?.node;
			const subscription =
				node === undefined ? void this.#entries.delete(id) : this.#reconsider(record!, node);
			if (subscription !== undefined)
				byNode
					.set(node!, byNode.get(node!) ?? [])
					.get(node!)!
					.push(subscription);
		}
		this.#due.clear();
		for (const [node, subscriptions] of byNode) peers.send(node, "mirrors.subscribe", subscriptions);
	}

	/** Recomputes a sensor's subscription, and returns it if it differs from the one last sent to the owner node. */
	#reconsider(record: SensorRecord, node: string): SensorSubscription | undefined {
		const { attention, clock, ledger, peers } = this.#context;
		const { id } = record;
		const entry = this.#entry(id);
		const { attributes } = entry;
		const watched = this.#watched(id);
		if (attributes.size === 0 && watched.length > 0) {
			const summary = peers.isLinked(node) ? record.lastSummary : undefined;
			entry.initial = summary
				? new Set(summary.attributes.map(({ attribute_id }) => attribute_id))
				: undefined;
		}
		for (const attributeId of watched) attributes.add(attributeId);
		if (watched.length > 0) entry.neededUntil = clock.monotonic() + LINGER_MS;
		if (clock.monotonic() >= entry.neededUntil) attributes.clear();
		if (attributes.size > 0)
			record.store ??= new AttributeStore(ledger, () => this.#context.resumeOf(record));
		else dropMirror(record);
		const level = attention.localLevel(id);
		const before = entry.sent?.node === node ? entry.sent : { level: "none", attributes: 0 };
		entry.sent = { node, level, attributes: attributes.size };
		if (level === "none" && attributes.size === 0) this.#entries.delete(id);
		if (level === before.level && attributes.size === before.attributes) return undefined;
		const after = [...(record.store?.values() ?? [])].flatMap(({ id, ring }) =>
			ring.length > 0 ? [[id, ring.lastTime] as const] : [],
		);
		return { id, level, attributes: [...attributes], after };
	}

	/**
	 * Returns the ids of a sensor's attributes that have a lease or a topic on this node. Topics are included because a
	 * hidden tab holds no leases, but resumes from its position in the ring when it is shown again.
	 */
	#watched(id: string): string[] {
		const { attention, topics } = this.#context;
		return [...(attention.viewers(id) > 0 ? attention.leasedAttributes(id) : []), ...topics.attributesOf(id)];
	}

	#entry(id: string): Entry {
		const entry = this.#entries.get(id) ?? {
			attributes: new Set(),
			neededUntil: 0,
			freshUntil: 0,
			sent: undefined,
		};
		this.#entries.set(id, entry);
		return entry;
	}
}

/** Frees a record's store, unless the sensor runs on this node. */
export function dropMirror(record: SensorRecord): void {
	if (record.sensor !== null) return;
	record.store?.clear();
	record.store = null;
}
