import { setTimeout as sleep } from "node:timers/promises";
import { MINUTE_MS } from "@sensocto/protocol";
import { findProgram, type LaunchedService, launchMosquitto } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { Caller } from "../harness/access-fixture.ts";
import { ChannelDevice, Remote } from "../harness/control-clients.ts";
import { CrashRig } from "../harness/crash-rig.ts";
import { MqttSubscriber } from "../harness/live-clients.ts";

const WITHIN = { timeout: 30_000, interval: 50 };
const DIMMER = { kind: "number", min: 0, max: 255 };

describe.skipIf(findProgram("mosquitto") === undefined)("controls behind a broker", () => {
	let broker: LaunchedService;
	let rig: CrashRig;
	let owner: Caller;

	async function start(): Promise<void> {
		await (await rig.start()).process.waitForOutput(/subscribed at the MQTT broker/, WITHIN.timeout);
		owner = new Caller(rig.server, "");
	}

	beforeAll(async () => {
		broker = (await launchMosquitto())!;
		rig = await CrashRig.create({ MQTT_BROKER_URL: broker.url, LOG_LEVEL: "info" });
		await start();
	}, 120_000);
	afterAll(() => Promise.all([rig?.dispose(), broker?.stop()]));

	async function connect(...filters: string[]): Promise<MqttSubscriber> {
		const client = await MqttSubscriber.open(broker.url, filters);
		onTestFinished(() => client.close());
		return client;
	}
	const texts = ({ messages }: MqttSubscriber): string[] => messages.map(({ text }) => text);

	it("switches a plug, and stores no one's command", async () => {
		const plug = await connect("cmnd/plug/#");
		await plug.client.publishAsync("stat/plug/POWER", "OFF");
		const remote = new Remote(owner, "plug", "POWER");
		await remote.declared();
		const id = await remote.send(true);
		await expect
			.poll(() => plug.messages, WITHIN)
			.toEqual([{ topic: "cmnd/plug/POWER", text: "ON", retain: false }]);
		for (const topic of ["sensocto/plug/POWER/set", "shellies/plug/command/switch:0"])
			await plug.client.publishAsync(topic, "0", { qos: 1 });
		await plug.client.publishAsync("stat/plug/RESULT", '{"POWER":"ON"}');
		expect(await remote.outcome(id)).toBe("confirmed");
		expect((await rig.server.sensor("plug"))?.attributes).toHaveLength(1);
		await expect
			.poll(async () => (await rig.server.history("plug", "POWER"))?.v, WITHIN)
			.toEqual(["OFF", "ON"]);
		expect(texts(plug)).toEqual(["ON"]);
	});

	it("takes only fresh commands for announced controls, and withdraws the announcement", async () => {
		const device = await ChannelDevice.join(owner, "fan", { level: { control: DIMMER } });
		onTestFinished(() => device.socket.ws.terminate());
		await device.report({ level: 3 });
		const home = await connect("homeassistant/#", "sensocto-control/+/+/+/state");
		const remote = await new Remote(owner, "fan").set({ ...DIMMER, announce: true });
		await expect.poll(() => texts(home).at(-1), WITHIN).toBe("3");
		const config = JSON.parse(texts(home)[0]!);
		expect(config).toMatchObject({ min: 0, max: 255, state_topic: home.messages[1]!.topic });
		await home.client.publishAsync(config.command_topic, "999");
		await home.client.publishAsync(config.command_topic, "40");
		expect((await device.nextCommand()).value).toBe(40);
		await device.report({ level: 40 });
		await expect.poll(() => texts(home).at(-1), WITHIN).toBe("40");

		await rig.server.process.stop(WITHIN.timeout);
		await home.client.publishAsync(config.command_topic, "50", { qos: 1 });
		await home.client.publishAsync(config.command_topic, "60", { qos: 1, retain: true });
		const count = home.messages.length;
		await start();
		await expect.poll(() => home.messages.length, WITHIN).toBeGreaterThan(count);
		const again = await ChannelDevice.join(owner, "fan");
		onTestFinished(() => again.socket.ws.terminate());
		await home.client.publishAsync(config.command_topic, "70");
		await expect.poll(() => again.values, WITHIN).toEqual([70]);

		await remote.set(DIMMER);
		await home.client.publishAsync(config.command_topic, "80");
		await expect.poll(() => texts(home).slice(-2), WITHIN).toEqual(["", ""]);
		expect(again.values).toEqual([70]);
	}, 120_000);

	it("reaches sleeping devices after a kill, and repeats no button and nothing that has ended", async () => {
		const board = await connect();
		await board.client.publishAsync("sensocto/valve", '{"level":1}');
		const valve = await new Remote(owner, "valve").set(DIMMER);
		const waiting = await valve.send(35, 600);
		for (const target of [
			{ value: 20, unit: "°C" },
			{ value: 68, unit: "°F" },
		])
			await board.client.publishAsync("sensocto/boiler", JSON.stringify({ target }));
		await expect.poll(async () => (await rig.server.history("boiler", "target"))?.v, WITHIN).toHaveLength(2);
		const boiler = await new Remote(owner, "boiler", "target").set({ kind: "number", min: 5, max: 30 });
		// This stores the device's unit.
		await boiler.send(20.5);
		// Only the history's next flush records that the device is behind the broker.
		const connectorOfBoiler = `select connector_type from sensors s join connectors c on c.id = s.connector_id
			where s.external_id = 'boiler'`;
		await expect.poll(() => rig.query(connectorOfBoiler), WITHIN).toEqual([{ connector_type: "mqtt" }]);
		const attributes = {
			bell: { control: { kind: "button" } },
			level: { control: DIMMER },
			fan: { control: DIMMER },
		};
		const door = await ChannelDevice.join(owner, "door", attributes);
		const [bell, level, fan] = Object.keys(attributes).map((name) => new Remote(owner, "door", name));
		const confirmed = await level!.send(2);
		await door.report({ level: 2 });
		expect(await level!.outcome(confirmed)).toBe("confirmed");
		await fan!.send(4, 600);
		await bell!.send();
		await expect.poll(() => door.values).toContain(true);

		// These samples have not reached the database at the kill.
		await owner.feed(
			"logger",
			Array.from({ length: 20 }, (_, n) => ({ level: 1, timestamp: Date.now() - n * 10 * MINUTE_MS })),
		);
		const logger = await new Remote(owner, "logger").set(DIMMER);
		rig.server.process.kill();
		await rig.server.process.exited;
		// This report waits at the broker, so its age is unknown.
		await board.client.publishAsync("sensocto/valve", '{"level":35}', { qos: 1 });
		await start();
		const again = await ChannelDevice.join(owner, "door");
		onTestFinished(() => again.socket.ws.terminate());
		await expect.poll(() => again.values, WITHIN).toEqual([4]);
		await fan!.send(6);
		await expect.poll(() => again.values, WITHIN).toEqual([4, 6]);
		expect((await level!.read(confirmed)).state).toBe("confirmed");
		const { expires_at } = await logger.read(await logger.send(9));
		expect(Math.round((Date.parse(expires_at) - Date.now()) / MINUTE_MS)).toBe(30);

		const heater = await connect("sensocto/boiler/target/set");
		await boiler.send(25);
		await expect.poll(() => texts(heater), WITHIN).toContain("77");

		await expect.poll(async () => (await rig.server.history("valve", "level"))?.v, WITHIN).toContain(35);
		expect((await valve.read(waiting)).state).toBe("waiting");
		const awake = await connect("sensocto/valve/level/set");
		while (awake.messages.length === 0) {
			await awake.client.publishAsync("sensocto/valve", '{"level":1}');
			await sleep(300);
		}
		expect(awake.messages[0]).toEqual({ topic: "sensocto/valve/level/set", text: "35", retain: false });
		await awake.client.publishAsync("sensocto/valve", '{"level":35}');
		expect(await valve.outcome(waiting)).toBe("confirmed");
	}, 120_000);
});
