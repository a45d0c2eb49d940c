import { type DeliveryNotice, decodeStreamFrame, typeOfAttribute } from "@sensocto/protocol";
import type { Scope } from "@sensocto/supervision";
import { FakeClock } from "@sensocto/testkit";
import { Wires } from "../../../bio/wires.ts";
import { Attribute } from "../../samples/attribute.ts";
import { ByteLedger, NO_LEDGER } from "../../samples/budget/byte-ledger.ts";
import { DevicePauses } from "../../samples/device-pauses.ts";
import { createCodecs } from "../codecs/create-codecs.ts";
import type { Encoding } from "../codecs/stream-codec.ts";
import { LensRouter } from "../lens-router.ts";
import { TICK_MS } from "../topics/delivery-class.ts";
import type { StreamTopic } from "../topics/stream-topic.ts";
import { SubscriberGroups } from "../topics/subscriber-group.ts";
import { TopicTable } from "../topics/topic-table.ts";
import { Uplink } from "../uplink/uplink.ts";
import { Viewer, type ViewerSink } from "../viewers/viewer.ts";
import { PACE_STEP_MS } from "../viewers/viewer-pace.ts";

/** Base of times in the bench's binary frames. */
const EPOCH = 900;

/** One stream's fragment of a received frame. */
export interface Received {
	readonly seq: number;
	readonly times: number[];
	/** The reason why samples before these are missing. */
	readonly gap: string | null;
}

/** A fake viewer socket that decodes frames and can simulate a congested network. */
export class TestSink implements ViewerSink {
	bufferedBytes = 0;
	sentBytes = 0;
	/** Amount that each frame adds to `bufferedBytes`. */
	bytesPerFrame = 0;
	frames = 0;
	/** Total size of the binary frames received. */
	bytes = 0;
	/** Delivery notices received, oldest first. */
	readonly notices: DeliveryNotice[] = [];
	readonly received = new Map<string, Received[]>();
	readonly #streams = new Map<number, StreamTopic>();
	readonly #joins = new Map<string, { numbering: number; until: number }>();

	sendBatch(head: string, body: Buffer): void {
		this.frames++;
		this.bufferedBytes += this.bytesPerFrame;
		this.sentBytes += head.length + body.length;
		const payload = JSON.parse(`{${head}${body}}`);
		for (const [sensorId, attributes] of Object.entries<
			Record<string, { seq: number; t0: number; dt: number[]; numbering?: number; gap?: { reason: string } }>
		>(payload.columns)) {
			for (const [attributeId, { dt, gap, numbering = 0, seq, t0 }] of Object.entries(attributes)) {
				const times = dt.map((each) => t0 + each);
				this.#take(sensorId, attributeId, numbering, { seq, times, gap: gap?.reason ?? null });
			}
		}
	}

	delivery(notice: DeliveryNotice): void {
		this.notices.push(notice);
	}

	announce(topics: readonly StreamTopic[]): void {
		for (const topic of topics) this.#streams.set(topic.stream, topic);
	}

	sendBinary(head: Uint8Array, body: Buffer): void {
		this.bytes += head.length + body.length;
		this.sentBytes += head.length + body.length;
		this.frames++;
		this.bufferedBytes += this.bytesPerFrame;
		const strideOf = (stream: number) => this.#streams.get(stream)?.source?.ring.stride;
		const frame = decodeStreamFrame(Buffer.concat([head, body]), EPOCH, strideOf);
		for (const { seq, stream, times } of frame.blocks) {
			const { attributeId, columnMs, sensorId, serial } = this.#streams.get(stream)!;
			const part = { seq, times: [...times], gap: frame.gap?.reason ?? null };
			this.#take(sensorId, attributeId, columnMs === 0 ? 0 : serial, part);
		}
	}

	/** When an attribute switches to another stream, drops samples that are not later than the last one received. */
	#take(sensorId: string, attributeId: string, numbering: number, { gap, seq, times }: Received): void {
		const key = `${sensorId}/${attributeId}`;
		const join = this.#joins.get(key) ?? { numbering, until: Number.NEGATIVE_INFINITY };
		if (join.numbering !== numbering) join.until = this.times(key).at(-1) ?? Number.NEGATIVE_INFINITY;
		join.numbering = numbering;
		this.#joins.set(key, join);
		const known = times.findIndex((time) => time > join.until);
		if (known < 0) return;
		join.until = Number.NEGATIVE_INFINITY;
		const list = this.received.get(key) ?? [];
		list.push({ seq: seq + known, times: times.slice(known), gap });
		this.received.set(key, list);
	}

	/** Returns all sample times of a stream, in order of arrival. */
	times(key: string): number[] {
		return (this.received.get(key) ?? []).flatMap(({ times }) => times);
	}

	/** Returns whether each fragment starts where the previous one ended. */
	continuous(key: string): boolean {
		const list = this.received.get(key) ?? [];
		return list.every(({ seq }, i) => i === 0 || seq === list[i - 1]!.seq + list[i - 1]!.times.length);
	}
}

/** Test fixture: a lens router with ECG streams, a fake clock and a factory for viewers. */
export class DeliveryBench {
	readonly clock = new FakeClock();
	/** Memory used by reductions. The bench's attributes are not counted. */
	readonly ledger = new ByteLedger();
	readonly topics = new TopicTable(this.ledger);
	readonly epoch = EPOCH;
	readonly codecs = createCodecs(EPOCH);
	readonly groups = new SubscriberGroups(this.codecs);
	readonly viewers = new Set<Viewer>();
	readonly stalled = new Set<Viewer>();
	readonly uplink = new Uplink();
	readonly wires = new Wires();
	readonly router = new LensRouter(this, {
		clock: this.clock,
		wires: this.wires,
		sensor: () => ({ clockOffsetMs: 0, store: null }),
	});
	/** Periods in which the devices of all streams were asked to pause. */
	readonly pauses = new DevicePauses();
	readonly attributes: Attribute[];

	/** @param attributeType type of all streams; their attribute id is always `ecg`. */
	constructor(streams: number, attributeType = "ecg") {
		const type = typeOfAttribute({ attribute_id: attributeType, attribute_type: attributeType });
		const meta = {
			unit: "mV",
			displayName: null,
			samplingRateHz: 100,
			provenance: "real" as const,
			derivedFrom: null,
		};
		this.attributes = Array.from(
			{ length: streams },
			() => new Attribute("ecg", type, meta, NO_LEDGER, this.pauses),
		);
	}

	topic(index: number) {
		return this.topics.topic(`s${index}`, "ecg", index, this.attributes[index]);
	}

	viewer(encoding: Encoding = "columns"): { viewer: Viewer; sink: TestSink } {
		const sink = new TestSink();
		return { sink, viewer: new Viewer(sink, encoding) };
	}

	/** Returns a scope without timers. {@link DeliveryBench.pass} advances time instead. */
	scope(): Scope {
		const scope: Pick<Scope, "bind" | "defer" | "every"> = {
			bind: (fn) => fn,
			defer: () => () => {},
			every: () => () => {},
		};
		return scope as Scope;
	}

	/** Advances time, calling `each` before every tick. */
	async pass(ms: number, each: () => void = () => {}): Promise<void> {
		for (let elapsed = 0; elapsed < ms; elapsed += TICK_MS) {
			await this.clock.advance(TICK_MS);
			each();
			this.router.tick();
			if (elapsed % PACE_STEP_MS === 0) this.router.step();
		}
	}
}
