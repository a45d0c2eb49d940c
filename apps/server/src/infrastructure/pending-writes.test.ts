import { SensoctoError } from "@sensocto/protocol";
import { Supervisor } from "@sensocto/supervision";
import { FakeClock } from "@sensocto/testkit";
import { describe, expect, it, onTestFinished } from "vitest";
import { MAX_FAILURES_IN_A_ROW, PendingWrites, type PendingWritesOptions } from "./pending-writes.ts";

type Options = Partial<PendingWritesOptions<string, number>>;

/** Starts pending writes whose table is a map. `before` runs at the start of each write. */
async function setUp(options: Options = {}) {
	const clock = new FakeClock({ startMs: 0 });
	const table = new Map<string, number>();
	const logged: string[] = [];
	const record = (_fields: unknown, message?: string): void => void logged.push(message!);
	const database = { calls: 0, before: (_keys: string[]): unknown => undefined };
	const writes = new PendingWrites<string, number>({
		name: "Scores",
		log: { info: record, warn: record },
		write: async (batch) => {
			database.calls += 1;
			await database.before([...batch.keys()]);
			for (const [key, score] of batch) table.set(key, score);
		},
		...options,
	});
	const supervisor = new Supervisor("test", { strategy: "one_for_one", clock }, [
		{ id: "writes", create: () => writes },
	]);
	await supervisor.start();
	onTestFinished(() => supervisor.stop());
	return { clock, database, logged, supervisor, writes, rows: () => Object.fromEntries(table) };
}

const outage = (): Promise<never> => Promise.reject(new SensoctoError("storage_unavailable"));

describe("pending writes", () => {
	it("collects changes for a second, and stores the latest of each key", async () => {
		const { clock, database, rows, writes } = await setUp();
		writes.mark("ann", 1);
		await clock.advance(999);
		writes.mark("ann", 2);
		writes.mark("bob", 3);
		expect([rows(), writes.view()]).toEqual([{}, { name: "Scores", value: 2 }]);
		await clock.advance(60_000);
		expect([rows(), database.calls, writes.size]).toEqual([{ ann: 2, bob: 3 }, 1, 0]);
	});

	it("keeps a change that is made during a write", async () => {
		const { clock, database, rows, writes } = await setUp();
		database.before = () => database.calls === 1 && writes.mark("ann", 2);
		writes.mark("ann", 1);
		await writes.flush();
		expect([rows(), writes.get("ann")]).toEqual([{ ann: 1 }, 2]);
		await clock.advance(1_000);
		expect([rows(), writes.has("ann")]).toEqual([{ ann: 2 }, false]);
	});

	it("retries through an outage, shows its error, and logs its start and end", async () => {
		const { clock, database, logged, rows, writes } = await setUp({ batchSize: 1, delayMs: 0 });
		database.before = outage;
		writes.mark("ann", 1);
		writes.mark("bob", 2);
		const stored = writes.stored("bob");
		await clock.advance(7_500);
		// At 0, 0.5, 1.5, 3.5, 5.5 and 7.5 s. Each attempt ends with its first batch.
		expect(database.calls).toBe(6);
		await expect(writes.flush()).rejects.toMatchObject({ code: "storage_unavailable" });
		expect(writes.view().warning).toBe(new SensoctoError("storage_unavailable").message);
		database.before = () => {};
		await clock.advance(2_000);
		expect([await stored, rows()]).toEqual([true, { ann: 1, bob: 2 }]);
		expect(writes.view()).toEqual({ name: "Scores", value: 0 });
		expect(logged).toEqual(["failed to store changes; retrying", "stored the pending changes"]);
	});

	it("stores the other batches if one always fails", async () => {
		const { clock, database, rows, writes } = await setUp({ batchSize: 1 });
		database.before = ([key]) => key === "ann" && Promise.reject(new Error("invalid row"));
		writes.mark("ann", 1);
		writes.mark("bob", 2);
		await clock.advance(1_000);
		expect([rows(), writes.view()]).toEqual([
			{ bob: 2 },
			{ name: "Scores", value: 1, warning: "invalid row" },
		]);
		writes.delete("ann");
		expect(writes.view()).toEqual({ name: "Scores", value: 0 });
	});

	it("stores the other keys of a batch if one always fails, and then retries that key alone", async () => {
		const { clock, database, logged, rows, writes } = await setUp();
		database.before = (keys) => keys.includes("0") && Promise.reject(new Error("invalid row"));
		for (let n = 0; n < 200; n++) writes.mark(String(n), n);
		await expect(writes.flush()).rejects.toThrow("invalid row");
		expect([Object.keys(rows()).length, writes.keys()]).toEqual([199, ["0"]]);
		database.calls = 0;
		for (const key of ["ann", "bob"]) writes.mark(key, 1);
		await clock.advance(500);
		expect([database.calls, writes.view().warning, logged.length]).toEqual([2, "invalid row", 1]);
	});

	it("gives each key its turn, however many keys fail", async () => {
		const { clock, database, rows, writes } = await setUp();
		const invalid = new Set(Array.from({ length: 100 }, (_, n) => String(n)));
		database.before = (keys) => keys.some((key) => invalid.has(key)) && Promise.reject(new Error("invalid"));
		for (const key of invalid) writes.mark(key, 1);
		await clock.advance(60_000);
		writes.mark("ann", 1);
		await writes.tryFlush();
		expect(rows()).toEqual({ ann: 1 });
		invalid.delete("50");
		await clock.advance(60_000);
		expect(rows()).toEqual({ ann: 1, 50: 1 });
	});

	it("stores the other batches if one always times out", async () => {
		const { clock, database, rows, writes } = await setUp({ batchSize: 1 });
		database.before = ([key]) => key === "ann" && outage();
		writes.mark("ann", 1);
		writes.mark("bob", 2);
		await clock.advance(1_500);
		expect(rows()).toEqual({ bob: 2 });
	});

	it.each([
		[new SensoctoError("storage_unavailable"), 1],
		[new Error("Connection terminated unexpectedly"), 1],
		[new Error("cannot execute UPDATE in a read-only transaction"), MAX_FAILURES_IN_A_ROW],
	])("does not try each key if all fail with %s", async (error, calls) => {
		const { database, writes } = await setUp();
		database.before = () => Promise.reject(error);
		for (let n = 0; n < 1_000; n++) writes.mark(String(n), n);
		await writes.tryFlush();
		expect(database.calls).toBe(calls);
		database.before = () => {};
		await writes.flush();
		expect(writes.size).toBe(0);
	});

	it("does not write a key that was deleted while an earlier batch was written", async () => {
		const { database, rows, writes } = await setUp({ batchSize: 1 });
		database.before = () => writes.delete("bob");
		writes.mark("ann", 1);
		writes.mark("bob", 2);
		await writes.flush();
		expect(rows()).toEqual({ ann: 1 });
	});

	it("drops a rejected key, and keeps a postponed one", async () => {
		const { writes } = await setUp({ write: async () => ({ rejected: ["ann"], postponed: ["bob"] }) });
		for (const key of ["ann", "bob", "eve"]) writes.mark(key, 1);
		expect(await Promise.all([writes.stored("ann"), writes.stored("eve")])).toEqual([false, true]);
		expect(writes.keys()).toEqual(["bob"]);
	});

	it("writes once more when it stops", async () => {
		const { rows, supervisor, writes } = await setUp();
		writes.mark("ann", 1);
		await supervisor.stop();
		expect(rows()).toEqual({ ann: 1 });
	});

	it("reports the changes that its last write has lost, and then stays idle", async () => {
		const { clock, database, logged, supervisor, writes } = await setUp();
		database.before = outage;
		writes.mark("ann", 1);
		await supervisor.stop();
		await clock.advance(60_000);
		expect([database.calls, logged.at(-1)]).toEqual([1, "stopped with changes that are not stored"]);
	});
});
