import { flag, list } from "../setting-kinds.ts";

/** Settings for the simulator and the host sensor. */
export const simulatorSettings = {
	SIMULATOR_ENABLED: flag.default(true).describe("Whether scenarios can be run inside the server."),
	SIMULATOR_AUTOSTART: list.describe("Scenarios to start with the server, comma separated, e.g. `demo`."),
	DEMO_ROOM: flag
		.default(false)
		.describe(
			"Whether to create a room with simulated people and earlier sessions, once. Ignored if sign-in is required.",
		),
	HOST_SENSOR: flag
		.default(true)
		.describe("Whether this machine's CPU, memory and temperatures appear as a sensor."),
};
