import {
	type BackpressureConfig,
	LIMITS,
	type Message,
	parseTopic,
	SensoctoError,
	sensorTopic,
} from "@sensocto/protocol";
import type { Release } from "@sensocto/supervision";
import type { TimeSource } from "../../domain/samples/times/sample-clock.ts";
import { yieldIfBusy } from "../../infrastructure/time-slice.ts";
import type { Identity } from "../../policy/identity.ts";
import type { Acknowledgement } from "../../storage/history/write/acknowledgement.ts";
import type { Channel, ChannelSocket, ConnectionInfo, JoinHandler } from "../socket/channels/channel.ts";

/** The sender and sensor of a {@link SensorAdapter}. */
export interface AdapterDevice {
	readonly sensorId: string;
	/** The identity behind the connection or request. */
	readonly identity: Identity;
	/** Join parameters, as in the channel protocol. */
	readonly params: Readonly<Record<string, unknown>>;
}

/** Callbacks from a {@link SensorAdapter} to its ingress adapter. */
export interface AdapterListener {
	/** Receives the backpressure configuration. */
	config?(config: BackpressureConfig): void;
	/** Called when the server closes the channel. */
	ended?(): void;
}

/**
 * An in-process adapter to a sensor's channel. Endpoints for protocols other than Phoenix use it like a client.
 *
 * As a result, the same code authorises, parses, rejects and paces the data of every protocol.
 */
export class SensorAdapter implements ChannelSocket {
	readonly topic: ChannelSocket["topic"];
	readonly connection: ConnectionInfo;
	readonly isInProcess = true;
	timeSource: TimeSource = "stream";
	keepsTexts = false;
	readonly #listener: AdapterListener;
	#channel: Channel | null = null;
	#closed = false;
	#release: Release | undefined;

	private constructor({ identity, sensorId }: AdapterDevice, listener: AdapterListener) {
		this.topic = parseTopic(sensorTopic(sensorId));
		this.#listener = listener;
		this.connection = {
			identity,
			serializer: 2,
			isUnversioned: false,
			connectorType: null,
			carriesBinary: false,
			bufferedBytes: 0,
			ping: () => {}, // The round-trip time is not measured.
		};
	}

	/** Joins the sensor's channel. @throws SensoctoError if the join is rejected or fails */
	static async open(
		join: JoinHandler,
		device: AdapterDevice,
		listener: AdapterListener = {},
	): Promise<SensorAdapter> {
		if (Buffer.byteLength(device.sensorId) > LIMITS.idBytes)
			throw new SensoctoError("invalid_topic", { topic: "a topic that is too long" });
		const line = new SensorAdapter(device, listener);
		const outcome = await join(line, device.params);
		if (outcome instanceof SensoctoError) throw outcome;
		line.#channel = outcome.channel;
		line.#release = outcome.until?.(() => line.#end());
		if (line.#closed) outcome.channel.left();
		else outcome.joined?.();
		return line;
	}

	/** The actual id of its sensor. */
	get feeds(): string {
		return this.#channel!.feeds ?? "";
	}

	get isClosed(): boolean {
		return this.#closed;
	}

	/**
	 * Passes an event from the device to the sensor's channel.
	 * @returns the reply, which may contain ids derived from attribute names
	 * @throws SensoctoError if the event is rejected in whole or in part
	 */
	take({ event, payload }: Pick<Message, "event" | "payload">): object {
		if (this.#closed) throw new SensoctoError("sensor_unavailable");
		const message = { topic: this.topic.canonical, event, payload, ref: null, joinRef: null };
		const reply = this.#channel!.receive(message);
		if (reply?.status === "error") throw SensoctoError.fromResponse(reply.response);
		return reply?.response ?? {};
	}

	/**
	 * Passes on several events, and lets other work run between them. A rejected event does not affect the others.
	 * @param acknowledgement is made to wait for the events' samples
	 * @returns the merged replies, with the number of `duplicates` if there are any
	 * @throws SensoctoError the first rejection, with the number of all rejected values, after all events were tried
	 */
	async takeAll(
		events: Iterable<Pick<Message, "event" | "payload">>,
		timeSource: TimeSource,
		keepsTexts = false,
		acknowledgement?: Acknowledgement,
	): Promise<object> {
		const refusals: unknown[] = [];
		const replies: object[] = [];
		const before = this.#channel!.duplicates ?? 0;
		this.timeSource = timeSource;
		this.keepsTexts = keepsTexts;
		const part = acknowledgement?.begin(this.feeds);
		for (const event of events) {
			await yieldIfBusy();
			try {
				if (part === undefined) replies.push(this.take(event));
				else part.append(() => replies.push(this.take(event)));
			} catch (error) {
				refusals.push(error);
			}
		}
		part?.end(refusals.every((error) => error instanceof SensoctoError && error.status === 422));
		const duplicates = (this.#channel!.duplicates ?? 0) - before;
		const counts = duplicates > 0 ? { duplicates } : {};
		if (refusals.length > 0) throw refusals.find(isTemporary) ?? firstRefusal(refusals, counts);
		return Object.assign({}, ...replies, counts);
	}

	/** Leaves the channel after the device has disconnected. */
	close(): void {
		if (this.#closed) return;
		this.#closed = true;
		this.#release?.();
		this.#channel?.left();
	}

	#end(): void {
		this.close();
		this.#listener.ended?.();
	}

	push(event: string, payload: object): void {
		if (!this.#closed && event === "backpressure_config")
			this.#listener.config?.(payload as BackpressureConfig);
	}

	pushJson(): void {}

	pushShared(): void {}

	pushBinary(): void {}

	reply(): void {}

	broadcast(): void {}
}

/** Returns whether a retry can overcome a failure. It takes precedence over others, because a client drops bad data. */
export const isTemporary = (error: unknown): boolean =>
	!(error instanceof SensoctoError) ||
	error.status >= 500 ||
	["rate_limited", "server_full"].includes(error.code);

/** Returns the first rejection. If it counts rejected values, it gets the total of all rejections, and further counts. */
function firstRefusal(refusals: readonly unknown[], counts: object): unknown {
	const countOf = (error: unknown): number =>
		error instanceof SensoctoError ? Number(error.details?.failed_count ?? 0) : 0;
	const [first] = refusals;
	if (!(first instanceof SensoctoError) || countOf(first) === 0) return first;
	const total = refusals.reduce((sum: number, error) => sum + countOf(error), 0);
	return new SensoctoError(first.code, { ...first.details, ...counts, failed_count: total });
}
