import { findProgram, launchMosquitto } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { AUTH_REQUIRED, Caller } from "../harness/access-fixture.ts";
import { ClusterRig, LACKS_NATS, metric } from "../harness/cluster-rig.ts";
import { MqttSubscriber } from "../harness/live-clients.ts";

const WITHIN = { timeout: 60_000, interval: 100 };

it.skipIf(LACKS_NATS || findProgram("mosquitto") === undefined)(
	"one node at a time uses the broker, with the permissions of its token and until that is revoked",
	async ({ onTestFinished }) => {
		const [rig, broker] = await Promise.all([ClusterRig.create(1, AUTH_REQUIRED), launchMosquitto()]);
		const other = await MqttSubscriber.open(broker!.url, ["sensocto-live/#"]);
		onTestFinished(async () => void (await Promise.all([other.close(), rig.dispose(), broker!.stop()])));
		const first = rig.servers[0]!;
		const [ann, bob] = [await Caller.user(first, "Ann"), await Caller.user(first, "Bob")];
		const { id, token } = await ann.ok("POST", "/api/me/tokens", { name: "broker" });
		await first.process.stop();
		const settings = {
			MQTT_BROKER_URL: broker!.url,
			MQTT_BROKER_TOKEN: token,
			MQTT_BROKER_PUBLISH: "+",
			MQTT_BROKER_DISCOVERY: "none",
			LOG_LEVEL: "info",
		};
		await Promise.all([rig.add(settings), rig.add(settings)]);
		await rig.linked();
		const subscribed = () =>
			rig.servers.filter(({ process }) => process.output.includes("subscribed at the MQTT broker"));
		const stored = async () =>
			(await ann.send("GET", "/api/sensors/plug/attributes/power/history?from=0")).body.v;

		await expect.poll(() => subscribed().length, WITHIN).toBe(1);
		const [owner] = subscribed();
		const standby = rig.servers.find((server) => server !== owner)!;
		ann.server = bob.server = standby;
		await other.client.publishAsync("sensocto/plug/power", "1", { qos: 1 });
		await expect.poll(stored, WITHIN).toEqual([1]);
		expect(await bob.status("/api/sensors/plug")).toBe(404);
		await bob.feed("private", { heartrate: 99 });
		await ann.feed("belt", { heartrate: 70 });
		await expect.poll(() => other.values("sensocto-live/belt/heartrate"), WITHIN).toEqual([70]);
		expect(other.messages).toHaveLength(1);

		await owner!.process.stop();
		await expect.poll(subscribed, WITHIN).toEqual([standby]);
		await other.client.publishAsync("sensocto/plug/power", "2", { qos: 1 });
		await expect.poll(stored, WITHIN).toEqual([1, 2]);

		await ann.ok("DELETE", `/api/me/tokens/${id}`);
		await expect.poll(() => standby.process.output, WITHIN).toContain("MQTT_BROKER_TOKEN is invalid");
		expect(await metric(standby, "sensocto_mqtt_broker_connected")).toBe(0);
	},
	240_000,
);
