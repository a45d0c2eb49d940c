import { attributeType, decodeStreamFrame, type StreamBlock, type StreamFrame } from "@sensocto/protocol";
import type { StreamTopic } from "../delivery/topics/stream-topic.ts";
import type { ViewingContext } from "../delivery/viewers/viewing.ts";
import type { Backlog } from "../delivery/viewers/watch-table.ts";
import { type Attribute, strideOf } from "../samples/attribute.ts";
import type { AttributeStore } from "../samples/attribute-store.ts";
import type { SensorRecord } from "../sensor-index/sensor-record.ts";
import type { StreamNotice } from "./messages.ts";
import type { Subscriptions } from "./subscriptions.ts";

interface Stream {
	readonly stride: number;
	/** Undefined if the mirror had been dropped when the stream was announced. */
	readonly target: { readonly record: SensorRecord; readonly attribute: Attribute } | undefined;
	/** Whether no samples have arrived since the announcement. */
	isNew: boolean;
	/** Time of the mirror's newest sample at the announcement. A device resends such samples to a new owner node. */
	readonly knownUntil: number;
}

/**
 * The node and ring from which each mirrored attribute was last copied. The entries survive a reconnect between nodes.
 */
const origins = new WeakMap<Attribute, Pick<StreamNotice, "movedMs" | "ring"> & { readonly node: string }>();

/**
 * Appends the samples from another node's frames to local ring buffers, from which viewers read them as usual. This
 * node never writes mirrored samples to the history.
 */
export class PeerMirror {
	readonly #context: ViewingContext;
	readonly #subscriptions: Pick<Subscriptions, "isFresh">;
	readonly #node: string;
	readonly #streams = new Map<number, Stream>();
	/** The messages since an announcement, until the owner node has sent all past samples. */
	#seed: { readonly notices: StreamNotice[]; readonly frames: Buffer[] } | undefined;
	#epoch = 0;

	constructor(context: ViewingContext, subscriptions: Pick<Subscriptions, "isFresh">, node: string) {
		this.#context = context;
		this.#subscriptions = subscriptions;
		this.#node = node;
	}

	announced(epoch: number, notices: readonly StreamNotice[]): void {
		this.#epoch = epoch;
		this.#seed ??= { notices: [], frames: [] };
		for (const notice of notices) this.#seed.notices.push(notice);
	}

	/**
	 * Creates the announced attributes and fills them in one step, so that no viewer finds a partly filled ring. Viewers
	 * receive the past samples as a seed of the length they requested, unless they subscribed before the first sample.
	 */
	seeded(): void {
		const { frames = [], notices = [] } = this.#seed ?? {};
		this.#seed = undefined;
		const unbound: Stream[] = [];
		for (const notice of notices) {
			const { attributeId, isInherited, sensorId } = notice;
			const stream = this.#open(notice);
			if (!isInherited && this.#subscriptions.isFresh(sensorId, attributeId)) this.#bind(stream);
			else unbound.push(stream);
		}
		this.#backfill(frames.map((bytes) => this.#decode(bytes)));
		for (const stream of unbound) this.#bind(stream);
	}

	frame(bytes: Buffer): void {
		if (this.#seed !== undefined) return void this.#seed.frames.push(bytes);
		const frame = this.#decode(bytes);
		// A live frame also has past samples for a viewer whose watch started while the frame was pending.
		const lastWatchAt = this.#context.router.peek()?.lastWatchAt ?? 0;
		if (frame.seed || frame.blocks.some((block) => firstArrival(block) <= lastWatchAt))
			this.#backfill([frame]);
		else this.#append(frame);
	}

	#decode(bytes: Buffer): StreamFrame {
		return decodeStreamFrame(bytes, this.#epoch, (number) => this.#streams.get(number)?.stride);
	}

	/** Appends past samples. They must not reach a viewer as live samples, because they may precede its grant. */
	#backfill(frames: readonly StreamFrame[]): void {
		const backlogs = new Map<StreamTopic, Backlog>();
		for (const { blocks, seed } of frames)
			for (const block of blocks) {
				const { target } = this.#streams.get(block.stream)!;
				const topic = target && this.#context.topics.find(target.record.id, target.attribute.id);
				if (!topic || topic.source !== target.attribute || backlogs.has(topic)) continue;
				// A seed's samples can have arrived at any time after the mirror's newest one.
				const arrived = Math.max(target.attribute.arrivedAt, seed ? 0 : firstArrival(block));
				backlogs.set(topic, { from: block.times[0]!, arrived });
			}
		this.#context.router.get().backfill(backlogs, () => {
			for (const frame of frames) this.#append(frame);
		});
	}

	#append({ blocks, gap, seed }: StreamFrame): void {
		for (const block of blocks) {
			const stream = this.#streams.get(block.stream)!;
			if (!this.#isCurrent(stream)) continue;
			const { attribute, record } = stream.target!;
			// Resent samples normally overlap those in the mirror. If they do not, the owner node has evicted samples in the
			// meantime, and there is a gap.
			const hasHole = seed && stream.isNew && attribute.ring.length > 0;
			stream.isNew = false;
			if ((gap !== undefined || hasHole) && block.times[0]! > attribute.ring.lastTime) attribute.markGap();
			append(attribute, block, seed ? attribute.ring.lastTime : stream.knownUntil);
			record.lastSeenAt = Math.max(record.lastSeenAt ?? 0, block.arrived);
		}
	}

	#open(notice: StreamNotice): Stream {
		const record = this.#context.registry.lookup(notice.sensorId);
		const store = record?.remote?.node === this.#node ? record.store : null;
		const target = store === null ? undefined : { record: record!, attribute: this.#define(store, notice) };
		const knownUntil = target?.attribute.ring.lastTime ?? Number.NEGATIVE_INFINITY;
		const stream = { target, stride: strideOf(attributeType(notice.type)), isNew: true, knownUntil };
		this.#streams.set(notice.stream, stream);
		return stream;
	}

	#define(store: AttributeStore, { attributeId, meta, movedMs, ring, type }: StreamNotice): Attribute {
		const known = store.get(attributeId);
		const origin = known && origins.get(known);
		if (origin?.node === this.#node) {
			if (origin.ring !== ring) store.remove(attributeId);
			else if (origin.movedMs !== movedMs) known!.moveTimes(movedMs - origin.movedMs);
		}
		const attribute = store.define(attributeId, attributeType(type), meta);
		origins.set(attribute, { node: this.#node, ring, movedMs });
		return attribute;
	}

	#bind(stream: Stream): void {
		if (this.#isCurrent(stream))
			this.#context.topics.bind(stream.target!.record.id, stream.target!.attribute);
	}

	#isCurrent({ target }: Stream): boolean {
		if (target?.record.remote?.node !== this.#node) return false;
		return target.record.store?.get(target.attribute.id) === target.attribute;
	}
}

/** Estimates when the oldest sample of a block reached the owner node. The block states only the newest one's arrival. */
const firstArrival = ({ arrived, times }: StreamBlock): number => arrived - (times.at(-1)! - times[0]!);

/**
 * Appends a block of samples. Samples up to `knownUntil` that the mirror already has are skipped; they are identified by
 * their time, which is the same on every node. Hot path.
 */
function append(attribute: Attribute, { arrived, times, values }: StreamBlock, knownUntil: number): void {
	const { ring } = attribute;
	const { stride } = ring;
	for (let k = 0; k < times.length; k++) {
		const time = times[k]!;
		const sample =
			stride === 1 ? values[k]! : (values as Float64Array).subarray(k * stride, (k + 1) * stride);
		const known = time <= knownUntil ? ring.positionOf(time) : null;
		const replacesNewest = known === ring.head - 1 && !ring.holds(known, sample);
		if (known === null || replacesNewest) attribute.append(time, sample, arrived);
	}
}
