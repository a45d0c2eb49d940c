import { SeededRng } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { unitOfLimits } from "./signal-level.ts";
import { AlarmCluster, GRACE_MS, ID } from "./testing/alarm-cluster.ts";

async function watching(settings: object, first: unknown = 50) {
	const cluster = new AlarmCluster(new SeededRng(1), settings);
	await cluster.connect(await cluster.start());
	const { clock } = cluster;
	const send = (value: unknown, agoMs = 0) => cluster.send([[clock.now() - agoMs, value]]);
	await send(first);
	return { clock, cluster, send, alarm: () => cluster.nodes[0]!.thresholds.find(ID)!.alarm };
}

it("finds one sample in a frame that is larger than the ring buffer, and raises one alarm for a frame", async () => {
	const { alarm, clock, cluster } = await watching({});
	await clock.advance(30_000);
	await cluster.send(
		Array.from({ length: 10_000 }, (_, k) => [clock.now() - 10_000 + k, k === 5 || k === 9 ? 100 + k : 50]),
	);
	expect(cluster.owner!.live.registry.lookup("tank")!.store!.get("level")!.ring.tail).toBeGreaterThan(10);
	expect(cluster.raised).toMatchObject([{ value: 105, isLate: false }]);
	expect(alarm()!.endedAt).not.toBeNull();
});

it("does not end an alarm for an older sample", async () => {
	const { alarm, clock, cluster, send } = await watching({});
	await send(120);
	await send(50, 600_000);
	await send(130, 500_000);
	await clock.advance(10_000);
	expect([cluster.raised.length, alarm()!.endedAt]).toEqual([1, null]);
});

it("keeps a late alarm active if the backlog ends beyond the limit", async () => {
	const { alarm, clock, cluster, send } = await watching({});
	await clock.advance(600_000);
	const start = clock.now() - 500_000;
	for (const [k, value] of [120, 50, 130].entries()) await send(value, 500_000 - k * 100_000);
	await clock.advance(10_000);
	expect(cluster.raised).toMatchObject([{ at: start, value: 120, isLate: true }]);
	expect(alarm()!.endedAt).toBeNull();
});

it("ignores the samples that the threshold's owner may not see", async () => {
	const { clock, cluster, send } = await watching({});
	await clock.advance(600_000);
	const resumedAt = clock.now();
	cluster.isSeen = (deviceMs) => deviceMs >= resumedAt;
	await send(120, 300_000);
	await send(130);
	expect(cluster.raised).toMatchObject([{ value: 130 }]);
});

it("reports a door that stays open without sending, also if the server restarts meanwhile", async () => {
	const { clock, cluster, send } = await watching({ above: 0.5, for_s: 60, on_offline: false }, "closed");
	await send("open");
	await clock.advance(59_000);
	await send("closed");
	await send("open");
	const openedAt = clock.now();
	await clock.advance(30_000);
	await cluster.stop(cluster.nodes[0]!, "kill");
	await cluster.start();
	await clock.advance(openedAt + 59_000 - clock.now());
	expect(cluster.raised).toEqual([]);
	await clock.advance(2_000);
	expect(cluster.raised).toMatchObject([{ cause: "state", state: "open", value: 1, isLate: false }]);
});

const events = ({ posts }: AlarmCluster) => posts.map(({ cause, event }) => `${event} ${cause}`);

it("does not count unknown values as data", async () => {
	const { clock, cluster, send } = await watching({ no_data_s: 8 });
	const states: string[] = [];
	for (let k = 0; k < 9; k++) {
		await send(null);
		await clock.advance(1_000);
		states.push(cluster.status());
	}
	expect([...new Set(states)]).toEqual(["ok", "cannot_check unknown_value", "firing no_data"]);
});

it("gives no all-clear for unknown values, and no notification if both conditions for silence are off", async () => {
	const { clock, cluster, send } = await watching({ on_offline: false }, 120);
	await send(null);
	await clock.advance(GRACE_MS - 1_000);
	expect(cluster.status()).toBe("firing above");
	await clock.advance(2_000);
	expect(cluster.status()).toBe("cannot_check unknown_value");
	await send(130);
	await clock.advance(1_000);
	expect([cluster.status(), events(cluster)]).toEqual(["firing above", ["raised value"]]);
});

it("compares the numbers of a signal that began with text", async () => {
	const { cluster, send } = await watching({}, "warming up");
	expect(cluster.status()).toBe("cannot_check not_a_number");
	await send(2_500);
	expect(cluster.raised).toMatchObject([{ value: 2_500 }]);
});

it("counts text as data for a threshold without limits", async () => {
	const { clock, cluster, send } = await watching({ above: null, no_data_s: 8 }, "idle");
	await clock.advance(6_000);
	await send("running");
	await clock.advance(6_000);
	expect([cluster.status(), cluster.raised]).toEqual(["ok", []]);
});

it("does not compare values in another unit until the limits are set again", async () => {
	const { cluster } = await watching({ unit: "cm" }, { value: 500, unit: "hPa" });
	expect([cluster.status(), cluster.raised]).toEqual(["cannot_check other_unit", []]);
	await cluster.edit({ unit: "hPa" });
	expect(cluster.status()).toBe("firing above");
});

it("reports that a door's states have changed, instead of reversing its alarm", async () => {
	const { clock, cluster, send } = await watching({ above: null, below: 0.5, on_offline: false }, true);
	const unit = () => unitOfLimits(cluster.owner!.live.registry.lookup("tank"), "level");
	await cluster.edit({ unit: unit() });
	await send("closed");
	await clock.advance(GRACE_MS + 1_000);
	expect([cluster.status(), events(cluster)]).toEqual(["cannot_check other_unit", ["raised no_data"]]);
	await cluster.edit({ above: 0.5, below: null, unit: unit() });
	expect(cluster.status()).toBe("ok");
	await send("open");
	expect(cluster.status()).toBe("firing state");
});

it("raises another alarm for the opposite limit, without an all-clear or a pause", async () => {
	const { clock, cluster, send } = await watching({ below: 40 }, 120);
	await send(30);
	await clock.advance(1_000);
	expect([cluster.status(), events(cluster)]).toEqual(["firing below", ["raised value", "raised value"]]);
});

it("does not raise an alarm for the old value of a device that returns", async () => {
	const { clock, cluster, send } = await watching({}, 120);
	cluster.disconnect();
	await clock.advance(GRACE_MS + 1_000);
	await cluster.connect(cluster.nodes[0]!);
	await clock.advance(1_000);
	await send(50);
	expect(events(cluster)).toEqual(["raised value", "raised offline", "ended offline", "ended value"]);
});

it("reports an alarm at the end of the quiet hours, and its end after a mute", async () => {
	const { clock, cluster, send } = await watching({});
	const time = (inMs: number) => new Date(clock.now() + inMs).toISOString().slice(11, 16);
	await cluster.edit({ quiet: { from: time(0), to: time(70_000), time_zone: "UTC" } });
	await send(120);
	await clock.advance(5_000);
	expect(events(cluster)).toEqual([]);
	await clock.advance(70_000);
	await cluster.edit({ mutedUntil: clock.now() + 5_000 });
	await send(50);
	await clock.advance(1_000);
	expect(events(cluster)).toEqual(["raised value"]);
	await clock.advance(5_000);
	expect(events(cluster)).toEqual(["raised value", "ended value"]);
});

it("continues from the stored facts after a crash, without the sensor's last value", async () => {
	const { clock, cluster, send } = await watching({ on_offline: false }, 120);
	await send(null);
	await clock.advance(GRACE_MS / 2);
	await cluster.stop(cluster.nodes[0]!, "kill");
	const { thresholds } = await cluster.start();
	expect(thresholds.find(ID)).toMatchObject({ last: { value: 120 }, obstacle: { reason: "unknown_value" } });
	await clock.advance(GRACE_MS / 2 - 2_000);
	expect(cluster.status()).toBe("firing above");
	await clock.advance(3_000);
	expect(cluster.status()).toBe("cannot_check unknown_value");
});

it("compares edited limits with the newest value after a restart, which has changed no state", async () => {
	const { clock, cluster, send } = await watching({});
	await clock.advance(1_000);
	await send(90);
	await cluster.stop(cluster.nodes[0]!, "drain");
	await cluster.connectWithLastValue(await cluster.start());
	await cluster.edit({ above: 80 });
	expect(cluster.raised).toMatchObject([{ value: 90 }]);
});

it("removes a deleted sample from its alarm and from the queued notifications", async () => {
	const { alarm, clock, cluster } = await watching({}, 123.25);
	const { disk, notices, watch } = cluster.nodes[0]!;
	const deleted = { sensorId: "tank", attributeId: "level", fromMs: 0, toMs: clock.now(), offsetMs: 0 };
	expect([...disk.values()].join()).toContain("123.25");
	watch.forgetSamples(deleted, clock.now());
	notices.forgetSamples(deleted);
	await clock.advance(1_000);
	expect([cluster.status(), alarm()!.value]).toEqual(["cannot_check no_value", null]);
	expect([...disk.values()].join()).not.toContain("123.25");
});

it("counts the grace period from the disconnection if a visiting device then leaves its room", async () => {
	const { clock, cluster } = await watching({});
	cluster.disconnect();
	await clock.advance(30_000);
	cluster.barrier = "not_shared";
	await clock.advance(GRACE_MS - 29_000);
	expect(cluster.raised).toMatchObject([{ reason: "not_shared" }]);
});
