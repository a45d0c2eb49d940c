import { type AttributeSummary, LIMITS } from "@sensocto/protocol";
import { describe, expect, it } from "vitest";
import type { SensorRecord } from "../../sensor-index/sensor-record.ts";
import { at, liveSensors, TestDevice } from "../testing/live-sensors.ts";

/** Creates a sensor that ingests payloads of one attribute, each in a separate frame. */
async function sensor(past: Partial<AttributeSummary>[] = []) {
	const { join, stored } = await liveSensors();
	const record = await join("s", new TestDevice());
	record.lastSummary = { attributes: past as AttributeSummary[], window_ms: 0, clock_offset_ms: null };
	let time = 0;
	const send = (attribute: string, ...payloads: unknown[]) =>
		payloads.map(
			(payload) => record.sensor!.ingest([at(attribute, payload, ++time)], time)?.refused?.length ?? 0,
		);
	return {
		record,
		send,
		stored,
		values: (id: string) => stored.filter(([of]) => of === id).map(([, , value]) => value),
	};
}

const types = ({ store }: SensorRecord) =>
	Object.fromEntries([...store!.values()].map(({ id, type }) => [id, type.type]));

describe("a frame's measurements", () => {
	it("keep an attribute numeric despite a single value of another shape", async () => {
		const { record, send, values } = await sensor();
		const sent = [41.5, 41.7, "nan", "ERR 7", { error: 1 }, null, "41,6"];
		expect(send("soil", ...sent)).toEqual([0, 0, 0, 1, 1, 0, 0]);
		expect(types(record)).toEqual({ soil: "numeric" });
		expect(values("soil")).toEqual([41.5, 41.7, Number.NaN, Number.NaN, 41.6]);
	});

	it.each([
		[4.5, "numeric"],
		[null, "structured"],
	])("change a type after gaps only if it has never had a value: %j", async (payload, type) => {
		const last_value = { payload, timestamp: 0 };
		const { record, send } = await sensor([
			{ attribute_id: "soil", attribute_type: "numeric", unit: null, display_name: null, last_value },
		]);
		send("soil", "unavailable");
		// The summary now has the gap, as after a disconnection.
		last_value.payload = null;
		send("soil", "blocked", "blocked");
		expect(types(record)).toEqual({ soil: type });
	});

	it.each([
		[{ x: 1 }, true, 0],
		[{ x: 1 }, false, 2],
		[1, true, 2],
	])(
		"wait for other work only if they may be large (%j in a large frame: %s)",
		async (payload, isLarge, count) => {
			const { record, values } = await sensor();
			const frame = [at("a", payload, 1), at("a", payload, 2)];
			const decision = record.sensor!.ingest(frame, 2, { isLarge, mayWait: true });
			expect(values("a")).toHaveLength(count);
			expect(await decision).toBeNull();
			expect(values("a")).toEqual([payload, payload]);
		},
	);

	it("determine an attribute's type by their shape if it contradicts the name", async () => {
		const { record, send, stored } = await sensor();
		send("position", { x: 1, y: 2, z: 3 });
		send("speed", null, { x: 1, y: 2, z: 3 });
		send("status", "ok");
		send("light", "unavailable", "on");
		send("led", true);
		send("blind_position", 45);
		expect(types(record)).toEqual({
			position: "structured",
			speed: "structured",
			status: "structured",
			light: "structured",
			led: "structured",
			blind_position: "numeric",
		});
		expect(stored.map(([, , value]) => value)).toEqual([
			...[{ x: 1, y: 2, z: 3 }, Number.NaN, { x: 1, y: 2, z: 3 }, "ok", Number.NaN, "on", true, 45],
		]);
		const speed = record.store!.get("speed")!;
		expect(speed.ring.valueAt(speed.ring.head - 1)).toEqual({ x: 1, y: 2, z: 3 });
	});

	it("set the unit of an attribute that has none, and convert other units to it", async () => {
		const { record, send, values } = await sensor();
		send("boiler", { value: 20, unit: "C" }, { value: 68, unit: "F" }, "293.15 K", 21);
		expect(record.store!.get("boiler")!.meta.unit).toBe("°C");
		expect(values("boiler")).toEqual([20, 20, 20, 21]);
		send("boiler", { value: 1, unit: "hPa" }, "2 hPa", 22);
		expect([values("boiler").at(-1), values("boiler_in_hPa")]).toEqual([22, [1, 2]]);
	});

	it("take the unit of the chunk around them", async () => {
		const { record, send, values } = await sensor();
		send("emg", { values: [1, 2], unit: "mV" }, { values: [3_000], unit: "uV" });
		expect([record.store!.get("emg")!.meta.unit, values("emg")]).toEqual(["mV", [1, 2, 3]]);
	});

	it("yield one sample per list element, wherever an invalid one occurs", async () => {
		const { send, values } = await sensor();
		send("rr", [797, 804]);
		expect(send("ecg", { values: [0.1, "x", null, 0.4], sample_rate: 100 })).toEqual([1]);
		expect(values("rr")).toEqual([797, 804]);
		expect(values("ecg")).toEqual([0.1, Number.NaN, Number.NaN, 0.4]);
	});

	it("store extra fields and waveform leads as separate attributes", async () => {
		const { record, send, values } = await sensor();
		send("steps", { steps: 900, time: 60 });
		send("eeg", { TP9: 812, AF7: [798, 799], unit: "uV" });
		send("hr", { bpm: 72, rr: [797, 804] });
		expect(types(record)).toEqual({
			steps: "steps",
			steps_time: "numeric",
			hr: "heartrate",
			hr_rr: "rr",
			eeg_TP9: "eeg",
			eeg_AF7: "eeg",
		});
		expect([values("steps_time"), values("eeg_AF7"), values("hr_rr")]).toEqual([
			[60],
			[798, 799],
			[797, 804],
		]);
		expect(record.store!.get("eeg_TP9")!.meta.unit).toBe("µV");
	});

	it("treat a one-letter id as an electrode if the sensor has an EEG", async () => {
		const { record } = await sensor();
		record.sensor!.ingest([at("F3", 1, 1), at("AF3", 1, 1), at("O1", 1, 1)], 1);
		const alone = await sensor();
		alone.send("F3", 1);
		expect([types(record), types(alone.record)]).toEqual([
			{ F3: "eeg", AF3: "eeg", O1: "eeg" },
			{ F3: "numeric" },
		]);
	});

	it("use attributes that were registered before the sensor's processes started", async () => {
		const celsius = {
			attribute_id: "celsius",
			attribute_type: "temperature",
			unit: "°F",
			display_name: "Cellar",
			provenance: "real" as const,
			last_value: { payload: 68, timestamp: 1 },
		};
		const { record, send, values } = await sensor([celsius]);
		expect(send("celsius", "broken", { value: 20, unit: "°C" })).toEqual([1, 0]);
		expect(values("celsius")).toEqual([68]);
		expect(record.store!.get("celsius")!.meta).toMatchObject({ unit: "°F", displayName: "Cellar" });
	});

	it("create no attributes for extra fields when the sensor is at its limit", async () => {
		const { record, send } = await sensor();
		const others = Array.from({ length: LIMITS.attributesPerSensor - 1 }, (_, i) => at(`a${i}`, 1, 1));
		record.sensor!.ingest(others, 1);
		expect(send("steps", { steps: 900, time: 60 })).toEqual([0]);
		expect(record.store!.size).toBe(LIMITS.attributesPerSensor);
	});
});
