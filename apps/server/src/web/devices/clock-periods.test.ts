import { ClockMap, type ClockPeriod, DAY_MS, HOUR_MS, MINUTE_MS } from "@sensocto/protocol";
import { SeededRng } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { MAX_PERIODS } from "../../domain/samples/times/period-list.ts";
import { ChannelRig } from "./testing/channel-rig.ts";

/** A device whose clock is `aheadMs` fast, and which remembers the true time of each sample. */
class Device {
	aheadMs: number;
	readonly rig: ChannelRig;
	readonly #samples: { trueMs: number; deviceMs: number }[] = [];

	private constructor(rig: ChannelRig, aheadMs: number) {
		this.rig = rig;
		this.aheadMs = aheadMs;
	}

	static async start(aheadMs: number): Promise<Device> {
		return new Device(await ChannelRig.start(), aheadMs);
	}

	get periods(): readonly ClockPeriod[] {
		return this.rig.live.registry.lookup("device")!.clockPeriods;
	}

	get offsets(): string[] {
		return this.periods.map(({ offset_ms, source }) => `${offset_ms} ${source}`);
	}

	/** The largest distance of a sample from its true time on the server's clock, in ms. */
	get errorMs(): number {
		const map = new ClockMap(this.periods, this.rig.now);
		return Math.max(
			...this.#samples.map(({ deviceMs, trueMs }) => Math.abs(map.toServer(deviceMs) - trueMs)),
		);
	}

	async ping(count = 1, delayMs = 0): Promise<void> {
		for (let sent = 0; sent < count; sent++) {
			this.rig.wait(100);
			await this.rig.send("ping", { sent_at: Math.round(this.rig.now + this.aheadMs - delayMs) });
		}
	}

	async measure(count = 1, everyMs = 1_000, ageMs = 0): Promise<void> {
		for (let sent = 0; sent < count; sent++) {
			const trueMs = this.rig.now - ageMs;
			const deviceMs = Math.round(trueMs + this.aheadMs);
			this.#samples.push({ trueMs, deviceMs });
			await this.rig.send("measurement", { attribute_id: "level", payload: sent, timestamp: deviceMs });
			this.rig.wait(everyMs);
		}
	}
}

describe("measured offsets", () => {
	it("give a correct clock no periods, although its messages are delayed", async () => {
		const device = await Device.start(0);
		const rng = new SeededRng(1);
		await device.ping(1, 200);
		for (let turn = 0; turn < 200; turn++) {
			await device.ping(1, turn % 10 === 9 ? 600 : rng.int(0, 15));
			await device.measure(1, 1_000, 80);
		}
		expect(device.periods).toEqual([]);
	});

	it.each([
		[1, 0],
		[40, 80],
		[10, 80],
		[300, 320],
		[120, null],
	])(
		"give a correct clock no periods with a delay of %d ms and a round trip of %s",
		async (delayMs, rttMs) => {
			const device = await Device.start(0);
			device.rig.rttMs = rttMs;
			for (let turn = 0; turn < 50; turn++) {
				await device.ping(1, delayMs);
				await device.measure(1, 2_000, delayMs);
			}
			expect(device.periods).toEqual([]);
		},
	);

	it.each([800, -800, HOUR_MS, -400 * DAY_MS])(
		"keep the past of a clock that is %d ms ahead and is set",
		async (aheadMs) => {
			const device = await Device.start(aheadMs);
			await device.ping(4);
			await device.measure(3, 5_000, MINUTE_MS);
			device.aheadMs = 0;
			await device.ping(4);
			await device.measure(3, MINUTE_MS);
			await device.ping();
			expect(device.offsets).toEqual([`${-aheadMs} measured`, "0 measured"]);
			expect(device.errorMs).toBe(0);
		},
	);

	it("do not apply to the samples from before the clock was wrong", async () => {
		const device = await Device.start(0);
		await device.measure(5);
		device.rig.disconnect();
		device.aheadMs = HOUR_MS;
		await device.ping();
		await device.measure(5);
		expect(device.errorMs).toBe(0);
	});

	it("apply to the samples that a device has taken just before it reports that its clock was set", async () => {
		const device = await Device.start(0);
		for (const aheadMs of [2 * HOUR_MS, 5 * HOUR_MS, -3 * HOUR_MS, 0]) {
			device.aheadMs = aheadMs;
			await device.ping();
			await device.measure(1, 1_000, 700);
			device.rig.disconnect();
		}
		expect(device.errorMs).toBe(0);
	});

	it("apply to the backlog of a clock that has lost its date while it was offline", async () => {
		const device = await Device.start(0);
		await device.measure(2, HOUR_MS);
		device.rig.disconnect();
		device.aheadMs = -400 * DAY_MS;
		await device.ping();
		await device.measure(2, 1_000, 30 * MINUTE_MS);
		expect(device.errorMs).toBe(0);
	});

	it("claim no older samples for the time in which a clock that was set back has sent nothing", async () => {
		const device = await Device.start(0);
		await device.measure(2, 30 * MINUTE_MS);
		for (const aheadMs of [-2 * HOUR_MS, 0]) {
			device.aheadMs = aheadMs;
			await device.ping();
			await device.measure(2);
			device.rig.disconnect();
			device.rig.wait(DAY_MS);
		}
		expect(device.errorMs).toBe(0);
	});

	it.each([50, -150])("follow a drift of %d ppm for hours, in few periods and without jumps", async (ppm) => {
		const device = await Device.start(800);
		const rng = new SeededRng(2);
		for (let turn = 0; turn < 1_500; turn++) {
			device.aheadMs += (ppm * 10_000) / 1e6;
			if (Math.abs(device.aheadMs) < 30) break;
			await device.ping(1, rng.int(0, 2));
			await device.measure(1, 9_900);
		}
		expect(device.errorMs).toBeLessThan(8);
		expect(device.periods.length).toBeLessThan(40);
		expect(device.periods.slice(1, -1).filter(({ drifts }) => !drifts).length).toBeLessThan(3);
	});

	it("keep one period for a device that reconnects often", async () => {
		const device = await Device.start(800);
		const rng = new SeededRng(3);
		await device.ping(3);
		for (let turn = 0; turn < 300; turn++) {
			await device.ping(1, rng.int(0, 20));
			await device.measure(1, MINUTE_MS);
			device.rig.disconnect();
		}
		expect(device.offsets).toEqual(["-800 measured"]);
	});

	it("are limited for a clock that has another offset at each start, and keep the latest", async () => {
		const device = await Device.start(0);
		for (let turn = 1; turn <= MAX_PERIODS + 20; turn++) {
			device.aheadMs = turn * 10_000;
			await device.ping();
			await device.measure();
			device.rig.disconnect();
		}
		expect(device.periods).toHaveLength(MAX_PERIODS);
		expect(device.rig.summary.clock_periods!.at(-1)!.offset_ms).toBe(-device.aheadMs);
	});
});

describe("inferred offsets", () => {
	it.each([HOUR_MS, 800, -HOUR_MS])(
		"are recorded for a clock that is %d ms ahead, and move nothing",
		async (aheadMs) => {
			const device = await Device.start(aheadMs);
			await device.measure(5);
			expect(device.offsets).toEqual([`${-aheadMs} inferred`]);
			expect(device.errorMs).toBe(Math.abs(aheadMs));
		},
	);

	it("do not follow the varying delay of a late meter", async () => {
		const device = await Device.start(-15 * MINUTE_MS);
		await device.measure(3);
		const rng = new SeededRng(4);
		for (let turn = 0; turn < 200; turn++) await device.measure(1, MINUTE_MS, rng.int(0, 1_500));
		expect(device.offsets).toEqual([`${15 * MINUTE_MS} inferred`]);
	});

	it("become measured by a later send time", async () => {
		const device = await Device.start(HOUR_MS);
		await device.measure(5);
		await device.ping();
		expect(device.offsets).toEqual([`${-HOUR_MS} measured`]);
	});

	it("replace the send times of another clock", async () => {
		const device = await Device.start(HOUR_MS);
		await device.ping();
		device.aheadMs = 0;
		await device.measure(10);
		expect(device.errorMs).toBe(0);
	});

	it("end a measured one when the device stops sending times", async () => {
		const device = await Device.start(HOUR_MS);
		await device.ping();
		await device.measure(2);
		device.rig.disconnect();
		await device.rig.send("data", { data: { level: 1 } });
		expect(device.offsets).toEqual([`${-HOUR_MS} measured`, "0 inferred"]);
	});
});
