import type { CommandValue, Control, SignalId } from "@sensocto/protocol";
import type { commandSchema, controlSettingsSchema, ResponseBody } from "@sensocto/protocol/schemas";
import { rest } from "./rest-client.ts";

/** A command and its state. */
export type Command = ResponseBody<typeof commandSchema>;

/** A signal's control, as its owner sees it. */
export type ControlSettings = ResponseBody<typeof controlSettingsSchema>;

const at = ({ attributeId, sensorId }: SignalId, path: string): string =>
	`/api/sensors/${encodeURIComponent(sensorId)}/attributes/${encodeURIComponent(attributeId)}/${path}`;

const commandAt = async (...request: Parameters<typeof rest.request>): Promise<Command> =>
	(await rest.request<{ command: Command }>(...request)).command;

/** REST calls for controls and their commands. */
export const controlApi = {
	settings: (signal: SignalId) => rest.request<ControlSettings>(at(signal, "control")),
	set: (signal: SignalId, body: Control & { announce: boolean }) =>
		rest.request(at(signal, "control"), { method: "PUT", body }),
	remove: (signal: SignalId) => rest.request(at(signal, "control"), { method: "DELETE" }),
	/** Lets the control that the device declares apply again. */
	restore: (signal: SignalId) => rest.request(at(signal, "control?restore=true"), { method: "DELETE" }),
	send: (signal: SignalId, value: CommandValue) =>
		commandAt(at(signal, "commands"), { method: "POST", body: { value } }),
	/** @param waitS how long the server may wait for the final state. */
	command: (signal: SignalId, id: string, waitS: number) =>
		commandAt(at(signal, `commands/${id}?wait_s=${waitS}`)),
};
