import { setTimeout as delay } from "node:timers/promises";
import { HOUR_MS, MINUTE_MS } from "@sensocto/protocol";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { AUTH_REQUIRED, Caller } from "../harness/access-fixture.ts";
import { alarmOn, joinChannel, saveFormula } from "../harness/formula-clients.ts";
import { TestServer } from "../launch-server.ts";

const WITHIN = { timeout: 20_000, interval: 100 };
const SLOW = { max_gap_s: 3_600, rate_hz: null };

/** Time in which the results of a backlog are checked, in ms. */
const RECHECK_MS = 4_000;

let server: TestServer;
let ann: Caller;

beforeAll(async () => {
	server = await TestServer.launch({ ...AUTH_REQUIRED, SENSOR_GRACE_MS: "3000", MEASUREMENT_REPLIES: "all" });
	ann = await Caller.user(server);
});
afterAll(() => server?.stop());

/** Saves a formula with an alarm above 80, and waits until that is OK. */
async function watched(expression: string, signals: Record<string, string>, sampling: object = SLOW) {
	const formula = await saveFormula(ann, expression, signals, sampling);
	const { sensor_id } = formula;
	const settings = { sensor_id, attribute_id: "value", above: 80, offline: false };
	const { threshold } = await ann.ok("POST", "/api/me/thresholds", settings);
	const read = () => alarmOn(ann, sensor_id);
	const status = async () => (await read()).status;
	await expect.poll(status, WITHIN).toMatchObject({ state: "ok" });
	const change = (body: object) => ann.ok("PATCH", `/api/me/thresholds/${threshold.id}`, body);
	return { change, formula, read, status };
}

/** Sends levels that are `stepMs` apart. */
const upload = (sensorId: string, fromMs: number, stepMs: number, levels: readonly number[]) =>
	ann.feed(
		sensorId,
		`time_ms,level\n${levels.map((level, k) => `${fromMs + k * stepMs},${level}`).join("\n")}`,
	);

describe("a changed input", () => {
	const SUSPENDED = { state: "cannot_check", reason: "other_unit" };
	const setFactor = (sensorId: string, factor: number) =>
		ann.ok("PUT", `/api/sensors/${sensorId}/recipe`, {
			recipe: { version: 1, columns: { level: { factor } } },
		});

	it("suspends the limits until each factor is set back or they are confirmed, unless it is a calibration", async () => {
		for (const id of ["left", "right"]) await ann.feed(id, { level: 20 });
		const { change, read, status } = await watched("a + b", { a: "left/level", b: "right/level" });
		await setFactor("left", 1.05);
		expect((await read()).converted_limits).toBeNull();
		await setFactor("left", 10);
		await setFactor("right", 0.1);
		await ann.feed("left", { level: 20 });
		await expect.poll(status, WITHIN).toMatchObject(SUSPENDED);
		expect(await read()).toMatchObject({ alarm: null, converted_limits: { above: 80 } });
		await setFactor("right", 1);
		expect((await read()).converted_limits).not.toBeNull();

		await change({ above: 80 });
		// The last result can raise the alarm before the next one arrives, so both are equal.
		await ann.feed("left", { level: 20 });
		await expect.poll(read, WITHIN).toMatchObject({ status: { state: "firing" }, alarm: { value: 220 } });
		await setFactor("right", 10);
		await expect.poll(status, WITHIN).toMatchObject(SUSPENDED);
		await setFactor("right", 1);
		expect((await read()).converted_limits).toBeNull();
	});

	it("suspends the limits while the samples are rescaled", async () => {
		await ann.feed("vat", { level: 50 });
		const { status } = await watched("x + 1", { x: "vat/level" });
		const { edit } = await ann.ok("POST", "/api/sensors/vat/samples/rescale", {
			attribute: "level",
			factor: 10,
		});
		await expect.poll(status, WITHIN).toMatchObject(SUSPENDED);
		await ann.ok("POST", `/api/sensors/vat/edits/${edit.id}/undo`);
		await expect.poll(status, WITHIN).toMatchObject({ state: "ok" });
	});

	it("does not count as offline, and the limits apply again once the formula is saved and they are confirmed", async () => {
		await ann.feed("tank", { level: "50 cm" });
		const { change, formula, read, status } = await watched("x + 1", { x: "tank/level" });
		await change({ offline: true });
		await ann.ok("PATCH", "/api/sensors/tank/attributes/level", { unit: "mm" });
		await expect.poll(read, WITHIN).toMatchObject({ status: SUSPENDED, alarm: { reason: "other_unit" } });
		expect((await ann.ok("GET", `/api/sensors/${formula.sensor_id}`)).sensor.status).toBe("online");
		await change({ above: 80 });
		expect(await status()).toMatchObject(SUSPENDED);
		await ann.ok("PATCH", formula.path, { inputs: formula.inputs });
		await ann.feed("tank", { level: "51 cm" });
		await expect.poll(status, WITHIN).toMatchObject({ state: "ok" });
	});

	it("leaves the limits and an earlier alarm in the unit that they had", async () => {
		await ann.feed("attic", { temperature: "35 °C" });
		await ann.ok("POST", "/api/me/thresholds", {
			sensor_id: "attic",
			attribute_id: "temperature",
			above: 30,
		});
		await ann.feed("attic", { temperature: "21 °C" });
		await expect.poll(() => alarmOn(ann, "attic"), WITHIN).toMatchObject({ status: { state: "ok" } });
		await ann.ok("PATCH", "/api/sensors/attic/attributes/temperature", { unit: "°F" });
		expect(await alarmOn(ann, "attic")).toMatchObject({
			limits_unit: "°C",
			alarm: { unit: "°C", value: 35 },
		});
	});

	it("cannot be checked while the values are rejected", async () => {
		const device = await joinChannel(ann, "sensor:well", {
			attributes: { level: { attribute_type: "numeric" } },
		});
		const send = (payload: unknown) =>
			device.push("measurement", { attribute_id: "level", payload, timestamp: Date.now() });
		await send(5);
		const { status } = await watched("x", { x: "well/level" });
		await send("probe error");
		await expect.poll(status, WITHIN).toMatchObject({ state: "cannot_check", reason: "rejected_value" });
	});
});

describe("a backlog", () => {
	it("raises a late alarm for its first crossing if it follows a newer sample", async () => {
		await ann.feed("freezer", { level: 1 });
		const { read } = await watched("x + 0.5", { x: "freezer/level" });
		const fromMs = Date.now() - HOUR_MS;
		await upload("freezer", fromMs, MINUTE_MS, [1, 90, 95, 1]);
		const at = new Date(fromMs + MINUTE_MS).toISOString();
		await expect
			.poll(read, WITHIN)
			.toMatchObject({ status: { state: "ok" }, alarm: { at, late: true, value: 90.5 } });
	});

	it("raises its alarm although the formula is saved again meanwhile", async () => {
		await ann.feed("chest", { level: 1 });
		const { formula, read } = await watched("x + 0.5", { x: "chest/level" });
		await upload("chest", Date.now() - HOUR_MS, MINUTE_MS, [1, 90, 1]);
		for (let turn = 0; turn < 8; turn++) {
			await ann.ok("PATCH", formula.path, { name: `Chest ${turn}` });
			await delay(200);
		}
		await expect.poll(read, WITHIN).toMatchObject({ alarm: { value: 90.5 } });
	});

	it("raises an alarm if another input has gone on, and repeats none", async () => {
		const fromMs = Date.now() - 10 * MINUTE_MS;
		await upload("logger", fromMs, 0, [1]);
		await upload("mains", fromMs, 10 * MINUTE_MS - 1_000, [2, 1]);
		const { change, read, status } = await watched("a + b", { a: "logger/level", b: "mains/level" });
		await upload("logger", fromMs + 5 * MINUTE_MS, 1_000, [90, 1]);
		await expect.poll(read, WITHIN).toMatchObject({ alarm: { value: 92, ended_at: expect.any(String) } });

		const beforeMs = Date.now();
		await ann.feed("mains", { level: 100 });
		await expect.poll(status, WITHIN).toMatchObject({ state: "firing" });
		await ann.feed("mains", { level: 2 });
		await expect.poll(status, WITHIN).toMatchObject({ state: "ok" });
		await change({ acknowledged: true });
		await upload("logger", beforeMs - 2, 1, [3, 4]);
		await delay(RECHECK_MS);
		expect((await read()).alarm).toBeNull();
	});

	it("raises an alarm at the start of a batch that is larger than the input's buffer", async () => {
		const fromMs = Date.now() - HOUR_MS;
		await upload("geophone", fromMs, 20, Array(500).fill(1));
		const { read } = await watched("2 * x", { x: "geophone/level" }, {});
		await upload("geophone", fromMs + 10_000, 20, Array(45_000).fill(1).with(100, 50));
		await expect.poll(read, WITHIN).toMatchObject({ alarm: { value: 100 } });
	});

	it("raises an alarm after a restart, when the last sample has expired", { timeout: 120_000 }, async () => {
		await ann.feed("cooler", { level: 1 });
		const { read } = await watched("x + 0.5", { x: "cooler/level" }, { max_gap_s: 3, rate_hz: null });
		const stoppedMs = Date.now();
		await delay(4_500);
		server = await server.restart();
		ann.server = server;
		await upload("cooler", stoppedMs, 500, [1, 90, 1, 1]);
		await expect.poll(read, WITHIN).toMatchObject({ alarm: { value: 90.5 } });
	});
});

it("follows a deletion and its undo like the alarm of its input", async () => {
	const startMs = Date.now() - 3_000;
	await upload("kiln", startMs, 1_000, [20, 21]);
	const { read } = await watched("x + 1", { x: "kiln/level" });
	await ann.ok("POST", "/api/me/thresholds", {
		sensor_id: "kiln",
		attribute_id: "level",
		above: 80,
		offline: false,
	});
	const both = () => Promise.all([alarmOn(ann, "kiln"), read()]);
	const hotMs = Date.now();
	await upload("kiln", hotMs, 1, [150]);
	const firing = [150, 151].map((value) => ({
		status: { state: "firing" },
		alarm: { value, ended_at: null },
	}));
	await expect.poll(both, WITHIN).toMatchObject(firing);
	const raised = (await both()).map(({ alarm, status }) => ({ alarm, status }));

	await ann.ok("DELETE", `/api/sensors/kiln/samples?from=${hotMs}&to=${hotMs + 1}`);
	await delay(RECHECK_MS);
	const unchecked = {
		status: { state: "cannot_check", reason: "no_value" },
		alarm: { value: null, ended_at: null },
	};
	expect(await both()).toMatchObject([unchecked, unchecked]);
	await ann.ok("POST", "/api/sensors/kiln/restore");
	await expect.poll(both, WITHIN).toMatchObject(raised);

	// The alarm's sample is no longer the newest one.
	await upload("kiln", Date.now(), 1, [160]);
	await ann.ok("DELETE", "/api/sensors/kiln");
	const gone = { status: { reason: "sensor_gone" } };
	await expect.poll(both, WITHIN).toMatchObject([gone, gone]);
	await ann.ok("POST", "/api/sensors/kiln/restore");
	await expect.poll(both, WITHIN).toMatchObject(raised);
});
