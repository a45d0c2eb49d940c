import { isRecord } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import { getOrInsert } from "../../../infrastructure/get-or-insert.ts";
import type { LiveSample } from "../../live-values/live-sample.ts";
import type { LastValue, LiveBatch, LiveValues } from "../../live-values/live-values.ts";
import { parseValue } from "../../payloads/parse-text.ts";
import { selectorOf, valueTopic } from "../value-topics.ts";
import { DISCOVERY_NODE, discoveriesOf, expiryOf, isTooFast } from "./discovery.ts";
import type { InstallationIds } from "./installation-id.ts";
import { PresentState } from "./present-state.ts";

/** Returns the topic below which an installation's states are retained. */
export const stateRoot = (prefix: string, installation: string): string =>
	`${prefix}/${DISCOVERY_NODE}/${installation}`;

/** The signals of each announced sensor. They outlive the connection, because a silent signal cannot show its pace again. */
export type AnnouncedSensors = Map<string, Map<string, PresentState>>;

/** Dependencies and settings of {@link RetainedStates}. */
export interface RetainedStatesContext extends InstallationIds {
	readonly clock: Pick<Clock, "now">;
	readonly prefix: string;
	readonly announced: AnnouncedSensors;
	readonly values: Pick<LiveValues, "lastValues" | "readHistory">;
	/** Publishes a retained message. An empty one clears its topic. */
	retain(topic: string, payload: string): void;
}

/** The messages of one signal that the broker retains. */
interface Retained {
	/** The payloads by topic. */
	readonly messages: Map<string, string>;
	/** The JSON of everything from which they were built. */
	source?: string;
	/** Device time of the state in ms. */
	stateMs?: number;
	/** Whether this instance has announced the signal. Otherwise the messages may be those of its original or of a copy. */
	isOwn?: boolean;
}

/**
 * Announces signals to Home Assistant during one connection to a broker.
 *
 * Invariant: the broker retains the announcement and the present state of each signal that may be published, and nothing
 * else from this server. The order in which programs start and subscribe therefore does not matter.
 */
export class RetainedStates {
	/** The topic filters whose retained messages {@link adopt} needs. */
	readonly filters: readonly string[];
	readonly #context: RetainedStatesContext;
	readonly #root: string;
	/** By sensor id and attribute id. */
	readonly #retained = new Map<string, Map<string, Retained>>();

	constructor(context: RetainedStatesContext) {
		this.#context = context;
		this.#root = stateRoot(context.prefix, context.installation);
		this.filters = [`${this.#root}/#`, `${context.prefix}/+/${DISCOVERY_NODE}/+/config`];
	}

	/** Publishes the states that follow from delivered samples. */
	receive(batches: readonly LiveBatch[]): void {
		const { announced, clock } = this.#context;
		const slow = batches.filter(({ samples, type }) => samples.length > 0 && !isTooFast(type));
		for (const [sensorId, own] of Map.groupBy(slow, (batch) => batch.sensorId)) {
			if (!announced.has(sensorId) && own.every(({ isPast }) => isPast)) continue;
			for (const batch of own) this.#stateOf(batch).observe(batch, clock.now());
			this.update(sensorId, own);
		}
	}

	/** Takes over a message that the broker has retained, so that the next update corrects or clears it. */
	adopt(topic: string, payload: string): void {
		const config = parseValue(payload);
		const stateTopic = topic.endsWith("/config") && isRecord(config) ? String(config.state_topic) : topic;
		if (!stateTopic.startsWith(`${this.#root}/`)) return;
		const path = stateTopic.slice(this.#root.length, stateTopic.lastIndexOf("/"));
		const { attributeId, sensorId } = selectorOf("", path) ?? {};
		if (sensorId === undefined || attributeId === undefined) return;
		const retained = this.#retainedOf(sensorId, attributeId);
		if (retained.messages.has(topic)) return;
		retained.messages.set(topic, payload);
		delete retained.source;
		if (topic !== stateTopic) retained.isOwn ||= Object(config).sensocto_instance === this.#context.instance;
	}

	/** Updates every announced sensor, and these further ones. */
	updateAll(sensorIds: readonly string[] = []): void {
		const all = new Set([...sensorIds, ...this.#context.announced.keys(), ...this.#retained.keys()]);
		for (const id of all) this.update(id);
	}

	/** Makes the broker's messages about a sensor equal to its present state. */
	update(sensorId: string, delivered: readonly LiveBatch[] = []): void {
		const { announced, values } = this.#context;
		const signals = values.lastValues(sensorId);
		const ids = new Set(signals?.map(({ attributeId }) => attributeId));
		for (const id of this.#retained.get(sensorId)?.keys() ?? []) if (!ids.has(id)) this.#clear(sensorId, id);
		if (signals === undefined) announced.delete(sensorId);
		for (const signal of signals ?? []) {
			const batch = delivered.find(({ attributeId }) => attributeId === signal.attributeId);
			if (!isTooFast(signal.type)) this.#updateSignal(signal, batch?.samples ?? []);
		}
	}

	/** Publishes every message again, for a broker that does not retain them. */
	repeat(): void {
		this.updateAll();
		for (const signals of this.#retained.values())
			for (const retained of signals.values())
				for (const [topic, payload] of retained.isOwn ? retained.messages : [])
					this.#context.retain(topic, payload);
	}

	/** Clears every message. */
	clearAll(): void {
		for (const [sensorId, signals] of this.#retained)
			for (const attributeId of signals.keys()) this.#clear(sensorId, attributeId);
	}

	#updateSignal(signal: LastValue, delivered: readonly LiveSample[]): void {
		const { clock, instance, prefix, values } = this.#context;
		const { attributeId, attributeName, sensorId, sensorName } = signal;
		const state = this.#stateOf(signal);
		const retained = this.#retainedOf(sensorId, attributeId);
		const present = state.at(clock.now(), signal, (from, to) => values.readHistory(signal, from, to));
		if (present === "pending") return;
		const expiry = expiryOf(state.pace);
		const source = JSON.stringify([present, expiry, attributeName, sensorName]);
		if (source === retained.source) return;
		retained.source = source;
		retained.isOwn = true;

		// The last level keeps a signal named `config` from looking like an announcement.
		const stateTopic = `${valueTopic(this.#root, sensorId, attributeId)}/json`;
		const discoveries = discoveriesOf(prefix, stateTopic, signal, expiry, state.decline.isDetected);
		for (const { config, topic } of discoveries)
			this.#set(retained, topic, JSON.stringify({ ...config, sensocto_instance: instance }));
		const hasEntity = [...retained.messages.keys()].some((topic) => topic !== stateTopic);
		if (present === "none" || !hasEntity) return this.#set(retained, stateTopic, "");

		// A changed announcement makes a measurement unavailable until its next state, even if that is the same.
		retained.messages.delete(stateTopic);
		// A door that opens and closes within one delivery must still trigger its automation.
		const afterMs = retained.stateMs ?? present.timestamp;
		const between = delivered.filter(({ timestamp }) => timestamp > afterMs && timestamp < present.timestamp);
		for (const sample of [...between, present]) this.#set(retained, stateTopic, JSON.stringify(sample));
		retained.stateMs = present.timestamp;
	}

	#set(retained: Retained, topic: string, payload: string): void {
		const { messages } = retained;
		if (payload !== (messages.get(topic) ?? "")) this.#context.retain(topic, payload);
		if (payload === "") messages.delete(topic);
		else messages.set(topic, payload);
	}

	#clear(sensorId: string, attributeId: string): void {
		const signals = this.#retained.get(sensorId)!;
		const { isOwn, messages } = signals.get(attributeId)!;
		if (!isOwn) return;
		for (const topic of messages.keys()) this.#context.retain(topic, "");
		signals.delete(attributeId);
		if (signals.size === 0) this.#retained.delete(sensorId);
		this.#context.announced.get(sensorId)?.delete(attributeId);
	}

	#stateOf({ attributeId, sensorId }: LiveBatch): PresentState {
		const signals = getOrInsert(this.#context.announced, sensorId, () => new Map());
		return getOrInsert(signals, attributeId, () => new PresentState());
	}

	#retainedOf(sensorId: string, attributeId: string): Retained {
		const signals = getOrInsert(this.#retained, sensorId, () => new Map());
		return getOrInsert(signals, attributeId, () => ({ messages: new Map() }));
	}
}
