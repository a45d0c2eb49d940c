import { existsSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { BenchContext, Metric, Result } from "./benchmark.ts";
import { ACCOUNT_STORIES } from "./growth/account-stories.ts";
import { type Comparison, compare, compareStory, LIMIT } from "./growth/comparison.ts";
import { GROUPS } from "./growth/population.ts";
import { READING_STORIES } from "./growth/reading-stories.ts";
import { ROOM_STORIES } from "./growth/room-stories.ts";
import { seed } from "./growth/seed.ts";
import { SENSOR_STORIES } from "./growth/sensor-stories.ts";
import { type Sample, Side, type Story } from "./growth/side.ts";
import { UNMEASURED } from "./growth/unmeasured.ts";
import { SensoctoServer } from "./sensocto-server.ts";
import { interleave, median, significant } from "./statistics.ts";

export const name = "growth";
export const description =
	"Seeds one server with a year of use by 500 people and another with ten times as much, and compares the CPU time of every route and every kind of join, of an idle minute and of the server's start. The times include the database. It fails if a route or a channel is in no story of bench/growth. GROWTH_ONLY selects stories by a regular expression, and GROWTH_SEEDS names a folder that keeps the seeded data between runs";

/** People on the smaller server. Fewer make a quick check of new stories. */
const PEOPLE = Number(process.env.GROWTH_PEOPLE ?? 500);
const ONLY = new RegExp(process.env.GROWTH_ONLY ?? "");

const IDLE = "an idle minute";
const START = "start the server";

/** Time after a start in which the server still builds its search index and runs its first jobs, in ms. */
const STARTING_MS = 30_000;
/** Time after the last request in which the server still finishes its work, in ms. */
const FINISHING_MS = 12_000;

/** The stories that also compare a person with one who has ten times as many sessions. */
const PERSONAL: Readonly<Record<string, Story>> = {
	"sessions by age": READING_STORIES.sessions!,
	"comparison by age": READING_STORIES.comparison!,
	"starting by age": ROOM_STORIES.starting!,
};

const SETTINGS = {
	AUTH_MODE: "required",
	// The development mailbox has the links that the stories follow.
	NODE_ENV: "development",
	TRUSTED_PROXIES: "127.0.0.1",
	HOST_SENSOR: "false",
	SIMULATOR_ENABLED: "true",
	SIMULATOR_AUTOSTART: "",
	SECRET_KEY_BASE: "growth benchmark ".repeat(4),
};

/** CPU times need no idle machine. */
const READY_PATH = "/health/serving";

interface Sides {
	readonly small: Side;
	readonly large: Side;
	/** The group on the smaller server that has met for ten years. */
	readonly veteran: Side;
}

/** The results by size of the server, and by a person's own age. */
interface Findings {
	readonly bySize: Comparison[];
	readonly byAge: Comparison[];
}

export async function run(context: BenchContext): Promise<Result> {
	const kept = process.env.GROWTH_SEEDS;
	const seeds = kept ?? mkdtempSync(join(tmpdir(), "sensocto-seeds-"));
	mkdirSync(seeds, { recursive: true });
	const servers: SensoctoServer[] = [];
	try {
		for (const people of [PEOPLE, 10 * PEOPLE]) {
			const folder = await seeded(context, join(seeds, String(people)), people);
			servers.push(
				await SensoctoServer.start(context.root, SETTINGS, { readyPath: READY_PATH, seed: folder }),
			);
		}
		const sides = {
			small: await Side.open(servers[0]!, GROUPS.ordinary),
			large: await Side.open(servers[1]!, GROUPS.ordinary),
			veteran: await Side.open(servers[0]!, GROUPS.veteran),
		};
		const findings = await measure(sides, context);
		if (process.env.GROWTH_ONLY === undefined) requireAll(sides.small.operations, findings.bySize);
		return resultOf(findings);
	} finally {
		for (const server of servers) await server.stop();
		if (kept === undefined) rmSync(seeds, { recursive: true, force: true });
	}
}

/** Creates a seeded data folder unless it exists, and returns it. */
async function seeded({ log, root }: BenchContext, folder: string, people: number): Promise<string> {
	if (existsSync(folder)) return folder;
	const server = await SensoctoServer.start(root, SETTINGS, { readyPath: READY_PATH });
	try {
		await seed(server.dataDir, people);
	} catch (error) {
		await server.stop();
		throw error;
	}
	await server.stop(folder);
	log(`seeded a year of use by ${people} people`);
	return folder;
}

async function measure({ large, small, veteran }: Sides, { log, repeats }: BenchContext): Promise<Findings> {
	const startedAt = performance.now();
	const findings: Findings = { bySize: [], byAge: [] };
	const failures: string[] = [];
	const add = (list: Comparison[], heading: string, comparisons: readonly Comparison[]): void => {
		list.push(...comparisons);
		for (const each of comparisons)
			log(`${heading}: ${textOf(each)}${each.hasLargerResult ? " (exempt)" : ""}`);
	};
	const runAll = async (stories: Readonly<Record<string, Story>>, other = large): Promise<void> => {
		const list = other === large ? findings.bySize : findings.byAge;
		for (const [title, story] of Object.entries(stories)) {
			if (!ONLY.test(title)) continue;
			try {
				const from = performance.now();
				add(list, title, await compareStory(story, small, other, repeats));
				log(`${title} took ${Math.round((performance.now() - from) / 1_000)} s`);
			} catch (error) {
				// The other stories still run, because a run takes minutes.
				failures.push(`${title} failed: ${(error as Error).message}`);
				log(failures.at(-1)!);
			}
		}
	};

	await runAll(READING_STORIES);
	// The later stories leave sensors online, and erasures that the server repeats after a minute.
	if (ONLY.test("idle")) {
		await sleep(Math.max(FINISHING_MS, startedAt + STARTING_MS - performance.now()));
		const [smallMinute, largeMinute] = await Promise.all([idleMinute(small), idleMinute(large)]);
		add(findings.bySize, "idle", [compare(IDLE, [smallMinute], [largeMinute])]);
	}
	await runAll({ ...ROOM_STORIES, ...SENSOR_STORIES, ...ACCOUNT_STORIES });
	// These come last, because they warm up only the smaller server.
	await runAll(PERSONAL, veteran);
	if (ONLY.test("restart")) {
		const subjects = { small: () => restart(small), large: () => restart(large) };
		const starts = await interleave(subjects, Math.min(3, repeats));
		add(findings.bySize, "restart", [compare(START, starts.small, starts.large)]);
	}
	if (failures.length > 0) throw new Error(failures.join("\n"));
	return findings;
}

async function idleMinute({ meter }: Side): Promise<Sample> {
	const [, cpuMs] = await meter.measure(() => sleep(60_000));
	return { cpuMs, bytes: 0 };
}

async function restart({ meter, server }: Side): Promise<Sample> {
	await server.restart();
	return { cpuMs: meter.totalMs, bytes: 0 };
}

/** @throws Error if an operation has neither a measurement nor a reason for having none */
function requireAll(operations: readonly string[], measured: readonly Comparison[]): void {
	const names = new Set(measured.map(({ operation }) => operation.replace(/ \(.*\)$/, "")));
	const missing = operations.filter(
		(operation) => !names.has(operation) && !UNMEASURED.some(([routes]) => routes.test(operation)),
	);
	if (missing.length > 0) throw new Error(`Add to a story in bench/growth: ${missing.join(", ")}.`);
}

function textOf({ largeMs, operation, ratio, smallMs }: Comparison): string {
	return `${operation}, ${ratio.toFixed(2)} × (${significant(smallMs, 3)} to ${significant(largeMs, 3)} ms)`;
}

function resultOf({ byAge, bySize }: Findings): Result {
	const judged = (all: readonly Comparison[]): Comparison[] =>
		all.filter(({ hasLargerResult }) => !hasLargerResult).sort((a, b) => b.ratio - a.ratio);
	const isOver = ({ ratio }: Comparison): boolean => ratio > LIMIT;
	const ratioOf = (value = Number.NaN): Metric => ({ value: significant(value, 3), unit: "×" });
	const countOf = ({ length }: readonly unknown[]): Metric => ({ value: length, unit: "" });
	const sized = judged(bySize);
	const over = sized.filter(isOver);
	const exempt = bySize.filter(({ hasLargerResult }) => hasLargerResult);
	const noises = sized.map(({ noise }) => noise).filter(Number.isFinite);
	const named = (operation: string): Metric =>
		ratioOf(sized.find((each) => each.operation === operation)?.ratio);
	return {
		metrics: {
			operations: countOf(sized),
			"operations over the target": countOf(over),
			"median ratio": ratioOf(median(sized.map(({ ratio }) => ratio))),
			"highest ratio": ratioOf(sized[0]?.ratio),
			"join a room": named("POST /api/rooms/join"),
			"join as a viewer": named("join viewer"),
			"start a session": named("POST /api/rooms/:id/sessions"),
			[IDLE]: named(IDLE),
			[START]: named(START),
			"Progress with ten times as many own sessions": ratioOf(
				byAge.find(({ operation }) => operation === "GET /api/progress")?.ratio,
			),
			"noise, 95th percentile": ratioOf(noises.sort((a, b) => a - b)[Math.floor(0.95 * noises.length)]),
		},
		notes: [
			"Each ratio divides two medians of alternating runs. The noise is the same ratio between the odd and the even runs on the smaller server. It overstates the noise of a ratio, which has twice as many runs. The idle minute is measured once, and contains no hourly job. The server starts from its TypeScript source, which is most of that time.",
			"The people who send the requests, the public room and the number of connected clients are the same on both servers. The other people's sessions have 16 beats each, and no summaries.",
			...over.map((each) => `Over the target: ${textOf(each)}.`),
			...exempt.map((each) => `Exempt, because its result is larger: ${textOf(each)}.`),
			...judged(byAge)
				.filter(isOver)
				.map((each) => `Slower for a person with ten times as many sessions: ${textOf(each)}.`),
			`Routes that are not measured: ${UNMEASURED.map(([, reason]) => reason).join("; ")}.`,
		],
	};
}
