import { chosenSeed, freePort, SeededRng } from "@sensocto/testkit";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type Device, generateDevice, type Truth } from "../harness/truths/devices.ts";
import { type Target, WAYS } from "../harness/truths/ways.ts";
import { TestServer } from "../launch-server.ts";

const DEVICES = Number(process.env.TRUTH_DEVICES ?? 12);
const SEED = chosenSeed();

const now = Math.floor(Date.now() / 1_000) * 1_000;
const trials = Object.entries(WAYS).flatMap(([name, way], wayIndex) =>
	Array.from({ length: DEVICES }, (_, index) => ({
		name,
		way,
		id: `device-${wayIndex}-${index}`,
		device: generateDevice(new SeededRng(SEED + index), now, !way.hasFixedUnits),
	})),
);

let target: Target;

/** Sends a part of each device's rounds. A device that dates them sends them twice, as if the reply were lost. */
async function send(part: (device: Device) => Device["before"]): Promise<void> {
	const byWay = Map.groupBy(trials, ({ name }) => name);
	await Promise.all(
		Array.from(byWay.values(), async (own) => {
			for (const { device, id, way } of own)
				for (let turn = way.isUndated ? 1 : 2; turn > 0; turn--) await way.send(target, id, part(device));
		}),
	);
}

beforeAll(async () => {
	const mqttPort = await freePort();
	target = { mqttPort, server: await TestServer.launch({ MQTT_PORT: String(mqttPort) }) };
	await send(({ before }) => before);
	target = { mqttPort, server: await target.server.restart() };
	await send(({ after }) => after);
}, 240_000);
afterAll(() => target?.server.stop());

/** Returns the numeric signals of a sensor, from its export. */
async function stored(sensorId: string): Promise<Truth[]> {
	const url = `${target.server.url}/api/export?format=ndjson&sensors=${encodeURIComponent(sensorId)}`;
	const lines = (await (await fetch(url)).text()).trim().split("\n");
	const [head, ...rows] = lines.map((line) => JSON.parse(line));
	const signals: Truth[] = head.signals.map(({ attribute_id, unit }) => ({
		unit,
		samples: rows
			.filter((row) => row.attribute_id === attribute_id)
			.map(({ payload, timestamp }) => [timestamp, payload?.level ?? payload]),
	}));
	return signals.filter(({ samples }) => typeof samples[0]?.[1] === "number");
}

it.each(Object.keys(WAYS))("stores what was sent by %s", async (wayName) => {
	for (const { device, id, way } of trials.filter(({ name }) => name === wayName)) {
		// Most types are stored as 32-bit floats.
		const closeTo = (value: number) => expect.closeTo(value, 5 - Math.ceil(Math.log10(Math.abs(value))));
		const expected = device.truths.map(({ samples, unit }) => ({
			unit,
			samples: samples.map(([time, value]) => [way.isUndated ? expect.any(Number) : time, closeTo(value)]),
		}));
		const sent = `TEST_SEED=${SEED}: ${JSON.stringify([device.before[0], device.after[0]])}`;
		for (const sensorId of way.sensorsOf?.(id) ?? [id]) {
			const signals = await stored(sensorId);
			expect(signals, sent).toEqual(expect.arrayContaining(expected));
			expect(signals, sent).toHaveLength(expected.length);
		}
	}
});
