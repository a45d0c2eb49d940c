import type { SensorEvent } from "@sensocto/formats/messages";
import type { Control } from "@sensocto/protocol";
import { LIMITS, SensoctoError } from "@sensocto/protocol";
import type { IPublishPacket, MqttClient } from "mqtt";
import { generate } from "mqtt-packet";
import type { Logger } from "pino";
import type { Identity } from "../../../policy/identity.ts";
import type { Acknowledgement } from "../../../storage/history/write/acknowledgement.ts";
import { matchesFilter } from "../../payloads/topics/topic-filter.ts";
import { isCommandTopic, publishedValue } from "../command-topics.ts";
import { type MqttControls, MqttOutlet } from "../mqtt-outlet.ts";
import { type MqttMessage, MqttSensors, type MqttSensorsContext } from "../mqtt-sensors.ts";
import { OrderedAcks } from "../ordered-acks.ts";
import { type JoinContext, reportingJoin } from "../reporting-join.ts";
import { AnnouncedControls, CONTROL_ROOT } from "./announced-controls.ts";
import { BrokerPublisher, type BrokerPublisherContext, isPublishedTopic } from "./broker-publisher.ts";
import { QueuedMessages } from "./queued-messages.ts";

/** Maximum number of topics whose rejection is logged, per connection. */
const MAX_LOGGED_TOPICS = 100;

/** Dependencies and settings of {@link BrokerSession}. */
export interface BrokerSessionContext
	extends JoinContext,
		Pick<BrokerPublisherContext, "clock" | "discoveryPrefix" | "liveValues" | "published"> {
	readonly payloads: MqttSensorsContext["payloads"];
	readonly log: Logger;
	readonly controls: MqttControls;
	/** See `MqttContext.receivesCommands`. */
	receivesCommands(who: Identity, sensorId: string, isFeeding: boolean): boolean;
	mayCommand(who: Identity, sensorId: string): boolean;
	/** Returns whether a sensor has last been fed by MQTT, and has no connection now. */
	isAbsentMqttSensor(sensorId: string): boolean;
	/** The topic filters to read. */
	readonly filters: readonly string[];
	/** See `Sensors.markLate`. */
	markLate(sensorId: string, arrived: number): void;
	acknowledgement(topic: string, payload: Buffer | string): Acknowledgement;
	/** Stores the session's filters, and passes those of earlier connections that are not among them to `unsubscribe`. */
	replaceFilters(
		filters: readonly string[],
		unsubscribe: (stale: string[]) => Promise<unknown>,
	): Promise<void>;
}

/** One established connection to a broker: the sensors that its messages feed, and the values published to it. */
export class BrokerSession {
	readonly outlet: MqttOutlet;
	readonly #identity: Identity;
	/** Undefined if nothing is announced to Home Assistant. */
	readonly #controls: AnnouncedControls | undefined;
	readonly #context: BrokerSessionContext;
	readonly #client: MqttClient;
	readonly #sensors: MqttSensors;
	readonly #publisher: BrokerPublisher;
	/** The topic on which Home Assistant reports its start, if values are announced to it. */
	readonly #statusTopic: string | undefined;
	readonly #logged = new Set<string>();
	readonly #retains: boolean;
	readonly #acks: OrderedAcks;
	readonly #queued: QueuedMessages;
	/** Resolves when the latest message with QoS 1 has been read. */
	#taking: Promise<Error | null> | undefined;
	/** Whether further messages with QoS 1 are left to the next connection. */
	#leavesMessages = false;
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
		connection: { readonly isResumed: boolean; requestRedelivery(): void },
		retains: boolean,
	) {
		this.#acks = new OrderedAcks(() => {
			this.#leavesMessages = true;
			if (!this.#isClosed) connection.requestRedelivery();
		});
		this.#queued = new QueuedMessages(client, this.#acks, context.clock, connection.isResumed);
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
		this.#identity = identity;
		const fed = new Set<string>();
		this.outlet = new MqttOutlet({
			...context,
			serves: (id) =>
				(fed.has(id) || context.isAbsentMqttSensor(id)) &&
				context.receivesCommands(identity, id, fed.has(id)),
			// A reply among the queued messages would count as a backlog.
			isSubscribed: () => !this.#isClosed && !this.#queued.isOpen,
			publish: ({ payload, topic }) => client.publish(topic, payload),
		});
		if (context.discoveryPrefix !== null)
			this.#controls = new AnnouncedControls({
				...context,
				identity,
				instance: states.instance,
				prefix: context.discoveryPrefix,
				mayCommand: (id) => context.mayCommand(identity, id),
				bufferedBytes: () => client.stream.writableLength,
				retain: (topic, payload) => client.publish(topic, payload, { retain: retains }),
				subscribe: (filter) => this.#subscribeToCommands(filter),
				failed: () => client.stream.destroy(),
			});
		this.#sensors = new MqttSensors({
			controls: context.controls,
			deviceIsAwake: (id) => this.outlet.deviceIsAwake(id),
			payloads: context.payloads,
			identity,
			replays: true,
			asLate: (id, events) => markedLate(context, context.resolveForFeeding(identity, id), events),
			join: reportingJoin(context, (id, isOwn) => {
				this.#publisher.setOwn(id, isOwn);
				if (isOwn) fed.add(id);
				else fed.delete(id);
			}),
			notify: () => {}, // The broker gets only commands, and what MQTT_BROKER_PUBLISH or an owner selects.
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
		const all = needsStatus ? [status, ...filters] : filters;
		const ofStates = this.#retains ? (this.#publisher.states?.filters ?? []) : [];
		this.#context
			.replaceFilters([...all, ...ofStates], (stale) => this.#client.unsubscribeAsync(stale))
			.catch((error: Error) => log.info({ reason: error.message }, "failed to remove earlier topic filters"));
		for (const filter of all)
			this.#client.subscribe(filter, { qos: 1 }, (error) => {
				if (error) log.warn({ filter, reason: error.message }, "failed to subscribe at the MQTT broker");
				else log.info({ filter }, "subscribed at the MQTT broker");
			});
	}

	/** Handles one message, and queues its acknowledgement. A rejected message is logged, and does not affect the others. */
	async receive(packet: IPublishPacket): Promise<void> {
		const { messageId, payload, qos, retain, topic } = packet;
		if (this.#isClosed || (qos > 0 && this.#leavesMessages)) return;
		const message = { payload, retain, topic, dup: packet.dup, isQueued: this.#queued.includes(packet) };
		if (qos === 0) return void (await this.#take(message));
		const acknowledgement = this.#context.acknowledgement(topic, payload);
		this.#taking = this.#take(message, acknowledgement);
		const refusal = await this.#taking;
		await this.#acks.add(acknowledgement, wouldBlock(refusal, packet) ? null : refusal, () => {
			const { stream } = this.#client;
			if (!stream.writable) throw new Error("the connection was closed");
			stream.write(generate({ cmd: "puback", messageId: messageId! }));
		});
	}

	/** Sends the acknowledgements of the messages so far, and disconnects. The broker keeps later messages. */
	async finish(): Promise<void> {
		this.#leavesMessages = true;
		await this.#taking;
		await this.#acks.settled;
		await this.#client.endAsync();
	}

	/** Returns the reason why the message was rejected, or null. */
	async #take(message: MqttMessage, acknowledgement?: Acknowledgement): Promise<Error | null> {
		const { payload, retain, topic } = message;
		try {
			if (isPublishedTopic(topic)) {
				if (retain) this.#publisher.states?.adopt(topic, String(payload));
				if (retain) this.#controls?.adopt(topic, String(payload));
			} else if (topic.startsWith(`${CONTROL_ROOT}/`)) await this.#command(message);
			else if (topic === this.#statusTopic) {
				if (String(payload) !== "offline") this.#publisher.states?.repeat();
			} else if (payload.length > LIMITS.frameBytes)
				this.#rejected(topic, "The message is larger than 4 MB.");
			// The commands to devices, whether this server's or another program's, are neither samples nor orders.
			else if (this.#isWanted(topic) && !isCommandTopic(topic))
				await this.#sensors.take(message, acknowledgement);
		} catch (error) {
			if (error instanceof SensoctoError) {
				this.#rejected(topic, error.message);
				return error;
			}
			this.#context.log.error({ err: error, topic }, "failed to read an MQTT message");
			return error as Error;
		} finally {
			// The connection ended while a sensor was joining.
			if (this.#isClosed) this.#sensors.close();
		}
		return null;
	}

	/** Carries out a command from Home Assistant, unless it may be old. It is never delivered again. */
	async #command({ dup, isQueued, payload, retain, topic }: MqttMessage): Promise<void> {
		const signal = this.#controls?.signalOf(topic);
		if (signal === undefined || retain || isQueued || dup) return;
		const valueFor = (control: Control): unknown => publishedValue(control, payload);
		await this.#context.controls.requests
			.command(this.#identity, { ...signal, valueFor, via: "Home Assistant" })
			.catch((error: Error) => this.#rejected(topic, error.message));
	}

	/** A broker may deliver a message once for each filter that matches. With QoS 0, it queues none. */
	#subscribeToCommands(filter: string): void {
		const { filters, log } = this.#context;
		if (filters.some((each) => matchesFilter(each, filter))) return;
		this.#client.subscribe(filter, { qos: 0 }, (error) => {
			if (error) log.warn({ filter, reason: error.message }, "failed to subscribe at the MQTT broker");
		});
	}

	/** A resumed session may have messages for earlier filters. Brokers rewrite filters such as `$share/group/topic`. */
	#isWanted(topic: string): boolean {
		return this.#context.filters.some((filter) => filter.startsWith("$") || matchesFilter(filter, topic));
	}

	/** Publishes the changes that no sample reports, and the commands that have waited for this connection. */
	refresh(): void {
		if (this.#isClosed) return;
		this.#publisher.refresh();
		this.#controls?.update();
		this.#context.controls.commands.offerTo(this.outlet);
	}

	/** Clears the retained messages and closes the session, because its token is no longer valid. */
	withdraw(): void {
		this.#publisher.states?.clearAll();
		this.#controls?.clearAll();
		this.close();
	}

	/** Disconnects the sensors and stops publishing. */
	close(): void {
		this.#isClosed = true;
		this.#publisher.close();
		this.#controls?.close();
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

/**
 * Returns whether a failure may recur with each delivery, so that one message would block those of all other sensors: the
 * server has no room for one more sensor, or a redelivered message causes an unexpected error.
 */
function wouldBlock(refusal: Error | null, { dup }: IPublishPacket): boolean {
	return refusal instanceof SensoctoError ? refusal.code === "server_full" : dup;
}

/** Marks the samples of each event as soon as it has been ingested, before an alarm can evaluate them. */
function* markedLate(
	{ clock, markLate }: BrokerSessionContext,
	sensorId: string,
	events: Iterable<SensorEvent>,
): Generator<SensorEvent> {
	for (const event of events) {
		const arrived = clock.now();
		yield event;
		markLate(sensorId, arrived);
	}
}
