import { LIMITS, SensoctoError } from "@sensocto/protocol";
import type { IPublishPacket, MqttClient } from "mqtt";
import type { Logger } from "pino";
import type { Identity } from "../../../policy/identity.ts";
import { matchesFilter } from "../../payloads/topics/topic-filter.ts";
import { MqttSensors, type MqttSensorsContext } from "../mqtt-sensors.ts";
import { type JoinContext, reportingJoin } from "../reporting-join.ts";
import { BrokerPublisher, type BrokerPublisherContext, isPublishedTopic } from "./broker-publisher.ts";

/** Maximum number of topics whose rejection is logged, per connection. */
const MAX_LOGGED_TOPICS = 100;

/** Dependencies and settings of {@link BrokerSession}. */
export interface BrokerSessionContext
	extends JoinContext,
		Pick<BrokerPublisherContext, "clock" | "discoveryPrefix" | "liveValues" | "published"> {
	readonly payloads: MqttSensorsContext["payloads"];
	readonly log: Logger;
	/** The topic filters to read. */
	readonly filters: readonly string[];
}

/** One established connection to a broker: the sensors that its messages feed, and the values published to it. */
export class BrokerSession {
	readonly #context: BrokerSessionContext;
	readonly #client: MqttClient;
	readonly #sensors: MqttSensors;
	readonly #publisher: BrokerPublisher;
	/** The topic on which Home Assistant reports its start, if values are announced to it. */
	readonly #statusTopic: string | undefined;
	readonly #logged = new Set<string>();
	readonly #retains: boolean;
	/** Number of subscriptions to retained messages that the broker has yet to acknowledge. */
	#pendingChecks = 0;
	#isClosed = false;

	/** @param retains whether to retain states, and to look for those of earlier connections. */
	constructor(
		context: BrokerSessionContext,
		client: MqttClient,
		identity: Identity,
		states: Pick<BrokerPublisherContext, "announced" | "installation" | "instance"> & {
			readonly areStatesForbidden: boolean;
		},
		retains: boolean,
	) {
		this.#retains = retains;
		this.#context = context;
		this.#client = client;
		this.#publisher = new BrokerPublisher({
			...context,
			identity,
			...states,
			bufferedBytes: () => client.stream.writableLength,
			publish: (topic, payload) => client.publish(topic, payload),
			retain: (topic, payload) => {
				if (!states.areStatesForbidden || topic.endsWith("/config"))
					client.publish(topic, payload, { retain: retains });
			},
			failed: () => client.stream.destroy(),
		});
		if (context.published.length > 0 && context.discoveryPrefix !== null)
			this.#statusTopic = `${context.discoveryPrefix}/status`;
		this.#sensors = new MqttSensors({
			payloads: context.payloads,
			identity,
			replays: true,
			join: reportingJoin(context, (id, isOwn) => this.#publisher.setOwn(id, isOwn)),
			notify: () => {}, // The server writes to the broker only what MQTT_BROKER_PUBLISH selects.
		});
	}

	/** Whether the broker has yet to respond to the first use of retained messages. */
	get isUnconfirmed(): boolean {
		return this.#pendingChecks > 0;
	}

	/** Subscribes and starts publishing. */
	start(): void {
		const { filters, log } = this.#context;
		if (!this.#publisher.start())
			log.error(
				{ limit: LIMITS.subscriptionsPerViewer },
				"MQTT_BROKER_PUBLISH matches too many attributes; some sensors are not published",
			);
		if (this.#retains) this.#checkRetained();
		const status = this.#statusTopic;
		const needsStatus = status !== undefined && !filters.some((filter) => matchesFilter(filter, status));
		for (const filter of needsStatus ? [status, ...filters] : filters)
			this.#client.subscribe(filter, { qos: 1 }, (error) => {
				if (error) log.warn({ filter, reason: error.message }, "failed to subscribe at the MQTT broker");
				else log.info({ filter }, "subscribed at the MQTT broker");
			});
	}

	/** Handles one message. A rejected message is logged, and does not affect the others. */
	async receive({ payload, retain, topic }: IPublishPacket): Promise<void> {
		if (this.#isClosed) return;
		if (isPublishedTopic(topic))
			return retain ? this.#publisher.states?.adopt(topic, String(payload)) : undefined;
		if (topic === this.#statusTopic)
			return String(payload) === "offline" ? undefined : this.#publisher.states?.repeat();
		try {
			if (payload.length > LIMITS.frameBytes)
				return this.#rejected(topic, "The message is larger than 4 MB.");
			await this.#sensors.take({ topic, payload, retain });
		} catch (error) {
			if (!(error instanceof SensoctoError)) throw error;
			this.#rejected(topic, error.message);
		} finally {
			// The connection ended while a sensor was joining.
			if (this.#isClosed) this.#sensors.close();
		}
	}

	/** See {@link BrokerPublisher.refresh}. */
	refresh(): void {
		if (!this.#isClosed) this.#publisher.refresh();
	}

	/** Clears the retained messages and closes the session, because its token is no longer valid. */
	withdraw(): void {
		this.#publisher.states?.clearAll();
		this.close();
	}

	/** Disconnects the sensors and stops publishing. */
	close(): void {
		this.#isClosed = true;
		this.#publisher.close();
		this.#sensors.close();
	}

	/** An earlier connection may have left messages, even if nothing is published any more. */
	#checkRetained(): void {
		const { log } = this.#context;
		const filters = this.#publisher.states?.filters ?? [];
		this.#pendingChecks = filters.length;
		// The callback of a subscription also runs when the connection closes.
		this.#client.on("packetreceive", ({ cmd }) => {
			if (cmd === "suback" && this.isUnconfirmed) this.#pendingChecks--;
		});
		for (const filter of filters)
			this.#client.subscribe(filter, (error) => {
				if (error)
					log.info(
						{ filter, reason: error.message },
						"cannot check the retained messages at the MQTT broker",
					);
			});
	}

	#rejected(topic: string, reason: string): void {
		if (this.#logged.size >= MAX_LOGGED_TOPICS || this.#logged.has(topic)) return;
		this.#logged.add(topic);
		this.#context.log.info({ topic, reason }, "rejected a message from the MQTT broker");
	}
}
