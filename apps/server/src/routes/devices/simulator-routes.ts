import { LIMITS, SensoctoError } from "@sensocto/protocol";
import { scenarioSchema, scenarioSummarySchema, simulatorSchema } from "@sensocto/protocol/schemas";
import { type Scenario, ScenarioError, SPEED_LIMITS, summarise } from "@sensocto/simulator";
import type { Ref } from "@sensocto/supervision";
import { z } from "zod";
import type { RouteConfig, TypedApp } from "../../infrastructure/typed-app.ts";
import { parseScenario } from "../../simulator/parse-scenario.ts";
import {
	CONNECTOR_ACTIONS,
	type ScenarioStatus,
	type SimulatorControl,
} from "../../simulator/simulator-control.ts";

const CHANGE = { permission: "platform:change", audit: { exempt: "no personal data" } } satisfies RouteConfig;

interface SimulatorRoutesContext {
	/** The simulator, or null if it is disabled. */
	readonly simulator: Ref<SimulatorControl> | null;
}

const params = z.object({ name: z.string().min(1).max(64).describe("Scenario name.") });
const connectorParams = params.extend({
	connector: z.string().min(1).max(LIMITS.idBytes).describe("Id of a connector in the scenario."),
	action: z
		.enum(Object.keys(CONNECTOR_ACTIONS) as [keyof typeof CONNECTOR_ACTIONS])
		.describe("`pause` keeps the connector connected but stops its data. `stop` disconnects it."),
});
const text = z.object({ yaml: z.string().max(LIMITS.scenarioBytes).describe("A scenario as YAML.") });
const speed = z.object({
	speed: z
		.number()
		.min(SPEED_LIMITS.slowest)
		.max(SPEED_LIMITS.fastest)
		.describe("Speed of the signals as a multiple of real time. Sampling rates do not change."),
});
const tags = ["simulator"];
const scenarioResponse = { 200: z.object({ scenario: scenarioSchema }) };
const validationResponse = z.object({ ok: z.boolean(), summary: scenarioSummarySchema });
const yamlResponse = scenarioSchema.pick({ name: true, source: true }).extend(text.shape);

/** Registers the routes that list, run, validate, save and delete scenarios. */
export async function simulatorRoutes(app: TypedApp, context: SimulatorRoutesContext): Promise<void> {
	app.get(
		"/api/simulator",
		{
			config: { permission: "platform:see", audit: { exempt: "no personal data" } },
			schema: { summary: "List scenarios and their state", tags, response: { 200: simulatorSchema } },
		},
		async () => ({
			enabled: context.simulator !== null,
			scenarios: context.simulator === null ? [] : await context.simulator.get().list(),
		}),
	);

	app.post(
		"/api/simulator/validate",
		{
			config: CHANGE,
			schema: { summary: "Validate a scenario", tags, body: text, response: { 200: validationResponse } },
		},
		async ({ body }) => ({ ok: true, summary: summarise(await validScenario(body.yaml)) }),
	);

	await textRoutes(app, context);
	await runRoutes(app, context);
}

/** Registers the routes that read, save and delete a scenario's YAML. */
async function textRoutes(app: TypedApp, context: SimulatorRoutesContext): Promise<void> {
	app.get(
		"/api/simulator/scenarios/:name",
		{
			config: { permission: "platform:see", audit: { exempt: "no personal data" } },
			schema: { summary: "Get a scenario's YAML", tags, params, response: { 200: yamlResponse } },
		},
		async (request) => {
			const { name, source, yaml } = await simulatorOf(context).get(request.params.name);
			return { name, source, yaml };
		},
	);

	app.put(
		"/api/simulator/scenarios/:name",
		{
			config: CHANGE,
			schema: { summary: "Save a scenario", tags, params, body: text, response: scenarioResponse },
		},
		async (request) => {
			await validScenario(request.body.yaml);
			return { scenario: await simulatorOf(context).save(request.params.name, request.body.yaml) };
		},
	);

	app.delete(
		"/api/simulator/scenarios/:name",
		{
			config: CHANGE,
			schema: {
				summary: "Delete a saved scenario",
				tags,
				params,
				response: { 204: z.undefined().describe("Done.") },
			},
		},
		async (request, reply) => {
			await simulatorOf(context).delete(request.params.name);
			return reply.code(204).send();
		},
	);
}

/** Registers the routes that control scenario runs. */
async function runRoutes(app: TypedApp, context: SimulatorRoutesContext): Promise<void> {
	const action = (
		path: string,
		summary: string,
		act: (simulator: SimulatorControl, name: string) => Promise<ScenarioStatus>,
	): void => {
		app.post(
			`/api/simulator/scenarios/:name/${path}`,
			{ config: CHANGE, schema: { summary, tags, params, response: scenarioResponse } },
			async (request) => ({ scenario: await act(simulatorOf(context), request.params.name) }),
		);
	};
	action("start", "Start a scenario", (simulator, name) => simulator.startScenario(name));
	action("stop", "Stop a scenario", (simulator, name) => simulator.stopScenario(name));
	action("pause", "Pause a running scenario", (simulator, name) => simulator.pauseScenario(name));
	action("resume", "Resume a paused scenario", (simulator, name) => simulator.resumeScenario(name));

	app.post(
		"/api/simulator/scenarios/:name/speed",
		{
			config: CHANGE,
			schema: {
				summary: "Set the speed of a running scenario",
				tags,
				params,
				body: speed,
				response: scenarioResponse,
			},
		},
		async (request) => ({
			scenario: await simulatorOf(context).setSpeed(request.params.name, request.body.speed),
		}),
	);

	app.post(
		"/api/simulator/scenarios/:name/connectors/:connector/:action",
		{
			config: CHANGE,
			schema: {
				summary: "Start, pause or stop one connector of a running scenario",
				tags,
				params: connectorParams,
				response: scenarioResponse,
			},
		},
		async ({ params: { action, connector, name } }) => ({
			scenario: await simulatorOf(context).controlConnector(name, connector, CONNECTOR_ACTIONS[action]),
		}),
	);
}

/** Returns the simulator. @throws SensoctoError `simulator_disabled` if it is disabled. */
export function simulatorOf({ simulator }: SimulatorRoutesContext): SimulatorControl {
	if (simulator === null) throw new SensoctoError("simulator_disabled");
	return simulator.get();
}

/** @throws SensoctoError `invalid_scenario`, listing every problem with its line and column. */
async function validScenario(yaml: string): Promise<Scenario> {
	try {
		return await parseScenario(yaml);
	} catch (error) {
		if (!(error instanceof ScenarioError)) throw error;
		throw new SensoctoError("invalid_scenario", { count: error.problems.length, problems: error.problems });
	}
}
