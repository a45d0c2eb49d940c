import { DAY_MS } from "@sensocto/protocol";
import { type SeededRng, waitUntil, withSeed } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { SkewedDevice } from "../harness/skewed-device.ts";
import { TestServer } from "../launch-server.ts";

const TWO_HOURS_MS = 7_200_000;
const JUMP_MS = 30_000;
const SAMPLES = 25;

/**
 * Allowed delay of the fastest sample on a busy machine, in ms. The estimator's own error is tested on a virtual
 * clock.
 */
const SCHEDULING_MS = 100;

let server: TestServer;
beforeAll(async () => {
	server = await TestServer.launch();
});
afterAll(() => server?.stop());

/** Returns server time minus device time, as reported by the directory. */
async function listedOffset({ sensorId }: SkewedDevice): Promise<number> {
	return (await server.sensor(sensorId))!.clock_offset_ms!;
}

/** Sends until the directory has the expected offset, or fails with the actual one. A slow clock takes time to prove. */
async function expectRightOffset(device: SkewedDevice): Promise<void> {
	const tolerance = Math.max(5, device.rttMs / 2) + SCHEDULING_MS;
	const isRight = async () => {
		await device.send(1);
		return Math.abs((await listedOffset(device)) + device.skewMs) <= tolerance;
	};
	await waitUntil(isRight).catch(() => {}); // The assertion below reports the actual value.
	const error = (await listedOffset(device)) + device.skewMs;
	expect({ skewMs: device.skewMs, error, isRight: Math.abs(error) <= tolerance }).toMatchObject({
		isRight: true,
	});
}

/** Expects the history to contain exactly what the device sent, ordered by device time. */
async function expectDeviceOrder({ sensorId, times }: SkewedDevice): Promise<void> {
	const expected = times.map((time, value) => [time, value] as const).sort(([a], [b]) => a - b);
	const stored = await waitUntil(
		async () => {
			const history = await server.history(sensorId, "wave");
			return history?.samples === times.length && history;
		},
		{ timeoutMs: 60_000, what: `${times.length} stored samples` },
	);
	expect(stored.dt.map((dt, k) => [stored.t0 + dt, stored.v[k]])).toEqual(expected);
}

function skews(rng: SeededRng): number[] {
	const random = Array.from({ length: 5 }, () => rng.int(3_000, TWO_HOURS_MS) * rng.pick([-1, 1]));
	return [0, TWO_HOURS_MS, -TWO_HOURS_MS, ...[3, -3, 2_000, -2_000].map((days) => days * DAY_MS), ...random];
}

describe("devices with wrong clocks", () => {
	it("have their offset estimated, and keep their sample order", () =>
		withSeed(async (rng) => {
			const devices = await Promise.all(
				skews(rng).map((skew, k) => SkewedDevice.open(server.url, `skew-${k}`, skew)),
			);
			await Promise.all(devices.map((device) => device.send(SAMPLES)));
			for (const device of devices) await expectRightOffset(device);
			for (const device of devices) device.skewMs += JUMP_MS;
			await Promise.all(devices.map((device) => device.send(SAMPLES)));
			for (const device of devices) await expectRightOffset(device);
			await Promise.all(devices.map(expectDeviceOrder));
			await Promise.all(devices.map((device) => device.close()));
		}));

	it("lose no samples when the clock is set back", async () => {
		const device = await SkewedDevice.open(server.url, "set-back", 0);
		await device.send(SAMPLES);
		device.skewMs -= JUMP_MS;
		await device.send(SAMPLES);
		await expectDeviceOrder(device);
		await device.close();
	});
});
