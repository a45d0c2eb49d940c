import { readAttributes } from "@sensocto/protocol";
import { describe, expect, it } from "vitest";
import type { Allocation } from "../../bio/wires.ts";
import { at, liveSensors, TestDevice } from "../sensors/testing/live-sensors.ts";
import { deviceCap } from "./device-battery.ts";
import { streamOf } from "./streams-demand.ts";

const PERCENT = readAttributes({ battery: { unit: "%" } });

describe("a device's own battery", () => {
	it.each([
		["n/a", null],
		[null, null],
		[0, null],
		[0.85, "low"],
		[1, "low"],
		[2, "low"],
		[15, "low"],
		[16, "medium"],
		[30, "medium"],
		[31, null],
		[{ level: 10 }, "low"],
		[{ level: 10, charging: false }, "low"],
		[{ level: 10, charging: "no" }, "low"],
		[{ level: 10, charging: true }, null],
		[{ level: 10, charging: "yes" }, null],
		[{ charging: false }, null],
	] as const)("reported as %j gives the cap %s", async (payload, cap) => {
		const { join } = await liveSensors();
		const record = await join("s", new TestDevice(), PERCENT);
		expect(deviceCap(record)).toBe(null);
		record.sensor!.ingest([at("battery", payload, 1)], 0);
		expect(deviceCap(record)).toBe(cap);
	});

	it("sets no cap without a unit, because the number may be a voltage", async () => {
		const { join } = await liveSensors();
		const record = await join("s", new TestDevice());
		record.sensor!.ingest([at("battery", 3.7, 1)], 0);
		expect(deviceCap(record)).toBe(null);
	});

	it("caps the level sent to the device and gives the reason, without lowering the sensor's attention", async () => {
		const { attention, clock, join } = await liveSensors();
		const [device, other] = [new TestDevice(), new TestDevice()];
		const record = await join("s", device, PERCENT);
		await join("other", other);
		const pacing = () => {
			const { attention_level, reason, recommended_batch_size, recommended_batch_window } =
				device.configs.at(-1)!;
			return [attention_level, recommended_batch_window, recommended_batch_size, reason];
		};
		for (const id of ["s", "other"]) attention.add(id, "ecg", "focus");
		record.sensor!.ingest([at("battery", 25, 1)], 0);
		await clock.advance(250);
		expect(pacing()).toEqual(["medium", 500, 5, ["in focus", "its battery is low"]]);
		record.sensor!.ingest([at("battery", 9, 2)], 0);
		await clock.advance(2_250);
		expect(pacing()).toEqual(["low", 2_000, 10, ["in focus", "its battery is low"]]);
		record.sensor!.ingest([at("battery", { level: 9, charging: true }, 3)], 0);
		expect(pacing()).toEqual(["high", 100, 1, ["in focus"]]);
		expect(attention.level("s")).toBe("high");
		expect(other.configs.map(({ attention_level }) => attention_level)).toEqual(["none", "high"]);
	});

	it("does not raise an unwatched sensor's level, and stops capping when its attribute is removed", async () => {
		const { attention, join } = await liveSensors();
		const device = new TestDevice();
		const record = await join("s", device, PERCENT);
		record.sensor!.ingest([at("battery", 9, 1)], 0);
		expect(device.configs.map(({ reason }) => reason)).toEqual([["not being viewed"]]);
		record.sensor!.signals.unregister("battery");
		attention.add("s", "ecg", "focus");
		expect(device.configs.at(-1)).toMatchObject({ attention_level: "high" });
	});

	it("never pauses a sensor that is being viewed", async () => {
		const { attention, clock, join, wires } = await liveSensors();
		const device = new TestDevice();
		const record = await join("s", device, PERCENT);
		attention.add("s", "ecg", "focus");
		record.sensor!.ingest([at("battery", 9, 1)], 0);
		await clock.advance(250);
		const load = wires.load.produce("test");
		const calm = {
			pressure: 0.1,
			bottleneck: "heap",
			emergency: false,
			loopDelayP99Ms: 1,
			signals: {},
		} as const;
		const reading = { ...calm, at: 0, injected: true, memoryCritical: false } as const;
		load.send({ ...reading, label: "critical", memoryProtection: false });
		await clock.advance(3_000);
		expect(device.configs.at(-1)).toMatchObject({ attention_level: "medium", paused: false });
		load.send({ ...reading, label: "normal", memoryProtection: true });
		await clock.advance(3_000);
		expect(device.configs.at(-1)).toMatchObject({ attention_level: "medium", paused: false });
		load.send({ ...reading, label: "normal", memoryProtection: false });
		await clock.advance(3_000);
		expect(device.configs.at(-1)).toMatchObject({ attention_level: "low", paused: false });
		attention.remove("s", "ecg", "focus");
		load.send({ ...reading, label: "critical", memoryProtection: false });
		await clock.advance(3_000);
		expect(device.configs.at(-1)).toMatchObject({ attention_level: "none", paused: true });
	});

	it("caps the sensor's claim on the budget and the window that it is granted", async () => {
		const { attention, clock, join, wires } = await liveSensors();
		const device = new TestDevice();
		const record = await join("s", device, PERCENT);
		record.sensor!.ingest([at("battery", 25, 1)], 0);
		attention.granted.novelty("s", "ecg", 60_000);
		expect(streamOf(record, attention)).toMatchObject({ level: "medium", without: { level: "none" } });
		attention.add("s", "ecg", "focus");
		expect(streamOf(record, attention).level).toBe("medium");
		wires.allocation.produce("test").send({
			at: 0,
			epoch: 1,
			lambda: Number.POSITIVE_INFINITY,
			pauseBelow: 0,
			contended: false,
			...({ demanded: 0, granted: 0, budget: 0, reason: "" } satisfies Partial<Allocation>),
		});
		await clock.advance(1_000);
		expect(device.configs.at(-1)).toMatchObject({ attention_level: "medium", recommended_batch_window: 200 });
	});
});
