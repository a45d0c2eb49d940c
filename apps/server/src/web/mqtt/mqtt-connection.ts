import { randomBytes } from "node:crypto";
import type { Duplex } from "node:stream";
import type { Control } from "@sensocto/protocol";
import { LIMITS, SensoctoError } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import {
	type IConnectPacket,
	type IPublishPacket,
	type ISubscribePacket,
	type Packet,
	parser,
} from "mqtt-packet";
import type { Logger } from "pino";
import type { ConnectionQuota, ConnectionSlot } from "../../domain/quotas/connection-quota.ts";
import type { Proximity } from "../../infrastructure/at-this-machine.ts";
import { ANONYMOUS, type Identity, personOf } from "../../policy/identity.ts";
import { may } from "../../policy/may.ts";
import type { Acknowledgement } from "../../storage/history/write/acknowledgement.ts";
import type { LiveValues, Subscriber } from "../live-values/live-values.ts";
import { OWN_TOPICS } from "../payloads/topics/publication.ts";
import { TokenBucket } from "../socket/token-bucket.ts";
import { isCommandTopic, publishedValue, signalOfTopic } from "./command-topics.ts";
import { type MqttControls, MqttOutlet } from "./mqtt-outlet.ts";
import { type MqttMessage, MqttSensors, type MqttSensorsContext, topicOf } from "./mqtt-sensors.ts";
import { MAX_FILTERS, MqttSubscriptions } from "./mqtt-subscriptions.ts";
import { OrderedAcks } from "./ordered-acks.ts";
import { PacketEncoder } from "./packet-encoder.ts";
import { REASONS, reasonOf } from "./reason-codes.ts";
import { type JoinContext, reportingJoin } from "./reporting-join.ts";

/** Dependencies shared by all MQTT connections. */
export interface MqttContext extends JoinContext {
	readonly clock: Clock;
	readonly log: Logger;
	readonly payloads: MqttSensorsContext["payloads"];
	/** Messages per second a connection may send on average; 0 means no limit. */
	readonly rateLimit: number;
	/** Maximum number of concurrent connections. */
	readonly maxConnections: number;
	readonly quota: ConnectionQuota;
	readonly controls: MqttControls;
	/** Returns whether a client may stand in for a sensor's device, if it does or does not feed the sensor. */
	receivesCommands(who: Identity, sensorId: string, isFeeding: boolean): boolean;
	/** Returns the actual id of the sensor that a caller reads under an id. */
	resolveForReading(who: Identity, sensorId: string): string;
	acknowledgement(topic: string, payload: Buffer | string): Acknowledgement;
	/** Authenticates a token (null if none was given). Returns null if the token is invalid. */
	identify(token: string | null, proximity: Proximity): Promise<Identity | null>;
	/** Opens a subscription to live values. */
	liveValues(subscriber: Subscriber): LiveValues;
	/** Calls `end` when the token becomes invalid. Returns a function that stops watching. */
	whileValid(who: Identity, end: () => void): () => void;
	/** Checks now whether the token is valid. */
	isStillValid(who: Identity): Promise<boolean>;
	/** Called after a client's CONNECT. An earlier connection with the same client id must be closed. */
	named(connection: MqttConnection, clientId: string): void;
	/** Called when a connection has closed. */
	closed(connection: MqttConnection): void;
}

/** Timeout for a client's CONNECT packet, in ms. */
export const CONNECT_MS = 10_000;

/** Time that a client has to read its last packets before the socket is destroyed, in ms. */
const CLOSING_MS = 1_000;

/** Maximum size of a packet other than PUBLISH. The library parses a packet's filters in one turn of the event loop. */
const MAX_CONTROL_BYTES = 262_144;

/** Polling interval while a client is rate-limited, in ms. */
const SLOW_DOWN_MS = 20;

/**
 * One MQTT connection (3.1, 3.1.1 or 5) of a device or a subscriber.
 *
 * Invariants:
 * 1. Packets are handled one at a time and in order, including those received before the client closed. Reading
 *    pauses meanwhile, so a client that sends too fast is slowed by TCP backpressure and loses nothing.
 * 2. Each message is acknowledged, in order, once it is stored or rejected. Later messages do not wait for that. The reason
 *    for a rejection is reported in the acknowledgement (version 5) and on the topic `sensocto/<sensor>/refused`. A temporary
 *    failure closes the connection instead, which makes a client of any version send the message again.
 * 3. There are no persistent sessions: each connection starts clean.
 * 4. A message on a command topic is carried out or rejected, and never stored. Its rejection invites no retry.
 */
export class MqttConnection {
	/** Undefined until the client is connected. */
	outlet: MqttOutlet | undefined;
	#identity: Identity = ANONYMOUS;
	#isBridge = false;
	readonly #socket: Duplex;
	readonly #proximity: Proximity;
	readonly #context: MqttContext;
	readonly #settings = { protocolVersion: 4 };
	/** Ids of QoS 2 messages that are not released yet. */
	readonly #received = new Set<number>();
	readonly #bucket: TokenBucket;
	/** Limits changes of filters, each of which can involve every sensor. */
	readonly #filterBucket: TokenBucket;
	readonly #slot: ConnectionSlot;
	readonly #acks = new OrderedAcks((error) => this.#invitesRetry(error));
	#inbox: Packet[] = [];
	#isWorking = false;
	#sensors: MqttSensors | null = null;
	#subscriptions: MqttSubscriptions | undefined;
	#encoder = new PacketEncoder({});
	#will: { readonly message: MqttMessage; readonly sender: Identity } | undefined;
	#release: () => void = () => {};
	#silence: unknown;
	#keepAliveMs = 0;
	#hasEnded = false;
	#hasWarned = false;
	#isRevoked = false;
	#isClosing = false;

	constructor(socket: Duplex, proximity: Proximity, context: MqttContext) {
		this.#socket = socket;
		this.#proximity = proximity;
		this.#context = context;
		this.#bucket = new TokenBucket(context.rateLimit, context.clock.monotonic());
		this.#filterBucket = new TokenBucket(MAX_FILTERS / 2, context.clock.monotonic());
		this.#slot = context.quota.open(context.maxConnections, () => socket.destroy());
		this.#slot.assign(ANONYMOUS);
		const packets = parser(this.#settings);
		packets.on("packet", (packet) => {
			if (packet.cmd === "connect") this.#settings.protocolVersion = packet.protocolVersion ?? 4;
			this.#inbox.push(packet);
		});
		packets.on("error", (error: Error) => {
			context.log.debug({ err: error }, "unreadable MQTT packet");
			this.end(REASONS.malformed);
		});
		let isTooLarge = false;
		socket.on("data", (chunk: Buffer) => {
			this.#resetKeepAlive();
			if (isTooLarge) return;
			const pending = packets.parse(chunk);
			const { cmd } = (packets as unknown as { packet: Packet }).packet;
			isTooLarge = pending > (cmd === "publish" ? LIMITS.frameBytes : MAX_CONTROL_BYTES);
			if (isTooLarge) this.end(REASONS.tooLarge);
			this.#work();
		});
		socket.on("error", () => socket.destroy());
		socket.on("close", () => {
			this.#hasEnded = true;
			this.#work();
		});
		this.#silence = context.clock.setTimeout(() => socket.destroy(), CONNECT_MS);
	}

	/** Returns whether the client has sent values for a sensor. */
	feeds(sensorId: string): boolean {
		return this.#subscriptions?.isOwn(sensorId) === true;
	}

	/** Closes the connection. Version 5 clients receive the reason code. */
	end(reasonCode: number): void {
		if (this.#settings.protocolVersion === 5 && this.#sensors !== null && !this.#socket.writableEnded)
			this.#send({ cmd: "disconnect", reasonCode });
		this.#slot.release();
		this.#subscriptions?.close();
		this.#socket.end(() => this.#socket.destroy());
		this.#context.clock.clearTimeout(this.#silence);
		this.#silence = this.#context.clock.setTimeout(() => this.#socket.destroy(), CLOSING_MS);
	}

	/** Closes the connection because the server is stopping. Resolves when the socket has closed. */
	async shutDown(): Promise<void> {
		this.#isClosing = true;
		await this.#acks.settled;
		if (this.#hasEnded) return;
		this.end(REASONS.shuttingDown);
		await new Promise((resolve) => this.#socket.once("close", resolve));
	}

	/** Processes the received packets, and cleans up once they are done and the socket has closed. */
	#work(): void {
		if (this.#isWorking) return;
		this.#isWorking = true;
		this.#socket.pause();
		this.#handleAll().catch((error: unknown) => {
			this.#context.log.error({ err: error }, "MQTT connection failed");
			this.#socket.destroy();
			this.#close();
		});
	}

	async #handleAll(): Promise<void> {
		while (this.#inbox.length > 0) {
			const packets = this.#inbox;
			this.#inbox = [];
			for (const packet of packets) if (!this.#isRevoked) await this.#handle(packet);
		}
		this.#isWorking = false;
		if (!this.#hasEnded) this.#socket.resume();
		else {
			const will = this.#will;
			// The token may have been revoked since the last periodic check.
			if (will !== undefined && (await this.#context.isStillValid(will.sender)))
				await this.#publish(will.message).catch(() => {}); // There is no client left to report an error to.
			this.#close();
		}
	}

	#close(): void {
		const { clock, closed } = this.#context;
		clock.clearTimeout(this.#silence);
		this.#release();
		this.#slot.release();
		this.#subscriptions?.close();
		this.#sensors?.close();
		closed(this);
	}

	async #handle(packet: Packet): Promise<void> {
		if (packet.cmd === "connect") return this.#connect(packet);
		if (this.#sensors === null) return this.end(REASONS.protocolError);
		switch (packet.cmd) {
			case "publish":
				// CONNACK grants no topic aliases.
				if (packet.properties?.topicAlias !== undefined) return this.end(REASONS.badAlias);
				return this.#published(packet);
			case "pubrel":
				this.#received.delete(packet.messageId!);
				return this.#send({ cmd: "pubcomp", messageId: packet.messageId! });
			case "subscribe":
				await this.#throttle(this.#filterBucket, Math.min(packet.subscriptions.length, MAX_FILTERS));
				return this.#subscribe(packet);
			case "unsubscribe":
				await this.#throttle(this.#filterBucket, 1);
				this.#subscriptions!.unsubscribe(packet.unsubscriptions);
				return this.#send({
					cmd: "unsuback",
					messageId: packet.messageId!,
					granted: packet.unsubscriptions.map(() => 0),
				});
			case "pingreq":
				return this.#send({ cmd: "pingresp" });
			case "disconnect":
				// Reason code 4 requests that the will be published anyway.
				if (packet.reasonCode !== 4) this.#will = undefined;
				await this.#acks.settled;
				this.#socket.end();
				return;
			default:
				return this.end(REASONS.protocolError);
		}
	}

	async #connect(packet: IConnectPacket): Promise<void> {
		const { identify, liveValues, named, whileValid } = this.#context;
		if (this.#sensors !== null) return this.end(REASONS.protocolError);
		this.#encoder = new PacketEncoder(packet);
		// Before version 5, a persistent session needs a client id (MQTT 3.1.1, section 3.1.3.1).
		if (packet.clientId === "" && !packet.clean && packet.protocolVersion !== 5)
			return this.#reject(2, REASONS.badClientId);
		const token = packet.password?.toString() || null;
		const identity = await identify(token, this.#proximity);
		const resource = { kind: "connector", id: packet.clientId, owner: null } as const;
		if (identity === null || !may(identity, "feed", resource)) {
			const isBad = identity === null;
			return this.#reject(isBad ? 4 : 5, isBad ? REASONS.badPassword : REASONS.notAuthorized);
		}
		const clientId = packet.clientId || `sensocto-${randomBytes(7).toString("hex")}`;
		// Client ids are separate for each person, so that no one can disconnect another's device by using its id.
		named(this, `${personOf(identity)?.id ?? ""} ${clientId}`);
		// A connection that has just been taken over no longer counts.
		const overQuota = this.#slot.assign(identity);
		if (overQuota !== null) return this.#reject(3, REASONS.tooMuch, { reasonString: overQuota.message });
		const subscriptions = new MqttSubscriptions({
			identity,
			liveValues,
			bufferedBytes: () => this.#socket.writableLength,
			send: (packets) => this.#sendAll(packets),
			failed: () => this.end(REASONS.unspecified),
		});
		this.#subscriptions = subscriptions;
		this.#identity = identity;
		this.#isBridge = isBridge(packet);
		const { clock, controls, receivesCommands } = this.#context;
		const outlet = new MqttOutlet({
			clock,
			controls,
			serves: (id) => receivesCommands(identity, id, subscriptions.isOwn(id)),
			isSubscribed: (topic) => subscriptions.takesCommandsOn(topic),
			publish: (message) =>
				this.#sendAll([{ cmd: "publish", ...message, qos: 0, dup: false, retain: false }]),
		});
		this.outlet = outlet;
		this.#sensors = new MqttSensors({
			controls,
			deviceIsAwake: (id) => (this.#isBridge ? outlet.deviceIsAwake(id) : controls.commands.offer(id)),
			join: reportingJoin(this.#context, (id, isOwn) => subscriptions.setOwn(id, isOwn)),
			identity,
			replays: this.#isBridge,
			payloads: this.#context.payloads,
			notify: (topic, message) => subscriptions.notify(topic, message),
		});
		this.#will = packet.will && { message: packet.will, sender: identity };
		this.#release = whileValid(identity, () => {
			this.#isRevoked = true;
			this.#will = undefined;
			this.end(REASONS.notAuthorized);
		});
		this.#context.clock.clearTimeout(this.#silence);
		this.#keepAliveMs = (packet.keepalive ?? 0) * 1_500;
		this.#resetKeepAlive();
		this.#send({
			cmd: "connack",
			sessionPresent: false,
			returnCode: 0,
			reasonCode: 0,
			properties: {
				...(packet.clientId === "" && { assignedClientIdentifier: clientId }),
				...((packet.properties?.sessionExpiryInterval ?? 0) > 0 && { sessionExpiryInterval: 0 }),
				maximumPacketSize: LIMITS.frameBytes,
				subscriptionIdentifiersAvailable: false,
				sharedSubscriptionAvailable: false,
			},
		});
	}

	/** Rejects a CONNECT with the return code of versions 3.1 and 3.1.1, or the reason code of version 5. */
	#reject(returnCode: number, reasonCode: number, properties = {}): void {
		this.#send({ cmd: "connack", sessionPresent: false, returnCode, reasonCode, properties });
		this.end(reasonCode);
	}

	async #published({ dup, messageId = 0, payload, qos, retain, topic }: IPublishPacket): Promise<void> {
		const isRepeated = qos === 2 && this.#received.has(messageId);
		if (!isRepeated) await this.#throttle(this.#bucket, 1);
		if (qos === 0) return void (await this.#publish({ topic, payload, retain }));
		// It would get no acknowledgement, so the client will send it again.
		if (this.#isClosing) return;
		const acknowledgement = this.#context.acknowledgement(topic, payload);
		const refusal = isRepeated ? null : await this.#publish({ topic, payload, retain, dup }, acknowledgement);
		if (qos === 2 && refusal === null) this.#received.add(messageId);
		const properties = refusal === null ? {} : { properties: { reasonString: refusal.message } };
		const reasonCode = refusal === null ? 0 : reasonOf(refusal);
		const cmd = qos === 1 ? "puback" : "pubrec";
		await this.#acks.add(acknowledgement, refusal && isCommandTopic(topic) ? null : refusal, () =>
			this.#send({ cmd, messageId, reasonCode, ...properties }),
		);
	}

	#invitesRetry(error: unknown): void {
		this.#context.log.debug({ err: error }, "closed an MQTT connection because a message was not stored");
		this.#isClosing = true;
		this.end(REASONS.busy);
	}

	/** Ingests a message. Returns the rejection, or null on success. */
	async #publish(message: MqttMessage, acknowledgement?: Acknowledgement): Promise<SensoctoError | null> {
		const { topic } = message;
		try {
			await (isCommandTopic(topic) ? this.#command(message) : this.#sensors!.take(message, acknowledgement));
			return null;
		} catch (error) {
			if (!(error instanceof SensoctoError)) throw error;
			if (error.code === "unread_topic") this.#warn(topic);
			const sensorId = /^sensocto\/([^/]+)/.exec(topic)?.[1];
			if (sensorId !== undefined)
				this.#subscriptions!.notify(topicOf(sensorId, OWN_TOPICS.refused), { topic, ...error.toJSON() });
			return error;
		}
	}

	/** A bridge passes on old commands and this server's own, so none of its commands counts. @throws SensoctoError */
	async #command({ dup, payload, retain, topic }: MqttMessage): Promise<void> {
		const { controls, resolveForReading } = this.#context;
		const signal = signalOfTopic(topic);
		const rejection = new SensoctoError("command_rejected", { topic });
		if (signal === undefined || retain || this.#isBridge) throw rejection;
		const valueFor = (control: Control): unknown => {
			// The first copy may have been carried out.
			if (dup && control.kind === "button") throw rejection;
			return publishedValue(control, payload);
		};
		const sensorId = resolveForReading(this.#identity, signal.sensorId);
		await controls.requests.command(this.#identity, { ...signal, sensorId, valueFor, via: "MQTT" });
	}

	/** Logs an unsupported topic once per connection, because devices publish many messages that are not data. */
	#warn(topic: string): void {
		if (this.#hasWarned) return;
		this.#hasWarned = true;
		this.#context.log.info({ topic }, "an MQTT device published to an unsupported topic");
	}

	async #throttle(bucket: TokenBucket, count: number): Promise<void> {
		const { clock } = this.#context;
		while (!bucket.take(clock.monotonic(), count))
			await new Promise<void>((resolve) => clock.setTimeout(resolve, SLOW_DOWN_MS));
	}

	#subscribe({ messageId, subscriptions }: ISubscribePacket): void {
		this.#subscriptions!.subscribe(subscriptions, (reasonCodes) => {
			// Earlier versions have one code for all failures.
			const granted =
				this.#settings.protocolVersion === 5 ? reasonCodes : reasonCodes.map((code) => code && 0x80);
			this.#send({ cmd: "suback", messageId: messageId!, granted });
		});
		this.#sensors!.repeatConfigs();
		this.#context.controls.commands.offerTo(this.outlet!);
	}

	/** Sends a packet that the client waits for, and closes the connection if it exceeds the client's limit. */
	#send(packet: Packet): void {
		const bytes = this.#encoder.encode(packet);
		if (bytes !== undefined) this.#write(bytes);
		else if (packet.cmd !== "disconnect") this.end(REASONS.tooLarge);
	}

	/** Sends messages in one write, except those that exceed the client's limit. */
	#sendAll(packets: readonly IPublishPacket[]): void {
		this.#write(Buffer.concat(packets.flatMap((packet) => this.#encoder.encode(packet) ?? [])));
	}

	#write(bytes: Buffer): void {
		if (this.#socket.writable && bytes.length > 0) this.#socket.write(bytes);
	}

	/** Restarts the keep-alive timer. A client that is silent for 1.5 times its keep-alive interval is disconnected. */
	#resetKeepAlive(): void {
		if (this.#sensors === null || this.#keepAliveMs === 0 || this.#socket.writableEnded) return;
		const { clock } = this.#context;
		clock.clearTimeout(this.#silence);
		// Reading is paused while packets are processed, so that time does not count as silence.
		const silent = (): unknown => (this.#isWorking ? this.#resetKeepAlive() : this.#socket.destroy());
		this.#silence = clock.setTimeout(silent, this.#keepAliveMs);
	}
}

/** A bridge sets a flag in the protocol version. MQTT 5 has none, so there only Mosquitto's notification identifies it. */
function isBridge(packet: IConnectPacket): boolean {
	return "bridgeMode" in packet || packet.will?.topic.startsWith("$SYS/broker/connection/") === true;
}
