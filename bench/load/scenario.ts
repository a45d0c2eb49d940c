import { setTimeout as sleep } from "node:timers/promises";
import { SensoctoServer } from "../sensocto-server.ts";

/** Timeout for the simulated devices to join and start sending, in ms. */
const JOIN_MS = 60_000;
const POLL_MS = 200;

interface Listed {
	sensors: { attributes: { last_value: unknown }[] }[];
}

/** Returns the number of sensors that have sent a value. */
async function sending(base: string): Promise<number> {
	const { sensors } = (await (await fetch(`${base}/sensors`)).json()) as Listed;
	return sensors.filter(({ attributes }) => attributes.some((one) => one.last_value !== null)).length;
}

/** Starts a server that runs a scenario, and waits until `sensors` sensors have sent a value. */
export async function startWithScenario(
	root: string,
	yaml: string,
	sensors: number,
	env: Readonly<Record<string, string>> = {},
): Promise<SensoctoServer> {
	const server = await SensoctoServer.start(root, {
		SIMULATOR_ENABLED: "true",
		HOST_SENSOR: "false",
		...env,
	});
	const base = `http://127.0.0.1:${server.port}/api`;
	const call = async (path: string, method: string, body?: unknown): Promise<void> => {
		const json = { body: JSON.stringify(body), headers: { "content-type": "application/json" } };
		const response = await fetch(`${base}${path}`, { method, ...(body === undefined ? {} : json) });
		if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${await response.text()}`);
	};
	try {
		await call("/simulator/scenarios/benchmark", "PUT", { yaml });
		await call("/simulator/scenarios/benchmark/start", "POST");
		const deadline = performance.now() + JOIN_MS;
		while ((await sending(base)) < sensors) {
			if (performance.now() > deadline)
				throw new Error(`only ${await sending(base)} of ${sensors} sensors are sending`);
			await sleep(POLL_MS);
		}
	} catch (error) {
		await server.stop();
		throw error;
	}
	return server;
}
