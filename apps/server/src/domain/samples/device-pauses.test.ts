import { backpressureConfig } from "@sensocto/protocol";
import { describe, expect, it } from "vitest";
import { SensorRecord } from "../sensor-index/sensor-record.ts";
import { SensorDevices } from "../sensors/live/sensor-devices.ts";
import { AttributeStore } from "./attribute-store.ts";
import { DevicePauses } from "./device-pauses.ts";

describe("DevicePauses", () => {
	it("reports whether a pause was in effect since a given time", () => {
		const pauses = new DevicePauses();
		pauses.setPaused(false, 10);
		expect(pauses.since(0)).toBe(false);
		pauses.setPaused(true, 20);
		pauses.setPaused(true, 25);
		expect(pauses.since(1_000)).toBe(true);
		pauses.setPaused(false, 30);
		pauses.setPaused(false, 40);
		expect([29, 30, 31].map((at) => pauses.since(at))).toEqual([true, true, false]);
	});

	it("retains the most recent paused and offline intervals", () => {
		const pauses = new DevicePauses();
		expect(pauses.absences).toEqual({ down: [], offline: [], paused: [] });
		for (const [at, paused] of [true, true, false, false].entries()) pauses.setPaused(paused, at);
		pauses.disconnected(10);
		pauses.disconnected(11);
		expect(pauses.reconnected(20)).toBe(false);
		expect(pauses.reconnected(25)).toBe(false);
		pauses.setPaused(true, 30);
		pauses.disconnected(40);
		expect(pauses.reconnected(50)).toBe(true);
		expect(pauses.absences).toEqual({
			down: [],
			offline: [
				{ from: 10, to: 20 },
				{ from: 40, to: 50 },
			],
			paused: [
				{ from: 0, to: 2 },
				{ from: 30, to: 40 },
				{ from: 50, to: Number.POSITIVE_INFINITY },
			],
		});
		for (let at = 100; at < 400; at += 2) {
			pauses.setPaused(at % 4 === 0, at);
			pauses.disconnected(at + 1);
			pauses.reconnected(at + 1.5);
		}
		const { offline, paused } = pauses.absences;
		expect([offline.length, paused.length]).toEqual([64, 64]);
		expect([offline.at(-1), paused.at(-1)]).toEqual([
			{ from: 399, to: 399.5 },
			{ from: 397.5, to: 398 },
		]);
		pauses.disconnected(400);
		pauses.setPaused(true, 401);
		expect(pauses.absences.paused.at(-1)).toEqual({ from: 397.5, to: 398 });
	});

	it("is updated from the configurations sent to devices", () => {
		const paces: [boolean, number][] = [];
		const record = new SensorRecord("s", 1, {
			name: "S",
			type: "generic",
			connectorId: "c",
			connectorName: "C",
			connectorType: null,
			provenance: "real",
			source: null,
		});
		const devices = new SensorDevices(record, {
			random: () => 0,
			pacing: {
				pace: () => configAt("normal", 0),
				config: () => configAt("normal", 0),
			},
			changed: () => {},
			history: { paced: (_, paused, at) => paces.push([paused, at]) },
		});
		const configAt = (load: "normal" | "critical", timestamp: number) =>
			backpressureConfig({ level: "none", load, memoryProtection: false, timestamp });
		devices.send(configAt("critical", 1));
		record.store = new AttributeStore();
		devices.send(configAt("critical", 10));
		devices.send(configAt("normal", 20));
		expect([record.store.pauses.since(20), record.store.pauses.since(21)]).toEqual([true, false]);
		expect(paces).toEqual([
			[true, 1],
			[true, 10],
			[false, 20],
		]);
	});
});
