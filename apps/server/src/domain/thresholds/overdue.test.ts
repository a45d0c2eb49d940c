import { DAY_MS, HOUR_MS, MINUTE_MS } from "@sensocto/protocol";
import { SeededRng } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { AlarmCluster, GRACE_MS, ID } from "./testing/alarm-cluster.ts";
import { thresholdView } from "./threshold-view.ts";

const OVERDUE = "cannot_check overdue";

/** Starts a node whose device has sent ten values. */
async function watching(settings: object = {}, intervalMs = 1_000, value: unknown = 50) {
	const cluster = new AlarmCluster(new SeededRng(1), settings);
	await cluster.connect(await cluster.start());
	const { clock } = cluster;
	const send = (next = value) => cluster.send([[clock.now(), next]]);
	for (let k = 0; k < 10; k++) {
		await clock.advance(intervalMs);
		await send();
	}
	/** Waits while the device sends only another signal. */
	async function lose(ms: number): Promise<void> {
		for (const end = clock.now() + ms; clock.now() < end; await clock.advance(990)) await cluster.sendOther();
	}
	async function restart(how: "drain" | "kill", downMs = 0): Promise<void> {
		await cluster.stop(cluster.nodes[0]!, how);
		clock.stepWall(downMs);
		await cluster.start();
	}
	const events = () => cluster.posts.map(({ cause, event }) => `${event} ${cause}`);
	return { clock, cluster, events, lose, restart, send };
}

it("shows a vanished signal with its last arrival, notifies it after the grace period, and ends it", async () => {
	const { clock, cluster, events, lose, send } = await watching();
	await lose(14_000);
	expect(cluster.status()).toBe("ok");
	await lose(GRACE_MS);
	const last_value_at = new Date(cluster.arrivals.at(-1)!).toISOString();
	const { status } = thresholdView(cluster.nodes[0]!.thresholds.find(ID)!, "");
	expect([status, events()]).toEqual([
		{ state: "cannot_check", cause: null, reason: "overdue", last_value_at },
		[],
	]);
	await lose(2_000);
	await send();
	await clock.advance(1_000);
	expect([cluster.status(), events()]).toEqual(["ok", ["raised no_data", "ended no_data"]]);
});

it("keeps a firing alarm firing", async () => {
	const { cluster, events, lose } = await watching({}, 1_000, 120);
	await lose(3 * GRACE_MS);
	expect([cluster.status(), events()]).toEqual(["firing above", ["raised value"]]);
});

it("does not notify if both conditions for silence are off", async () => {
	const { cluster, events, lose } = await watching({ on_offline: false });
	await lose(2 * GRACE_MS);
	expect([cluster.status(), events()]).toEqual([OVERDUE, []]);
});

it("waits with the notification for the no-data time that the user has chosen", async () => {
	const { cluster, events, lose } = await watching({ no_data_s: 300 });
	await lose(298_000);
	expect([cluster.status(), events()]).toEqual([OVERDUE, []]);
	await lose(3_000);
	expect([cluster.status(), events()]).toEqual(["firing no_data", ["raised no_data"]]);
});

it("raises only the offline alarm for a dead connection that is noticed late", async () => {
	const { clock, cluster, events } = await watching();
	await clock.advance(90_000);
	cluster.disconnect();
	await clock.advance(2 * GRACE_MS);
	expect(events()).toEqual(["raised offline"]);
});

it("notices a silent sensor whose threshold has no signal", async () => {
	const { clock, cluster } = await watching({ attribute_id: "", above: null });
	await clock.advance(100_000 + GRACE_MS);
	expect(cluster.raised).toMatchObject([{ reason: "overdue" }]);
});

it("lets the no-data time replace the long default of a door", async () => {
	const settings = { above: 0.5, no_data_s: (20 * DAY_MS) / 1_000 };
	const cluster = new AlarmCluster(new SeededRng(1), settings);
	await cluster.connect(await cluster.start());
	await cluster.send([[cluster.clock.now(), "closed"]]);
	const statuses = [19, 2].map((days) => {
		cluster.skip(days * DAY_MS);
		return cluster.status();
	});
	expect(statuses).toEqual(["ok", "firing no_data"]);
});

it.each(["drain", "kill"] as const)("continues the no-data time after a %s and a restart", async (how) => {
	const { clock, cluster, restart } = await watching({ no_data_s: 200, on_offline: false });
	await clock.advance(100_000);
	await restart(how);
	expect(cluster.status()).toBe(OVERDUE);
	await clock.advance(102_000);
	expect(cluster.raised).toMatchObject([{ cause: "no_data" }]);
	expect(cluster.raised[0]!.at - cluster.arrivals.at(-1)!).toBeGreaterThanOrEqual(200_000);
});

it.each([{}, { no_data_s: 300 }])(
	"gives the device time to send after the server was down, with %o",
	async (settings) => {
		const { clock, cluster, restart, send } = await watching(settings, 20_000);
		await restart("drain", HOUR_MS);
		await clock.advance(60_000);
		await cluster.connect(cluster.nodes[0]!);
		await clock.advance(20_000);
		await send();
		expect([cluster.status(), cluster.raised]).toEqual(["ok", []]);
	},
);

it("gives the device time to send after the server's clock was set", async () => {
	const { clock, cluster, send } = await watching();
	for (const stepMs of [HOUR_MS, -2 * HOUR_MS]) {
		clock.stepWall(stepMs);
		await clock.advance(1_000);
		await send();
	}
	expect([cluster.status(), cluster.raised]).toEqual(["ok", []]);
	await clock.advance(20_000);
	expect(cluster.status()).toBe(OVERDUE);
});

it.each(["sleep", "pause", "restart"])("neither counts nor learns the time of a %s", async (kind) => {
	const { clock, cluster, lose, restart, send } = await watching({ no_data_s: 100 });
	for (let night = 0; night < 2; night++) {
		await lose(8_000);
		if (kind === "sleep") clock.stepWall(8 * HOUR_MS);
		else if (kind === "pause") cluster.pause(8 * HOUR_MS);
		else await restart("drain", 8 * HOUR_MS).then(() => cluster.connect(cluster.nodes[0]!));
		await lose(2_000);
		expect(cluster.status()).toBe("ok");
		await send();
	}
	await lose(16_000);
	expect([cluster.status(), cluster.raised]).toEqual([OVERDUE, []]);
});

it.each([HOUR_MS, -HOUR_MS])("continues a silence across a step of the clock by %d ms", async (stepMs) => {
	const { cluster, lose } = await watching({ no_data_s: 100 });
	await lose(50_000);
	cluster.stepClock(stepMs);
	await lose(47_000);
	expect(cluster.raised).toEqual([]);
	await lose(4_000);
	expect(cluster.status()).toBe("firing no_data");
});

it.each([
	[{ on_offline: false, on_overdue: true }, ["raised no_data"]],
	[{ on_offline: true, on_overdue: false }, []],
])("notifies an overdue signal whatever the offline condition, with %o", async (settings, expected) => {
	const { cluster, events, lose } = await watching(settings);
	await lose(2 * GRACE_MS);
	expect([cluster.status(), events()]).toEqual([OVERDUE, expected]);
});

it.each([false, 0, "closed", 21])(
	"keeps the unchanged value %o alive while its sensor sends anything",
	async (value) => {
		const cluster = new AlarmCluster(new SeededRng(1));
		await cluster.connect(await cluster.start());
		await cluster.send([[cluster.clock.now(), value]]);
		for (let day = 0; day < 10; day++) {
			cluster.skip(DAY_MS);
			await cluster.sendOther();
		}
		await cluster.clock.advance(15_000);
		await cluster.stop(cluster.nodes[0]!, "kill");
		await cluster.connect(await cluster.start());
		cluster.skip(6 * DAY_MS);
		expect([cluster.status(), cluster.raised]).toEqual(["ok", []]);
		cluster.skip(DAY_MS + 2 * GRACE_MS);
		expect(cluster.raised).toMatchObject([{ reason: "overdue" }]);
	},
);

it("raises the offline alarm during one for missing data", async () => {
	const { clock, cluster, events, lose } = await watching({ no_data_s: 8 });
	await lose(10_000);
	cluster.disconnect();
	await clock.advance(GRACE_MS + 1_000);
	expect(events()).toEqual(["raised no_data", "raised offline"]);
});

it("counts the silence before a new threshold, without the downtime", async () => {
	const { clock, cluster, lose } = await watching({ no_data_s: 100, on_offline: false });
	await lose(60_000);
	await cluster.restartWithNewThreshold(HOUR_MS);
	await clock.advance(36_000);
	expect(cluster.raised).toEqual([]);
	await clock.advance(5_000);
	expect(cluster.status()).toBe("firing no_data");
});

it("keeps a slow HTTP device online across a restart, until its own timeout", async () => {
	const { clock, cluster, restart, send } = await watching();
	const intervalMs = 4 * MINUTE_MS;
	async function post(knownIntervalMs: number): Promise<void> {
		await cluster.connect(cluster.nodes[0]!);
		cluster.owner!.live.registry.lookup("tank")!.lastRequest = {
			at: clock.now(),
			intervalMs: knownIntervalMs,
		};
		await send();
	}
	await cluster.edit({ noDataS: 3_600 });
	await post(intervalMs);
	await restart("drain");
	await clock.advance(intervalMs);
	// The endpoint knows no interval yet, and closes the sensor after a minute.
	await post(0);
	await clock.advance(MINUTE_MS);
	cluster.disconnect();
	const [previous, last] = cluster.arrivals.slice(-2) as [number, number];
	await clock.advance(2.5 * (last - previous) + GRACE_MS - MINUTE_MS - 2_000);
	expect(cluster.raised).toEqual([]);
	await clock.advance(4_000);
	expect(cluster.raised).toMatchObject([{ cause: "offline" }]);
});

it.each([1_000, 2 * MINUTE_MS])(
	"shows a signal as overdue that died before the restart before its threshold, at an interval of %d ms",
	async (intervalMs) => {
		const { clock, cluster, events, lose, send } = await watching({ on_offline: false }, intervalMs);
		await cluster.restartWithNewThreshold();
		await cluster.edit({ onOffline: true });
		expect(cluster.status()).toBe("ok");
		await lose(5 * intervalMs + 15_000);
		expect(cluster.status()).toBe(OVERDUE);
		expect(cluster.nodes[0]!.thresholds.find(ID)!.lastValueAt).toBeCloseTo(cluster.arrivals.at(-1)!, -2);
		// The timestamps may be those of a logger that uploads once an hour.
		await lose(2 * GRACE_MS);
		await send();
		await clock.advance(20_000);
		expect([cluster.status(), events()]).toEqual(["ok", []]);
	},
);

it("takes no interval from stored samples that are irregular", async () => {
	const cluster = new AlarmCluster(new SeededRng(1), { on_offline: false });
	await cluster.connect(await cluster.start());
	for (const [value, seconds] of [1, 9, 2, 30, 4, 1, 17, 6].entries()) {
		await cluster.clock.advance(seconds * 1_000);
		await cluster.send([[cluster.clock.now(), value]]);
	}
	await cluster.restartWithNewThreshold();
	await cluster.clock.advance(5 * MINUTE_MS);
	expect(cluster.status()).toBe("ok");
});

it("reveals nothing of the arrivals during a pause of sharing", async () => {
	const { clock, cluster, send } = await watching({ on_offline: false });
	cluster.barrier = "not_shared";
	for (let k = 0; k < 4; k++) {
		await clock.advance(30_000);
		await send();
	}
	await clock.advance(10_000);
	cluster.barrier = null;
	await clock.advance(14_000);
	expect(cluster.status()).toBe("ok");
	await clock.advance(2_000);
	expect(cluster.nodes[0]!.thresholds.find(ID)).toMatchObject({ reason: "overdue", lastValueAt: null });
});
