import { HOUR_MS, MINUTE_MS } from "@sensocto/protocol";
import { freePort } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { Caller, DEFAULT_MODE } from "../harness/access-fixture.ts";
import { ChannelDevice, Remote } from "../harness/control-clients.ts";
import { MqttSubscriber } from "../harness/live-clients.ts";
import { TestServer } from "../launch-server.ts";

const WITHIN = { timeout: 20_000 };
const DIMMER = { kind: "number", min: 0, max: 255 };

let server: TestServer;
let mqttUrl: string;
let anna: Caller;
let ben: Caller;

beforeAll(async () => {
	const port = await freePort();
	mqttUrl = `mqtt://127.0.0.1:${port}`;
	server = await TestServer.launch({ ...DEFAULT_MODE, MQTT_PORT: String(port) });
	[anna, ben] = [await Caller.user(server, "Anna"), await Caller.user(server, "Ben")];
}, 120_000);
afterAll(() => server?.stop());

const tokenOf = async (owner: Caller, may_command?: boolean): Promise<Caller> =>
	new Caller(server, (await owner.ok("POST", "/api/me/tokens", { name: "Script", may_command })).token);

const post = async (id: string, values: object): Promise<unknown[]> =>
	((await anna.ok("POST", `/api/sensors/${id}/data`, values)).commands ?? []).map(
		({ value }: { value: unknown }) => value,
	);

async function join(id: string, attributes?: object): Promise<ChannelDevice> {
	const device = await ChannelDevice.join(anna, id, attributes);
	onTestFinished(() => device.socket.ws.terminate());
	return device;
}

async function connect(filters: string[], caller = anna): Promise<MqttSubscriber> {
	const client = await MqttSubscriber.open(mqttUrl, filters, caller.token, { protocolVersion: 5 });
	onTestFinished(() => client.close());
	return client;
}

describe("a device on a channel", () => {
	it.each([
		["led", { kind: "switch" }, false, true, true],
		["led", { kind: "switch" }, 0, true, 1],
		["relay", { kind: "switch" }, "ON", false, "OFF"],
		["level", { ...DIMMER, step: 0.1 }, 3, 21.3, Math.fround(21.3)],
		["mode", { kind: "choice", choices: ["eco", "boost"] }, "eco", "boost", "boost"],
		["gear", { kind: "choice", choices: ["1", "2"] }, 1, "2", 2],
		["button", { kind: "button" }, 0, true, 1],
		["bell", { kind: "button" }, false, true, true],
	])(
		"declares %s as %j, and confirms a command by its report",
		async (name, control, before, value, report) => {
			const id = `declared-${name}-${before}`;
			const device = await join(id, { [name]: { control } });
			expect((await anna.ok("GET", `/api/sensors/${id}`)).sensor.attributes).toMatchObject([{ control }]);
			const remote = new Remote(anna, id, name);
			const command = await remote.send(value);
			expect(await device.nextCommand()).toEqual({ id: command, attribute_id: name, value });
			await device.report({ [name]: before });
			expect((await remote.read(command)).state).toBe("waiting");
			await device.report({ [name]: report });
			expect(await remote.outcome(command)).toBe("confirmed");
		},
	);

	it("gets commands while it is paused, need not batch their reports, and can refuse them", async () => {
		const device = await join("paused");
		await device.report({ level: 1 });
		const remote = await new Remote(anna, "paused").set(DIMMER);
		await server.setLoad("critical");
		onTestFinished(() => server.setLoad("normal"));
		const config = await device.socket.received.find(({ payload }) => Object(payload).paused === true);
		expect(config.payload).toMatchObject({ attributes: { level: { max_age_ms: 0, keep: "all" } } });
		const id = await remote.send(7);
		await device.nextCommand();
		await (await join("stranger")).push("command_refused", { id });
		await device.push("command_refused", { id, reason: "Too\n hot" });
		expect(await remote.read(id, 20)).toMatchObject({ state: "refused", reason: "Too hot" });
	});

	it("gets a waiting command again after a reconnection, but no button, and nothing that has ended", async () => {
		const attributes = {
			level: { control: DIMMER },
			fan: { control: DIMMER },
			bell: { control: { kind: "button" } },
		};
		const [old, first] = [await join("returning", attributes), await join("returning", attributes)];
		const [level, fan, bell] = ["level", "fan", "bell"].map((name) => new Remote(anna, "returning", name));
		const [pressed, confirmed] = [await bell!.send(undefined, 600), await fan!.send(9)];
		expect(Date.parse((await bell!.read(pressed)).expires_at)).toBeLessThanOrEqual(Date.now() + 10_000);
		await level!.send(5);
		await expect.poll(() => first.values).toEqual([true, 9, 5]);
		await expect.poll(() => old.values).toEqual([9, 5]);
		await first.report({ fan: 9 });
		expect(await fan!.outcome(confirmed)).toBe("confirmed");
		const second = await join("returning", attributes);
		await fan!.send(1);
		await expect.poll(() => second.values).toEqual([5, 1]);
	});

	it("confirms nothing with a backlog", async () => {
		const device = await join("backlog", { level: { control: DIMMER } });
		await device.report({ level: 1 }, Date.now());
		const remote = new Remote(anna, "backlog");
		const sentAt = Date.now();
		const id = await remote.send(128);
		for (const ageMs of [HOUR_MS, 5_000, 1_000]) await device.report({ level: 128 }, sentAt - ageMs);
		expect((await remote.read(id)).state).toBe("waiting");
		await device.report({ level: 128 }, Date.now());
		expect(await remote.outcome(id)).toBe("confirmed");
	});

	it("gets a command in its own unit", async () => {
		await (await join("oven", { temperature: { unit: "°C" } })).report({ temperature: 20 });
		const device = await join("oven", {
			temperature: { unit: "°F", control: { kind: "number", min: 32, max: 212 } },
		});
		const remote = new Remote(anna, "oven", "temperature");
		expect(await remote.declared()).toEqual({ kind: "number", min: 0, max: 100 });
		const id = await remote.send(21);
		expect((await device.nextCommand()).value).toBe(69.8);
		await device.report({ temperature: 69.8 });
		expect(await remote.outcome(id)).toBe("confirmed");
	});

	it("ends on the last value of a dragged slider", async () => {
		const device = await join("slider", { level: { control: DIMMER } });
		const remote = new Remote(anna, "slider");
		const ids: string[] = [];
		for (let value = 1; value <= 40; value++) ids.push(await remote.send(value));
		await expect.poll(() => device.values.at(-1)).toBe(40);
		expect(device.values).toEqual(device.values.toSorted((a, b) => Number(a) - Number(b)));
		expect((await remote.read(ids.at(-2)!)).state).toBe("replaced");
	});
});

it("converts a command to the unit that the device's last value states", async () => {
	await post("boiler", { target: { value: 20, unit: "°C" } });
	const remote = await new Remote(anna, "boiler", "target").set({ kind: "number", min: 5, max: 30 });
	const id = await remote.send(25);
	expect(await post("boiler", { target: { value: 68, unit: "°F" } })).toEqual([77]);
	expect(await post("boiler", { target: { value: 21, unit: "°C" } })).toEqual([25]);
	await post("boiler", { target: { value: 77, unit: "°F" } });
	expect(await remote.outcome(id)).toBe("confirmed");
});

describe("the owner", () => {
	it("overrules, removes and restores the device's control", async () => {
		await join("lamp", { level: { control: DIMMER } });
		const remote = new Remote(anna, "lamp");
		const tooHigh = await remote.send(200);
		await remote.set({ kind: "number", min: 0, max: 100, step: 5 });
		expect((await remote.read(tooHigh)).state).toBe("refused");
		await join("lamp", { level: { control: DIMMER } });
		for (const value of [101, -5, 7, "5", true, null, [5]])
			expect(await remote.status(value), `${value}`).toBe(422);
		expect(await anna.ok("DELETE", `${remote.path}/control`)).toMatchObject({
			control: null,
			set_by: "owner",
		});
		await join("lamp", { level: { control: DIMMER } });
		expect(await remote.status(5)).toBe(422);
		expect(await anna.ok("DELETE", `${remote.path}/control?restore=true`)).toMatchObject({ control: DIMMER });
		await join("lamp", { level: {} });
		expect((await anna.ok("GET", "/api/sensors/lamp")).sensor.attributes[0]).not.toHaveProperty("control");
	});

	it("cannot set an invalid control, or one on a sensor that /write feeds", async () => {
		await anna.feed("strict", { level: 1 });
		const status = async (path: string, control: object) =>
			(await anna.send("PUT", `/api/sensors/${path}/control`, control)).status;
		for (const control of [
			{ kind: "number", min: 1, max: 1 },
			{ ...DIMMER, step: 0 },
			{ kind: "choice", choices: [] },
			{ kind: "choice", choices: ["on\nheater=1"] },
			{ kind: "dial" },
		])
			expect(await status("strict/attributes/level", control), JSON.stringify(control)).toBe(422);
		expect(await status("strict/attributes/absent", DIMMER)).toBe(404);
		await anna.ok("POST", "/write", "meter level=1");
		expect(await status("meter/attributes/level", DIMMER)).toBe(422);
	});

	it("is the only one who sends commands, also by a token with the permission", async () => {
		await anna.feed("heater", { level: 1 });
		const remote = await new Remote(anna, "heater").set(DIMMER);
		const guest = await Caller.guest(server);
		const room = await anna.room(ben, guest);
		await anna.ok("POST", `${room.path}/sensors/heater`, {});
		const operator = new Caller(
			server,
			/sns_\S+/.exec(await server.cli("token", "create", "lab", "--commands"))![0],
		);
		const id = await remote.send(1);
		const others = [
			ben,
			guest,
			operator,
			await Caller.local(server),
			await tokenOf(ben, true),
			await tokenOf(anna),
		];
		for (const [index, caller] of others.entries()) {
			const requests = [
				caller.send("POST", `${remote.path}/commands`, { value: 2 }),
				caller.send("GET", `${remote.path}/commands/${id}`),
				caller.send("PUT", `${remote.path}/control`, { ...DIMMER, announce: true }),
				caller.send("DELETE", `${remote.path}/control`),
			];
			expect(
				(await Promise.all(requests)).map(({ status }) => status),
				`caller ${index}`,
			).toEqual([403, 403, 403, 403]);
			expect((await caller.ok("GET", "/api/sensors/heater/access")).may_command).toBe(false);
		}
		await new Remote(await tokenOf(anna, true), "heater").send(3);
		expect(await post("heater", { level: 1 })).toEqual([3]);
		const log = async () => JSON.stringify((await server.request("/api/admin/resources/audit_log")).body);
		await expect
			.poll(log, WITHIN)
			.toMatch(/Anna \(token Script\)[^}]*send a command|send a command.*Anna \(token Script\)/);

		const local = await Caller.local(server);
		await local.feed("unowned", { level: 1 });
		await (await new Remote(local, "unowned").set(DIMMER)).send(1);
		expect(await new Remote(operator, "unowned").status(2)).toBe(200);
		expect(await new Remote(ben, "unowned").status(2)).toBeGreaterThan(400);
	});

	it("leaves no command waiting after a transfer or a deletion", async () => {
		for (const id of ["given", "deleted"]) {
			await anna.feed(id, { level: 1 });
			await (await new Remote(anna, id).set({ ...DIMMER, announce: true })).send(9);
		}
		await anna.ok("PUT", "/api/sensors/given/offer", { email: ben.email });
		await ben.ok("POST", "/api/me/offers/given", { take: true });
		expect(await ben.ok("POST", "/api/sensors/given/data", { level: 1 })).not.toHaveProperty("commands");
		const settings = () => ben.ok("GET", "/api/sensors/given/attributes/level/control");
		await expect.poll(settings).toMatchObject({ control: DIMMER, announce: false });
		await anna.ok("DELETE", "/api/sensors/deleted");
		expect(await post("deleted", { level: 1 })).toEqual([]);
	});
});

describe("a device that posts", () => {
	it("gets a command through the reverse of its recipe, and a button once", async () => {
		await anna.feed("valve", { level: 10, state: "zu", flush: 0 });
		const columns = { level: { factor: 0.1, offset: 5 }, state: { states: { auf: true, zu: false } } };
		await anna.ok("PUT", "/api/sensors/valve/recipe", { recipe: { version: 1, columns } });
		const level = await new Remote(anna, "valve").set(DIMMER);
		const id = await level.send(28.5);
		await (await new Remote(anna, "valve", "state").set({ kind: "switch" })).send(1);
		await (await new Remote(anna, "valve", "flush").set({ kind: "button" })).send();
		expect(await post("valve", { level: 10 })).toEqual([235, "auf", true]);
		expect(await post("valve", { level: 235 })).toEqual(["auf"]);
		expect(await post("valve", { state: "auf" })).toEqual([]);
		expect(await level.outcome(id)).toBe("confirmed");
	});

	it("has three of its intervals to fetch a command", async () => {
		const rows = [4, 3, 2, 1, 0].map((n) => ({ level: n, timestamp: Date.now() - n * 10 * MINUTE_MS }));
		await anna.feed("sleeper", rows);
		const remote = await new Remote(anna, "sleeper").set(DIMMER);
		const { expires_at } = await remote.read(await remote.send(9));
		expect(Math.round((Date.parse(expires_at) - Date.now()) / MINUTE_MS)).toBe(30);
	});
});

describe("the MQTT server", () => {
	it("delivers a command to a device that subscribes later, and to no other user", async () => {
		const device = await connect([]);
		await device.client.publishAsync("sensocto/pump/mode", "eco", { qos: 1 });
		const remote = await new Remote(anna, "pump", "mode").set({ kind: "choice", choices: ["eco", "a/+/#"] });
		const others = [await connect(["#"], ben), await connect(["#"], await Caller.operator(server))];
		const id = await remote.send("a/+/#");
		await device.client.subscribeAsync("sensocto/pump/+/set");
		await expect
			.poll(() => device.messages)
			.toEqual([{ topic: "sensocto/pump/mode/set", text: "a/+/#", retain: false }]);
		await device.client.publishAsync("sensocto/pump/mode", "a/+/#");
		expect(await remote.outcome(id)).toBe("confirmed");
		expect(
			others.flatMap(({ messages }) => messages.filter(({ topic }) => topic.endsWith("/mode/set"))),
		).toEqual([]);
	});

	it("carries out or rejects a publication to a command topic, and stores none", async () => {
		const device = await connect(["sensocto/blind/level/set"], await tokenOf(anna));
		await device.client.publishAsync("sensocto/blind/level", "1", { qos: 1 });
		await new Remote(anna, "blind").set(DIMMER);
		const [script, stranger] = [await connect([], await tokenOf(anna, true)), await connect([], ben)];
		const publish = ({ client }: MqttSubscriber, topic: string, text: string, retain = false) =>
			client.publishAsync(topic, text, { qos: 1, retain }).then(
				() => 0,
				({ code }) => code,
			);
		const topic = "sensocto/blind/level/set";
		expect([
			await publish(device, topic, "2"),
			await publish(stranger, topic, "3"),
			await publish(script, topic, "4", true),
			await publish(script, topic, "256"),
			await publish(script, topic, ""),
			await publish(script, "cmnd/plug/POWER", "ON"),
			await publish(script, topic, "5"),
		]).toEqual([0x87, 0x83, 0x90, 0x99, 0x99, 0x90, 0]);
		await expect.poll(() => device.messages.map(({ text }) => text)).toEqual(["5"]);
		expect((await server.sensor("blind"))?.attributes).toMatchObject([{ last_value: { payload: 1 } }]);
	});

	it.each([
		[
			"tele/plug/STATE",
			'{"POWER":"OFF"}',
			"plug",
			"POWER",
			true,
			"cmnd/plug/POWER ON",
			"stat/plug/POWER",
			"ON",
		],
		[
			"hall/bulb/stat/RESULT",
			'{"Dimmer":5}',
			"hall/bulb",
			"Dimmer",
			56,
			"hall/bulb/cmnd/Dimmer 56",
			"",
			'{"Dimmer":56}',
		],
		["desk/switch/relay/state", "ON", "desk", "relay", false, "desk/switch/relay/command OFF", "", "OFF"],
		[
			"desk/light/lamp/state",
			'{"state":"OFF"}',
			"desk",
			"lamp_state",
			true,
			'desk/light/lamp/command {"state":"ON"}',
			"",
			'{"state":"ON"}',
		],
		["shellies/one/relay/0", "off", "one", "relay_0", true, "shellies/one/relay/0/command on", "", "on"],
		[
			"plus/status/switch:1",
			'{"id":1,"output":false}',
			"plus",
			"switch_1_output",
			true,
			"plus/command/switch:1 on",
			"plus/events/rpc",
			'{"src":"plus","method":"NotifyStatus","params":{"switch:1":{"id":1,"output":true}}}',
		],
		[
			"zigbee2mqtt/hall/plug",
			'{"state":"OFF"}',
			"zigbee2mqtt/hall/plug",
			"state",
			true,
			'zigbee2mqtt/hall/plug/set {"state":"ON"}',
			"",
			'{"state":"ON"}',
		],
	])(
		"commands the device that reports on %s",
		async (topic, state, sensor, signal, value, message, replyTopic, reply) => {
			const device = await connect([message.split(" ")[0]!]);
			await device.client.publishAsync(topic, state, { qos: 1 });
			const remote = new Remote(anna, sensor, signal);
			await remote.declared();
			const id = await remote.send(value);
			await expect.poll(() => device.messages.map((each) => `${each.topic} ${each.text}`)).toEqual([message]);
			await device.client.publishAsync(replyTopic || topic, reply);
			expect(await remote.outcome(id)).toBe("confirmed");
		},
	);

	it.each([
		["fan/number/speed/state", "1.000000", "fan", "speed", DIMMER, 20, "fan/number/speed/command 20"],
		[
			"zigbee2mqtt/trv",
			'{"preset":"eco"}',
			"zigbee2mqtt/trv",
			"preset",
			{ kind: "choice", choices: ['a","b'] },
			'a","b',
			'zigbee2mqtt/trv/set {"preset":"a\\",\\"b"}',
		],
		["ha/switch/pool/state", "on", "ha", "pool", { kind: "switch" }, true, "ha/switch/pool/command ON"],
	])("needs the owner's control for %s", async (topic, state, sensor, signal, control, value, message) => {
		const device = await connect([message.split(" ")[0]!]);
		await device.client.publishAsync(topic, state, { qos: 1 });
		const remote = new Remote(anna, sensor, signal);
		expect(await remote.status(value)).toBe(422);
		await (await remote.set(control)).send(value);
		await expect.poll(() => device.messages.map((each) => `${each.topic} ${each.text}`)).toEqual([message]);
	});
});
