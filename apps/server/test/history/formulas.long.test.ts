import { setTimeout as delay } from "node:timers/promises";
import { afterAll, beforeAll, expect, it } from "vitest";
import { AUTH_REQUIRED, Caller } from "../harness/access-fixture.ts";
import {
	alarmOn,
	joinChannel,
	saveFormula,
	storedResults,
	watchFormula,
} from "../harness/formula-clients.ts";
import { TestServer } from "../launch-server.ts";

const WITHIN = { timeout: 20_000, interval: 50 };
const SLOW = { max_gap_s: 3_600, rate_hz: null };

let server: TestServer;
let ann: Caller;
let ben: Caller;

beforeAll(async () => {
	server = await TestServer.launch({ ...AUTH_REQUIRED, MEASUREMENT_REPLIES: "all" });
	[ann, ben] = [await Caller.user(server), await Caller.user(server, "Ben")];
});
afterAll(() => server?.stop());

const values = async (reader: Caller, sensorId: string) =>
	(await storedResults(reader, sensorId)).map(([, value]) => value);
const statusOf = async (author: Caller, { path }: { path: string }) =>
	(await author.ok("GET", path)).formula.status;
const running = async () =>
	Number(/^sensocto_formulas_running (\d+)/m.exec(await ann.ok("GET", "/metrics"))![1]);

it("sends live results that equal a later read, for uneven batches of two waveforms, and runs only while it is watched", async () => {
	const t0 = Date.now() - 12_000;
	const attributes = {
		fast: { attribute_type: "eeg", sampling_rate: 250 },
		slow: { attribute_type: "eeg", sampling_rate: 125 },
	};
	const device = await joinChannel(ann, "sensor:cap", { attributes });
	const waveform = (id: keyof typeof attributes) => {
		let count = 0;
		const send = (samples: number) => {
			const numbers = Array.from({ length: samples }, () => count++);
			const dt = numbers.map((n) => (1_000 * n) / attributes[id].sampling_rate);
			return device.push("measurements_columns", {
				t0,
				columns: { [id]: { dt, v: numbers.map((n) => 500 + ((n * 37) % 101)) } },
			});
		};
		return { send };
	};
	const [fast, slow] = [waveform("fast"), waveform("slow")];
	await Promise.all([fast.send(2_500), slow.send(1_250)]);
	const { sensor_id } = await saveFormula(ann, "bandpower(a - b, 8, 12, 1s)", {
		a: "cap/fast",
		b: "cap/slow",
	});
	expect(await running()).toBe(0);

	const viewer = await watchFormula(ann, sensor_id);
	await expect.poll(viewer.last, WITHIN).toBeGreaterThan(0);
	await expect
		.poll(() => device.events("backpressure_config").at(-1)?.attention_level, WITHIN)
		.not.toBe("none");
	for (const samples of [7, 143, 100, 1, 249]) {
		await fast.send(samples);
		await delay(120);
		await slow.send(50);
	}
	await slow.send(1);
	const stored = new Map(await storedResults(ann, sensor_id));
	await expect.poll(() => viewer.results().length, WITHIN).toBeGreaterThanOrEqual(500);
	for (const [time, value] of viewer.results()) expect(value! / stored.get(time)!).toBeCloseTo(1, 4);

	await viewer.close();
	await expect.poll(running, WITHIN).toBe(0);
	expect((await ann.ok("GET", `/api/sensors/${sensor_id}`)).sensor.attributes[0].last_value).toBeNull();
});

it("continues from the history after a batch that is larger than the input's buffer", async () => {
	const startMs = Date.now() - 200_000;
	const rows = (from: number, to: number) =>
		`time_ms,level\n${Array.from({ length: to - from }, (_, k) => `${startMs + 20 * (from + k)},${from + k}`).join("\n")}`;
	await ann.feed("logger", rows(0, 500));
	const { sensor_id } = await saveFormula(ann, "x - ago(x, 100s)", { x: "logger/level" });
	const viewer = await watchFormula(ann, sensor_id);
	await expect.poll(viewer.last, WITHIN).toBeNull();
	await delay(300);
	await ann.feed("logger", rows(500, 9_000));
	await expect.poll(viewer.last, WITHIN).toBe(5_000);
});

it("raises an alarm from two sensors, also for a late sample, and not again after a restart", {
	timeout: 120_000,
}, async () => {
	await ann.feed("window", { open: false });
	await ann.feed("heater", { power: 0 });
	const { sensor_id } = await saveFormula(
		ann,
		"open and power > 0",
		{ open: "window/open", power: "heater/power" },
		SLOW,
	);
	await ann.ok("POST", "/api/me/thresholds", { sensor_id, attribute_id: "value", above: 0.5 });
	const state = async () => (await alarmOn(ann, sensor_id)).status.state;
	await expect.poll(state, WITHIN).toBe("ok");
	const beforeWindow = Date.now();
	await delay(20);
	await ann.feed("window", { open: true });
	await delay(500);
	await ann.feed("heater", { power: 900, timestamp: beforeWindow });
	await expect.poll(state, WITHIN).toBe("firing");
	const { alarm } = await alarmOn(ann, sensor_id);
	// The results came milliseconds apart, but each holds for an hour.
	expect((await ann.ok("GET", `/api/sensors/${sensor_id}`)).sensor.attributes[0].interval_ms).toBe(1_200_000);

	server = await server.restart();
	ann.server = server;
	ben.server = server;
	const last = async () =>
		(await ann.ok("GET", `/api/sensors/${sensor_id}`)).sensor.attributes[0].last_value?.payload;
	await expect.poll(last, WITHIN).toBe(1);
	expect(await alarmOn(ann, sensor_id)).toMatchObject({
		status: { state: "firing" },
		alarm: { at: alarm.at },
	});
	await ann.feed("window", { open: false });
	await expect.poll(state, WITHIN).toBe("ok");
	await ann.feed("window", { open: true });
	await expect.poll(state, WITHIN).toBe("firing");
});

it("becomes unknown when its input expires", async () => {
	await ann.feed("brief", { level: 4 });
	const { sensor_id } = await saveFormula(ann, "x / 2", { x: "brief/level" }, { max_gap_s: 3 });
	const viewer = await watchFormula(ann, sensor_id, 60_000);
	await expect.poll(() => viewer.results().map(([, value]) => value), WITHIN).toEqual([2, null]);
});

it("follows an edit of the formula and a deletion of samples, live and in the past", async () => {
	for (const level of [1, 2, 30]) await ann.feed("tank", { level });
	const formula = await saveFormula(ann, "2 * x", { x: "tank/level" }, SLOW);
	const viewer = await watchFormula(ann, formula.sensor_id);
	await expect.poll(viewer.last, WITHIN).toBe(60);
	await ann.ok("PATCH", formula.path, { expression: "3 * x" });
	await expect.poll(viewer.last, WITHIN).toBe(90);
	const [time] = (await storedResults(ann, formula.sensor_id)).at(-1)!;
	await ann.ok("DELETE", `/api/sensors/tank/samples?from=${Math.floor(time)}`);
	expect(await values(ann, formula.sensor_id)).toEqual([3, 6]);
	await expect.poll((await watchFormula(ann, formula.sensor_id)).last, WITHIN).toBe(6);
});

it("has no values, and gives the reason, while an input is unshared, relabelled or deleted", async () => {
	const room = await ben.room(ann);
	await ben.feed("bens", { temperature: "20 °C" });
	await ben.ok("POST", `${room.path}/sensors/bens`);
	await ben.feed("bens", { temperature: 21 });
	const formula = await saveFormula(ann, "x", { x: "bens/temperature" }, SLOW);
	const { sensor_id } = formula;
	await ann.ok("POST", "/api/me/thresholds", { sensor_id, attribute_id: "value", above: 100 });
	const alarm = () => alarmOn(ann, sensor_id);
	const viewer = await watchFormula(ann, sensor_id, 60_000);
	await expect.poll(viewer.last, WITHIN).toBe(21);

	await ben.ok("PATCH", `/api/sensors/bens/rooms/${room.id}`, { paused: true });
	await ben.feed("bens", { temperature: 777 });
	await expect.poll(alarm, WITHIN).toMatchObject({ status: { state: "cannot_check", reason: "not_shared" } });
	await ben.ok("PATCH", `/api/sensors/bens/rooms/${room.id}`, { paused: false });
	await ben.feed("bens", { temperature: 22 });
	await expect.poll(viewer.last, WITHIN).toBe(22);
	expect(await values(ann, sensor_id)).toEqual([21, 22]);
	expect(viewer.results().map(([, value]) => value)).not.toContain(777);
	await expect.poll(alarm, WITHIN).toMatchObject({ status: { state: "ok" }, alarm: null });

	await ben.ok("PATCH", "/api/sensors/bens/attributes/temperature", { unit: "K" });
	expect(await statusOf(ann, formula)).toBe("unit_changed");
	await expect.poll(viewer.last, WITHIN).toBeNull();
	await expect.poll(alarm, WITHIN).toMatchObject({ status: { state: "cannot_check" } });
	await ann.ok("PATCH", formula.path, { inputs: formula.inputs });
	await expect.poll(viewer.last, WITHIN).toBe(22);

	await ben.ok("PATCH", "/api/sensors/bens", { visibility: "private" });
	expect((await ann.ok("GET", formula.path)).formula).toMatchObject({
		status: "input_not_readable",
		status_input: "x",
		inputs: { x: { sensor_id: "" } },
	});
	expect(await ann.ok("GET", `/api/sensors/${sensor_id}/attributes/value/history`)).toMatchObject({
		v: [],
		missing_inputs: [{ input: "x" }],
	});
	expect(await alarm()).toMatchObject({ status: { state: "cannot_check", reason: "not_shared" } });

	await ann.feed("gone", { level: 1 });
	const orphan = await saveFormula(ann, "x", { x: "gone/level" });
	await ann.ok("DELETE", "/api/sensors/gone");
	expect(await statusOf(ann, orphan)).toBe("input_deleted");
});

it("follows its input's rate, unless the author has chosen one", { timeout: 60_000 }, async () => {
	const startMs = Date.now() - 200_000;
	const rows = (fromMs: number, stepMs: number, length: number) =>
		`time_ms,level\n${Array.from({ length }, (_, k) => `${fromMs + stepMs * k},${k % 7}`).join("\n")}`;
	await ann.feed("retuned", rows(startMs, 20, 1_000));
	const formula = await saveFormula(ann, "lowpass(x, 5)", { x: "retuned/level" });
	const chosen = await saveFormula(ann, "lowpass(x, 5)", { x: "retuned/level" }, { rate_hz: 50 });
	expect(formula.inputs.x).toMatchObject({ rate_hz: 50, max_gap_s: 2, proposed: { rate_hz: true } });
	const before = await values(ann, formula.sensor_id);
	await ann.feed("retuned", rows(startMs + 20_000, 10, 9_000));
	await expect.poll(() => statusOf(ann, chosen), WITHIN).toBe("rate_changed");
	expect(await values(ann, chosen.sensor_id)).toEqual([]);
	const current = async () => (await ann.ok("GET", formula.path)).formula;
	await expect.poll(current, WITHIN).toMatchObject({ status: "ok", inputs: { x: { rate_hz: 100 } } });
	expect((await values(ann, formula.sensor_id)).slice(0, 999)).toEqual(before.slice(0, 999));
});

it("keeps the past known after its input has become faster", async () => {
	const startMs = Date.now() - 4 * 3_600_000;
	const times = Array.from(
		{ length: 9_020 },
		(_, k) => startMs + (k < 20 ? 60_000 * k : 1_180_000 + 1_100 * k),
	);
	await ann.feed("hurried", `time_ms,level\n${times.map((time) => `${time},1`).join("\n")}`);
	const { inputs, sensor_id } = await saveFormula(ann, "x * 2", { x: "hurried/level" });
	expect(inputs.x.max_gap_s).toBe(5);
	const path = `/api/sensors/${sensor_id}/attributes/value/history?from=${startMs}&to=${times[19]}`;
	expect(await ann.ok("GET", path)).toMatchObject({ v: Array(20).fill(2), gaps: [], missing_inputs: [] });
});

it("converts an input to the unit that the expression requires, or rejects it", async () => {
	await ann.feed("porch", { temperature: "68 °F", level: 3, location: { lat: 47, lon: 8, speed: 10 } });
	const { sensor_id } = await saveFormula(ann, "x[°C]", { x: "porch/temperature" }, SLOW);
	expect(await values(ann, sensor_id)).toEqual([expect.closeTo(20)]);
	expect((await ann.ok("GET", `/api/sensors/${sensor_id}`)).sensor.attributes[0].fixed_unit).toBe(true);
	const speed = await saveFormula(ann, "x[km/h]", { x: "porch/location" }, { ...SLOW, field: "speed" });
	expect(await values(ann, speed.sensor_id)).toEqual([expect.closeTo(36)]);
	const inputs = { x: { sensor_id: "porch", attribute_id: "level" } };
	const { body } = await ann.send("POST", "/api/formulas", { name: "Bad", expression: "1 + x[°C]", inputs });
	expect(body).toMatchObject({ error: "invalid_expression", details: { position: 4 } });
});

it("is hidden from other users, and cannot be shared, fed, edited as a sensor or used as an input", async () => {
	await ann.feed("own", { level: 1 });
	await ann.ok("PATCH", "/api/sensors/own", { visibility: "public" });
	const formula = await saveFormula(ann, "x", { x: "own/level" });
	await ann.ok("PATCH", formula.path, { name: "Secret" });
	const sensor = `/api/sensors/${formula.sensor_id}`;
	const room = await ann.room(ben);
	for (const path of [
		formula.path,
		sensor,
		`${sensor}/attributes/value/history`,
		`/api/export?sensors=${formula.sensor_id}`,
	])
		expect(await ben.status(path), path).toBe(404);
	for (const path of ["/api/sensors", "/api/search?q=Secret"]) {
		await expect.poll(async () => JSON.stringify(await ann.ok("GET", path)), WITHIN).toContain(formula.id);
		expect(JSON.stringify(await ben.ok("GET", path)), path).not.toContain(formula.id);
	}
	const asInput = { x: { sensor_id: formula.sensor_id, attribute_id: "value" } };
	for (const [method, path, body] of [
		["POST", `${room.path}/sensors/${formula.sensor_id}`],
		["PATCH", sensor, { visibility: "public" }],
		["DELETE", sensor],
		["POST", `${sensor}/data`, { value: 1 }],
		["PUT", `/api/sensors/own/links/${formula.sensor_id}`, { kind: "pair" }],
		["POST", "/api/replays", { sensors: [formula.sensor_id] }],
		["POST", "/api/formulas", { name: "Cycle", expression: "x", inputs: asInput }],
	] as const) {
		const { status } = await ann.send(method, path, body);
		expect(Math.floor(status / 100), `${method} ${path}`).toBe(4);
	}
	await ann.ok("DELETE", formula.path);
	expect(await ann.status(sensor)).toBe(404);
});

it("rejects bad input with its cause", async () => {
	await ann.feed("wrist", { accelerometer: { x: 1, y: 2, z: 2 }, greeting: "hello" });
	const input = { sensor_id: "wrist", attribute_id: "accelerometer" };
	const save = async (expression: string, x: object) =>
		(await ann.send("POST", "/api/formulas", { name: "Bad", expression, inputs: { x } })).body;
	expect(await save("x + * 2", { ...input, field: "y" })).toMatchObject({
		error: "invalid_expression",
		details: { position: 4 },
	});
	expect((await save("x", { ...input, attribute_id: "greeting" })).message).toContain(
		"neither numbers nor states",
	);
	expect((await save("x", input)).message).toContain("one of x, y, z");
	expect(await save("x", { ...input, attribute_id: "none" })).toMatchObject({ error: "attribute_not_found" });
	expect(await save("x", { ...input, field: "y", rate_hz: 300_000 })).toMatchObject({
		error: "too_many_formulas",
	});
	expect(await values(ann, (await save("x", { ...input, field: "y" })).formula.sensor_id)).toEqual([2]);
});

it("includes a sample in every read as soon as it is accepted, also as the input of a formula", async () => {
	const device = await joinChannel(ann, "sensor:prompt", {});
	const start = Date.now() - 60_000;
	let count = 0;
	const afterSample = async (path: string) => {
		await device.push("measurement", {
			attribute_id: "level",
			payload: 1,
			timestamp: start + 1_000 * count++,
		});
		return ann.ok("GET", `/api/sensors/${path}`);
	};
	const range = `from=${start}&to=${start + 60_000}`;
	const day = (ms: number) => new Date(ms).toISOString().slice(0, 10);
	const level = "prompt/attributes/level";
	expect((await afterSample(`${level}/summary?${range}`)).count).toBe(1);
	expect((await afterSample(`${level}/history`)).samples).toBe(2);
	expect((await afterSample(`${level}/history?filter=x*2&clock=server`)).v.slice(0, 3)).toEqual([2, 2, 2]);
	expect((await afterSample("prompt/extent")).extent).toEqual({ from: start, to: start + 3_000 });
	const { periods } = await afterSample(`${level}/statistics?from=${day(start)}&to=${day(Date.now())}`);
	expect(periods.reduce((sum: number, period: { count: number }) => sum + period.count, 0)).toBe(5);
	const { sensor_id } = await saveFormula(ann, "x * 3", { x: "prompt/level" });
	const results = await afterSample(`${sensor_id}/attributes/value/history?${range}`);
	expect(results.v.filter((value: number | null) => value !== null)).toEqual([3, 3, 3, 3, 3, 3]);
});
