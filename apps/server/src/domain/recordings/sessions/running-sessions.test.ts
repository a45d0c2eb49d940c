import { ListenerSet } from "@sensocto/protocol";
import { Supervisor } from "@sensocto/supervision";
import { FakeClock } from "@sensocto/testkit";
import { expect, it, onTestFinished, vi } from "vitest";
import { Retries } from "../../../infrastructure/retries.ts";
import type { SessionRow } from "../tables.ts";
import { RunningSessions } from "./running-sessions.ts";
import type { SessionEffects } from "./session-effects.ts";

function setUp(isLeader: boolean) {
	const clock = new FakeClock();
	const phases = [5, 10].map((duration_s) => ({ id: "", name: "", paced: false, duration_s }));
	const row = {
		kind: "hosted",
		id: "s",
		room_id: "r",
		from_at: new Date(clock.now()),
		to_at: null,
		phases,
	} as SessionRow;
	const recordings = { loaded: new ListenerSet<[]>(), running: [row] };
	const effects = { apply: vi.fn(async () => {}), ended: vi.fn(async () => {}) };
	const retries = new Retries({ warn: () => {} });
	const running = new RunningSessions({
		clock,
		effects: effects as unknown as SessionEffects,
		isLeader: () => isLeader,
		recordings,
		retries,
		wearers: { of: () => [] },
	});
	const supervisor = new Supervisor("Sessions", { strategy: "one_for_one", clock }, [
		{ id: "Retries", create: () => retries },
		{ id: "RunningSessions", create: () => running },
	]);
	onTestFinished(() => supervisor.stop());
	const load = (rows: SessionRow[]): void => {
		recordings.running = rows;
		recordings.loaded.emit();
	};
	return { clock, effects, load, retries, row, running, supervisor };
}

it("notifies a room only when its session changes, enters another phase or ends", async () => {
	const { clock, effects, load, row, running, supervisor } = setUp(false);
	const start = clock.now();
	const seconds: number[] = [];
	running.listeners.add(() => seconds.push((clock.now() - start) / 1_000));
	await supervisor.start();

	await clock.advance(8_000);
	load([{ ...row, name: "Renamed" }]);
	await clock.advance(10_000);
	load([]);
	await clock.advance(5_000);
	expect(seconds).toEqual([0, 5, 8, 15, 18]);
	expect(effects.apply).not.toHaveBeenCalled();
});

it("shows and retries a failure to stop the pacer", async () => {
	const { clock, effects, load, retries, supervisor } = setUp(true);
	await supervisor.start();
	effects.ended.mockRejectedValue(new Error("timeout"));
	load([]);
	await clock.advance(5_000);
	expect(retries.view()).toMatchObject({ value: 1, warning: expect.stringContaining("timeout") });
	effects.ended.mockReset();
	await clock.advance(5_000);
	expect(effects.ended).toHaveBeenCalledOnce();
	expect(retries.view().value).toBe(0);
});

it("does not stop a pacer that the next session has started", async () => {
	const { clock, effects, load, row, supervisor } = setUp(true);
	await supervisor.start();
	effects.ended.mockRejectedValueOnce(new Error("timeout"));
	load([]);
	load([{ ...row, id: "next", announced_phases: 1 }]);
	await clock.advance(5_000);
	expect(effects.ended).toHaveBeenCalledOnce();
});
