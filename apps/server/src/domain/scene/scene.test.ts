import type { AttributeSummary, SceneUpdate, SensorSummary } from "@sensocto/protocol";
import { Supervisor } from "@sensocto/supervision";
import { FakeClock } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { sceneEntity } from "./scene-entity.ts";
import { SceneFeed, type SceneWatcher } from "./scene-feed.ts";

function sensor(
	id: string,
	values: Record<string, AttributeSummary["last_value"] | object | number>,
): SensorSummary {
	return {
		sensor_id: id,
		sensor_name: `Sensor ${id}`,
		status: "online",
		attributes: Object.entries(values).map(([type, payload]) => ({
			attribute_id: type,
			attribute_type: type,
			last_value: { payload, timestamp: 1 },
		})),
	} as unknown as SensorSummary;
}

describe("sceneEntity", () => {
	it("scales with respiration in preference to other signals", () => {
		const sizes = [0, 50, 100].map(
			(respiration) => sceneEntity(sensor("a", { heartrate: 60, respiration }), 0).size,
		);
		expect(sizes).toEqual([0.3, 0.5, 0.7]);
	});

	it("follows the device's orientation, and is upright if that is unknown", () => {
		const flat = sceneEntity(sensor("a", { accelerometer: { x: 0, y: 0, z: 9.81 } }), 0);
		expect(flat.rotation[0]).toBeCloseTo(-Math.SQRT1_2, 3);
		expect(flat.rotation[3]).toBeCloseTo(Math.SQRT1_2, 3);
		expect(sceneEntity(sensor("a", { quaternion: { w: 1, x: 0, y: 0, z: 0 } }), 0).rotation).toEqual(
			flat.rotation,
		);
		expect(sceneEntity(sensor("a", { temperature: 20 }), 0).rotation).toEqual([0, 0, 0, 1]);
	});

	it("has its own colour and position", () => {
		const chosen = { ...sensor("a", {}), color: "#123456" };
		expect(sceneEntity(chosen, 0)).toMatchObject({ color: "#123456", position: [0, 0.25, 0] });
		const places = Array.from({ length: 60 }, (_, place) => sceneEntity(chosen, place).position);
		for (const [index, [x, , z]] of places.entries())
			for (const [ox, , oz] of places.slice(0, index))
				expect(Math.hypot(x - ox, z - oz)).toBeGreaterThan(0.6);
	});
});

describe("SceneFeed", () => {
	it("sends each viewer its visible, requested sensors at its interval, and skips stalled viewers", async () => {
		const clock = new FakeClock();
		const all = [sensor("a", {}), { ...sensor("b", {}), hidden: true }, sensor("c", {})];
		const watchers = new Set<SceneWatcher>();
		const directory = { peek: () => ({ all: () => all.values() as Generator<SensorSummary> }) };
		const root = new Supervisor("root", { strategy: "one_for_one", clock }, [
			{ id: "scene", create: () => new SceneFeed({ clock, directory, watchers }) },
		]);
		await root.start();
		const join = (every_ms: number, sensors?: string[], bufferedBytes = 0): SceneUpdate[] => {
			const updates: SceneUpdate[] = [];
			const pushJson = (_event: string, json: string): void =>
				void updates.push(JSON.parse(json) as SceneUpdate);
			const viewer = { bufferedBytes, identity: { kind: "open" } as const, visibleSensors: null, pushJson };
			watchers.add({ viewer, watch: { every_ms, ...(sensors && { sensors }) }, dueAt: 0 });
			return updates;
		};
		const [often, seldom, full] = [join(100), join(500, ["c", "b"]), join(100, undefined, 1e6)];
		await clock.advance(1_000);
		expect([often.length, seldom.length, full.length]).toEqual([10, 2, 0]);
		expect(often[0]!.entities.map(({ sensor_id }) => sensor_id)).toEqual(["a", "c"]);
		expect(seldom[0]!.entities.map(({ sensor_id }) => sensor_id)).toEqual(["c", "b"]);
		await root.stop();
	});
});
