import { setTimeout as sleep } from "node:timers/promises";
import { SensoctoSocket } from "@sensocto/client";
import { BUSY, CHECKS_PERFORMANCE, chosenSeed, type SeededRng, withSeed } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { MIGRATIONS } from "../../src/infrastructure/database/all-migrations.ts";
import { CrashRig } from "../harness/crash-rig.ts";
import { DurableWriter } from "../harness/durable-writer.ts";
import { unlisted } from "../harness/listed-sensors.ts";
import { differences, rowDifferences } from "../harness/stored-samples.ts";

const CYCLES = Number(process.env.KILL_CYCLES ?? 6);
/** Maximum startup time after a crash, in ms. */
const READY_LIMIT_MS = 5_000;
/** Determines the crash times. It is part of the title, so that it is always reported. */
const SEED = chosenSeed();
const WRITERS = 6;
const WRITE_INTERVAL_MS = 10;
const CYCLE_TIMEOUT_MS = 60_000;

/** The processes that a cycle kills. */
type Victim = "server" | "database" | "both";

/** The victims of consecutive cycles, so that a short run covers every kind. */
const VICTIMS: readonly Victim[] = ["server", "server", "database", "server", "server", "both"];

/** Writers on two connections that continue through every crash, and short-lived sensors. */
class Load {
	readonly sockets: readonly SensoctoSocket[];
	readonly writers: readonly DurableWriter[];
	readonly created: DurableWriter[] = [];
	/** Each writer's first batch that has not been checked yet. */
	readonly #next = new Map<DurableWriter, number>();
	readonly #gone = new Set<DurableWriter>();
	readonly #rig: CrashRig;
	readonly #startMs: number;
	#pump: NodeJS.Timeout | undefined;

	constructor(rig: CrashRig, startMs: number) {
		this.#rig = rig;
		this.#startMs = startMs;
		this.sockets = [new SensoctoSocket(rig.url), new SensoctoSocket(rig.url)];
		this.writers = Array.from(
			{ length: WRITERS },
			(_, index) => new DurableWriter(this.sockets[index % 2]!, `writer:${index}`, startMs),
		);
	}

	get all(): DurableWriter[] {
		return [...this.writers, ...this.created];
	}

	/** Reconnects immediately, without the clients' backoff. */
	connect(): void {
		for (const socket of this.sockets) socket.connect();
	}

	begin(): void {
		this.#pump = setInterval(() => {
			for (const writer of this.writers) writer.write();
		}, WRITE_INTERVAL_MS);
	}

	pause(): void {
		clearInterval(this.#pump);
	}

	/** Creates a sensor that sends a few samples. It must persist once they are acknowledged. */
	async create(id: string): Promise<void> {
		const writer = new DurableWriter(this.sockets[0]!, id, this.#startMs);
		await writer.open();
		this.created.push(writer);
		writer.write();
		writer.write();
	}

	/** Waits for all acknowledgements, checks the batches since the last call, and disconnects the created sensors. */
	async verify(): Promise<string[]> {
		this.pause();
		const present = this.all.filter((writer) => !this.#gone.has(writer));
		await Promise.all(present.map((writer) => writer.drain()));
		const found = await Promise.all(
			present.map((writer) => differences(this.#rig.server, writer, this.#next.get(writer) ?? 1)),
		);
		for (const writer of present) this.#next.set(writer, writer.lastSeq + 1);
		for (const writer of this.created) {
			if (!this.#gone.has(writer)) await writer.leave();
			this.#gone.add(writer);
		}
		return [...present.flatMap((writer) => writer.problems.splice(0)), ...found.flat()];
	}

	async end(): Promise<void> {
		this.pause();
		await Promise.all(this.sockets.map((socket) => socket.close()));
	}
}

describe(`${CYCLES} crashes of server and database on one data directory (TEST_SEED=${SEED})`, () => {
	let rig: CrashRig;

	beforeAll(async () => {
		rig = await CrashRig.create();
		await rig.start(); // Creates the database. This is the only start that does not follow a crash.
		rig.readyMs.length = 0;
	});
	afterAll(() => rig.dispose());

	async function crash(victim: Victim, rng: SeededRng): Promise<void> {
		if (victim !== "server") await rig.killDatabase();
		if (victim === "both") await sleep(rng.int(0, 200)); // Varies how far the server has reacted to the database's exit.
		if (victim !== "database") {
			await rig.killServer();
			if (rng.chance(0.2)) await rig.startAndKill(rng.int(50, 900));
			await rig.start();
		}
		await rig.healthy();
	}

	async function cycle(load: Load, number: number, rng: SeededRng): Promise<void> {
		const victim = VICTIMS[number % VICTIMS.length]!;
		load.begin();
		const creating = load.create(`created:${number}`).catch((error: Error) => error);
		await sleep(rng.int(20, 700)); // Sets the time of the crash; it does not wait for a condition.
		await crash(victim, rng);
		load.connect();
		await creating;
		expect(await load.verify(), `after cycle ${number}, which killed the ${victim}`).toEqual([]);
	}

	it(
		"lose no acknowledged sample or sensor, and neither duplicate nor invent samples",
		{ timeout: CYCLES * CYCLE_TIMEOUT_MS },
		() =>
			withSeed(async (rng) => {
				const load = new Load(rig, Date.now() - 43_200_000);
				load.connect();
				await Promise.all(load.writers.map((writer) => writer.open()));
				for (let number = 0; number < CYCLES; number += 1) await cycle(load, number, rng);
				await load.end();
				await rig.killServer();
				await rig.start();
				expect(await unlisted(rig.server, load.all)).toEqual([]);
				expect(await rowDifferences(rig, load.all)).toEqual([]);
			}, SEED),
	);

	it("apply each migration once, however often the server starts", async () => {
		const applied = await rig.query<{ name: string }>("select name from kysely_migration order by name");
		expect(applied.map(({ name }) => name)).toEqual(Object.keys(MIGRATIONS));
	});

	it.runIf(CHECKS_PERFORMANCE)(`leave the server ready again within ${READY_LIMIT_MS} ms`, () => {
		// Use the median, because a single start may compete for the CPU.
		const sorted = rig.readyMs.toSorted((a, b) => a - b);
		expect(sorted.length).toBeGreaterThan(0);
		const all = sorted.map(Math.round).join(", ");
		expect(sorted[Math.floor(sorted.length / 2)], `the starts took ${all} ms`).toBeLessThan(
			BUSY * READY_LIMIT_MS,
		);
	});
});
