import { LIMITS } from "@sensocto/protocol";
import type { IPublishPacket, ISubscription } from "mqtt-packet";
import type { LiveBatch, LiveValues, Selector, Subscriber } from "../live-values/live-values.ts";
import { OWN_TOPICS } from "../payloads/topics/publication.ts";
import { isValidFilter, matchesFilter } from "../payloads/topics/topic-filter.ts";
import { REASONS } from "./reason-codes.ts";
import { publishBytes, selectorOf, valueTopic } from "./value-topics.ts";

const ROOT = "sensocto";

/** Last topic levels that are not attributes. */
const RESERVED: readonly string[] = Object.values(OWN_TOPICS);

/** Maximum number of filters per connection. */
export const MAX_FILTERS = 100;

/** Maximum number of filters through which a connection gets commands. ESPHome has one for each entity. */
const MAX_COMMAND_FILTERS = 500;

/** Maximum length of a filter: an escaped sensor id and an attribute id fit. */
const MAX_FILTER_LENGTH = 5 * LIMITS.idBytes;

/** Maximum number of sensors that a connection is remembered to feed. */
const MAX_OWN = 10_000;

/** Maximum unread bytes in a client's send buffer. Beyond that, notifications are dropped. */
const UNREAD_BYTES = 65_536;

/** Dependencies of {@link MqttSubscriptions}. */
export interface MqttSubscriptionsContext extends Omit<Subscriber, "receive"> {
	liveValues(subscriber: Subscriber): LiveValues;
	send(packets: readonly IPublishPacket[]): void;
}

/**
 * The topic filters of one MQTT connection, and the notifications and live values that match them.
 *
 * Every valid filter is granted, because devices subscribe to their command topics and many abort on a refusal.
 *
 * A filter with a wildcard attribute omits the values of sensors that the connection feeds. Devices use such filters for
 * their notifications, and would otherwise count as their own viewers.
 */
export class MqttSubscriptions {
	readonly #context: MqttSubscriptionsContext;
	/** Each filter's attributes, or null if it matches only notifications. */
	readonly #filters = new Map<string, Selector | null>();
	/** All granted filters, any of which may match a command topic. */
	readonly #granted = new Set<string>();
	readonly #own = new Set<string>();
	/** Filters whose subscriber has declined retained messages. */
	readonly #withoutRetained = new Set<string>();
	#values: LiveValues | undefined;
	/** Messages that wait for the acknowledgement of their subscription. */
	#held: IPublishPacket[][] | undefined;
	#isClosed = false;

	constructor(context: MqttSubscriptionsContext) {
		this.#context = context;
	}

	/** Adds filters. Calls `acknowledge` with a reason code for each, before it sends the last values. */
	subscribe(subscriptions: readonly ISubscription[], acknowledge: (reasonCodes: number[]) => void): void {
		const held: IPublishPacket[][] = [];
		this.#held = held;
		const isFirst = this.#values === undefined && subscriptions.length === 1;
		const wanting = subscriptions.filter(
			({ rh = 0, topic }) => rh === 0 || (rh === 1 && !this.#filters.has(topic)),
		);
		const reasonCodes = subscriptions.map((each, k) => (k < MAX_FILTERS ? this.#add(each) : REASONS.tooMuch));
		for (const [k, { topic }] of subscriptions.entries())
			if (reasonCodes[k] === 0 && this.#granted.size < MAX_COMMAND_FILTERS) this.#granted.add(topic);
		acknowledge(reasonCodes);
		// A stream that another filter already selects does not start again, so its last value is read separately.
		const selectors = [...new Set(wanting.flatMap(({ topic }) => this.#filters.get(topic) ?? []))];
		if (!isFirst && !this.#isClosed && selectors.length > 0) {
			const values = this.#open();
			values.select(selectors);
			values.close();
		}
		this.#held = undefined;
		this.#context.send([...new Map(held.flat().map((each) => [each.topic + each.payload, each])).values()]);
	}

	unsubscribe(filters: readonly string[]): void {
		for (const filter of filters) this.#remove(filter);
		this.#select();
	}

	/** Publishes a notification to a device, if it has subscribed and its send buffer is not full. */
	notify(topic: string, message: object): void {
		if (this.#context.bufferedBytes() <= UNREAD_BYTES && this.#matching(topic).length > 0)
			this.#context.send([publication(topic, message, false)]);
	}

	/** Returns whether a filter matches a command's topic, and the send buffer is not full. */
	takesCommandsOn(topic: string): boolean {
		if (this.#isClosed || this.#context.bufferedBytes() > UNREAD_BYTES) return false;
		return this.#granted.values().some((filter) => matchesFilter(filter, topic));
	}

	/** Returns whether the connection feeds a sensor. */
	isOwn(sensorId: string): boolean {
		return this.#own.has(sensorId);
	}

	/** Sets whether the connection feeds a sensor. */
	setOwn(sensorId: string, isOwn: boolean): void {
		if (!isOwn) this.#own.delete(sensorId);
		else if (this.#own.size < MAX_OWN) this.#own.add(sensorId);
		this.#values?.setOwn(sensorId, this.#own.has(sensorId));
	}

	/** Stops the live values for good. */
	close(): void {
		this.#isClosed = true;
		this.#values?.close();
	}

	#add({ rh: retainHandling, topic: filter }: ISubscription): number {
		if (filter.length > MAX_FILTER_LENGTH || !isValidFilter(filter)) return REASONS.badFilter;
		if (filter.startsWith("$share/")) return REASONS.noSharing;
		const selector = selectorOf(ROOT, filter);
		if (retainHandling !== 2) this.#withoutRetained.delete(filter);
		if (selector === undefined || this.#filters.has(filter)) return 0;
		if (this.#filters.size >= MAX_FILTERS) return REASONS.tooMuch;
		const { attributeId } = selector;
		const isNotice = attributeId !== undefined && !isAttribute(attributeId);
		this.#filters.set(filter, isNotice ? null : { ...selector, skipsOwn: attributeId === undefined });
		if (retainHandling === 2) this.#withoutRetained.add(filter);
		if (isNotice || this.#select()) return 0;
		this.#remove(filter);
		return REASONS.tooMuch;
	}

	#remove(filter: string): void {
		this.#filters.delete(filter);
		this.#granted.delete(filter);
		this.#withoutRetained.delete(filter);
	}

	#select(): boolean {
		const selectors = [...this.#filters.values()].filter((selector) => selector !== null);
		if (this.#isClosed || (this.#values === undefined && selectors.length === 0)) return true;
		this.#values ??= this.#open();
		return this.#values.select(selectors);
	}

	#open(): LiveValues {
		const values = this.#context.liveValues({
			...this.#context,
			receive: (batches) => this.#receive(batches),
		});
		for (const id of this.#own) values.setOwn(id, true);
		return values;
	}

	#receive(batches: readonly LiveBatch[]): number {
		const packets = batches.flatMap(({ attributeId, isPast, samples, sensorId }) => {
			const topic = valueTopic(ROOT, sensorId, attributeId);
			const isWanted = this.#matching(topic).some((filter) => !(isPast && this.#withoutRetained.has(filter)));
			return isWanted && isAttribute(attributeId)
				? samples.map((each) => publication(topic, each, isPast))
				: [];
		});
		if (this.#held === undefined) this.#context.send(packets);
		else this.#held.push(packets);
		return packets.reduce((sum, { payload, topic }) => sum + publishBytes(topic, payload), 0);
	}

	#matching(topic: string): string[] {
		return [...this.#filters.keys()].filter((filter) => matchesFilter(filter, topic));
	}
}

function isAttribute(level: string): boolean {
	return !RESERVED.includes(level);
}

function publication(topic: string, message: object, retain: boolean): IPublishPacket {
	return { cmd: "publish", topic, payload: JSON.stringify(message), qos: 0, dup: false, retain };
}
