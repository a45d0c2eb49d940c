import type { SensorSummary } from "@sensocto/protocol";
import { expect, it, onTestFinished } from "vitest";
import { setTranslation } from "../text/word.ts";
import { distinctNames, withShownNames } from "./shown-names.ts";

it("names an unnamed connector by its id if the id is readable", () => {
	const nameOf = (connector_id: string, connector_name = "Unknown"): string =>
		withShownNames({ sensor_id: "bed-1", connector_id, connector_name } as SensorSummary).connector_name;
	expect(nameOf("greenhouse_gateway")).toBe("Greenhouse gateway");
	expect(nameOf("greenhouse_gateway", "Bed 1 to 4")).toBe("Bed 1 to 4");
	expect(nameOf("bed-1")).toBe("its own connection");
	expect(nameOf("0b5f3a9c-1b7e-4c55-9d7d-3a0d3c1f0e11")).toBe("its own connection");
});

it("distinguishes connectors that share a name", () => {
	const names = (...connectors: [string, string][]): string[] => [...distinctNames(connectors).values()];
	expect(names(["a", "Hub"], ["a", "Hub"], ["cellar", "MQTT"], ["attic", "MQTT"])).toEqual([
		"Hub",
		"MQTT (cellar)",
		"MQTT (attic)",
	]);
	expect(names(["0b5f3a9c-0e11", "Phone"], ["77aa3a9c-91f2", "Phone"])).toEqual([
		"Phone (0e11)",
		"Phone (91f2)",
	]);
	expect(names(["a-100001", "Plug"], ["b-100001", "Plug"])).toEqual(["Plug (a-100001)", "Plug (b-100001)"]);
});

it("translates built-in names to the current language and leaves user-defined names unchanged", () => {
	const named = (sensor_name: string, sensor_type: string) =>
		withShownNames({
			sensor_name,
			sensor_type,
			connector_name: sensor_name,
			provenance: "real",
		} as SensorSummary);
	const host = named("This machine", "host");
	expect(host.sensor_name).toBe("This machine");
	onTestFinished(() => setTranslation(() => undefined));
	setTranslation(() => "übersetzt");
	expect([host.sensor_name, host.connector_name]).toEqual(["übersetzt", "übersetzt"]);
	expect(named("Home", "host").sensor_name).toBe("Home");
	expect(named("Weather station", "generic").sensor_name).toBe("Weather station");
});
