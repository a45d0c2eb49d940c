import type { Selector } from "../live-values/live-values.ts";
import { isValidFilter } from "../payloads/topics/topic-filter.ts";

/** The root of the values that are published to a broker. It differs from that of incoming values, so that no server reads them as new samples. */
export const LIVE_ROOT = "sensocto-live";

/** Characters that a topic level cannot contain or that brokers reject, and a `%` that would be read as an escape. */
const ESCAPED = /[/+#\p{Cc}\p{Noncharacter_Code_Point}]|%(?=[\dA-F]{2})/gu;

/** Returns the topic of an attribute's live values: `<root>/<sensor>/<attribute>`. */
export function valueTopic(root: string, sensorId: string, attributeId: string): string {
	return `${root}/${sensorId.replace(ESCAPED, encodeURIComponent)}/${attributeId}`;
}

/** Returns the attributes whose value topics a filter matches, or undefined if it can match none. */
export function selectorOf(root: string, filter: string): Selector | undefined {
	if (!isValidFilter(filter)) return undefined;
	const levels = filter.split("/");
	const fits = levels.length === 3 || (levels.at(-1) === "#" && levels.length <= 4);
	const [first, sensor, attributeId] = levels.map((level) =>
		level === "+" || level === "#" ? undefined : level,
	);
	if (!fits || (first ?? root) !== root) return undefined;
	return { sensorId: sensor?.replace(/(?:%[\dA-F]{2})+/g, decode), attributeId };
}

function decode(escapes: string): string {
	return Buffer.from(escapes.replaceAll("%", ""), "hex").toString();
}

/** Returns the size of a PUBLISH packet with QoS 0: a header of up to six bytes, the topic and the payload. */
export function publishBytes(topic: string, payload: string | Buffer): number {
	return 6 + Buffer.byteLength(topic) + Buffer.byteLength(payload);
}
