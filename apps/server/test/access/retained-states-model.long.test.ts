import { loadAutomerge } from "@sensocto/room-doc";
import { findProgram, freePort, launchMosquitto } from "@sensocto/testkit";
import { expect, it, onTestFinished } from "vitest";
import { DEFAULT_MODE } from "../harness/access-fixture.ts";
import type { ScriptedStep } from "../harness/access-model/opening.ts";
import { Runner } from "../harness/access-model/runner.ts";
import { SIGNAL, WITHIN, World } from "../harness/access-model/world.ts";
import { oneServer } from "../harness/deployments.ts";
import { MqttSubscriber } from "../harness/live-clients.ts";

/** The person with whose token the server publishes. */
const PUBLISHER = "bob";

/** The first restart connects the server to the broker. */
const STEPS: readonly ScriptedStep[] = [
	["join", { name: "bob", fault: "restart" }],
	["join", { name: "ann" }],
	["share", {}],
	["pause", {}],
	["resume", {}],
	["delete samples", {}],
	["make private", { fault: "kill" }],
	["make visible to rooms", {}],
	["withdraw", {}],
	["share", { sensor: "host" }],
	["delete the room", {}],
	["restore the room", {}],
	["remove", { name: "bob" }],
	["make public", {}],
];

it.skipIf(findProgram("mosquitto") === undefined)(
	"leaves at a broker exactly the states that the reference model allows for the token's owner",
	async () => {
		await loadAutomerge();
		const broker = (await launchMosquitto(await freePort()))!;
		onTestFinished(() => broker.stop());
		const settings: Record<string, string> = { ...DEFAULT_MODE, MQTT_PORT: "0" };
		const rig = await oneServer(settings);
		onTestFinished(() => rig.dispose());
		const world = await World.create(rig);
		const { markers, model } = world;
		const runner = new Runner(world);
		const { token } = await world.as(PUBLISHER).ok("POST", "/api/me/tokens", { name: "broker" });
		Object.assign(settings, {
			MQTT_BROKER_URL: broker.url,
			MQTT_BROKER_TOKEN: token,
			MQTT_BROKER_PUBLISH: "+",
		});
		const listener = await MqttSubscriber.open(broker.url, ["#"]);
		onTestFinished(() => listener.close());

		async function wrongStates(): Promise<string[]> {
			const late = await MqttSubscriber.open(broker.url, ["#"]);
			// The broker sends its retained messages before it replies to the next request.
			await late.client.unsubscribeAsync("#");
			await late.close();
			const text = JSON.stringify(late.messages.filter(({ retain }) => retain));
			const wrong = world.fed.filter((sensor) =>
				model.sees(PUBLISHER, sensor)
					? !text.includes(String(markers.samples(sensor, SIGNAL).at(-1)!.value))
					: text.includes(world.idOf(sensor)),
			);
			return [...wrong, ...markers.leaks("A retained message", text, markers.allowedFor(PUBLISHER))];
		}

		const published = () => JSON.stringify(listener.messages);
		for (const [operation, { fault, ...options }] of STEPS) {
			const choice = { name: "host", sensor: "ann", index: 0, ...options };
			expect(await runner.step(operation, choice, fault), `${operation} applies`).toBe(true);
			await expect.poll(wrongStates, { ...WITHIN, interval: 250, message: operation }).toEqual([]);
			for (const sensor of world.fed.filter((each) => !model.sees(PUBLISHER, each)))
				expect(published(), operation).not.toContain(String(markers.samples(sensor, SIGNAL).at(-1)!.value));
		}
		await runner.close();
	},
	600_000,
);
