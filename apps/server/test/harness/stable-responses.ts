import type { TestServer } from "../launch-server.ts";

/** The sensor, scenario and module in the release's sample data. */
const SENSOR = "kept-lab";
const SCENARIO = "kept-scenario";
const MODULE = "CircadianScheduler";

/** From a second before the first sample to a quarter of an hour after, in ms. */
const RANGE_MS = [-1_000, 900_000] as const;

type Json = Record<string, unknown>;

function pick(from: Json | undefined, names: readonly string[]): Json {
	return Object.fromEntries(names.map((name) => [name, from?.[name] ?? null]));
}

/** Returns the stable parts of a server's responses about the sample data. */
export async function answersOf(server: TestServer, baseMs: number): Promise<Json> {
	const get = async (route: string): Promise<Json> => {
		const { body, status } = await server.request(route);
		if (status !== 200) throw new Error(`${route} returned status ${status}`);
		return body as Json;
	};
	const sensor = (await get(`/api/sensors/${SENSOR}`)).sensor as Json;
	const attributes = sensor.attributes as Json[];
	const range = `from=${baseMs + RANGE_MS[0]}&to=${baseMs + RANGE_MS[1]}&max_points=20000`;
	const history = await Promise.all(
		attributes.map(async ({ attribute_id: id }) => {
			const answer = await get(`/api/sensors/${SENSOR}/attributes/${id}/history?${range}`);
			return [id, { n: (answer.dt as unknown[]).length, ...pick(answer, ["t0", "dt", "v"]) }] as const;
		}),
	);
	const { scenarios } = (await get("/api/simulator")) as { scenarios: Json[] };
	const { modules } = (await get("/api/admin/overview")) as { modules: Json[] };
	const names = ["sensor_id", "sensor_name", "sensor_type", "connector_id", "connector_name"];
	return {
		sensors: { [SENSOR]: pick(sensor, names) },
		attributes: Object.fromEntries(
			attributes.map((each) => [each.attribute_id, pick(each, ["attribute_type", "unit", "display_name"])]),
		),
		history: Object.fromEntries(history),
		scenario: pick(
			scenarios.find(({ name }) => name === SCENARIO),
			["name", "title", "source"],
		),
		module: modules.find((each) => (each.module ?? each.name) === MODULE)?.mode,
	};
}
