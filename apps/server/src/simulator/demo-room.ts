import { type Backoff, DEMO_ROOM_ID, HOUR_MS } from "@sensocto/protocol";
import type { Scenario } from "@sensocto/simulator";
import type { Scope, Worker } from "@sensocto/supervision";
import type { Logger } from "pino";
import type { FormulaStore } from "../domain/formulas/formula-store.ts";
import { DEFAULT_DETAILS } from "../domain/rooms/room-resources.ts";
import type { RoomRows } from "../domain/rooms/room-rows.ts";
import type { RoomStore } from "../domain/rooms/room-store.ts";
import type { RoomSharing } from "../domain/rooms/sharing/room-sharing.ts";
import type { ViewStore } from "../domain/views/view-store.ts";
import type { Retries } from "../infrastructure/retries.ts";
import { DEMO_DASHBOARD } from "./demo-dashboard.ts";
import { DEMO_FORMULA } from "./demo-formula.ts";
import { type DemoSessionsContext, storeDemoSessions } from "./demo-sessions.ts";
import type { SimulatorManager } from "./simulator-manager.ts";

const SCENARIO = "demo-room";

/** Interval between checks for the first samples of the simulated people, in ms, and their maximum number. */
const POLL = { everyMs: 2_000, count: 30 } as const;

/** The maximum is long, because an attempt can simulate several sessions. */
const BACKOFF: Backoff = { firstMs: 2_000, maxMs: HOUR_MS };

/** Dependencies of {@link DemoRoom}. */
export interface DemoRoomContext extends DemoSessionsContext {
	readonly formulas: Pick<FormulaStore, "add" | "of">;
	readonly log: Logger;
	readonly retries: Pick<Retries, "run">;
	readonly manager: { get(): Pick<SimulatorManager, "get" | "startScenario"> };
	readonly owner: () => Promise<string>;
	readonly rows: Pick<RoomRows, "ids">;
	readonly sharing: Pick<RoomSharing, "addUnowned">;
	readonly store: Pick<RoomStore, "find" | "make">;
	/** Undefined unless the scenario `demo` runs, whose sensors the dashboard shows. */
	readonly views: Pick<ViewStore, "add" | "of"> | undefined;
}

/**
 * Sets up the demo room in the background: the room with its simulated people, a formula and a dashboard, and then their earlier sessions.
 *
 * Each step is recorded when it is complete and is never repeated, so whatever the user deletes stays deleted. A later
 * start adds only the sessions of the time that has passed.
 */
export class DemoRoom implements Worker {
	readonly #context: DemoRoomContext;

	constructor(context: DemoRoomContext) {
		this.#context = context;
	}

	start(scope: Scope): void {
		scope.run(() => this.#advance(scope, 1));
	}

	#advance(scope: Scope, poll: number): Promise<void> {
		const { log, retries } = this.#context;
		const { signal } = scope;
		const step = async (): Promise<void> => {
			if ((await this.#setUp(signal)) || signal.aborted) return;
			if (poll < POLL.count) scope.after(POLL.everyMs, () => this.#advance(scope, poll + 1));
			else
				log.warn(
					"the demo room has no earlier sessions, because its simulated people have stored no samples",
				);
		};
		return retries.run("set up the demo room", step, { backoff: BACKOFF, signal });
	}

	/** Returns false while the simulated people have not stored their first samples. */
	async #setUp(signal: AbortSignal): Promise<boolean> {
		const { database, manager, store } = this.#context;
		const rows = await database.get().kysely.selectFrom("demo_room_steps").select("step").execute();
		const done = new Set(rows.map(({ step }) => step));
		const { scenario } = await manager.get().get(SCENARIO);
		if (!done.has("room")) await this.#createRoom(scenario);
		const room = store.find(DEMO_ROOM_ID);
		if (room === undefined || !sensorIdsOf(scenario).some((id) => room.sensors.has(id))) return true;
		await manager.get().startScenario(SCENARIO);
		// With this row, the scenario stops when the room is deleted.
		await database
			.get()
			.kysely.insertInto("room_simulations")
			.values({ room_id: room.id, scenario: SCENARIO })
			.onConflict((conflict) => conflict.doNothing())
			.execute();
		return storeDemoSessions(this.#context, room, scenario, signal);
	}

	async #createRoom(scenario: Scenario): Promise<void> {
		const { database, formulas, owner, rows, sharing, store, views } = this.#context;
		const details = {
			...DEFAULT_DETAILS,
			name: "Demo room (simulated)",
			description: "Everyone in this room is simulated, and so are its earlier sessions.",
		};
		// After a crash during this step, the room may exist, or even be deleted.
		if (!(await rows.ids()).has(DEMO_ROOM_ID)) await store.make(await owner(), details, DEMO_ROOM_ID);
		const room = store.find(DEMO_ROOM_ID);
		if (room !== undefined) for (const id of sensorIdsOf(scenario)) await sharing.addUnowned(room, id);
		const hasFormula = formulas.of(await owner()).some(({ name }) => name === DEMO_FORMULA.name);
		if (!hasFormula) await formulas.add(await owner(), DEMO_FORMULA);
		const hasDashboard = (await views?.of(await owner()))?.some(({ name }) => name === DEMO_DASHBOARD.name);
		if (!hasDashboard) await views?.add(await owner(), DEMO_DASHBOARD);
		await database.get().kysely.insertInto("demo_room_steps").values({ step: "room" }).execute();
	}
}

const sensorIdsOf = ({ connectors }: Scenario): string[] =>
	connectors.flatMap(({ sensors }) => sensors.map(({ id }) => id));
