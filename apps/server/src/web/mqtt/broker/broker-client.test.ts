import { Supervisor, systemClock } from "@sensocto/supervision";
import { findProgram, launchMosquitto } from "@sensocto/testkit";
import mqtt from "mqtt";
import { pino } from "pino";
import { expect, it, onTestFinished } from "vitest";
import { OPEN } from "../../../policy/identity.ts";
import { BrokerClient, type BrokerClientContext } from "./broker-client.ts";

const WITHIN = { timeout: 20_000 };

it.skipIf(findProgram("mosquitto") === undefined)(
	"reads further messages while one waits for storage, and acknowledges them in order",
	async () => {
		const broker = (await launchMosquitto(undefined, "log_type all"))!;
		/** Each ends the wait of one message for its storage. */
		const stores: (() => void)[] = [];
		const context = {
			url: broker.url,
			clock: systemClock,
			log: pino({ enabled: false }),
			filters: ["meter"],
			published: [],
			controls: { commands: { offerTo: () => {} } },
			discoveryPrefix: null,
			identify: async () => OPEN,
			installationIds: async () => ({ installation: "00000000", instance: "00000000" }),
			onDeleted: () => () => {},
			whileValid: () => () => {},
			replaceFilters: async () => {},
			liveValues: () => ({ close: () => {} }),
			payloads: { reader: { read: async () => ({ sensors: [] }) } },
			acknowledgement() {
				const { promise, resolve } = Promise.withResolvers<void>();
				stores.push(resolve);
				return { ready: () => promise, expectRetry: () => {} };
			},
		} as unknown as BrokerClientContext;
		const supervisor = new Supervisor("broker", { strategy: "one_for_one", clock: systemClock }, [
			{ id: "BrokerClient", create: () => new BrokerClient(context) },
		]);
		const device = await mqtt.connectAsync(broker.url);
		onTestFinished(async () => {
			await Promise.all([supervisor.stop(), device.endAsync(true)]);
			await broker.stop();
		});
		await supervisor.start();
		await broker.process.waitForOutput(/Sending SUBACK/, WITHIN.timeout);
		const acknowledged = (): number[] =>
			[...broker.process.output.matchAll(/PUBACK from sensocto\w+ \(Mid: (\d+)/g)].map(([, id]) =>
				Number(id),
			);

		for (let count = 0; count < 4; count++) await device.publishAsync("meter", "1", { qos: 1 });
		await expect.poll(() => stores, WITHIN).toHaveLength(4);
		for (const index of [3, 2, 0]) stores[index]!();
		await expect.poll(acknowledged, WITHIN).toEqual([1]);
		stores[1]!();
		await expect.poll(acknowledged, WITHIN).toEqual([1, 2, 3, 4]);
	},
);
