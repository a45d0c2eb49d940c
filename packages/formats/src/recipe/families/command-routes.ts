import type { CommandValue, Control } from "@sensocto/protocol";
import { FAMILIES } from "./all-families.ts";
import type { DeviceTopic, FamilyCommands } from "./family.ts";

/** A field for which a device takes commands. */
export interface CommandField {
	readonly field: string;
	/** Absent if the device does not state the kind or the range, so that its owner must. */
	readonly control: Control | undefined;
}

/** An MQTT message to a device. */
export interface CommandMessage {
	readonly topic: string;
	readonly payload: string;
}

const ALL: readonly FamilyCommands[] = FAMILIES.flatMap(({ commands }) => commands ?? []);

const BY_TOPIC = new Map(
	FAMILIES.flatMap(({ commands, topics = [] }) => topics.map((topic) => [topic, commands])),
);

/** Returns whether a device of a known family would take a message on this topic as a command. */
export const isFamilyCommandTopic = (topic: string): boolean => ALL.some(({ topics }) => topics.test(topic));

/**
 * Returns those fields of a message that its family takes commands for.
 *
 * @param payload The parsed message.
 */
export function commandFields(
	family: DeviceTopic,
	topic: string,
	fields: Iterable<string>,
	payload: unknown,
): CommandField[] {
	const routes = BY_TOPIC.get(family)?.routes.filter(({ state }) => state.test(topic)) ?? [];
	if (routes.length === 0) return [];
	return [...fields].flatMap((field) => {
		const route = routes.find((each) => each.field.test(field));
		return route === undefined ? [] : { field, control: route.control?.(payload, field) };
	});
}

/** Returns the message that sets a field of a state topic, or undefined if no family has one. */
export function familyCommand(
	stateTopic: string,
	field: string,
	value: CommandValue,
): CommandMessage | undefined {
	const route = ALL.flatMap(({ routes }) => routes).find(
		(each) => each.state.test(stateTopic) && each.field.test(field),
	);
	// A broker disconnects a client that publishes to a wildcard.
	if (route === undefined || /[+#]/.test(stateTopic)) return undefined;
	return {
		topic: route.topic(route.state.exec(stateTopic)!.groups!, field),
		payload: route.payload(value, field),
	};
}
