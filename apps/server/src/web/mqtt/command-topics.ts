import { type CommandMessage, familyCommand, isFamilyCommandTopic } from "@sensocto/formats/messages";
import { type Control, isSwitchedOn, SensoctoError } from "@sensocto/protocol";
import type { Command } from "../../domain/controls/command.ts";
import type { SignalName } from "../../domain/controls/control-requests.ts";
import type { ControlsPart } from "../../domain/controls/part.ts";
import { plainId } from "../../domain/sensor-index/sensor-id-resolver.ts";
import { parseValue } from "../payloads/parse-text.ts";
import { selectorOf, valueTopic } from "./value-topics.ts";

const OWN = /^sensocto\/([^/]+)\/([^/]+)\/set$/;

/** Longer topics are not matched against the patterns of device families. */
const MAX_TOPIC_LENGTH = 1_024;

/** Longer payloads are no command's value, in bytes. */
const MAX_PAYLOAD_BYTES = 1_024;

/** Returns whether a message on a topic is a command, and therefore never a sample. */
export function isCommandTopic(topic: string): boolean {
	if (topic.startsWith("sensocto/")) return topic.endsWith("/set") && OWN.test(topic);
	return topic.length <= MAX_TOPIC_LENGTH && isFamilyCommandTopic(topic);
}

/** Returns the signal of the topic `sensocto/<sensor>/<signal>/set`, with the sensor's id as the client knows it. */
export function signalOfTopic(topic: string): SignalName | undefined {
	const [, sensor, attribute] = OWN.exec(topic) ?? [];
	if (sensor === undefined || attribute === undefined) return undefined;
	// An id is escaped only if a topic level cannot hold it.
	const unescaped = selectorOf("", `/${sensor}/-`)?.sensorId ?? sensor;
	return { sensorId: needsEscapes(unescaped) ? unescaped : sensor, attribute };
}

const needsEscapes = (sensorId: string): boolean => /[/+#\p{Noncharacter_Code_Point}]/u.test(sensorId);

/** Returns the message that carries a command: that of the device's family, or else the plain value on the server's topic. */
export function commandMessage(
	part: Pick<ControlsPart, "controls" | "valueForDevice">,
	command: Command,
): CommandMessage {
	const { attributeId } = command;
	const sensorId = plainId(command.sensorId);
	const value = part.valueForDevice(command, true);
	const row = part.controls.find(command.sensorId, attributeId);
	const topic = needsEscapes(sensorId)
		? valueTopic("sensocto", sensorId, attributeId)
		: `sensocto/${sensorId}/${attributeId}`;
	return (
		familyCommand(row?.state_topic ?? sensorId, row?.field ?? attributeId, value) ?? {
			topic: `${topic}/set`,
			payload: String(value),
		}
	);
}

/** Parses the payload of a published command. Returns undefined, which no control but a button accepts, if it does not fit. */
export function publishedValue(control: Control, payload: Buffer | string): unknown {
	if (payload.length > MAX_PAYLOAD_BYTES) throw new SensoctoError("payload_too_large");
	const text = String(payload);
	if (control.kind === "choice" && control.choices.includes(text)) return text;
	const value = parseValue(text);
	// An empty message only clears a retained one, so it must not press a button.
	return control.kind === "switch" || control.kind === "button" ? (isSwitchedOn(value) ?? text) : value;
}
