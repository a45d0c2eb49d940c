import type { DeviceCommand } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import type { Outlet } from "../../domain/controls/commands.ts";
import { withTimeout } from "../../infrastructure/or-aborted.ts";
import { type DeviceControls, deviceCommand } from "../devices/channel-commands.ts";

/** Longest time for which commands delay the response to a device's data, in ms. */
const MAX_DELAY_MS = 2_000;

/** Returns the commands for the response to a device's request. During a database outage, they wait for a later one. */
export async function waitingCommands(
	controls: DeviceControls,
	clock: Clock,
	sensorId: string,
): Promise<DeviceCommand[]> {
	const found: DeviceCommand[] = [];
	await withTimeout(clock, MAX_DELAY_MS, (signal) => {
		const response: Outlet = {
			reaches: () => !signal.aborted,
			send: (command) => void found.push(deviceCommand(controls, command, true)),
		};
		return controls.commands.deliver(sensorId, () => [response]);
	}).catch(() => {});
	return found;
}
