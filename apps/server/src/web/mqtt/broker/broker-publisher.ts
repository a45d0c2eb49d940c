import { DEFAULT_OVERDUE_MS } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import { VIEWER_BACKLOG_BYTES } from "../../../domain/delivery/topics/delivery-class.ts";
import type { SensorRecord } from "../../../domain/sensor-index/sensor-record.ts";
import type { LiveBatch, LiveValues, Selector, Subscriber } from "../../live-values/live-values.ts";
import { matchesFilter } from "../../payloads/topics/topic-filter.ts";
import { LIVE_ROOT, publishBytes, selectorOf, valueTopic } from "../value-topics.ts";
import { DISCOVERY_NODE } from "./discovery.ts";
import { RetainedStates, type RetainedStatesContext } from "./retained-states.ts";

/** Dependencies and settings of {@link BrokerPublisher}. */
export interface BrokerPublisherContext
	extends Omit<Subscriber, "receive">,
		Pick<RetainedStatesContext, "announced" | "installation" | "instance" | "retain"> {
	readonly clock: Clock;
	/** Entries of the form `sensor` or `sensor/attribute`. */
	readonly published: readonly string[];
	/** Home Assistant's discovery prefix, or null to announce nothing. */
	readonly discoveryPrefix: string | null;
	liveValues(subscriber: Subscriber): LiveValues;
	publish(topic: string, payload: string): void;
}

/** Publishes live values during one connection to a broker, and their present states for Home Assistant. */
export class BrokerPublisher {
	readonly #context: BrokerPublisherContext;
	readonly #selectors: readonly Selector[];
	readonly #values: LiveValues;
	/** Undefined if nothing is announced. */
	readonly states: RetainedStates | undefined;

	constructor(context: BrokerPublisherContext) {
		this.#context = context;
		this.#selectors = context.published.map((entry) => {
			const selector = selectorOf(LIVE_ROOT, `${LIVE_ROOT}/${entry}${/[/#]/.test(entry) ? "" : "/+"}`)!;
			// The broker's own devices are already known to its other clients.
			return { ...selector, skipsOwn: selector.sensorId === undefined };
		});
		this.#values = context.liveValues({ ...context, receive: (batches) => this.#receive(batches) });
		const prefix = context.discoveryPrefix;
		if (prefix !== null) this.states = new RetainedStates({ ...context, prefix, values: this.#values });
	}

	/** Starts publishing. Returns false if the selection has too many attributes. */
	start(): boolean {
		if (this.#selectors.length === 0) return true;
		const fits = this.#values.select(this.#selectors);
		const ids = this.#values.selectedIds((record) => isCurrent(record, this.#context.clock.now()));
		for (const id of ids) this.states?.update(id);
		return fits;
	}

	/** Publishes the changes that no sample reports: an expiry, a deletion, a permission, or the next value of a forecast. */
	refresh(): void {
		if (this.#context.bufferedBytes() > VIEWER_BACKLOG_BYTES) return;
		this.states?.updateAll(this.#selectors.flatMap(({ sensorId }) => sensorId ?? []));
	}

	/** Sets whether a sensor's samples come from the broker. */
	setOwn(sensorId: string, isOwn: boolean): void {
		this.#values.setOwn(sensorId, isOwn);
	}

	close(): void {
		this.#values.close();
	}

	#receive(batches: readonly LiveBatch[]): number {
		let bytes = 0;
		for (const batch of batches) {
			const topic = valueTopic(LIVE_ROOT, batch.sensorId, batch.attributeId);
			// The broker's clients could not distinguish an old value from a new one.
			if (batch.isPast) continue;
			for (const sample of batch.samples) {
				const payload = JSON.stringify(sample);
				this.#context.publish(topic, payload);
				bytes += publishBytes(topic, payload);
			}
		}
		this.states?.receive(batches);
		return bytes;
	}
}

/** Whether a wildcard announces a sensor before its next sample. An MQTT sensor that is not online may be the broker's own. */
function isCurrent({ identity, lastSeenAt, status }: SensorRecord, now: number): boolean {
	if (status === "online") return true;
	if (identity.connectorType === "mqtt" || identity.provenance === "replayed") return false;
	return now - (lastSeenAt ?? 0) < DEFAULT_OVERDUE_MS;
}

/** Whether a topic is one that a Sensocto server publishes to brokers. */
export function isPublishedTopic(topic: string): boolean {
	return matchesFilter(`${LIVE_ROOT}/#`, topic) || OWN_DISCOVERY.test(topic) || OWN_STATE.test(topic);
}

const OWN_STATE = new RegExp(`/${DISCOVERY_NODE}/[\\da-f]{8}/[^/]+/[^/]+/json$`);
const OWN_DISCOVERY = new RegExp(`/${DISCOVERY_NODE}/[\\w-]+_[\\da-f]{12}/config$`);
