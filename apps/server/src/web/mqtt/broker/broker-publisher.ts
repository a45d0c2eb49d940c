import { LIMITS } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import type { LiveBatch, LiveValues, Selector, Subscriber } from "../../live-values/live-values.ts";
import { matchesFilter } from "../topic-filter.ts";
import { publishBytes, selectorOf, valueTopic } from "../value-topics.ts";
import { DISCOVERY_NODE, discoveriesOf, expiryAfter, expiryOf, type Pace } from "./discovery.ts";
import { Decline } from "./entity-classes.ts";

/** Differs from the root of incoming values, so that no server reads published values as new samples. */
const ROOT = "sensocto-live";

/** Maximum number of remembered attributes. Forgetting them only repeats their announcements. */
const MAX_ANNOUNCED = 4 * LIMITS.subscriptionsPerViewer;

/** Time that Home Assistant gets to subscribe to the state topic of an announced entity, in ms. */
const SUBSCRIBE_MS = 2_000;

/** An attribute's last batch, the payloads of its discovery topics, and its pace. */
type Announced = {
	batch: LiveBatch;
	configs: Map<string, string>;
	pace: Pace;
	decline: Decline;
};

/** Dependencies and settings of {@link BrokerPublisher}. */
export interface BrokerPublisherContext extends Omit<Subscriber, "receive"> {
	readonly clock: Clock;
	/** Entries of the form `sensor` or `sensor/attribute`. */
	readonly published: readonly string[];
	/** Home Assistant's discovery prefix, or null to announce nothing. */
	readonly discoveryPrefix: string | null;
	/** The attributes' paces by state topic. They outlive the connection, because a silent attribute cannot show its pace again. */
	readonly paces: Map<string, Pace>;
	liveValues(subscriber: Subscriber): LiveValues;
	publish(topic: string, payload: string): void;
}

/**
 * Publishes live values during one connection to a broker, and announces them to Home Assistant.
 *
 * No message is retained, so neither values nor names stay on the broker after a permission is withdrawn. Instead, the
 * announcements are repeated whenever Home Assistant starts. It subscribes only after an announcement, so the last
 * sample follows once more.
 */
export class BrokerPublisher {
	readonly #context: BrokerPublisherContext;
	readonly #selectors: readonly Selector[];
	readonly #values: LiveValues;
	/** Attributes by their state topic. */
	readonly #announced = new Map<string, Announced>();

	constructor(context: BrokerPublisherContext) {
		this.#context = context;
		this.#selectors = context.published.map((entry) => {
			const selector = selectorOf(ROOT, `${ROOT}/${entry}${/[/#]/.test(entry) ? "" : "/+"}`)!;
			// The broker's own devices are already known to its other clients.
			return { ...selector, skipsOwn: selector.sensorId === undefined };
		});
		this.#values = context.liveValues({ ...context, receive: (batches) => this.#receive(batches) });
	}

	/** Starts publishing. Returns false if the selection has too many attributes. */
	start(): boolean {
		return this.#values.select(this.#selectors);
	}

	/** Announces each attribute again that is still visible. */
	repeatAnnouncements(): void {
		for (const [topic, known] of this.#announced) {
			if (known.configs.size === 0 || !this.#values.sees(known.batch.sensorId)) continue;
			for (const [each, payload] of known.configs) this.#context.publish(each, payload);
			this.#repeatSample(topic, known);
		}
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
			const topic = valueTopic(ROOT, batch.sensorId, batch.attributeId);
			this.#announce(topic, batch);
			// The broker's clients could not distinguish an old value from a new one.
			if (batch.isPast) continue;
			for (const sample of batch.samples) {
				const payload = JSON.stringify(sample);
				this.#context.publish(topic, payload);
				bytes += publishBytes(topic, payload);
			}
		}
		return bytes;
	}

	#announce(stateTopic: string, batch: LiveBatch): void {
		const { discoveryPrefix, paces, publish } = this.#context;
		if (discoveryPrefix === null || batch.samples.length === 0) return;
		if (this.#announced.size >= MAX_ANNOUNCED) this.#announced.clear();
		if (paces.size >= MAX_ANNOUNCED) paces.clear();
		const known = this.#announced.get(stateTopic) ?? {
			batch,
			configs: new Map(),
			pace: paces.get(stateTopic) ?? { count: 0, longestMs: 0 },
			decline: new Decline(),
		};
		const { pace } = known;
		// The time since a value from before the connection may be an outage.
		const waitedMs = known.batch.isPast
			? 0
			: batch.samples[0]!.timestamp - known.batch.samples.at(-1)!.timestamp;
		pace.longestMs = Math.max(pace.longestMs, waitedMs, batch.intervalMs);
		if (!batch.isPast) pace.count++;
		paces.set(stateTopic, pace);
		for (const { value } of batch.samples) if (typeof value === "number") known.decline.add(value);
		known.batch = { ...batch, samples: batch.samples.slice(-1) };
		this.#announced.set(stateTopic, known);
		const announced = known.configs.size;
		const { isDetected: declines } = known.decline;
		for (const { config, topic } of discoveriesOf(
			discoveryPrefix,
			stateTopic,
			batch,
			expiryOf(pace),
			declines,
		)) {
			const payload = JSON.stringify(config);
			if (known.configs.get(topic) !== payload) publish(topic, payload);
			known.configs.set(topic, payload);
		}
		if (known.configs.size > announced && !batch.isPast) this.#repeatSample(stateTopic, known);
	}

	/** Publishes the last sample again, unless Home Assistant would show an expired one as current. */
	#repeatSample(topic: string, known: Announced): void {
		const { clock, publish } = this.#context;
		clock.setTimeout(() => {
			const sample = known.batch.samples[0]!;
			const mayExpire = typeof sample.value === "number" && known.batch.type.delivery !== "event";
			// A value from before the connection does not get the long expiry, because its device may have died since.
			const expiry = known.batch.isPast ? expiryAfter(known.pace.longestMs) : expiryOf(known.pace);
			const isExpired = mayExpire && clock.now() - sample.timestamp > 1_000 * expiry;
			if (!isExpired && this.#values.sees(known.batch.sensorId)) publish(topic, JSON.stringify(sample));
		}, SUBSCRIBE_MS);
	}
}

/** Whether a topic is one that a Sensocto server publishes to brokers. */
export function isPublishedTopic(topic: string): boolean {
	return matchesFilter(`${ROOT}/#`, topic) || OWN_DISCOVERY.test(topic);
}

const OWN_DISCOVERY = new RegExp(`/${DISCOVERY_NODE}/[\\w-]+_[\\da-f]{12}/config$`);
