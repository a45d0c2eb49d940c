import { loadAutomerge } from "@sensocto/room-doc";
import { chosenSeed, SeededRng } from "@sensocto/testkit";
import { afterEach, beforeEach, expect, it } from "vitest";
import { DEFAULT_MODE } from "../harness/access-fixture.ts";
import { checkAttaching } from "../harness/access-model/attached-recordings.ts";
import { checkSensors } from "../harness/access-model/expected-access.ts";
import { PHONE_STOPS, type ScriptedStep, SET_UP, STOPS, WEARING } from "../harness/access-model/opening.ts";
import { type Choice, type Operation, operations } from "../harness/access-model/operations.ts";
import { phoneOperations } from "../harness/access-model/phone-practice.ts";
import { type Fault, Runner } from "../harness/access-model/runner.ts";
import {
	checkLibraryRoutes,
	checkPlaylistControl,
	checkProbesAreValid,
	checkReadsAreLogged,
} from "../harness/access-model/scenes.ts";
import { wearerOperations } from "../harness/access-model/wearers.ts";
import { GUEST, NAMES, READERS, World } from "../harness/access-model/world.ts";
import { type Deployment, oneServer, twoNodes } from "../harness/deployments.ts";

/** Number of random steps after the opening. `npm run fuzz` takes more. Each run has another seed. */
const STEPS = Number(process.env.ACCESS_STEPS ?? 10);

/** One random step in six has a fault. */
const FAULTS: readonly (Fault | undefined)[] = ["outage", "restart", "kill", "revocation", ...Array(20)];

/** Operations that restore access. Without more of them, a long run would end with nothing shared. */
const FREQUENT: readonly Operation[] = ["join", "share", "resume", "restore the room"];

/** Number of random steps that check only the practice of phones. */
const BRIEF_STEPS = 150;

/** The operations of live sharing that are mixed with those of phones. */
const AROUND_PRACTICE: readonly Operation[] = [
	...FREQUENT,
	...FREQUENT,
	...Array(4).fill("share practice"),
	"show the phone again",
	"stop sharing practice",
	"pause",
	"pause all own sensors",
	"withdraw",
	"practise",
	"leave",
	"make a host",
	"delete the room",
	"change the name",
];

/** The operations that are mixed with those of wearers. */
const AROUND_WEARERS: readonly Operation[] = [
	"pause",
	"resume",
	"share all history",
	"make private",
	"make visible to rooms",
	"make public",
	"make a host",
	"make a member",
	"show history to hosts",
	"show all to hosts",
	"leave",
	"join",
];

let rig: Deployment;
let world: World;
let runner: Runner;

beforeEach(async () => {
	await loadAutomerge();
	rig = await (process.env.ACCESS_CLUSTER ? twoNodes : oneServer)({ ...DEFAULT_MODE, MQTT_PORT: "0" });
	world = await World.create(rig);
	runner = new Runner(world);
});
afterEach(() => rig?.dispose());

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
	// The end of a visit takes 30 s, and wearers have a test of their own.
	const all = (Object.keys(operations(world, choose())) as Operation[]).filter(
		(each) => each !== "end the visit" && !(each in wearerOperations(world, choose())),
	);
	const weighted = [...all, ...FREQUENT, ...FREQUENT, ...FREQUENT];
	for (let taken = 0; taken < STEPS;) {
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

/** Returns a test whose failure lists its seed and its steps. */
const logged = (test: (rng: SeededRng) => Promise<void>) => async () => {
	const seed = chosenSeed(undefined);
	try {
		await test(new SeededRng(seed));
	} catch (error) {
		(error as Error).message += `\nseed ${seed}, after:\n${runner.log.join("\n")}`;
		throw error;
	}
};

it(
	"gives hosts exactly the practice that the reference model allows, in any order of uploads, stops and live sharing",
	logged(async (rng) => {
		world.isBrief = true;
		const gil = { name: GUEST, sensor: GUEST, index: 0 };
		for (const operation of PHONE_STOPS)
			expect(await runner.briefStep(operation, gil, GUEST), `${operation} applies`).toBe(true);
		const all = [...(Object.keys(phoneOperations(world, gil)) as Operation[]), ...AROUND_PRACTICE];
		while (runner.log.length < PHONE_STOPS.length + BRIEF_STEPS) {
			const name = rng.pick([GUEST, GUEST, "ann"]);
			await runner.briefStep(
				rng.pick(all),
				{ name, sensor: name, index: rng.pick([0, 0, 1]) },
				rng.pick([name, ...READERS]),
			);
		}
	}),
	600_000,
);

it(
	"shows a worn period only to its wearer and to those whom the wearer allows, whatever else is shared",
	logged(async (rng) => {
		await play(WEARING);
		const choose = (): Choice => ({ name: rng.pick(["host", "bob", GUEST]), sensor: "ann", index: 0 });
		const ofWearers = Object.keys(wearerOperations(world, choose())) as Operation[];
		const all = [...ofWearers, ...ofWearers, ...ofWearers, ...AROUND_WEARERS];
		while (runner.log.length < WEARING.length + STEPS) {
			if (!(await runner.step(rng.pick(all), choose()))) continue;
			await world.flush();
			await checkSensors(world, rng.pick(READERS));
		}
	}),
	900_000 + STEPS * 60_000,
);

it(
	"shows each person exactly what the reference model allows, on every route and channel, after each operation",
	logged(async (rng) => {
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
		await takeRandomSteps(rng);
	}),
	1_800_000 + STEPS * 60_000,
);
