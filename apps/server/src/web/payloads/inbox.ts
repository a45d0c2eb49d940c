import { applyColumn, choosesRows } from "@sensocto/formats";
import {
	isId,
	JsonReader,
	type KnownAttributes,
	PAYLOAD_LIMITS,
	Readings,
	type SetupOf,
	timesIn,
	tooLarge,
} from "@sensocto/formats/messages";
import {
	isRecord,
	LIMITS,
	parsePath,
	parseSelector,
	SensoctoError,
	selectAll,
	valueAt,
} from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import { type Identity, personOf } from "../../policy/identity.ts";
import { type Mapping, type Mappings, PLACEHOLDER } from "./mappings.ts";
import { parseDocument } from "./parse-text.ts";
import { type Content, unpack } from "./unpack.ts";
import type { UnrecognisedMessages } from "./unrecognised.ts";

/** Maximum size of a message times the number of its mappings with a wildcard. */
const MAX_SEARCHED = 2 * PAYLOAD_LIMITS.unpackedBytes;

/** Dependencies of {@link Inbox}. */
export interface InboxContext {
	readonly clock: Pick<Clock, "now">;
	readonly mappings: Pick<Mappings, "of">;
	readonly unrecognised: UnrecognisedMessages;
	/** Returns the lookup for the attributes of the sensors that a sender may feed. */
	readonly attributesOf: (sender: Identity) => KnownAttributes;
}

/** An HTTP request or MQTT message. */
export interface Incoming {
	readonly sender: Identity;
	/** The MQTT topic, or the path of the URL. */
	readonly topic: string;
	readonly payload: Buffer | string;
	/** Attributes that the sender has declared, but that its sensors do not have yet. */
	readonly declared?: KnownAttributes;
	/** The recipes of the sender's sensors. Default: all sensors are new. */
	readonly setupOf?: SetupOf | undefined;
}

/** Returns the owner of a sender's mappings and unrecognised messages. Null stands for the server. */
export const ownerOf = (sender: Identity): string | null => personOf(sender)?.id ?? null;

/**
 * Reads the payloads of HTTP and MQTT devices.
 *
 * Invariant: a message is read, mapped by its sender's mappings, or listed as unrecognised. It is never just dropped.
 */
export class Inbox {
	readonly #context: InboxContext;

	constructor(context: InboxContext) {
		this.#context = context;
	}

	/**
	 * Reads a message. The caller passes the result on to the sensors' channels, which check permissions.
	 *
	 * @param interpret Reads the text according to its topic.
	 * @throws SensoctoError the error of `interpret`, unless a mapping applies
	 */
	read(incoming: Incoming, interpret: (content: Content, message: Readings) => void): Readings {
		const { attributesOf, clock, unrecognised } = this.#context;
		const { declared, payload, sender, setupOf, topic } = incoming;
		const [owner, at, stored] = [ownerOf(sender), clock.now(), attributesOf(sender)];
		const known: KnownAttributes = (sensorId, name) => stored(sensorId, name) ?? declared?.(sensorId, name);
		let message = new Readings(at, known, setupOf, topic);
		let content: Content | undefined;
		try {
			content = unpack(payload);
			interpret(content, message);
		} catch (error) {
			if (!(error instanceof SensoctoError)) throw error;
			message = new Readings(at, known, setupOf, topic);
			const text = content?.toString();
			const isMapped = text !== undefined && this.#map(owner, topic, text, message);
			const isDescribed = error.code === "unreadable_data" || error.code === "data_too_large";
			const problem = isDescribed && !isMapped ? String(error.details?.received) : null;
			const value = text ? parseDocument(text) : undefined;
			unrecognised.add({ owner, topic, at, problem }, [{ path: undefined, value }]);
			if (isMapped) return message;
			throw error;
		}
		const { isGuessed } = message;
		const isReplaced = isGuessed && this.#context.mappings.of(owner, topic).length > 0;
		const mapped = isReplaced ? new Readings(at, known, setupOf, topic) : message;
		if (this.#map(owner, topic, content, mapped)) message = mapped;
		// All fields of a guessed message are listed, so that a mapping can correct them.
		const fields = isGuessed
			? [{ path: undefined, value: parseDocument(content.toString()) }]
			: message.unread;
		const entry = { owner, topic, at, problem: null, is_guessed: message.isGuessed };
		if (fields.length > 0) unrecognised.add(entry, fields);
		return message;
	}

	/** Adds the values that the owner's mappings select, in place of those read for the same signals. Returns whether there were any. */
	#map(owner: string | null, topic: string, content: Content, message: Readings): boolean {
		const mappings = this.#context.mappings.of(owner, topic);
		if (mappings.length === 0) return false;
		const text = content.toString();
		const document = parseDocument(text);
		const timeAround = timesIn(document, message.arrived);
		let count = 0;
		const values = mappings.flatMap((mapping) => {
			const id = sensorIdOf(mapping, topic, document);
			if (id === undefined || text === "") return [];
			const selector = parseSelector(mapping.path) ?? [];
			const selected = selectAll(document, selector);
			// A wildcard costs time even where it selects nothing.
			count += selector.includes(null) ? text.length : 0;
			if (count > MAX_SEARCHED)
				throw tooLarge("a message that is too large for its number of mappings with [*]");
			const signal = { name: mapping.attribute_id, unit: mapping.unit ?? undefined };
			const column = applyColumn({ factor: mapping.scale, offset: mapping.offset });
			const scaled = (value: unknown): unknown =>
				Array.isArray(value)
					? value.map(scaled)
					: column.value(isRecord(value) ? (value.value ?? value) : value);
			return selected.map(({ keys, value }) => ({
				id,
				keys,
				signal,
				value: column.isIdentity ? value : scaled(value),
			}));
		});
		for (const [id, own] of Map.groupBy(values, (each) => each.id))
			message.sensor(id).remove(new Set(own.map(({ signal }) => signal.name)));
		for (const { id, keys, signal, value } of values) {
			const sensor = message.sensor(id);
			if (keys.length === 0 && choosesRows(sensor.recipe)) {
				if (!sensor.isDivided)
					new JsonReader(message, { sensorId: id }).value(signal.name, structuredClone(value));
			} else sensor.add(signal, value, timeAround(keys));
		}
		return values.length > 0;
	}
}

/** Fills in the placeholders of a sensor id. Returns undefined if the message lacks one of them. */
function sensorIdOf({ sensor_id }: Mapping, topic: string, document: unknown): string | undefined {
	let isComplete = true;
	const id = sensor_id.replace(PLACEHOLDER, (_, source: string) => {
		const keys = parsePath(source);
		const part = keys === undefined ? topic.split("/")[Number(source) - 1] : valueAt(document, keys);
		isComplete &&= isId(part);
		return isComplete ? String(part).slice(0, LIMITS.idBytes + 1) : "";
	});
	return isComplete ? id : undefined;
}
