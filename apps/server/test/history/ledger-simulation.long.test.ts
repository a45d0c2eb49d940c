import { setTimeout as delay } from "node:timers/promises";
import { chosenSeed } from "@sensocto/testkit";
import { expect, it, onTestFinished } from "vitest";
import { Caller } from "../harness/access-fixture.ts";
import { routesOf } from "../harness/access-model/routes.ts";
import { EDITS, OTHER_ROUTES } from "../harness/ledger/edits.ts";
import { LedgerRig } from "../harness/ledger/rig.ts";
import { Scenario } from "../harness/ledger/scenario.ts";

const SEEDS = Number(process.env.LEDGER_SEEDS ?? 20);
/** The seeds that share a server. They must finish within the ten minutes in which an edit can be undone. */
const SEEDS_PER_SERVER = 100;
/** The seeds that take a step at the same time. */
const CONCURRENT = 50;

type Step = (rig: LedgerRig, scenarios: Scenario[]) => Promise<void>;

const STEPS = {
	upload: (_, scenarios) => forEach(scenarios, (scenario) => scenario.upload()),
	edit: (_, scenarios) => forEach(scenarios, (scenario) => scenario.edit()),
	pack: (rig) => rig.pack(),
	"reopen the hours": (rig) => rig.reopenHours(),
	archive: (rig) => rig.archive(),
	"back up and restore": (rig) => rig.backUpAndRestore(),
	"kill the server": (rig, scenarios) => killDuringUploads(rig, scenarios, false),
	"kill the database too": (rig, scenarios) => killDuringUploads(rig, scenarios, true),
} satisfies Record<string, Step>;

/** All seeds advance in lockstep. The order is fixed, so that a seed takes the same steps when it runs alone. */
const SCHEDULE: (keyof typeof STEPS)[][] = [
	["upload", "upload", "edit", "upload", "pack", "edit", "reopen the hours"],
	["kill the server", "edit", "upload", "archive", "edit", "edit"],
	["back up and restore", "upload", "edit"],
	["kill the database too", "edit", "pack"],
];

/** Returns the server's routes that edit samples. Fails for a route that the simulation knows nothing about. */
async function editRoutesOf(rig: LedgerRig): Promise<string[]> {
	const routes = (await routesOf(new Caller(rig.owner.server, "")))
		.filter(({ method }) => method !== "GET" && method !== "HEAD")
		.filter(({ permission, url }) => permission.startsWith("sensor:") || url.startsWith("/api/sensors"))
		.map(({ method, url }) => `${method} ${url}`);
	const edits = routes.filter((route) => !OTHER_ROUTES.includes(route)).sort();
	expect(edits, "add a new route to EDITS or OTHER_ROUTES").toEqual(Object.keys(EDITS).sort());
	return edits;
}

async function forEach(scenarios: Scenario[], work: (scenario: Scenario) => Promise<void>): Promise<void> {
	const waiting = scenarios.values();
	const workers = Array.from({ length: CONCURRENT }, async () => {
		for (const scenario of waiting) await work(scenario);
	});
	await Promise.all(workers);
}

async function killDuringUploads(
	rig: LedgerRig,
	scenarios: Scenario[],
	withDatabase: boolean,
): Promise<void> {
	const start = Promise.withResolvers<void>();
	const uploads: Promise<void>[] = [];
	await forEach(scenarios, (scenario) => {
		const connected = Promise.withResolvers<void>();
		const upload = scenario.uploadThroughKill(() => {
			connected.resolve();
			return start.promise;
		});
		uploads.push(upload);
		return Promise.race([connected.promise, upload]);
	});
	start.resolve();
	await delay(300); // Sets the time of the kill; it does not wait for a condition.
	await rig.kill(withDatabase);
	await Promise.all(uploads);
}

const first = chosenSeed();
const groups = Array.from({ length: Math.ceil(SEEDS / SEEDS_PER_SERVER) }, (_, index) => {
	const skipped = index * SEEDS_PER_SERVER;
	return { from: first + skipped, count: Math.min(SEEDS_PER_SERVER, SEEDS - skipped) };
});

it.each(groups)(
	"every accepted sample stays what it was, in $count seeds from $from",
	{ timeout: 900_000 },
	async ({ count, from }) => {
		const rig = await LedgerRig.create();
		onTestFinished(() => rig.dispose());
		await rig.start();
		const routes = await editRoutesOf(rig);
		const scenarios = Array.from({ length: count }, (_, index) => new Scenario(rig, from + index, routes));
		for (const step of SCHEDULE.flat()) {
			for (const scenario of scenarios) scenario.begin(step);
			await STEPS[step](rig, scenarios);
			await forEach(scenarios, (scenario) => scenario.check());
		}

		const failures = scenarios
			.filter(({ failure }) => failure !== undefined)
			.map(({ failure, rng, steps }) =>
				[`TEST_SEED=${rng.seed} LEDGER_SEEDS=1: ${failure}`, ...steps].join("\n    "),
			);
		expect(failures.length, `${failures.join("\n")}\nfailed seeds`).toBe(0);
		// A server that refused every edit would agree with the ledger too.
		const edits = scenarios.flatMap((scenario) => scenario.edits);
		for (const [route, tried] of Map.groupBy(edits, (edit) => edit.route)) {
			const refused = tried.filter(({ outcome }) => outcome === "refused");
			if (tried.length >= 30) expect(refused.length / tried.length, `refusals of ${route}`).toBeLessThan(0.6);
		}
	},
);
