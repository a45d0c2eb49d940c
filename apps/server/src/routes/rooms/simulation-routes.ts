import { phrase, SensoctoError } from "@sensocto/protocol";
import { doneSchema } from "@sensocto/protocol/schemas";
import { z } from "zod";
import type { RoomStore } from "../../domain/rooms/room-store.ts";
import type { RoomSharing } from "../../domain/rooms/sharing/room-sharing.ts";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import type { Retries } from "../../infrastructure/retries.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import { parseScenario } from "../../simulator/parse-scenario.ts";
import type { SimulatorControl } from "../../simulator/simulator-control.ts";

/** Maximum number of sensors in a scenario added to a room. Only operators can start larger scenarios. */
const MAX_SENSORS = 50;

const tags = ["rooms"];
const params = z.object({ id: z.string().min(1).max(64).describe("The room's id.") });
const name = z.string().min(1).max(64).describe("Scenario name.");

/** Dependencies of the room simulation routes. */
export interface RoomSimulationsContext {
	readonly database: DatabaseRef;
	readonly store: Pick<RoomStore, "get" | "onChange">;
	readonly sharing: Pick<RoomSharing, "addUnowned" | "remove">;
	readonly simulator: () => SimulatorControl;
	/** False while another node runs the simulator. */
	readonly runsHere: () => boolean;
	readonly retries: Pick<Retries, "run">;
}

/** Registers the routes that let users with the `simulate` permission add a scenario's sensors to a room. */
export async function roomSimulations(
	app: TypedApp,
	{ database, retries, runsHere, sharing, simulator, store }: RoomSimulationsContext,
): Promise<void> {
	/** Returns whether the scenario runs only because it was added to a room. */
	const runsForRooms = async (scenario: string): Promise<boolean> => {
		const rooms = database.get().kysely.selectFrom("room_simulations").select("room_id");
		return (await rooms.where("scenario", "=", scenario).executeTakeFirst()) !== undefined;
	};

	/** Releases one or all of a room's scenarios, and stops those that no other room uses. */
	const release = async (roomId: string, only?: string): Promise<void> => {
		const all = database.get().kysely.deleteFrom("room_simulations").where("room_id", "=", roomId);
		const released = only === undefined ? all : all.where("scenario", "=", only);
		for (const { scenario } of await released.returning("scenario").execute())
			if (!(await runsForRooms(scenario))) await simulator().stopScenario(scenario);
	};

	const unsubscribe = store.onChange(({ id }, { kind }) => {
		if (kind === "closed" && runsHere())
			void retries.run(`stop the scenarios of room ${id}`, () => release(id));
	});
	app.addHook("onClose", async () => unsubscribe());

	const sensorsOf = async (scenario: string): Promise<string[]> => {
		const { connectors } = await parseScenario((await simulator().get(scenario)).yaml);
		return connectors.flatMap(({ sensors }) => sensors.map(({ id }) => id));
	};

	app.post(
		"/api/rooms/:id/simulations",
		{
			config: { permission: "room:simulate", audit: "simulate" },
			schema: {
				summary: "Add a scenario's simulated sensors to a room",
				tags,
				params,
				body: z.object({ scenario: name }),
				response: { 200: z.object({ sensors: z.array(z.string()).describe("Ids of the sensors.") }) },
			},
		},
		async ({ body: { scenario }, params: { id } }) => {
			const room = store.get(id);
			const sensors = await sensorsOf(scenario);
			if (sensors.length > MAX_SENSORS)
				throw new SensoctoError("room_full", { limit: MAX_SENSORS, of: phrase`simulated sensors` });
			const status = (await simulator().list()).find((each) => each.name === scenario);
			const wasRunning = status?.running === true;
			if (!wasRunning) await simulator().startScenario(scenario);
			if (!wasRunning || (await runsForRooms(scenario)))
				await database
					.get()
					.kysely.insertInto("room_simulations")
					.values({ room_id: id, scenario })
					.onConflict((conflict) => conflict.doNothing())
					.execute();
			for (const sensor of sensors) await sharing.addUnowned(room, sensor);
			return { sensors };
		},
	);

	app.delete(
		"/api/rooms/:id/simulations/:scenario",
		{
			config: { permission: "room:simulate", audit: "end a simulation" },
			schema: {
				summary: "Remove a scenario's sensors from a room",
				description: "The scenario stops if it was started only for rooms and no other room uses it.",
				tags,
				params: params.extend({ scenario: name }),
				response: { 200: doneSchema },
			},
		},
		async ({ params: { id, scenario } }) => {
			const room = store.get(id);
			for (const sensor of await sensorsOf(scenario)) await sharing.remove(room, sensor);
			await release(id, scenario);
			return { ok: true };
		},
	);
}
