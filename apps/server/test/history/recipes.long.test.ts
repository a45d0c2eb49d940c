import type { AttributeSummary } from "@sensocto/protocol";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { AUTH_REQUIRED, Caller, push } from "../harness/access-fixture.ts";
import { queryDatabase } from "../harness/query-database.ts";
import { TestServer, temporaryDirectory } from "../launch-server.ts";

const dataDir = temporaryDirectory();
let server: TestServer;
let ann: Caller;
beforeAll(async () => {
	server = await TestServer.launch({ ...AUTH_REQUIRED, DATA_DIR: dataDir });
	ann = await Caller.user(server);
});
afterAll(() => server?.stop());

const WAIT = { timeout: 30_000 };

async function lastValues(path: string): Promise<string[]> {
	const { attributes } = (await ann.ok("GET", path)).sensor;
	return attributes
		.map((each: AttributeSummary) => `${each.attribute_id}=${each.last_value?.payload}${each.unit ?? ""}`)
		.sort();
}

const stored = async (id: string): Promise<string> =>
	JSON.stringify(
		await queryDatabase(dataDir, `select recipe from sensor_recipes where sensor_id like '${id}%'`),
	);

it("stores a recipe at the first message, and lets the owner preview and correct it", async () => {
	const path = "/api/sensors/fridge";
	const body = { temp: 40, raw: 405, door: "ajar", gap_mm: 3 };
	await ann.ok("POST", `${path}/data`, body);
	const { recipe } = await ann.ok("GET", `${path}/recipe`);
	expect(recipe).toEqual({
		version: 1,
		columns: { temp: {}, raw: {}, door: {}, gap_mm: { unit: "mm" } },
	});
	await expect.poll(() => stored("fridge"), WAIT).toContain("gap_mm");

	await ann.ok("PUT", `${path}/recipe`, { recipe });
	await ann.ok("POST", `${path}/data`, body);
	const unchanged = ["door=ajar", "gap_mm=3mm", "raw=405", "temp=40"];
	expect(await lastValues(path)).toEqual(unchanged);

	recipe.columns = {
		temp: { unit: "°F" },
		raw: { name: "Level", factor: 0.1, unit: "cm" },
		door: { states: { ajar: 1 } },
		gap_mm: { unit: "cm" },
	};
	const { signals } = await ann.ok("POST", `${path}/recipe/preview`, { recipe });
	expect(signals).toMatchObject([
		{ field: "temp", unit: "°F", values: [40, 40] },
		{ field: "raw", name: "Level", unit: "cm", values: [40.5, 40.5] },
		{ field: "door", values: [1, 1] },
		{ field: "gap_mm", unit: "cm", values: [3, 3] },
	]);
	expect(await lastValues(path)).toEqual(unchanged);

	await ann.ok("PUT", `${path}/recipe`, { recipe });
	await ann.ok("POST", `${path}/data`, { ...body, added: 1 });
	expect(await lastValues(path)).toEqual(["added=1", "door=1", "gap_mm=3cm", "raw=40.5cm", "temp=40°F"]);
	await expect.poll(() => stored("fridge"), WAIT).toMatch(/Level.*added/);
	await ann.ok("POST", `${path}/data`, { temp: "10 °C" });
	expect(await lastValues(path)).toContain("temp=50°F");
	expect(await ann.ok("GET", "/api/export?sensors=fridge&format=csv")).toContain("temp [°F]");
});

it("keeps checking an alarm when the device first states the unit of its signal", async () => {
	const path = `/api/sensors/${encodeURIComponent("hall/climate/hall")}`;
	const write = (value: number) =>
		ann.ok(
			"POST",
			"/write",
			`hall,domain=climate,entity_id=hall temperature=${value},temperature_unit_str="°F"`,
		);
	await ann.ok("POST", `${path}/data`, { temperature: 68 });
	const { sensor_id } = (await ann.ok("GET", path)).sensor;
	const { threshold } = await ann.ok("POST", "/api/me/thresholds", {
		sensor_id,
		attribute_id: "temperature",
		above: 75,
	});
	onTestFinished(() => ann.ok("DELETE", `/api/me/thresholds/${threshold.id}`));
	const current = async () => (await ann.ok("GET", "/api/me/thresholds")).thresholds[0];

	await write(80);
	await expect.poll(current, WAIT).toMatchObject({ alarm: { value: 80 } });
	await write(70);
	await expect.poll(current, WAIT).toMatchObject({ status: { state: "ok" } });
	expect((await ann.ok("GET", `${path}/recipe`)).misfits).toEqual([]);
	await expect
		.poll(() => ann.ok("GET", `${path}/attributes/temperature/history`), WAIT)
		.toMatchObject({ v: [68, 80, 70] });
	expect(await lastValues(path)).toContain("temperature=70°F");
});

it("shows messages and misfits only to the owner, without secrets", async () => {
	await ann.ok("POST", "/api/sensors/probe/data", { temp: 20, a: 1, api_key: "hunter2" });
	await ann.send("POST", "/api/sensors/probe/data", { temp: "warm", a: 2 });
	const { sensor } = await ann.ok("PATCH", "/api/sensors/probe", { visibility: "public" });
	const path = `/api/sensors/${sensor.sensor_id}/recipe`;
	const { messages, misfits, recipe } = await ann.ok("GET", path);
	expect(messages[0].text).toBe('{"temp":20,"a":1,"api_key":"…"}');
	expect(misfits).toMatchObject([
		{ field: "api_key", is_dropped: true },
		{ count: 1, message: expect.stringContaining("warm") },
	]);
	expect(JSON.stringify(misfits)).not.toContain("hunter2");
	expect(await lastValues("/api/sensors/probe")).toContain("a=2");

	expect((await (await Caller.user(server)).send("GET", path)).status).toBe(403);
	const operator = await Caller.operator(server);
	expect(await operator.ok("GET", path)).toEqual({
		recipe,
		chosen: [],
		messages: [],
		misfits: [],
		offers: [],
		successors: {},
	});
	expect((await operator.ok("POST", `${path}/preview`, { recipe })).signals).toEqual([]);

	const invalid = await ann.send("PUT", path, { recipe: { version: 1, time: { zone: "Mars" } } });
	expect([invalid.status, invalid.body.message]).toEqual([422, expect.stringMatching(/time.zone/)]);
});

it("offers the recipe of a device with the same fields to its owner alone", async () => {
	const bob = await Caller.user(server);
	await ann.ok("POST", "/api/sensors/tank-1/data", { depth: 215 });
	await ann.ok("POST", "/api/sensors/tank-2/data", { depth: 220 });
	await ann.ok("POST", "/api/sensors/scale/data", { mass: 70 });
	await bob.ok("POST", "/api/sensors/tank-3/data", { depth: 225 });
	const offers = async (caller: Caller, id: string) =>
		(await caller.ok("GET", `/api/sensors/${id}/recipe`)).offers;
	expect(await offers(ann, "tank-2")).toEqual([]);

	const columns = { depth: { factor: 0.1, unit: "cm" } };
	await ann.ok("PUT", "/api/sensors/tank-1/recipe", { recipe: { version: 1, columns } });
	expect(await offers(ann, "tank-2")).toMatchObject([{ sensor_name: "tank-1", recipe: { columns } }]);
	expect(await offers(ann, "scale")).toEqual([]);
	expect(await offers(bob, "tank-3")).toEqual([]);
});

it("gives the current rules to a sensor that a channel has created", async () => {
	const socket = await ann.socket();
	onTestFinished(() => socket.close());
	const join = { sensor_id: "joined", sensor_name: "Joined", connector_id: "joined" };
	await push(socket, "sensocto:sensor:joined", "phx_join", join);
	const time = Date.now() - 600_000;
	for (const total of [1, 2]) await ann.ok("POST", "/write?precision=ms", `joined total=${total} ${time}`);
	const { sensor } = await ann.ok("GET", "/api/sensors/joined");
	expect(sensor.attributes[0].last_value).toEqual({ payload: 2, timestamp: time });
	expect((await ann.ok("GET", "/api/sensors/joined/recipe")).recipe.version).toBe(1);
});

it("stores the recipe of a sensor whose first message arrives just before a shutdown", async () => {
	const first = await TestServer.launch();
	await new Caller(first, "").ok("POST", "/api/sensors/last/data", { gap_mm: 3 });
	const second = await first.restart();
	onTestFinished(() => second.stop());
	const { recipe } = await new Caller(second, "").ok("GET", "/api/sensors/last/recipe");
	expect(recipe).toMatchObject({ columns: { gap_mm: { unit: "mm" } } });
});
