import { applySensorChange, type DirectoryUpdate, type SensorSummary } from "@sensocto/protocol";
import { Supervisor } from "@sensocto/supervision";
import { FakeClock } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { ALL_HISTORY } from "../../../policy/may.ts";
import { VisibleSensors } from "../../../policy/visible-sensors.ts";
import { AttentionTable } from "../../attention/attention-table.ts";
import { Registry } from "../../sensor-index/registry.ts";
import { SensorRecord } from "../../sensor-index/sensor-record.ts";
import { type DirectoryListener, SensorsStateAgent } from "./sensors-state-agent.ts";

/** A listener that maintains a sensor list from the updates it receives. */
class Follower implements DirectoryListener {
	readonly mode: "whole" | "changes";
	readonly visibleSensors: VisibleSensors | null;
	readonly updates: DirectoryUpdate[] = [];
	readonly list = new Map<string, SensorSummary>();
	#agent: SensorsStateAgent | undefined;

	constructor(mode: "whole" | "changes", visibleSensors: VisibleSensors | null = null) {
		this.mode = mode;
		this.visibleSensors = visibleSensors;
	}

	join(agent: SensorsStateAgent): this {
		this.#agent = agent;
		this.#take(agent.follow(this));
		return this;
	}

	catchUp(): void {
		this.#take(this.#agent!.fullList(this));
	}

	#take(whole: Buffer | undefined): void {
		if (whole === undefined) return;
		const { full, sensors } = JSON.parse(`{${whole}}`) as DirectoryUpdate;
		expect(full).toBe(true);
		for (const sensor of sensors) this.list.set(sensor.sensor_id, sensor);
	}

	update(fields: Buffer): void {
		const update = JSON.parse(`{${fields}}`) as DirectoryUpdate;
		this.updates.push(update);
		for (const sensor of update.sensors) this.list.set(sensor.sensor_id, sensor);
		for (const id of update.removed) this.list.delete(id);
		for (const change of update.changes ?? []) {
			this.list.set(change.sensor_id, applySensorChange(this.list.get(change.sensor_id)!, change));
		}
	}
}

/** Every turn of the event loop takes 100 ms. */
class BusyClock extends FakeClock {
	override setTimeout(fn: () => void, ms: number): unknown {
		return super.setTimeout(fn, Math.max(100, ms));
	}
}

const hasPeriods = ({ clock_periods }: SensorSummary): boolean => clock_periods !== undefined;

async function start(clock = new FakeClock()) {
	const registry = new Registry<SensorRecord>();
	const attention = new AttentionTable();
	const agent = new SensorsStateAgent(
		registry,
		attention,
		new Set(),
		undefined,
		undefined,
		undefined,
		hasPeriods,
	);
	await new Supervisor("root", { strategy: "one_for_one", clock }, [
		{ id: "agent", create: () => agent },
	]).start();
	const add = (id: string): SensorRecord =>
		registry.register(
			id,
			() =>
				new SensorRecord(id, registry.size, {
					name: id,
					type: "",
					connectorId: "c",
					connectorName: "C",
					connectorType: null,
					provenance: "real",
					source: null,
				}),
		);
	return { add, agent, attention, clock, registry };
}

describe("SensorsStateAgent", () => {
	it("sends differences or full summaries depending on the mode, with the same result", async () => {
		const { add, agent, clock } = await start();
		const record = add("a");
		const [whole, changes] = [new Follower("whole").join(agent), new Follower("changes").join(agent)];
		record.status = "online";
		agent.changed(record, "state");
		agent.changed(add("b"), "state");
		await clock.advance(250);
		record.lastSeenAt = 7;
		agent.changed(record, "activity");
		await clock.advance(2_000);
		expect(whole.updates.map(({ sensors }) => sensors.map(({ sensor_id }) => sensor_id))).toEqual([
			["a", "b"],
			["a"],
		]);
		expect(changes.updates).toEqual([
			{
				sensors: [expect.objectContaining({ sensor_id: "b" })],
				removed: [],
				changes: [{ sensor_id: "a", status: "online" }],
			},
			{ sensors: [], removed: [], changes: [{ sensor_id: "a", last_seen_at: 7 }] },
		]);
		expect(changes.list).toEqual(whole.list);
		expect([...whole.list.values()]).toEqual([...agent.all()]);
	});

	it("gives a late subscriber a consistent state, even if a change is reverted", async () => {
		const { add, agent, clock } = await start();
		const record = add("a");
		const early = new Follower("changes").join(agent);
		record.status = "online";
		agent.changed(record, "state");
		const late = new Follower("changes").join(agent);
		record.status = "offline";
		agent.changed(record, "state");
		await clock.advance(250);
		expect(late.list.get("a")!.status).toBe("offline");
		expect(early.list).toEqual(late.list);
	});

	it("serves many concurrent subscribers in turn, and all converge despite changes", async () => {
		const { add, agent, clock } = await start();
		const records = Array.from({ length: 5_000 }, (_, k) => add(`sensor-${k}`));
		const crowd = Array.from({ length: 5 }, () => new Follower("changes").join(agent));
		const served = () => crowd.filter(({ list }) => list.size > 0).length;
		// The long list is still being serialised while a change is made and reverted.
		expect(served()).toBe(0);
		for (const k of [0, 4_999]) {
			records[k]!.status = "online";
			agent.changed(records[k]!, "state");
		}
		const gone = crowd.pop()!;
		agent.unfollow(gone);
		await clock.advance(1);
		expect([served(), gone.list.size]).toEqual([4, 0]);
		records[4_999]!.status = "offline";
		agent.changed(add("late"), "state");
		agent.changed(records[4_999]!, "state");
		await clock.advance(1_000);
		crowd.push(new Follower("changes").join(agent));
		await clock.advance(1_000);
		for (const { list } of crowd) {
			const [first, last] = [list.get("sensor-0")!, list.get("sensor-4999")!];
			expect([list.size, first.status, last.status]).toEqual([5_001, "online", "offline"]);
		}
	});

	it("rebuilds the list for the last subscribers instead of deferring changes until all are served", async () => {
		const { add, agent, clock } = await start(new BusyClock());
		const records = Array.from({ length: 4_000 }, (_, k) => add(`sensor-${k}`));
		const crowd = Array.from({ length: 15 }, () => new Follower("changes").join(agent));
		await clock.advance(1_000);
		records[0]!.status = "online";
		agent.changed(records[0]!, "state");
		await clock.advance(1_250);
		expect(crowd[0]!.list.get("sensor-0")!.status).toBe("online");
		expect(crowd.at(-1)!.list.size).toBeLessThan(4_000);
		await clock.advance(5_000);
		for (const { list } of crowd)
			expect([list.size, list.get("sensor-0")!.status]).toEqual([4_000, "online"]);
	});

	it("publishes attention and pace separately, once per second", async () => {
		const { add, agent, attention, clock } = await start();
		const record = add("a");
		const [whole, changes] = [new Follower("whole").join(agent), new Follower("changes").join(agent)];
		attention.add("a", "*", "view");
		attention.add("a", "*", "focus");
		record.lastSeenAt = 7;
		await clock.advance(1_000);
		expect(changes.updates).toEqual([
			{ sensors: [], removed: [], changes: [{ sensor_id: "a", attention_level: "high" }] },
		]);
		agent.changed(record, "activity");
		await clock.advance(2_000);
		expect(changes.list).toEqual(whole.list);
		attention.remove("a", "*", "focus");
		attention.add("a", "*", "focus");
		await clock.advance(2_000);
		expect(changes.updates).toHaveLength(2);
	});

	it("publishes an evicted sensor as removed, and a sensor that reuses its id as new", async () => {
		const { add, agent, clock, registry } = await start();
		const [gone, replaced] = [add("gone"), add("replaced")];
		const [whole, changes] = [new Follower("whole").join(agent), new Follower("changes").join(agent)];
		for (const record of [gone, replaced]) {
			registry.unregister(record.id);
			agent.changed(record, "state");
			agent.changed(record, "activity");
		}
		const next = add("replaced");
		next.status = "online";
		agent.changed(next, "state");
		await clock.advance(2_000);
		for (const { list, updates } of [whole, changes]) {
			expect(updates.map(({ removed }) => removed)).toEqual([["gone"]]);
			expect([...list.values()]).toEqual([...agent.all()]);
		}
		expect(changes.list.get("replaced")).toMatchObject({ status: "online" });
	});

	it("omits hidden sensors, and publishes visibility changes as additions and removals", async () => {
		const { add, agent, clock } = await start();
		const record = add("mine");
		add("public");
		const visibleSensors = new VisibleSensors(
			["public"],
			() => {},
			() => ALL_HISTORY,
		);
		const [some, whole] = [
			new Follower("changes", visibleSensors).join(agent),
			new Follower("whole", visibleSensors).join(agent),
		];
		const all = new Follower("changes").join(agent);
		record.status = "online";
		agent.changed(record, "state");
		await clock.advance(250);
		expect([...some.list.keys()]).toEqual(["public"]);
		expect([some.updates, whole.updates]).toEqual([[], []]);
		expect(all.list.get("mine")!.status).toBe("online");
		visibleSensors.set("mine", true);
		record.status = "offline";
		agent.changed(record, "state");
		await clock.advance(250);
		for (const { list } of [some, whole]) expect(list.get("mine")!.status).toBe("offline");
		visibleSensors.set("mine", false);
		await clock.advance(250);
		for (const { list } of [some, whole]) expect([...list.keys()]).toEqual(["public"]);
		expect(all.list.size).toBe(2);
	});

	it("sends a new sensor in full to all listeners, even if one of them saw it first", async () => {
		const { add, agent, clock } = await start();
		const visibleSensors = new VisibleSensors(
			[],
			() => {},
			() => ALL_HISTORY,
		);
		const some = new Follower("changes", visibleSensors).join(agent);
		const all = new Follower("changes").join(agent);
		const record = add("shared");
		agent.changed(record, "state");
		visibleSensors.set("shared", true);
		await clock.advance(250);
		record.status = "online";
		agent.changed(record, "state");
		await clock.advance(250);
		for (const { list } of [some, all]) expect(list.get("shared")).toMatchObject({ status: "online" });
	});

	it.each(["whole", "changes"] as const)(
		"lists a viewer only the clock periods since their start (%s)",
		async (mode) => {
			const { add, agent, clock } = await start();
			const record = add("a");
			const setClock = (...starts: number[]): void => {
				const periods = starts.map((from) => ({ from, offset_ms: 10 * from, source: "measured" as const }));
				record.setClock({ periods, edits: 0, at: 0 });
			};
			setClock(1, 2, 3);
			const followers = [ALL_HISTORY, 5].map((startMs) =>
				new Follower(
					mode,
					new VisibleSensors(
						["a"],
						() => {},
						() => startMs,
					),
				).join(agent),
			);
			const listed = () =>
				followers.map(({ list }) =>
					list
						.get("a")!
						.clock_periods!.map(({ from, offset_ms }) => `${from}:${offset_ms}`)
						.join(),
				);
			expect(listed()).toEqual(["0:10,2:20,3:30", "0:30"]);

			record.status = "online";
			agent.changed(record, "state");
			await clock.advance(250);
			expect(listed()).toEqual(["0:10,2:20,3:30", "0:30"]);
			expect(followers[1]!.updates.at(-1)!.sensors).toHaveLength(mode === "whole" ? 1 : 0);

			setClock(1, 2, 3, 7);
			agent.changed(record, "state");
			await clock.advance(250);
			expect(listed()).toEqual(["0:10,2:20,3:30,7:70", "0:30,7:70"]);
		},
	);

	it("publishes no insignificant changes, and clears its state when the last subscriber leaves", async () => {
		const { add, agent, clock } = await start();
		const record = add("a");
		const first = new Follower("changes").join(agent);
		agent.changed(record, "state");
		await clock.advance(250);
		expect(first.updates).toEqual([]);
		agent.unfollow(first);
		record.status = "online";
		agent.changed(record, "state");
		await clock.advance(250);
		const next = new Follower("changes").join(agent);
		expect(next.list.get("a")!.status).toBe("online");
		expect(first.updates).toEqual([]);
	});
});
