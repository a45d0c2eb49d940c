import { DAY_MS, HOUR_MS, MINUTE_MS } from "@sensocto/protocol";
import { type SeededRng, withSeed } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { AlarmCluster, GRACE_MS } from "./testing/alarm-cluster.ts";
import { door, heartbeatSensor, jitteryBoard, type Report, thermometer } from "./testing/device-months.ts";

/** Irregular reports can begin at a steady pace by chance, so a random month would fail now and then. */
const SEED = 1;

it.each<[name: string, month: (rng: SeededRng) => Iterable<Report>, noticedMs: number]>([
	["a door", door, 7 * DAY_MS],
	["a thermometer that reports only changes", thermometer, 7 * DAY_MS],
	["a sensor that reports changes and an hourly heartbeat", heartbeatSensor, 6 * HOUR_MS],
	["a board that sends about every 5 minutes", jitteryBoard, 90 * MINUTE_MS],
])("raises no alarm for %s in a month, and notices when it dies", (_, month, noticedMs) =>
	withSeed(async (rng) => {
		const cluster = new AlarmCluster(rng);
		await cluster.connect(await cluster.start());
		const { clock } = cluster;
		const start = clock.now();
		const states = new Set<string>();
		for (const { at, value } of month(rng)) {
			cluster.skip(start + at - clock.now());
			states.add(cluster.status());
			await cluster.send([[clock.now(), value]]);
		}
		expect(clock.now() - start).toBeGreaterThan(24 * DAY_MS);
		expect(cluster.raised).toEqual([]);
		expect([...states]).toEqual(["cannot_check no_value", "ok"]);

		cluster.skip(noticedMs + GRACE_MS);
		expect(cluster.raised).toMatchObject([{ cause: "no_data", reason: "overdue" }]);
	}, SEED),
);
