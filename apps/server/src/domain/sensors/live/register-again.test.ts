import { type AttributeSummary, readAttributes } from "@sensocto/protocol";
import { describe, expect, it } from "vitest";
import { summarise } from "../listing/summarise.ts";
import { at, liveSensors, TestDevice } from "../testing/live-sensors.ts";

const CELLAR = { attribute_type: "temperature", unit: "°F", display_name: "Cellar", sampling_rate: 0.5 };
const calm = { level: () => "none" as const };

/** Returns the displayed properties of one attribute. */
const shown = (attributes: readonly AttributeSummary[]) =>
	attributes.map(({ attribute_type, display_name, last_value, unit }) => [
		...[attribute_type, display_name, unit, last_value?.payload],
	]);

describe("an attribute that was registered before", () => {
	it("keeps type, unit, rate and name when its device rejoins with a list of names", async () => {
		const { clock, join, sensors } = await liveSensors();
		const device = new TestDevice();
		const record = await join("s", device, readAttributes({ probe: CELLAR }));
		record.sensor!.ingest([at("probe", 68, 1)], 1);
		const before = [["temperature", "Cellar", "°F", 68]];
		await join("s", new TestDevice(), readAttributes(["probe"]));
		expect(shown(summarise(record, calm).attributes)).toEqual(before);
		expect(record.store!.get("probe")!.meta.samplingRateHz).toBe(0.5);

		for (const each of record.devices) sensors.get().detach(record, each);
		await clock.advance(5_000);
		expect(record.store).toBeNull();
		await join("s", new TestDevice(), readAttributes(["probe"]));
		expect(shown(summarise(record, calm).attributes)).toEqual(before);
	});

	it("takes the new values that its device declares", async () => {
		const { join } = await liveSensors();
		const record = await join("s", new TestDevice(), readAttributes({ x: CELLAR }));
		await join(
			"s",
			new TestDevice(),
			readAttributes({ x: { attribute_type: "humidity", display_name: "Attic" } }),
		);
		expect(shown(summarise(record, calm).attributes)).toEqual([["humidity", "Attic", "%", undefined]]);
		await join("s", new TestDevice(), readAttributes({ y: { attribute_type: "temperature", unit: "K" } }));
		await join("s", new TestDevice(), readAttributes({ y: { unit: "°C" } }));
		expect(shown(summarise(record, calm).attributes)[1]).toEqual(["temperature", null, "°C", undefined]);
	});

	it("keeps its unit, and converts values that arrive in another unit", async () => {
		const { join, stored } = await liveSensors();
		const record = await join("s", new TestDevice(), readAttributes({ temp: { unit: "°C" } }));
		record.sensor!.ingest([at("temp", 20, 1)], 1);
		await join("s", new TestDevice(), readAttributes({ temp: { unit: "°F" } }));
		record.sensor!.ingestNumber("temp", 68, 2, 2);
		record.sensor!.ingest([at("temp", "69.8", 3), at("temp", { value: 22, unit: "C" }, 4)], 4);
		await join("s", new TestDevice(), readAttributes(["temp"]));
		record.sensor!.ingestNumber("temp", 73.4, 5, 5);
		expect(stored.map(([, , value]) => value)).toEqual([20, 20, 21, 22, 23]);
		expect(shown(summarise(record, calm).attributes)).toEqual([["temperature", null, "°C", 23]]);
	});

	it("gets its stored metadata even if that is loaded after the device has joined", async () => {
		const past = {
			...CELLAR,
			attribute_id: "probe",
			provenance: "real",
			last_value: null,
		} as unknown as AttributeSummary;
		const { join } = await liveSensors();
		const record = await join("s", new TestDevice(), readAttributes(["probe"]));
		expect(shown(summarise(record, calm).attributes)).toEqual([["numeric", null, null, undefined]]);
		record.lastSummary = { attributes: [past], window_ms: 0, clock_offset_ms: null };
		record.sensor!.signals.recall([past]);
		expect(shown(summarise(record, calm).attributes)).toEqual([["temperature", "Cellar", "°F", undefined]]);
	});

	it("is removed from the history's lists when its device unregisters it", async () => {
		const { join, withdrawn } = await liveSensors();
		const record = await join("s", new TestDevice(), readAttributes(["temp"]));
		record.sensor!.signals.unregister("temp");
		expect(withdrawn).toEqual(["temp"]);
	});

	it("is unregistered together with the attributes that are derived from it", async () => {
		const { join, withdrawn } = await liveSensors();
		const record = await join("s", new TestDevice());
		const breaths = Array.from({ length: 100 }, (_, n) => at("respiration", Math.sin(n / 6), n * 100));
		record.sensor!.ingest([at("heartrate", 60, 1), ...breaths], 0);
		record.sensor!.signals.unregister("respiration");
		expect(withdrawn).toEqual(["respiration_rate", "respiration"]);
		expect(summarise(record, calm).attributes).toMatchObject([{ attribute_id: "heartrate" }]);
	});
});
