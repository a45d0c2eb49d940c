import { appendFileSync, rmSync } from "node:fs";
import { HOUR_MS } from "@sensocto/protocol";
import { findProgram, freePort, type LaunchedProcess, launchProcess } from "@sensocto/testkit";
import { afterAll, beforeAll, expect, it } from "vitest";
import { LoopbackNetwork } from "../../src/storage/iroh/testing/loopback-network.ts";
import { Caller } from "../harness/access-fixture.ts";
import { ChannelDevice, Remote } from "../harness/control-clients.ts";
import { SERVER_COMMAND, TestServer, temporaryDirectory } from "../launch-server.ts";
import { HomeAssistant } from "./home-assistant.ts";
import { describeWith, installedPath } from "./installed-programs.ts";

const PYTHON = installedPath("home-assistant/bin/python");
const WITHIN = { timeout: 60_000, interval: 500 };
const STATE_STREAM =
	"mqtt_statestream:\n  base_topic: statestream\n  include:\n    entity_globs: ['*.boiler']\n";

describeWith(PYTHON, "Home Assistant", () => {
	let network: LoopbackNetwork;
	let folder: string;
	let broker: LaunchedProcess;
	let server: TestServer;
	let home: HomeAssistant;

	async function startBroker(): Promise<void> {
		broker = await launchProcess(...network.command(findProgram("mosquitto")!));
		await broker.waitForOutput(/running/, WITHIN.timeout);
	}

	async function startServer(port: number): Promise<void> {
		const settings = {
			PORT: String(port),
			MQTT_BROKER_URL: "mqtt://127.0.0.1",
			MQTT_BROKER_PUBLISH: "+/leak,+/value,utility,tariff,outlook",
			...(server && { DATA_DIR: server.dataDir }),
		};
		server = await TestServer.launch(settings, network.command(SERVER_COMMAND[0], ...SERVER_COMMAND[1]));
	}

	const request = (method: string, route: string, body?: unknown) =>
		new Caller(server, "").ok(method, route, body);
	const send = (id: string, values: object) => request("POST", `/api/sensors/${id}/data`, values);
	const shows = (entity: string, state: string | undefined) =>
		expect
			.poll(async () => (await home.call(`states/${entity}`)).state, { ...WITHIN, message: entity })
			.toBe(state);
	const stores = (id: string, signal: string, history: object) =>
		expect.poll(() => server.history(id, signal), WITHIN).toMatchObject(history);

	beforeAll(async () => {
		network = await LoopbackNetwork.open();
		folder = temporaryDirectory();
		const ports = [await freePort(), await freePort()];
		for (const port of ports) await network.forward(port);
		home = new HomeAssistant(PYTHON, network, folder, ports[0]!);
		await Promise.all([startBroker(), startServer(ports[1]!), home.start()]);
		await send("cellar", { leak: false });
		const other_settings = { set_client_cert: false, set_ca_cert: "off" };
		await home.add("mqtt", { next_step_id: "broker" }, { broker: "127.0.0.1", port: 1883, other_settings });
		await home.add(
			"influxdb",
			{ next_step_id: "configure_v1" },
			{ url: server.url, verify_ssl: false, database: "home" },
		);
	}, 400_000);

	afterAll(async () => {
		await home?.stop();
		await Promise.all([server?.stop(), broker?.stop()]);
		await network.close();
		rmSync(folder, { recursive: true });
	}, 120_000);

	it("sends its entities with their names and units", async () => {
		await home.call("states/sensor.plug", {
			state: 431.25,
			attributes: { friendly_name: "Dryer", unit_of_measurement: "kWh" },
		});
		await home.call("states/climate.hall", {
			state: "heat",
			attributes: { temperature: 72, temperature_unit: "°F" },
		});
		for (const state of ["10 min", "Never"]) await home.call("states/select.timer", { state });
		await stores("kWh/sensor/plug", "value", { unit: "kWh", v: [431.25] });
		await stores("climate.hall/climate/hall", "temperature", { unit: "°F", v: [72] });
		await stores("select.timer/select/timer", "state", { v: ["10 min", "Never"] });
		expect((await server.sensor("kWh/sensor/plug"))?.sensor_name).toBe("Dryer");
	});

	it("operates the controls that their owner announces, and shows the reported state", async () => {
		const owner = new Caller(server, "");
		const device = await ChannelDevice.join(owner, "shed", { bell: {} });
		await device.report({ fan: false, speed: 0, mode: "eco" });
		const controls = {
			fan: { kind: "switch" },
			speed: { kind: "number", min: 0, max: 255, step: 1 },
			mode: { kind: "choice", choices: ["eco", "{{ 1 + 1 }}"] },
			bell: { kind: "button" },
		};
		for (const [name, control] of Object.entries(controls))
			await new Remote(owner, "shed", name).set({ ...control, announce: true });
		for (const [entity_id, before, service, data, value, after] of [
			["switch.shed_fan", "off", "turn_on", {}, true, "on"],
			["number.shed_speed", "0", "set_value", { value: 128 }, 128, "128"],
			["select.shed_mode", "eco", "select_option", { option: "{{ 1 + 1 }}" }, "{{ 1 + 1 }}", "{{ 1 + 1 }}"],
		] as const) {
			await shows(entity_id, before);
			await home.call(`services/${entity_id.split(".")[0]}/${service}`, { entity_id, ...data });
			const command = await device.nextCommand();
			expect(command.value).toBe(value);
			await shows(entity_id, before);
			await device.report({ [command.attribute_id]: value });
			await shows(entity_id, after);
		}
		await shows("button.shed_bell", "unknown");
		await home.call("services/button/press", { entity_id: "button.shed_bell" });
		expect(await device.nextCommand()).toMatchObject({ attribute_id: "bell", value: true });
		await request("DELETE", "/api/sensors/shed");
		await shows("switch.shed_fan", undefined);
		await device.socket.close();
	});

	it("shows meters, texts and the present value of a forecast", async () => {
		const units = { gas_used: "m3", water: "l", energy: "kwh", oil_used: "l", price: "EUR / kWh" };
		for (const [id, unit] of Object.entries(units)) await send("utility", { [id]: { value: 5, unit } });
		await send("utility", { note: "x".repeat(300) });
		const rows = [-1.5, -0.5, 0.5, 1.5].map((hours, level) => ({
			level,
			time: Date.now() + hours * HOUR_MS,
		}));
		await request(
			"POST",
			"/write",
			rows.map(({ level, time }) => `tariff level=${level} ${time}`).join("\n"),
		);
		await send("outlook", rows);
		for (const id of Object.keys(units)) await shows(`sensor.utility_${id}`, "5");
		expect((await home.call("states/sensor.utility_energy")).attributes.state_class).toBe("total_increasing");
		await shows("sensor.utility_note", "x".repeat(255));
		await shows("sensor.tariff_level", "1");
		await shows("sensor.outlook_level", "1");
	});

	it("keeps a measurement available when its tenth sample changes the announcement", async () => {
		for (let count = 1; count <= 11; count++) {
			await send("utility", { count });
			await shows("sensor.utility_count", String(count));
		}
	});

	it("shows a formula over two sensors, until it is deleted", async () => {
		await send("inside", { temperature: 21 });
		await send("outside", { temperature: 4 });
		const inputs = {
			a: { sensor_id: "inside", attribute_id: "temperature" },
			b: { sensor_id: "outside", attribute_id: "temperature" },
		};
		const { formula } = await request("POST", "/api/formulas", {
			name: "Difference",
			unit: "K",
			expression: "a - b",
			inputs,
		});
		await shows("sensor.difference_value", "17");
		await send("outside", { temperature: 6.5 });
		await shows("sensor.difference_value", "14.5");
		await request("DELETE", `/api/formulas/${formula.id}`);
		await shows("sensor.difference_value", undefined);
	});

	it("shows a leak that began while the broker was down, although the server has restarted since", async () => {
		await shows("binary_sensor.cellar_leak", "off");
		await broker.stop();
		await send("cellar", { leak: true });
		await shows("binary_sensor.cellar_leak", "unavailable");
		await server.process.stop(WITHIN.timeout);
		await startServer(server.port);
		await startBroker();
		await shows("binary_sensor.cellar_leak", "on");
	});

	it("shows the present states after its own restart", async () => {
		await home.stop();
		await send("cellar", { leak: false });
		appendFileSync(`${folder}/configuration.yaml`, STATE_STREAM);
		await home.start();
		await shows("binary_sensor.cellar_leak", "off");
		await shows("sensor.utility_water", "5");
		await shows("sensor.tariff_level", "1");
	});

	it("streams the states of two entities with one name into separate signals", async () => {
		await home.call("states/sensor.boiler", { state: 48.5 });
		await home.call("states/number.boiler", { state: 60 });
		await stores("statestream", "boiler", { v: [48.5] });
		await stores("statestream/number/boiler", "boiler", { v: [60] });
	});

	it("no longer shows what was deleted", async () => {
		await request("DELETE", `/api/sensors/utility/samples?attribute=water&from=1&to=${Date.now()}`);
		await shows("sensor.utility_water", "unavailable");
		await request("DELETE", "/api/sensors/cellar");
		await shows("binary_sensor.cellar_leak", undefined);
	});

	function warnings(): string[] {
		const lines = home.log.match(
			/(?:WARNING|ERROR) .*\[\S*(?:mqtt|sensor|influxdb|template|entity|core)\S*\].*/g,
		);
		// The test itself has stopped the broker and the server. A server error is also logged as "Cannot connect".
		const outage =
			/MQTT server|client is not currently connected|Cannot connect to InfluxDB.*Connection refused|Resumed, lost/;
		return (lines ?? []).filter((line) => !outage.test(line));
	}

	it("logs no warning about the server", () => {
		expect(warnings()).toEqual([]);
	});

	it("does log a warning about an invalid announcement and a rejected write", async () => {
		const payload = JSON.stringify({ state_topic: "odd", device_class: "nonsense" });
		await home.call("services/mqtt/publish", { topic: "homeassistant/sensor/odd/config", payload });
		await expect.poll(warnings, WITHIN).toContainEqual(expect.stringContaining("nonsense"));
		const attributes = Object.fromEntries(Array.from({ length: 300 }, (_, n) => [`field_${n}`, n]));
		await home.call("states/sensor.wide", { state: 1, attributes });
		await expect.poll(warnings, WITHIN).toContainEqual(expect.stringContaining("Could not write"));
	});
});
