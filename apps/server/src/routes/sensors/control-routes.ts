import { CONTROL_LIMITS, SensoctoError } from "@sensocto/protocol";
import { commandResponseSchema, controlSchema, controlSettingsSchema } from "@sensocto/protocol/schemas";
import type { Clock } from "@sensocto/supervision";
import { z } from "zod";
import type { Command } from "../../domain/controls/command.ts";
import { attributeIdOf, type SignalName } from "../../domain/controls/control-requests.ts";
import { controlOf, NO_CHOICE } from "../../domain/controls/controls.ts";
import type { ControlsPart } from "../../domain/controls/part.ts";
import { UUID } from "../../infrastructure/database/uuid-v7.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import { flag, historyParams } from "./sensor-routes.ts";

const SIGNAL = "/api/sensors/:id/attributes/:attribute";
const tags = ["sensors"];

const announce = z
	.boolean()
	.default(false)
	.describe("Lets Home Assistant send commands through the MQTT broker.");
const [first, ...others] = controlSchema.options;
const controlBody = z.discriminatedUnion("kind", [
	first.safeExtend({ announce }),
	...others.map((kind) => (kind as z.ZodObject).safeExtend({ announce })),
]) as unknown as z.ZodType<z.output<typeof controlSchema> & { announce: boolean }>;

const commandBody = z
	.object({
		value: z
			.unknown()
			.optional()
			.describe("A boolean, a number in the signal's unit, or a choice. A button needs none."),
		expires_in_s: z
			.number()
			.positive()
			.max(CONTROL_LIMITS.expiresInS)
			.optional()
			.describe("Default: three of the device's usual intervals, and at least 60. For a button, at most 10."),
	})
	.meta({ examples: [{ value: 128 }] });

const signalOf = ({ attribute, id }: z.infer<typeof historyParams>): SignalName => ({
	sensorId: id,
	attribute,
});

const shown = ({ expiresAt, id, reason, state, value }: Command) => ({
	command: { id, state, value, expires_at: new Date(expiresAt), ...(reason !== null && { reason }) },
});

/** Registers the routes for controls and their commands. */
export function controlRoutes(
	app: TypedApp,
	clock: Clock,
	{ commands, controls, requests }: ControlsPart,
): void {
	const rowOf = (signal: SignalName) => controls.find(signal.sensorId, attributeIdOf(signal));
	const settingsOf = (signal: SignalName): z.infer<typeof controlSettingsSchema> => {
		const row = rowOf(signal);
		const control = controlOf(row) ?? null;
		const isOwners = Boolean(row?.chosen ?? row?.is_removed);
		return {
			control,
			set_by: isOwners ? "owner" : control && "device",
			announce: row?.is_announced ?? false,
		};
	};

	app.get(
		`${SIGNAL}/control`,
		{
			config: { permission: "sensor:command", audit: { exempt: "no past samples" } },
			schema: {
				summary: "Get a signal's control",
				tags,
				params: historyParams,
				response: { 200: controlSettingsSchema },
			},
		},
		({ params }) => settingsOf(signalOf(params)),
	);

	app.put(
		`${SIGNAL}/control`,
		{
			config: { permission: "sensor:command", audit: "set a control" },
			schema: {
				summary: "Set a signal's control",
				tags,
				params: historyParams,
				body: controlBody,
				response: { 200: controlSettingsSchema },
			},
		},
		async ({ body: { announce: is_announced, ...chosen }, identity, params }) => {
			await requests.choose(identity, signalOf(params), { chosen, is_announced, is_removed: false });
			return settingsOf(signalOf(params));
		},
	);

	app.delete(
		`${SIGNAL}/control`,
		{
			config: { permission: "sensor:command", audit: "remove a control" },
			schema: {
				summary: "Remove a signal's control",
				tags,
				params: historyParams,
				querystring: z.object({
					restore: flag.describe("With `true`, the control that the device declares applies again."),
				}),
				response: { 200: controlSettingsSchema },
			},
		},
		async ({ identity, params, query }) => {
			const signal = signalOf(params);
			const { declared, is_removed } = rowOf(signal) ?? {};
			await requests.choose(identity, signal, {
				...NO_CHOICE,
				is_removed: !query.restore && Boolean(declared ?? is_removed),
			});
			return settingsOf(signal);
		},
	);

	app.post(
		`${SIGNAL}/commands`,
		{
			config: { permission: "sensor:command", audit: { inHandler: "send a command" } },
			schema: {
				summary: "Send a command to a control",
				tags,
				params: historyParams,
				body: commandBody,
				response: { 200: commandResponseSchema },
			},
		},
		async ({ body: { expires_in_s, value }, identity, params }) =>
			shown(
				await requests.command(identity, {
					...signalOf(params),
					valueFor: () => value,
					expiresInMs: expires_in_s && expires_in_s * 1_000,
					via: "HTTP",
				}),
			),
	);

	app.get(
		`${SIGNAL}/commands/:command`,
		{
			// Every node can read a command, and a forwarded request could not wait as long.
			config: { permission: "sensor:command", audit: { exempt: "no past samples" }, node: () => "" },
			schema: {
				summary: "Get the state of a command",
				tags,
				params: historyParams.extend({ command: z.string().max(100).describe("The command's id.") }),
				querystring: z.object({
					wait_s: z.coerce
						.number()
						.min(0)
						.max(CONTROL_LIMITS.waitS)
						.default(0)
						.describe("The response waits this long for a final state."),
				}),
				response: { 200: commandResponseSchema },
			},
		},
		async ({ params, query }, reply) => {
			const wait = new AbortController();
			const timer = clock.setTimeout(() => wait.abort(), query.wait_s * 1_000);
			reply.raw.once("close", () => wait.abort());
			try {
				const signal = query.wait_s > 0 ? wait.signal : undefined;
				const command = UUID.test(params.command)
					? await commands.read(params.id, params.command, signal)
					: undefined;
				if (command?.attributeId !== attributeIdOf(signalOf(params)))
					throw new SensoctoError("command_not_found", { id: params.command });
				return shown(command);
			} finally {
				clock.clearTimeout(timer);
			}
		},
	);
}
