import { HOUR_MS, MINUTE_MS } from "@sensocto/protocol";
import { SeededRng } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { PollSchedule, ROUND_MS } from "./poll-schedule.ts";
import { AlarmCluster, GRACE_MS, ID } from "./testing/alarm-cluster.ts";

/** Starts two nodes with a threshold whose sensor has been offline for ten minutes. */
async function resting(settings: object) {
	const cluster = new AlarmCluster(new SeededRng(1), settings);
	const { clock } = cluster;
	const nodes = [await cluster.start(), await cluster.start()] as const;
	await cluster.connect(nodes[0]);
	await cluster.send([[clock.now(), 50]]);
	const sentAt = clock.now();
	cluster.disconnect();
	await clock.advance(10 * MINUTE_MS);
	return { clock, cluster, nodes, sentAt };
}

it.each([
	["has reported that", { on_offline: true }, "firing offline"],
	["does not care that", { on_offline: false }, "ok"],
])("evaluates a threshold that %s its sensor is offline once a minute", async (_, settings, status) => {
	const { clock, cluster } = await resting(settings);
	cluster.accessChecks = 0;
	await clock.advance(10 * MINUTE_MS);
	expect(cluster.status()).toBe(status);
	expect(cluster.accessChecks / cluster.nodes.length).toBeCloseTo(10, -0.5);
});

it("raises an alarm for missing data on time", async () => {
	const { clock, cluster, sentAt } = await resting({ on_offline: false, no_data_s: 1_825 });
	await clock.advance(HOUR_MS / 2);
	expect(cluster.raised).toMatchObject([{ cause: "no_data" }]);
	expect(Math.abs(cluster.raised[0]!.at - sentAt - 1_825_000)).toBeLessThanOrEqual(500);
});

it("ends the alarm when the device returns, before it sends a sample", async () => {
	const { clock, cluster, nodes } = await resting({});
	await cluster.connect(nodes[1]);
	await clock.advance(500);
	expect(nodes[0].thresholds.find(ID)!.alarm!.endedAt).not.toBeNull();
});

it("notices a loss of access immediately", async () => {
	const { clock, cluster } = await resting({ on_offline: false });
	cluster.barrier = "not_shared";
	await clock.advance(500);
	expect(cluster.status()).toBe("cannot_check not_shared");
});

it("sends a muted alarm when the mute ends", async () => {
	const { clock, cluster, nodes } = await resting({});
	await cluster.connect(nodes[0]);
	const mutedUntil = clock.now() + GRACE_MS + 10 * MINUTE_MS + 7_000;
	await cluster.edit({ mutedUntil });
	cluster.disconnect();
	await clock.advance(mutedUntil - clock.now() - 1_000);
	const before = cluster.posts.length;
	await clock.advance(2_000);
	expect(cluster.posts.slice(before)).toMatchObject([{ event: "raised", cause: "offline" }]);
});

it("is woken on the node that becomes responsible shortly before a deadline", async () => {
	const { clock, cluster, nodes, sentAt } = await resting({ on_offline: false, no_data_s: 625 });
	await cluster.stop(nodes[0], "kill");
	await clock.advance(sentAt + 626_000 - clock.now());
	expect(cluster.raised).toMatchObject([{ cause: "no_data" }]);
});

it("spreads the round over the polls, and reaches each threshold once", () => {
	const all = new Map(Array.from({ length: 1_200 }, (_, n) => [String(n), null]));
	const schedule = new PollSchedule(all);
	for (let round = 0; round < 2; round++) {
		const polls = Array.from({ length: ROUND_MS / 500 }, () => [...schedule.due(500)]);
		expect(new Set(polls.map(({ length }) => length))).toEqual(new Set([10]));
		expect(polls.flat()).toEqual([...all.keys()]);
	}
});
