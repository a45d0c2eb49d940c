import { loadAutomerge } from "@sensocto/room-doc";
import { chosenSeed, SeededRng } from "@sensocto/testkit";
import { afterAll, beforeAll, expect, it } from "vitest";
import { DEFAULT_MODE } from "../harness/access-fixture.ts";
import { checkAttaching } from "../harness/access-model/attached-recordings.ts";
import { type ScriptedStep, SET_UP, STOPS } from "../harness/access-model/opening.ts";
import { type Choice, type Operation, operations } from "../harness/access-model/operations.ts";
import { type Fault, Runner } from "../harness/access-model/runner.ts";
import {
	checkLibraryRoutes,
	checkPlaylistControl,
	checkProbesAreValid,
	checkReadsAreLogged,
} from "../harness/access-model/scenes.ts";
import { NAMES, READERS, World } from "../harness/access-model/world.ts";
import { type Deployment, oneServer, twoNodes } from "../harness/deployments.ts";

/** Number of random steps after the opening. `npm run fuzz` takes more. Each run has another seed. */
const STEPS = Number(process.env.ACCESS_STEPS ?? 10);

/** One random step in six has a fault. */
const FAULTS: readonly (Fault | undefined)[] = ["outage", "restart", "kill", "revocation", ...Array(20)];

/** Operations that restore access. Without more of them, a long run would end with nothing shared. */
const FREQUENT: readonly Operation[] = ["join", "share", "resume", "restore the room"];

let rig: Deployment;
let world: World;
let runner: Runner;

beforeAll(async () => {
	await loadAutomerge();
	rig = await (process.env.ACCESS_CLUSTER ? twoNodes : oneServer)({ ...DEFAULT_MODE, MQTT_PORT: "0" });
	world = await World.create(rig);
	runner = new Runner(world);
});
afterAll(() => rig?.dispose());

async function play(script: readonly ScriptedStep[]): Promise<void> {
	for (const [operation, { check, fault, ...options }] of script) {
		const choice = { name: "host", sensor: "ann", index: 0, ...options };
		expect(await runner.step(operation, choice, fault), `${operation} applies`).toBe(true);
		if (check) await runner.check(check, choice.sensor);
	}
}

async function takeRandomSteps(rng: SeededRng): Promise<void> {
	const choose = (): Choice => ({
		name: rng.pick(NAMES),
		sensor: rng.pick(NAMES),
		index: rng.pick([0, 0, 0, 1]),
	});
	// The end of a visit takes 30 s.
	const all = (Object.keys(operations(world, choose())) as Operation[]).filter(
		(each) => each !== "end the visit",
	);
	const weighted = [...all, ...FREQUENT, ...FREQUENT, ...FREQUENT];
	for (let taken = 0; taken < STEPS; ) {
		const choice = choose();
		const involved = [choice.name, world.model.sensors.get(choice.sensor)!.owner];
		const banned = involved.find((name) => !world.model.isActive(name));
		const operation = banned === undefined ? rng.pick(weighted) : "lift the ban";
		if (!(await runner.step(operation, { ...choice, name: banned ?? choice.name }, rng.pick(FAULTS))))
			continue;
		await runner.check(
			[rng.pick(READERS.filter((name) => name !== choice.name)), choice.name],
			choice.sensor,
		);
		taken++;
	}
}

it(
	"shows each person exactly what the reference model allows, on every route and channel, after each operation",
	async () => {
		const seed = chosenSeed(undefined);
		try {
			await play(SET_UP);
			// These checks fill the 30 s until the server ends the visit.
			await world.disconnectDevices();
			await checkProbesAreValid(world);
			await checkLibraryRoutes(world);
			await checkPlaylistControl(world);
			await checkReadsAreLogged(world);
			await checkAttaching(world);
			expect(await runner.checkTicketHolder(), "recordings for a ticket").toHaveLength(1);
			await play(STOPS);
			await takeRandomSteps(new SeededRng(seed));
		} catch (error) {
			(error as Error).message += `\nseed ${seed}, after:\n${runner.log.join("\n")}`;
			throw error;
		}
	},
	1_800_000 + STEPS * 60_000,
);
