import { ListenerSet } from "@sensocto/protocol";
import { Supervisor } from "@sensocto/supervision";
import { FakeClock } from "@sensocto/testkit";
import { pino } from "pino";
import { expect, it, onTestFinished } from "vitest";
import type { SessionRow } from "../tables.ts";
import { RunningSessions } from "./running-sessions.ts";
import type { SessionEffects } from "./session-effects.ts";

it("notifies a room only when its session changes, enters another phase or ends", async () => {
	const clock = new FakeClock();
	const start = clock.now();
	const phases = [5, 10].map((duration_s) => ({ id: "", name: "", paced: false, duration_s }));
	const row = {
		kind: "hosted",
		id: "s",
		room_id: "r",
		from_at: new Date(start),
		to_at: null,
		phases,
	} as SessionRow;
	const recordings = { loaded: new ListenerSet<[]>(), running: [row] };
	const running = new RunningSessions({
		clock,
		log: pino({ enabled: false }),
		// Only the leader applies effects.
		effects: {} as SessionEffects,
		isLeader: () => false,
		recordings,
	});
	const seconds: number[] = [];
	running.listeners.add(() => seconds.push((clock.now() - start) / 1_000));
	const supervisor = new Supervisor("Sessions", { strategy: "one_for_one", clock }, [
		{ id: "RunningSessions", create: () => running },
	]);
	await supervisor.start();
	onTestFinished(() => supervisor.stop());
	const load = (rows: SessionRow[]): void => {
		recordings.running = rows;
		recordings.loaded.emit();
	};

	await clock.advance(8_000);
	load([{ ...row, name: "Renamed" }]);
	await clock.advance(10_000);
	load([]);
	await clock.advance(5_000);
	expect(seconds).toEqual([0, 5, 8, 15, 18]);
});
