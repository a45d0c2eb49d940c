import {
	type AttributeMetadata,
	CONTROL_LIMITS,
	type DeviceCommand,
	isRecord,
	readText,
} from "@sensocto/protocol";
import type { Command } from "../../domain/controls/command.ts";
import type { Outlet } from "../../domain/controls/commands.ts";
import type { ControlsPart } from "../../domain/controls/part.ts";
import type { SensorRecord } from "../../domain/sensor-index/sensor-record.ts";
import { type ChannelReply, type ChannelSocket, ok } from "../socket/channels/channel.ts";
import { refusal } from "./durable-batches.ts";

/** The parts of the controls that the transports use. */
export type DeviceControls = Pick<ControlsPart, "commands" | "declare" | "valueForDevice">;

/** Returns a command in the form in which a channel or an HTTP response carries it. */
export function deviceCommand(controls: DeviceControls, command: Command, isMessage: boolean): DeviceCommand {
	return {
		id: command.id,
		attribute_id: command.attributeId,
		value: controls.valueForDevice(command, isMessage),
	};
}

/** Returns the outlet that pushes commands on a channel. */
export function channelOutlet(controls: DeviceControls, socket: ChannelSocket): Outlet {
	return {
		reaches: () => true,
		send: (command) => socket.push("command", deviceCommand(controls, command, false)),
	};
}

/** Records the controls of a join. An attribute that it lists without a control no longer has the device's. */
export function declareControls(
	controls: DeviceControls,
	record: SensorRecord,
	attributes: readonly AttributeMetadata[],
	socket: ChannelSocket,
): void {
	for (const { attribute_id: id, control } of attributes)
		if (control === undefined || record.store?.get(id) !== undefined)
			controls.declare(record.id, id, control, socket.isInProcess === true);
}

/** Handles the event `command_refused`. An id that is no longer waiting is no error. */
export function refuseCommand(controls: DeviceControls, sensorId: string, payload: unknown): ChannelReply {
	if (!isRecord(payload) || typeof payload.id !== "string")
		return refusal("invalid_payload", { received: "a refusal without the id of a command" });
	const reason = readText(payload.reason, CONTROL_LIMITS.reasonLength) ?? null;
	controls.commands.refuse(sensorId, ({ id }) => id === payload.id, reason);
	return ok();
}
