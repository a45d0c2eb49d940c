import { z } from "zod";
import { COMMAND_STATES } from "../../control.ts";
import { controlSchema } from "../control-schema.ts";
import { timeSchema } from "./response.ts";

const value = z.union([z.boolean(), z.number(), z.string()]);

/** A signal's control, as its owner sees it. */
export const controlSettingsSchema = z.object({
	control: controlSchema.nullable().describe("Null if the signal is no control."),
	set_by: z.enum(["owner", "device"]).nullable().describe("The owner's control replaces the device's."),
	announce: z.boolean().describe("Whether Home Assistant may send commands through the MQTT broker."),
});

/** A command and its state. */
export const commandSchema = z.object({
	id: z.string(),
	state: z.enum(COMMAND_STATES),
	value: value.describe("In the signal's unit."),
	expires_at: timeSchema,
	reason: z.string().optional().describe("Why the command was refused, if that is known."),
});

/** Response with one command. */
export const commandResponseSchema = z.object({ command: commandSchema });

/** A command as a device receives it. */
export const deviceCommandSchema = z.object({ id: z.string(), attribute_id: z.string(), value });
