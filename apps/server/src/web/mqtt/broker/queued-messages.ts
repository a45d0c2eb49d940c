import { MINUTE_MS } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import type { IPublishPacket, MqttClient } from "mqtt";
import type { OrderedAcks } from "../ordered-acks.ts";

/** Time after which the queue counts as empty, in ms. Under heavy traffic, no round trip is free of messages. */
const MAX_QUEUE_MS = MINUTE_MS;

/**
 * Finds the end of the messages that a broker has queued for a resumed session. MQTT does not mark them, and the broker
 * sends only a few until they are acknowledged. The queue is empty once a ping after the last acknowledgement returns
 * without a further message.
 */
export class QueuedMessages {
	readonly #client: MqttClient;
	readonly #acks: OrderedAcks;
	readonly #clock: Pick<Clock, "monotonic">;
	/** Monotonic time in ms from which messages count as live. */
	#until: number;
	/** Number of messages with QoS 1 so far. */
	#count = 0;
	#countAtPing = -1;

	constructor(client: MqttClient, acks: OrderedAcks, clock: Pick<Clock, "monotonic">, isResumed: boolean) {
		this.#client = client;
		this.#acks = acks;
		this.#clock = clock;
		this.#until = isResumed ? clock.monotonic() + MAX_QUEUE_MS : Number.NEGATIVE_INFINITY;
		if (!isResumed) return;
		client.on("packetreceive", ({ cmd }) => {
			if (cmd !== "pingresp" || !this.isOpen) return;
			if (this.#count === this.#countAtPing) this.#until = Number.NEGATIVE_INFINITY;
			else void this.#ping();
		});
		void this.#ping();
	}

	/** Returns whether the next message may have been queued. A retained one responds to a subscription instead. */
	includes({ qos, retain }: IPublishPacket): boolean {
		if (qos > 0) this.#count += 1;
		return this.isOpen && !retain;
	}

	/** Whether further queued messages may follow. */
	get isOpen(): boolean {
		return this.#clock.monotonic() < this.#until;
	}

	async #ping(): Promise<void> {
		this.#countAtPing = this.#count;
		if (this.#count > 0) await this.#acks.settled;
		if (this.#client.stream.writable) this.#client.sendPing();
	}
}
