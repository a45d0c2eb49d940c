import {
	type AttributeType,
	attributeType,
	ByteWriter,
	DAY_MS,
	decodeFrame,
	encodeBinaryPush,
	encodeFrame,
	encodeNumbers,
	encodeReply,
	encodeStructured,
	FRAME_SEED,
	type Message,
	readSynchronyWatch,
	STREAM_FORMAT,
	type SynchronyWatch,
} from "@sensocto/protocol";
import { PLAYGROUND_START } from "./playground-clock.ts";
import { type SyntheticSensor, syntheticSensors } from "./synthetic-sensors.ts";
import { stepOf, syntheticNumbers, syntheticStructured } from "./synthetic-signal.ts";
import { syntheticSynchrony } from "./synthetic-synchrony.ts";

/** Time of sample number 0, which is earlier than any time a client requests. */
const FIRST_AT = PLAYGROUND_START - DAY_MS;

/** Interval between synchrony updates. */
const SYNCHRONY_MS = 500;

/** Options of a {@link SyntheticServer}. */
export interface SyntheticServerOptions {
	/** Returns the server time, in epoch ms. */
	readonly now: () => number;
	/** Sends a frame to the client. */
	readonly send: (frame: string | ArrayBuffer) => void;
}

interface Stream {
	readonly id: number;
	readonly sensor: SyntheticSensor;
	readonly type: AttributeType;
	/** Sequence number of the next sample to send. */
	next: number;
}

/** Emulates the server's viewer channel with synthetic sensors. Its output is deterministic for a given clock. */
export class SyntheticServer {
	readonly #options: SyntheticServerOptions;
	readonly #sensors = new Map(syntheticSensors().map((sensor) => [sensor.summary.sensor_id, sensor]));
	readonly #streams = new Map<string, Stream>();
	readonly #writer = new ByteWriter();
	#viewer: Pick<Message, "joinRef" | "topic"> = { joinRef: null, topic: "" };
	#synchrony: SynchronyWatch = { kinds: [] };
	#synchronyAt = 0;
	#streamCount = 0;
	#frames = 0;

	constructor(options: SyntheticServerOptions) {
		this.#options = options;
	}

	/** Handles a frame from the client. */
	receive(frame: string): void {
		const { event, joinRef, payload, ref, topic } = decodeFrame(2, frame);
		const isJoin = event === "phx_join" && topic.startsWith("viewer:");
		const joined = {
			view_id: topic.slice(7),
			encoding: "binary",
			server_time: this.#options.now(),
			lobby: {},
		};
		const response = isJoin ? joined : {};
		if (ref !== null) this.#options.send(encodeReply(2, { joinRef, ref, topic, status: "ok", response }));
		if (isJoin) {
			this.#viewer = { joinRef, topic };
			const sensors = Array.from(this.#sensors.values(), ({ summary }) => summary);
			this.#push("directory", { full: true, sensors, removed: [] });
		} else if (event === "subscribe") this.#subscribe(payload as Subscribing);
		else if (event === "unsubscribe") {
			for (const one of (payload as Subscribing).subscriptions) this.#streams.delete(keyOf(one));
		} else if (event === "synchrony") {
			const watch = readSynchronyWatch(payload);
			this.#synchrony = "reason" in watch ? { kinds: [] } : watch;
			this.#sendSynchrony();
		}
	}

	/** Sends the samples and updates that have become due since the last call. */
	advance(): void {
		this.#sendSamples([...this.#streams.values()], 0);
		if (this.#options.now() - this.#synchronyAt >= SYNCHRONY_MS) this.#sendSynchrony();
	}

	#subscribe({ seed_ms = 0, subscriptions }: Subscribing): void {
		const now = this.#options.now();
		const added = subscriptions.flatMap((subscription): Stream[] => {
			const sensor = this.#sensors.get(subscription.sensor_id);
			if (sensor === undefined || subscription.attribute_id === undefined) return [];
			const type = attributeType(subscription.attribute_id);
			const last = numberAt(type, Math.min(now, sensor.endsAt ?? now));
			const next = Math.max(0, Math.min(last, numberAt(type, now - seed_ms)));
			const stream = { id: this.#streamCount++, sensor, type, next };
			this.#streams.set(keyOf(subscription), stream);
			return [stream];
		});
		const streams = added.map(({ id, sensor, type }) => ({
			stream: id,
			sensor_id: sensor.summary.sensor_id,
			attribute_id: type.type,
			stride: Math.max(1, type.fields.length),
		}));
		this.#push("streams", { epoch: FIRST_AT, streams });
		this.#sendSamples(added, FRAME_SEED);
	}

	#sendSamples(streams: readonly Stream[], flags: number): void {
		const now = this.#options.now();
		const writer = this.#writer;
		writer.clear();
		writer.u8(STREAM_FORMAT);
		writer.u8(flags);
		writer.varint(this.#frames);
		writer.signed(Math.floor(now) - FIRST_AT);
		const start = writer.length;
		for (const stream of streams) this.#write(stream, now);
		if (writer.length === start) return;
		this.#frames++;
		const push = encodeBinaryPush({
			joinRef: String(this.#viewer.joinRef),
			topic: this.#viewer.topic,
			event: "sensor_batch",
			payload: writer.written,
		});
		this.#options.send(push.slice().buffer);
	}

	#write(stream: Stream, now: number): void {
		const { id, next: seq, sensor, type } = stream;
		const count = numberAt(type, Math.min(now, sensor.endsAt ?? now)) + 1 - seq;
		if (count <= 0) return;
		const times = Array.from({ length: count }, (_, index) => FIRST_AT + (seq + index) * stepOf(type));
		const block = { stream: id, seq, times, count, arrived: times[count - 1]!, epoch: FIRST_AT };
		stream.next = seq + count;
		if (type.shape === "structured") {
			const values = times.map((time) => syntheticStructured(type, sensor.seed, time));
			encodeStructured(this.#writer, block, new TextEncoder().encode(JSON.stringify(values)));
			return;
		}
		const values = times.flatMap((time) => syntheticNumbers(type, sensor.seed, time));
		encodeNumbers(this.#writer, block, { values, stride: type.fields.length, bits: 64, decimals: 3 });
	}

	#sendSynchrony(): void {
		const now = this.#options.now();
		this.#synchronyAt = now;
		const { kinds, sensors } = this.#synchrony;
		const group = [...this.#sensors.values()].filter(
			({ summary }) => sensors === undefined || sensors.includes(summary.sensor_id),
		);
		for (const kind of kinds) this.#push("synchrony", syntheticSynchrony(kind, group, now));
	}

	#push(event: string, payload: object): void {
		this.#options.send(encodeFrame(2, { ...this.#viewer, ref: null, event, payload }));
	}
}

interface Subscribing {
	readonly subscriptions: readonly { readonly sensor_id: string; readonly attribute_id?: string }[];
	readonly seed_ms?: number;
}

const keyOf = ({ attribute_id, sensor_id }: Subscribing["subscriptions"][number]): string =>
	`${sensor_id}\u0000${attribute_id}`;

/** Returns the sequence number of the newest sample at a time. */
function numberAt(type: AttributeType, time: number): number {
	return Math.floor((time - FIRST_AT) / stepOf(type));
}
