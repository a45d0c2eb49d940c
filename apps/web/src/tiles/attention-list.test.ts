import type { SensorSummary } from "@sensocto/protocol";
import { describe, expect, it } from "vitest";
import { concerns } from "./attention-list.ts";

const NOW = 10_000_000;

function sensor(more: Partial<SensorSummary>, lastAge = 100, battery?: number): SensorSummary {
	const attribute = (id: string, payload: number, timestamp: number) => ({
		attribute_id: id,
		attribute_type: id,
		display_name: null,
		unit: id === "battery" ? "%" : null,
		sampling_rate: 1,
		interval_ms: 1000,
		provenance: "real" as const,
		derived_from: null,
		last_value: { payload, timestamp },
		rate_hz: 1,
	});
	return {
		sensor_id: "s",
		sensor_name: "Person 1",
		sensor_type: "ecg",
		connector_id: "c",
		connector_name: "Strap",
		provenance: "real",
		source: null,
		status: "online",
		online_since: 0,
		last_seen_at: NOW - lastAge,
		attention_level: "none",
		window_ms: 1000,
		clock_offset_ms: 0,
		attributes: [
			attribute("heartrate", 70, NOW - lastAge),
			...(battery === undefined ? [] : [attribute("battery", battery, NOW)]),
		],
		...more,
	};
}

describe("concerns", () => {
	it("ignores a sensor that the server has paused", () => {
		expect(concerns([sensor({}, 60_000)], NOW)).toHaveLength(1);
		expect(concerns([sensor({ paused: true }, 60_000)], NOW)).toEqual([]);
	});

	it("ignores a healthy sensor and one that went offline long ago", () => {
		expect(concerns([sensor({})], NOW)).toEqual([]);
		expect(concerns([sensor({ status: "offline" }, 3_600_000)], NOW)).toEqual([]);
	});

	it("ignores a sensor that disconnected on purpose", () => {
		const gone = { status: "offline" } as const;
		expect(concerns([sensor(gone, 60_000)], NOW)).toHaveLength(1);
		expect(concerns([sensor({ ...gone, put_away: true }, 60_000)], NOW)).toEqual([]);
	});

	it("does not report a sensor as stale because of list or connection delay", () => {
		const many = (age: number) => Array.from({ length: 300 }, (_, n) => sensor({ sensor_id: `s${n}` }, age));
		expect(concerns([sensor({}, 8_000)], NOW)).toHaveLength(1);
		expect(concerns([sensor({}, 8_000)], NOW, 2_000)).toEqual([]);
		// With 300 sensors, the list's values can be up to 6 s old.
		expect(concerns(many(10_000), NOW)).toEqual([]);
		expect(concerns(many(12_000), NOW)).toHaveLength(300);
	});

	it("reports low batteries", () => {
		expect(concerns([sensor({}, 100, 8)], NOW)).toEqual([
			{ sensorId: "s", kind: "battery", text: "Person 1, battery 8 %", key: "battery s" },
		]);
		expect(concerns([sensor({}, 100, 16)], NOW)).toEqual([]);
	});

	it("reports stale and offline sensors", () => {
		expect(concerns([sensor({}, 41_000)], NOW)[0]?.text).toBe("Person 1, no heart rate for 41 s");
		expect(concerns([sensor({ status: "offline" }, 41_000)], NOW)[0]?.text).toBe(
			"Person 1, offline for 41 s",
		);
	});

	it("sorts by severity, then by sensor order", () => {
		const found = concerns(
			[
				sensor({ sensor_id: "low" }, 100, 8),
				sensor({ sensor_id: "lost", status: "offline" }, 41_000),
				sensor({ sensor_id: "silent and low" }, 41_000, 8),
				sensor({ sensor_id: "silent" }, 41_000),
			],
			NOW,
		);
		expect(found.map(({ kind, sensorId }) => `${kind} ${sensorId}`)).toEqual([
			"stale silent and low",
			"stale silent",
			"offline lost",
			"battery low",
			"battery silent and low",
		]);
	});

	it("accounts for the device's clock offset", () => {
		expect(concerns([sensor({ clock_offset_ms: 40_900 }, 41_000)], NOW)).toEqual([]);
	});
});
