import { FakeClock } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { SimulationRun } from "../runtime/simulation-run.ts";
import { loadScenario } from "../scenario/load-scenario.ts";
import { DeviceGateway } from "../testing/device-gateway.ts";
import { Greenhouse } from "./greenhouse.ts";

const NOON_S = 12 * 3_600;

describe("a greenhouse", () => {
	it.for([
		["fan", true, -1],
		["vent", 100, -1],
		["shade", "Closed", 0],
	] as const)("cools gradually after %s is set to %s", ([control, value, humidityChange]) => {
		const [house, untouched] = [new Greenhouse(1), new Greenhouse(1)];
		house.command(control, value, NOON_S);
		const cooling = (afterS: number): number =>
			untouched.at(NOON_S + afterS).temperature - house.at(NOON_S + afterS).temperature;
		expect(cooling(0)).toBeCloseTo(0);
		expect(cooling(10)).toBeLessThan(cooling(600) / 3);
		expect(cooling(600)).toBeGreaterThan(3);
		expect(Math.sign(house.at(NOON_S + 600).humidity - untouched.at(NOON_S + 600).humidity)).toBe(
			humidityChange,
		);
	});

	it("is moist for a while after its mist, and never more than saturated", () => {
		const [house, untouched] = [new Greenhouse(1), new Greenhouse(1)];
		for (let press = 0; press < 50; press++) house.command("mist", true, NOON_S);
		expect(house.at(NOON_S).humidity).toBeCloseTo(100);
		expect(house.at(NOON_S + 1_800).humidity).toBeCloseTo(untouched.at(NOON_S + 1_800).humidity);
	});

	it("reports a command immediately, ignores one during a pause, and keeps its settings in a restart", async () => {
		const scenario = loadScenario(`version: 1
title: Test
connectors:
  - { id: c, name: C, sensors: [{ id: house, name: H, attributes: [{ id: fan, type: structured, generator: greenhouse_fan }] }] }`);
		const [clock, gateway] = [new FakeClock({ startMs: Date.UTC(2026, 2, 1) }), new DeviceGateway()];
		const options = { scenario, url: "http://server.test", clock, WebSocket: gateway.WebSocket };
		const run = new SimulationRun(options);
		await run.start();
		await clock.advance(11_000);
		expect(gateway.joins.get("sensocto:sensor:house")).toMatchObject({
			attributes: { fan: { control: { kind: "switch" } } },
		});
		gateway.push("house", "command", { id: "a", attribute_id: "fan", value: true });
		await clock.advance(0);
		expect(gateway.of("house", "fan").at(-1)).toMatchObject({ payload: true, timestamp: clock.now() });

		await run.pause();
		await clock.advance(1_000);
		gateway.push("house", "command", { id: "b", attribute_id: "fan", value: false });
		await run.resume();
		const next = new SimulationRun({ ...options, snapshot: JSON.parse(JSON.stringify(run.snapshot())) });
		await run.stop();
		gateway.arrivals.length = 0;
		await next.start();
		await clock.advance(11_000);
		expect(gateway.of("house", "fan")[0]?.payload).toBe(true);
		await next.stop();
	});
});
