import type { Worker } from "@sensocto/supervision";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { LearnedStates } from "./learned-states.ts";
import { BioRig } from "./testing/bio-rig.ts";

const HOUR_MS = 3_600_000;

let rig: BioRig;
/** The module's learned state, the problems reported to it, and a function that crashes it. */
let learned: Map<string, string>;
let problems: string[];
let crash: (error: Error) => void;

beforeEach(() => {
	rig = new BioRig();
	learned = new Map([["a", "1"]]);
	problems = [];
});
afterEach(() => rig.stop());

/** Starts a module that does nothing but persist its state. */
async function start(): Promise<void> {
	const states = new LearnedStates({
		states: rig.states,
		retries: rig.retries,
		module: "Learner",
		collect: () => learned,
		restore: (subject, state) => {
			if (state === "broken") throw new Error("this is no state");
			learned.set(subject, state);
		},
		problem: (reason) => problems.push(reason),
	});
	const worker: Worker = {
		start: (scope) => {
			crash = (error) => scope.fail(error);
			states.start(scope);
		},
		stop: () => states.stop(),
	};
	await rig.start(() => worker);
}

const stored = (): [string, string][] => [...(rig.states.stored.get("Learner") ?? [])];

describe("LearnedStates", () => {
	it("does not save until loading has succeeded, so that an outage cannot overwrite stored state", async () => {
		rig.states.stored.set("Learner", new Map([["a", "old"]]));
		rig.states.failure = new Error("the database is away");
		await start();
		await rig.clock.advance(2 * HOUR_MS);
		expect(rig.retries.view().warning).toBe("load the learned state of Learner: the database is away");
		rig.states.failure = undefined;
		expect(stored()).toEqual([["a", "old"]]);
		await rig.clock.advance(60_000);
		expect(learned.get("a")).toBe("old");
	});

	it("reports a failed save and retries an hour later", async () => {
		await start();
		rig.states.failure = new Error("the disk is full");
		await rig.clock.advance(HOUR_MS);
		expect(problems).toEqual(["Failed to save the learned state: the disk is full"]);
		rig.states.failure = undefined;
		await rig.clock.advance(HOUR_MS);
		expect(stored()).toEqual([["a", "1"]]);
		expect(rig.crashes).toEqual([]);
	});

	it("skips unreadable and deleted states", async () => {
		rig.states.stored.set(
			"Learner",
			new Map([
				["b", "broken"],
				["c", ""],
				["d", "4"],
			]),
		);
		await start();
		expect([...learned.keys()]).toEqual(["a", "d"]);
		expect(problems).toEqual(["Failed to read the learned state of b: this is no state"]);
	});

	it("does not save after a crash, which the state may have caused", async () => {
		await start();
		learned.set("a", "poison");
		crash(new Error("a bug"));
		await rig.clock.advance(1_000);
		expect(stored()).toEqual([]);
	});

	it("saves any number of states every hour and at shutdown", async () => {
		await start();
		for (let i = 0; i < 1_234; i++) learned.set(`s${i}`, String(i));
		await rig.clock.advance(HOUR_MS);
		expect(stored()).toHaveLength(1_235);
		learned.set("a", "2");
		await rig.stop();
		expect(rig.states.stored.get("Learner")!.get("a")).toBe("2");
	});
});
