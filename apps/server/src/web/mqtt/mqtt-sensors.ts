import { hash } from "node:crypto";
import { familyCommand, type KnownAttribute, type SensorEvent } from "@sensocto/formats/messages";
import {
	type BackpressureConfig,
	type JsonRecord,
	LIMITS,
	readAttributeName,
	readAttributes,
	SensoctoError,
	typeOfAttribute,
} from "@sensocto/protocol";
import { yieldIfBusy } from "../../infrastructure/time-slice.ts";
import type { Identity } from "../../policy/identity.ts";
import type { Acknowledgement } from "../../storage/history/write/acknowledgement.ts";
import { isTemporary, SensorAdapter } from "../devices/sensor-adapter.ts";
import type { SensorPart } from "../payloads/message-reader.ts";
import type { PayloadsPart } from "../payloads/part.ts";
import { OWN_TOPICS, type Publication } from "../payloads/topics/publication.ts";
import type { JoinHandler } from "../socket/channels/channel.ts";
import type { MqttControls } from "./mqtt-outlet.ts";

/** A published message. */
export interface MqttMessage {
	readonly topic: string;
	readonly payload: Buffer | string;
	readonly retain?: boolean;
	/** Whether the client may have sent it before. */
	readonly dup?: boolean;
	/** Whether it may have waited at a broker, for an unknown time. */
	readonly isQueued?: boolean;
}

/** Dependencies of {@link MqttSensors}. */
export interface MqttSensorsContext {
	/** Joins a sensor's channel. */
	readonly join: JoinHandler;
	readonly payloads: Pick<PayloadsPart, "reader">;
	/** The connected client's identity. */
	readonly identity: Identity;
	/** Whether the peer is a broker or its bridge, which replays the retained messages that it has stored. */
	readonly replays?: boolean;
	/** Wraps the events of a queued message that has samples without a date. */
	readonly asLate?: (sensorId: string, events: Iterable<SensorEvent>) => Iterable<SensorEvent>;
	readonly controls: Pick<MqttControls, "commands" | "controls" | "declare">;
	/** Called after a live message from the device of a sensor that has a waiting command. */
	deviceIsAwake(sensorId: string): void;
	/** Publishes a message to the device on one of the server's topics. */
	notify(topic: string, message: object): void;
}

interface FedSensor {
	readonly line: SensorAdapter;
	/** The last registration of each attribute, as JSON. */
	readonly registered: Map<string, string>;
	/** The sensor through which this one sends. */
	readonly gateway: string | undefined;
	config: BackpressureConfig | null;
	/** Whether it has sent values on a topic that is not a copy of another. */
	hasOriginals: boolean;
}

/** Maximum number of sensors per connection. A gateway may serve a whole house. */
const MAX_SENSORS = 1_000;

/** Maximum number of retained topics that a connection remembers. Further ones are always checked for repetition. */
const MAX_RETAINED_TOPICS = 10_000;

/**
 * The sensors that one MQTT connection feeds. Each joins its channel with its first value, and stays until the
 * connection ends or the device is reported offline.
 */
export class MqttSensors {
	readonly #context: MqttSensorsContext;
	readonly #sensors = new Map<string, FedSensor>();
	readonly #introductions = new Map<string, JsonRecord>();
	/** Hashes of the topics on which a retained message has arrived. */
	readonly #retained = new Set<string>();
	/** Sensors that have been reported offline, and have sent nothing new since. */
	readonly #offline = new Set<string>();

	constructor(context: MqttSensorsContext) {
		this.#context = context;
	}

	/**
	 * Ingests a published message.
	 *
	 * A device's own message is always a sample. From a broker or bridge, the first retained message on a topic is only the
	 * device's last known value, which is not stored again. Later ones are samples, because a bridge passes the flag on.
	 *
	 * @param acknowledgement is made to wait for the message's samples
	 * @throws SensoctoError the first rejection, after all of the message's sensors were tried
	 */
	async take(
		{ isQueued = false, payload, retain = false, topic }: MqttMessage,
		acknowledgement?: Acknowledgement,
	): Promise<void> {
		const { asLate, controls, identity: sender, payloads } = this.#context;
		const declared = (sensorId: string, name: string) => this.#declared(sensorId, name);
		const key = retain && this.#context.replays ? hash("sha1", topic, "base64") : undefined;
		const mayRepeat = key !== undefined && !this.#retained.has(key);
		const message = await payloads.reader.read(
			{ sender, topic, payload, declared },
			{ kind: "mqtt", retain, mayRepeat, isQueued },
		);
		if (mayRepeat && this.#retained.size < MAX_RETAINED_TOPICS) this.#retained.add(key);
		const { commandable, introduction, isCopy = false, problem, status } = message;
		if (introduction !== undefined) this.#introduce(introduction.sensorId, introduction.params);
		for (const sensorId of status?.sensorIds ?? []) this.#setOnline(sensorId, status!.isOnline);
		const refusals: unknown[] =
			problem === undefined ? [] : [new SensoctoError(problem.code, problem.details)];
		for (const readings of message.sensors) {
			if (isCopy && this.#sensors.get(readings.id)?.hasOriginals) continue;
			const { gateway, id, isLate, isRepeated, timeSource } = readings;
			const events = isLate && asLate ? asLate(id, readings.events) : readings.events;
			// A retained value can be older than the last will that arrived before it.
			const staysOffline = mayRepeat && (this.#offline.has(id) || this.#offline.has(gateway ?? id));
			if (isRepeated && staysOffline) continue;
			try {
				const sensor = await this.#sensor(readings);
				sensor.hasOriginals ||= !isCopy;
				const { feeds } = sensor.line;
				const ingest = () =>
					message.deliver(readings, () =>
						sensor.line.takeAll(
							withoutRepetitions(sensor, events),
							timeSource,
							readings.keepsTexts,
							acknowledgement,
						),
					);
				const isOld = mayRepeat || isQueued;
				if (!isRepeated) await (isOld ? controls.commands.asBacklog(feeds, ingest) : ingest());
				if (commandable?.sensorId === id) this.#declareControls(feeds, topic, commandable);
				if (!isOld && controls.commands.has(feeds)) this.#context.deviceIsAwake(feeds);
				if (staysOffline) this.#setOnline(id, false);
			} catch (error) {
				refusals.push(error);
				await yieldIfBusy();
			}
		}
		if (refusals.length > 0) throw refusals.find(isTemporary) ?? refusals[0];
	}

	/** Republishes the backpressure configurations for a client that has just subscribed. */
	repeatConfigs(): void {
		for (const [id, { config }] of this.#sensors)
			if (config !== null) this.#context.notify(topicOf(id, OWN_TOPICS.config), config);
	}

	/** Leaves all channels after the connection has ended. */
	close(): void {
		for (const { line } of this.#sensors.values()) line.close();
		this.#sensors.clear();
	}

	#declareControls(
		sensorId: string,
		topic: string,
		{ signals }: NonNullable<Publication["commandable"]>,
	): void {
		const { controls, declare } = this.#context.controls;
		for (const { attributeId, control, field } of signals) {
			const row = controls.find(sensorId, attributeId);
			// A device reports a state on several topics, which all lead to the same command topic.
			const topicOfCommands = (state: string, name: string) => familyCommand(state, name, true)?.topic;
			const isKnown =
				row?.state_topic === topic ||
				(row?.state_topic && topicOfCommands(row.state_topic, row.field!) === topicOfCommands(topic, field));
			if (!isKnown) controls.declare(sensorId, attributeId, { field, state_topic: topic });
			if (control !== undefined) declare(sensorId, attributeId, control, true);
		}
	}

	#introduce(sensorId: string, params: JsonRecord): void {
		this.#leave(sensorId);
		this.#checkLimit(sensorId, this.#introductions);
		this.#introductions.set(sensorId, params);
	}

	/** Returns an attribute that the join parameters declare, while the sensor has not joined yet. */
	#declared(sensorId: string, name: string): KnownAttribute | undefined {
		const params = this.#sensors.has(sensorId) ? undefined : this.#introductions.get(sensorId);
		const metadata = params && readAttributes(params.attributes)?.[readAttributeName(name)?.id ?? ""];
		return metadata && { type: typeOfAttribute(metadata), unit: metadata.unit ?? null, last: null };
	}

	#setOnline(sensorId: string, isOnline: boolean): void {
		if (isOnline) {
			this.#offline.delete(sensorId);
			return;
		}
		for (const [id, { gateway }] of this.#sensors)
			if (id === sensorId || gateway === sensorId) this.#leave(id);
		if (this.#offline.size < MAX_SENSORS && sensorId.length <= LIMITS.idBytes) this.#offline.add(sensorId);
	}

	async #sensor(readings: SensorPart): Promise<FedSensor> {
		const { gateway, id: sensorId, name } = readings;
		const known = this.#sensors.get(sensorId);
		if (known?.line.isClosed === false) return known;
		this.#leave(sensorId);
		this.#offline.delete(sensorId);
		this.#checkLimit(sensorId, this.#sensors);
		const { identity, join, notify } = this.#context;
		const params = {
			connector_name: "MQTT",
			connector_type: "mqtt",
			...(name && { sensor_name: name }),
			...this.#introductions.get(sensorId),
		};
		const config = (present: BackpressureConfig): void => {
			sensor.config = present;
			notify(topicOf(sensorId, OWN_TOPICS.config), present);
		};
		const line = await SensorAdapter.open(join, { sensorId, identity, params }, { config });
		const sensor: FedSensor = { line, gateway, registered: new Map(), config: null, hasOriginals: false };
		this.#sensors.set(sensorId, sensor);
		return sensor;
	}

	#leave(sensorId: string): void {
		this.#sensors.get(sensorId)?.line.close();
		this.#sensors.delete(sensorId);
	}

	#checkLimit(sensorId: string, known: ReadonlyMap<string, unknown>): void {
		if (known.size >= MAX_SENSORS && !known.has(sensorId)) throw new SensoctoError("too_many_channels");
	}
}

/** Returns the topic on which the server notifies a sensor's device. */
export function topicOf(sensorId: string, notice: string): string {
	return `sensocto/${sensorId}/${notice}`;
}

/** Filters out unchanged attribute registrations, which devices repeat with every message. */
function* withoutRepetitions(sensor: FedSensor, events: Iterable<SensorEvent>): Generator<SensorEvent> {
	for (const event of events) if (isChanged(sensor, event)) yield event;
}

function isChanged({ registered }: FedSensor, { event, payload }: SensorEvent): boolean {
	if (event !== "update_attributes") return true;
	const { attribute_id } = payload as { attribute_id: string };
	const says = JSON.stringify(payload);
	if (registered.get(attribute_id) === says || registered.size >= LIMITS.attributesPerSensor) return false;
	registered.set(attribute_id, says);
	return true;
}
