import { execFileSync } from "node:child_process";
import { setTimeout as sleep } from "node:timers/promises";
import { systemClock } from "@sensocto/supervision";
import { findProgram, type LaunchedService, launchMosquitto, withSeed } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { withLaunchLock } from "../../src/infrastructure/database/embedded/launch-lock.ts";
import { CrashRig } from "../harness/crash-rig.ts";
import { MqttSubscriber } from "../harness/live-clients.ts";

const WITHIN = { timeout: 60_000, interval: 50 };

/** Mosquitto sends this many messages before it needs an acknowledgement. */
const IN_FLIGHT = 20;

const numbers = (count: number): number[] => Array.from({ length: count }, (_, n) => n + 2);

describe.skipIf(findProgram("mosquitto") === undefined)("the session with a broker", () => {
	let broker: LaunchedService;
	let device: MqttSubscriber;
	let rig: CrashRig;

	beforeAll(async () => {
		broker = (await launchMosquitto(undefined, "max_queued_messages 20000\nqueue_qos0_messages true"))!;
		device = await MqttSubscriber.open(broker.url, []);
		rig = await CrashRig.create({ MQTT_BROKER_URL: broker.url, LOG_LEVEL: "info" });
		await start();
	}, 120_000);
	afterAll(() => Promise.all([device?.close(), rig?.dispose(), broker?.stop()]));

	async function start(settings = {}): Promise<void> {
		await (await rig.start(settings)).process.waitForOutput(/subscribed at the MQTT broker/, WITHIN.timeout);
	}
	const stop = () => rig.server.process.stop(WITHIN.timeout);
	const publish = (id: string, body: object, options = {}) =>
		device.client.publishAsync(`sensocto/${id}`, JSON.stringify(body), { qos: 1, ...options });
	const levels = async (id: string) => (await rig.server.history(id, "level"))?.v;
	const lateness = async (id: string) =>
		(await rig.server.sensor(id))?.time_corrections?.find(({ reason }) => reason === "late");

	/** Publishes consecutive levels while `work` runs, and returns them once the last one is stored. */
	async function underTraffic(work: () => Promise<void>, ...ids: [timed: string, untimed: string]) {
		const sent: number[] = [];
		const t0 = Date.now();
		let isDone = false;
		const working = work().finally(() => {
			isDone = true;
		});
		for (let level = 2; !isDone; level++) {
			await Promise.all([
				publish(ids[0], { time: t0 + level, level }),
				publish(ids[1], { level }),
				sleep(10),
			]);
			sent.push(level);
		}
		await working;
		for (const id of ids) await expect.poll(() => levels(id), WITHIN).toContain(sent.at(-1));
		return sent;
	}

	it("gets the messages of a restart, and marks those without a date as late", async () => {
		for (const id of ["untimed", "live"]) {
			await publish(id, { level: 2 });
			await expect.poll(() => levels(id), WITHIN).toEqual([2]);
			const body = JSON.stringify({ sensor_id: id, attribute_id: "level", above: 50 });
			const headers = { "content-type": "application/json" };
			await rig.server.request("/api/me/thresholds", { method: "POST", headers, body });
		}
		expect(await lateness("untimed")).toBeUndefined();
		await stop();

		const sent = numbers(3 * IN_FLIGHT);
		const time = Date.now() - 600_000;
		await publish("qos0", { level: 5 }, { qos: 0 });
		for (const level of sent.slice(1)) await publish("untimed", { level });
		for (const level of [7, 7, 7]) await publish("retained", { level }, { retain: true });
		await publish("uptime", { time: 60_000, level: 5 });
		await publish("timed", { time, level: 5 });
		await start();
		await expect.poll(() => rig.server.history("timed", "level"), WITHIN).toMatchObject({ t0: time, v: [5] });
		await expect.poll(() => levels("untimed"), WITHIN).toEqual(sent);
		const { dt, t0 } = (await rig.server.history("untimed", "level"))!;
		const late = (await lateness("untimed"))!;
		expect(late.from).toBeGreaterThan(t0);
		expect([late.from, late.to].map((ms) => Math.round(ms! - t0))).toEqual(
			[dt[1], dt.at(-1)].map((ms) => Math.round(ms!)),
		);
		for (const id of ["qos0", "uptime", "retained"]) expect(await lateness(id), id).toBeDefined();
		expect(await lateness("timed")).toBeUndefined();

		// The server needs a round trip to find the queue empty.
		let probes = 0;
		const isLive = async (): Promise<boolean> => {
			const id = `probe-${probes++}`;
			await publish(id, { level: 2 });
			await expect.poll(() => levels(id), WITHIN).toEqual([2]);
			return (await lateness(id)) === undefined;
		};
		await expect.poll(isLive, { timeout: 30_000, interval: 200 }).toBe(true);
		await publish("live", { level: 99 });
		const lateAlarms = async () => {
			const { thresholds } = (await rig.server.request("/api/me/thresholds")).body as {
				thresholds: { sensor_id: string; alarm: { late: boolean } | null }[];
			};
			return Object.fromEntries(thresholds.map(({ alarm, sensor_id }) => [sensor_id, alarm?.late]));
		};
		await expect.poll(lateAlarms, WITHIN).toEqual({ untimed: true, live: false });
		expect(await levels("retained")).toEqual([7, 7, 7]);
	}, 120_000);

	it("stores every message once across a stop under traffic", async () => {
		const restart = async (): Promise<void> => {
			await stop();
			await start();
		};
		const sent = await underTraffic(restart, "stop-timed", "stop-untimed");
		expect([await levels("stop-timed"), await levels("stop-untimed")]).toEqual([sent, sent]);
	}, 120_000);

	it(
		"loses no message when the server is killed, and stores none with a date twice",
		{ timeout: 240_000 },
		() =>
			withSeed(async (rng) => {
				const kills = 3;
				const killRepeatedly = async (): Promise<void> => {
					for (let kill = 0; kill < kills; kill++) {
						await sleep(rng.int(0, 1_500)); // Sets the time of the crash.
						await rig.killServer();
						if (kill === 0) await rig.killDatabase();
						await start();
					}
				};
				const sent = await underTraffic(killRepeatedly, "kill-timed", "kill-untimed");
				expect(await levels("kill-timed")).toEqual(sent);
				const untimed = (await levels("kill-untimed"))!;
				expect(new Set(untimed)).toEqual(new Set(sent));
				expect(untimed.length - sent.length).toBeLessThanOrEqual(kills * IN_FLIGHT);
			}),
	);

	it.skipIf(findProgram("prlimit") === undefined)(
		"leaves messages at the broker while neither the database nor the disk takes them, and stores them once",
		async () => {
			const limitFileSize = (limit: string) =>
				execFileSync("prlimit", [`--pid=${rig.server.process.pid}`, `--fsize=${limit}:`]);
			const sent = numbers(2 * IN_FLIGHT);
			await publish("full", { level: sent[0] });
			await expect.poll(() => levels("full"), WITHIN).toHaveLength(1);
			await withLaunchLock(rig.cluster, systemClock, 60_000, async () => {
				await rig.killDatabase();
				limitFileSize("0");
				for (const level of sent.slice(1)) await publish("full", { level });
				await rig.server.process.waitForOutput(/a message could not be stored/, WITHIN.timeout);
				limitFileSize("unlimited");
			});
			await expect.poll(() => levels("full"), WITHIN).toEqual(sent);
		},
		180_000,
	);

	it("removes the filters that are no longer configured, and the whole session without any", async () => {
		await stop();
		await publish("unwanted", { level: 2 });
		await publish("wanted", { level: 2 });
		await start({ MQTT_BROKER_TOPICS: "sensocto/wanted" });
		await expect.poll(() => levels("wanted"), WITHIN).toEqual([2]);
		const stored = () => rig.query("select value from cluster_values where name = 'broker filters'");
		await expect.poll(stored, WITHIN).toEqual([{ value: expect.stringContaining("sensocto/wanted") }]);
		await stop();

		await publish("unwanted", { level: 3 });
		await publish("wanted", { level: 3 });
		await start();
		await expect.poll(() => levels("wanted"), WITHIN).toEqual([2, 3]);
		expect(await rig.server.sensor("unwanted")).toBeUndefined();
		await stop();

		await rig.start({ MQTT_BROKER_TOPICS: "none" });
		await rig.server.process.waitForOutput(
			/"connected to the MQTT broker|: connected to the MQTT broker/,
			WITHIN.timeout,
		);
		await stop();
		await publish("wanted", { level: 4 });
		await start();
		await publish("wanted", { level: 5 });
		await expect.poll(() => levels("wanted"), WITHIN).toEqual([2, 3, 5]);
	}, 240_000);
});
