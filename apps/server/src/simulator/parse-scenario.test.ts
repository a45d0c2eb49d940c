import { loadScenario, readReadyMadeScenario, ScenarioError } from "@sensocto/simulator";
import { expect, it } from "vitest";
import { parseScenario } from "./parse-scenario.ts";

const LONG_COMMENT = `# ${"-".repeat(5_000)}\n`;

it("returns the same scenario for a long text as `loadScenario`", async () => {
	const yaml = LONG_COMMENT + (await readReadyMadeScenario("massive-study"));
	const scenario = await parseScenario(yaml);
	expect(scenario).toEqual(loadScenario(yaml));
	expect(await parseScenario(yaml)).toBe(scenario);
});

it("reports the problems of a long text with their lines", async () => {
	const error = await parseScenario(`${LONG_COMMENT}connectors: 1`).catch((thrown) => thrown);
	expect(error).toBeInstanceOf(ScenarioError);
	expect(error.problems).toContainEqual(expect.objectContaining({ line: 2, path: "connectors" }));
});
