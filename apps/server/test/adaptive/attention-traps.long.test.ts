import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { ViewerCondition } from "../../src/domain/attention/viewer-cap.ts";
import { ViewerInterest } from "../../src/domain/delivery/viewers/viewer-interest.ts";
import { liveSensors, TestDevice } from "../../src/domain/sensors/testing/live-sensors.ts";
import { AttentionRig, lease } from "../harness/attention-rig.ts";

const S = "AA:BB:CC:DD:EE:FF";
const HALF_AN_HOUR_MS = 30 * 60_000;

/** Time after which an inactive viewer's leases expire. */
const LEASE_TTL_MS = 45_000;

describe("common mistakes in attention tracking", () => {
	let rig: AttentionRig;
	const level = (id = S) => rig.attention.level(id);

	beforeEach(async () => {
		rig = await AttentionRig.start();
	});
	afterEach(() => rig.stop());

	it("leaves no hover after an unfocus", async () => {
		const touch = rig.viewer();
		touch.update([lease(S, "view", "ecg"), lease(S, "focus", "ecg")], []);
		touch.update([], [lease(S, "focus", "ecg")]);
		expect(rig.attention.kinds(S)).toMatchObject({ hover: 0, view: 1 });
		await rig.clock.advance(15_100);
		expect(level()).toBe("medium");
		await rig.clock.advance(HALF_AN_HOUR_MS);
		expect(rig.levels).toEqual([
			[S, "medium"],
			[S, "high"],
			[S, "medium"],
		]);
	});

	it("counts two tabs of one user as two viewers", async () => {
		const [one, other] = [rig.viewer(), rig.viewer()];
		one.update([lease(S, "view", "ecg")], []);
		other.update([lease(S, "view", "ecg")], []);
		expect(rig.attention.viewers(S)).toBe(2);
		one.clear();
		await rig.clock.advance(HALF_AN_HOUR_MS);
		expect(level()).toBe("medium");
		other.clear();
		expect(level()).toBe("none");
	});

	it("applies a low battery only to the viewer that reported it", () => {
		const [phone, wall] = [rig.viewer(), rig.viewer()];
		const condition = new ViewerCondition();
		const report = (batteryLevel: number): void => {
			condition.report({ batteryLevel, batteryCharging: false });
			phone.limit(condition.cap);
		};
		phone.update([lease(S, "focus", "ecg"), lease("other", "focus", "ecg")], []);
		wall.update([lease("other", "hover", "hr")], []);
		report(0.25);
		expect([level(), level("other")]).toEqual(["medium", "high"]);
		report(0.1);
		expect([level(), level("other")]).toEqual(["low", "high"]);
	});

	it("reports the leases that a sweep removed", async () => {
		const silent = rig.viewer();
		silent.heartbeat();
		silent.update([lease(S, "pin")], []);
		await rig.clock.advance(LEASE_TTL_MS + 200);
		expect(rig.levels).toEqual([
			[S, "high"],
			[S, "none"],
		]);
		expect(rig.changes.at(-1)).toMatchObject({ sensorId: S, level: "none", before: "high", viewers: 0 });
	});

	it("slows the device down after a sweep", async () => {
		const { attention, clock, join } = await liveSensors();
		const device = new TestDevice();
		await join(S, device);
		const silent = new ViewerInterest(attention, clock);
		silent.heartbeat();
		silent.update([lease(S, "focus", "ecg")], []);
		expect(device.configs.at(-1)).toMatchObject({ attention_level: "high", recommended_batch_window: 100 });
		await clock.advance(LEASE_TTL_MS + 200);
		attention.wheel.advance(clock.monotonic());
		await clock.advance(250);
		expect(device.configs.at(-1)).toMatchObject({ attention_level: "none", recommended_batch_window: 5_000 });
	});

	it("keeps every watched sensor when the tracker restarts", async () => {
		const viewer = rig.viewer();
		viewer.update([lease(S, "view", "ecg"), lease("pinned", "pin"), lease("tail", "hover")], []);
		viewer.update([], [lease("tail", "hover")]);
		await rig.crash();
		expect(rig.restarts).toBe(1);
		expect([level(), level("pinned"), level("tail")]).toEqual(["medium", "high", "high"]);
		expect(rig.levels.map(([, each]) => each)).not.toContain("none");
		await rig.clock.advance(8_100);
		expect([level(), level("pinned"), level("tail")]).toEqual(["medium", "high", "none"]);
	});

	it("raises no sensor above low for landing page visitors, and notifies sensors once for all of them", () => {
		let calls = 0;
		rig.attention.onLobby(() => calls++);
		for (let visitor = 0; visitor < 100; visitor++) rig.attention.lobby(1);
		expect([level(), rig.attention.weight(S), rig.attention.viewers(S)]).toEqual(["low", 1, 0]);
		for (let visitor = 0; visitor < 100; visitor++) rig.attention.lobby(-1);
		expect(level()).toBe("none");
		expect([calls, rig.levels, [...rig.attention.demand()]]).toEqual([2, [], []]);
	});

	it("removes exactly the leases that were added for ids with colons", async () => {
		const viewer = rig.viewer();
		const ids = ["a", "a:b", "a:b:c", S];
		viewer.update(
			ids.map((id) => lease(id, "view", "ecg")),
			[],
		);
		viewer.update([], [lease("a:b", "view", "ecg")]);
		expect(ids.map((id) => level(id))).toEqual(["medium", "none", "medium", "medium"]);
		viewer.update(
			[],
			ids.map((id) => lease(id, "view", "ecg")),
		);
		expect(ids.map((id) => level(id))).toEqual(["none", "none", "none", "none"]);
	});
});
