import { hashLease, type Lease, type LeaseKind, LIMITS } from "@sensocto/protocol";
import { FakeClock } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { AttentionTable } from "../../attention/attention-table.ts";
import { TAIL_MS } from "../../attention/tails.ts";
import { ViewerInterest } from "./viewer-interest.ts";

const S = "AA:BB:CC:DD:EE:FF";
const lease = (kind: LeaseKind, attribute_id = "ecg", sensor_id = S): Lease => ({
	sensor_id,
	attribute_id,
	kind,
});

function setUp() {
	const clock = new FakeClock();
	const attention = new AttentionTable();
	const levels: string[] = [];
	attention.onChange((_id, level) => levels.push(level));
	const viewer = () => new ViewerInterest(attention, clock);
	const pass = async (ms: number): Promise<void> => {
		await clock.advance(ms);
		attention.wheel.advance(clock.monotonic());
	};
	return { attention, clock, level: () => attention.level(S), levels, pass, viewer };
}

describe("ViewerInterest", () => {
	it("rejects an update that exceeds the lease limit, without changing anything", () => {
		const { attention, viewer } = setUp();
		const one = viewer();
		const most = Array.from({ length: LIMITS.leasesPerViewer }, (_, i) => lease("view", "hr", `s${i}`));
		expect(one.update(most, [])).toBe(true);
		expect(one.update([lease("view")], [])).toBe(false);
		expect(attention.level(S)).toBe("none");
		expect(one.update([most[0]!, lease("view")], [most[1]!])).toBe(true);
		expect([attention.level(S), attention.level("s0"), attention.level("s1")]).toEqual([
			"medium",
			"medium",
			"none",
		]);
	});

	it("keeps track of many subscriptions to one sensor", () => {
		const { level, viewer } = setUp();
		const one = viewer();
		const ids = Array.from({ length: 20 }, (_, i) => `a${i}`);
		for (const id of ids) one.subscribe(S, id, true);
		for (const id of ids.slice(2)) one.subscribe(S, id, false);
		one.subscribe(S, "a19", true);
		expect(ids.filter((id) => one.subscribed(S, id))).toEqual(["a0", "a1", "a19"]);
		expect(one.subscribedOf(S)).toEqual(["a0", "a1", "a19"]);
		one.clear();
		expect(level()).toBe("none");
	});

	it("counts a repeated lease once, and ignores the removal of one it does not hold", () => {
		const { attention, level, viewer } = setUp();
		const [one, other] = [viewer(), viewer()];
		one.update([lease("view"), lease("view")], []);
		one.update([lease("view"), lease("view", "hr")], []);
		other.update([], [lease("view")]);
		expect(attention.viewers(S)).toBe(1);
		expect(attention.kinds(S).view).toBe(2);
		one.update([], [lease("view"), lease("view", "hr")]);
		expect(level()).toBe("none");
		expect(attention.viewers(S)).toBe(0);
	});

	it("keeps a sensor high until both of two viewers have unpinned it", () => {
		const { level, viewer } = setUp();
		const [one, other] = [viewer(), viewer()];
		one.update([lease("pin", "*")], []);
		other.update([lease("pin", "*")], []);
		one.update([], [lease("pin", "*")]);
		expect(level()).toBe("high");
		other.update([], [lease("pin", "*")]);
		expect(level()).toBe("none");
	});

	it("counts a subscription as a view, independently of declared leases", () => {
		const { attention, level, viewer } = setUp();
		const one = viewer();
		one.subscribe(S, "ecg", true);
		one.update([lease("view")], []);
		expect(attention.kinds(S).view).toBe(1);
		one.update([], [lease("view")]);
		expect(level()).toBe("medium");
		expect(one.hash).toBe(0);
		one.unsubscribeAll((_sensor, attribute) => attribute === "hr");
		expect([level(), one.subscriptions]).toEqual(["none", 0]);
	});

	it.each([
		["focus", "normal", 15_000],
		["focus", "elevated", 8_000],
		["focus", "high", 5_000],
		["focus", "critical", 2_000],
		["hover", "normal", 8_000],
		["hover", "elevated", 4_000],
		["hover", "high", 2_000],
		["hover", "critical", 1_000],
	] as const)("gives %s under %s load a tail of %d ms, plus at most one tick", async (kind, load, ms) => {
		const { attention, level, pass, viewer } = setUp();
		expect(TAIL_MS[kind][load]).toBe(ms);
		const one = viewer();
		attention.load = load;
		one.update([lease("view"), lease(kind)], []);
		await pass(1_234);
		one.update([], [lease(kind)]);
		await pass(ms - 1);
		expect(level()).toBe("high");
		await pass(101);
		expect(level()).toBe("medium");
	});

	it("cancels a tail when its lease is reacquired, and starts a full tail on the next release", async () => {
		const { attention, level, pass, viewer } = setUp();
		const one = viewer();
		one.update([lease("hover")], []);
		one.update([], [lease("hover")]);
		await pass(7_000);
		one.update([lease("hover")], []);
		await pass(500);
		one.update([], [lease("hover")]);
		await pass(7_900);
		expect(level()).toBe("high");
		await pass(200);
		expect(level()).toBe("none");
		expect(attention.wheel.size).toBe(0);
	});

	it("never lowers a sensor's level in between when a lease changes kind", () => {
		const { levels, viewer } = setUp();
		const one = viewer();
		one.update([lease("view")], []);
		one.update([lease("pin")], [lease("view")]);
		one.update([lease("view")], [lease("pin")]);
		one.replace([lease("pin", "*")]);
		one.limit("low");
		one.limit("medium");
		one.limit(null);
		expect(levels).toEqual(["medium", "high", "medium", "high", "low", "medium", "high"]);
	});

	it("counts only pins while the tab is hidden, and restores the rest when it is shown", () => {
		const { level, viewer } = setUp();
		const one = viewer();
		one.update([lease("view"), lease("focus")], []);
		one.hide(true);
		expect(level()).toBe("none");
		one.update([lease("pin")], []);
		expect(level()).toBe("high");
		one.update([], [lease("pin"), lease("focus")]);
		expect(level()).toBe("none");
		one.hide(false);
		expect(level()).toBe("high"); // The tail of the focus is still running.
		one.hide(true);
		one.clear();
		one.hide(false);
		expect(level()).toBe("none");
	});

	it("applies a cap only to that viewer's leases", () => {
		const { attention, level, viewer } = setUp();
		const [phone, wall] = [viewer(), viewer()];
		phone.limit("low");
		phone.update([lease("focus"), lease("pin", "*")], []);
		expect([level(), attention.kinds(S).background]).toEqual(["low", 2]);
		wall.update([lease("focus")], []);
		expect(level()).toBe("high");
		wall.clear();
		phone.limit("medium");
		expect(level()).toBe("medium");
		phone.limit(null);
		expect(level()).toBe("high");
	});

	it("hashes declared leases regardless of order, and replaces them with a full set", () => {
		const { attention, viewer } = setUp();
		const [one, other] = [viewer(), viewer()];
		one.update([lease("view"), lease("focus", "hr")], []);
		other.update([lease("focus", "hr"), lease("pin")], []);
		other.update([lease("view")], [lease("pin")]);
		const sum = (hashLease(lease("view")) + hashLease(lease("focus", "hr"))) % 2 ** 32;
		expect([one.hash, other.hash]).toEqual([sum, sum]);
		one.replace([lease("pin", "*", "other")]);
		expect(one.hash).toBe(hashLease(lease("pin", "*", "other")));
		expect(attention.level("other")).toBe("high");
	});

	it("lapses when inactive after its first heartbeat, and counts again on the next activity", async () => {
		const { level, levels, pass, viewer } = setUp();
		const one = viewer();
		one.update([lease("pin")], []);
		one.heartbeat();
		await pass(44_000);
		one.recordActivity();
		await pass(44_000);
		expect(level()).toBe("high");
		await pass(1_200);
		expect(levels).toEqual(["high", "none"]);
		one.recordActivity();
		expect(level()).toBe("high");
		await pass(45_200);
		expect(level()).toBe("none");
	});

	it("uses a longer timeout for a hidden tab, whose timers run once a minute", async () => {
		const { level, pass, viewer } = setUp();
		const one = viewer();
		one.heartbeat();
		one.update([lease("pin")], []);
		one.hide(true);
		await pass(149_000);
		expect(level()).toBe("high");
		one.recordActivity();
		one.hide(false);
		await pass(44_000);
		expect(level()).toBe("high");
		await pass(1_200);
		expect(level()).toBe("none");
	});

	it("never times out a viewer that has not sent a heartbeat", async () => {
		const { level, pass, viewer } = setUp();
		viewer().update([lease("view")], []);
		await pass(600_000);
		expect(level()).toBe("medium");
	});

	it("releases all leases and timers when cleared", async () => {
		const { attention, pass, viewer } = setUp();
		const one = viewer();
		one.heartbeat();
		one.subscribe(S, "*", true);
		one.update([lease("hover"), lease("focus"), lease("pin", "hr")], []);
		one.update([], [lease("hover"), lease("focus")]);
		one.clear();
		expect([...attention.demand()]).toEqual([]);
		expect(attention.wheel.size).toBe(0);
		await pass(60_000);
		expect([one.hash, one.subscriptions]).toEqual([0, 0]);
	});

	it("uses the focus watch level when the viewer hovers over the attribute's sensor", () => {
		const one = setUp().viewer();
		one.update([lease("view")], []);
		expect(one.watchLevel(S, "ecg")).toBe(1);
		one.update([lease("hover", "*")], []);
		expect(one.watchLevel(S, "ecg")).toBe(0);
		one.update([], [lease("hover", "*")]);
		expect(one.watchLevel(S, "ecg")).toBe(1);
	});
});
