import { FakeClock } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { FairQueue } from "./fair-queue.ts";

const PLACES = 2;
const WAIT_MS = 1_000;

class Busy extends Error {
	readonly retryMs: number;

	constructor(retryMs: number) {
		super("busy");
		this.retryMs = retryMs;
	}
}

function setUp(limit = 100) {
	const clock = new FakeClock();
	const line = new FairQueue({
		clock,
		concurrency: PLACES,
		limit,
		waitMs: WAIT_MS,
		busy: (retryMs) => new Busy(retryMs),
	});
	const begun: string[] = [];
	const ends: (() => void)[] = [];
	/** Starts a task that runs until `end` is called for it. */
	const work = (group: string, name = group) =>
		line.run(group, () => {
			begun.push(name);
			return new Promise<string>((resolve) => ends.push(() => resolve(name)));
		});
	/** Finishes the oldest running task. */
	const end = async () => {
		ends.shift()!();
		await clock.advance(0);
	};
	return { begun, clock, end, line, work };
}

describe("FairQueue", () => {
	it("runs one task per slot and starts queued tasks in arrival order", async () => {
		const { begun, end, work } = setUp();
		const done = ["1", "2", "3", "4"].map((name) => work("a", name));
		expect(begun).toEqual(["1", "2"]);
		await end();
		expect(begun).toEqual(["1", "2", "3"]);
		await end();
		await end();
		await end();
		await expect(Promise.all(done)).resolves.toEqual(["1", "2", "3", "4"]);
		void work("a", "5");
		expect(begun).toEqual(["1", "2", "3", "4", "5"]);
	});

	it("serves groups round-robin, so that a busy group does not delay the others", async () => {
		const { begun, end, work } = setUp();
		for (let n = 0; n < 8; n += 1) void work("popular");
		for (const group of ["x", "x", "y"]) void work(group);
		for (let n = 0; n < 6; n += 1) await end();
		expect(begun.slice(PLACES)).toEqual(["popular", "x", "y", "popular", "x", "popular"]);
	});

	it("immediately rejects a task that would wait too long, but not tasks of another group", async () => {
		const { clock, end, work } = setUp();
		void work("slow");
		await clock.advance(4_000);
		await end();
		// The mean task duration is now about 450 ms, so the queue advances every 225 ms.
		for (let n = 0; n < PLACES + 4; n += 1) void work("slow");
		const refused = await work("slow").catch((error: Busy) => error);
		expect((refused as Busy).retryMs).toBeCloseTo(5 * (445 / PLACES));
		let isRefused = false;
		work("other").catch(() => {
			isRefused = true;
		});
		await clock.advance(0);
		expect(isRefused).toBe(false);
	});

	it("rejects a task once when it times out, and rejects new tasks while the queue is full", async () => {
		const { begun, clock, end, work } = setUp(2);
		void work("a");
		void work("a");
		const waiting = [work("b"), work("b")].map((each) => each.catch((error: Busy) => error.message));
		await expect(work("c")).rejects.toThrow("busy");
		await clock.advance(WAIT_MS);
		await expect(Promise.all(waiting)).resolves.toEqual(["busy", "busy"]);
		await end();
		void work("d");
		expect(begun).toEqual(["a", "a", "d"]);
	});

	it("accepts new tasks again after queued ones have started or timed out", async () => {
		const { begun, clock, end, work } = setUp(1);
		void work("a");
		void work("a");
		for (const group of ["b", "c", "d"]) {
			void work(group);
			await end();
			expect(begun.at(-1)).toBe(group);
		}
		const late = work("e").catch((error: Busy) => error.message);
		await clock.advance(WAIT_MS);
		await expect(late).resolves.toBe("busy");
		void work("f");
		await end();
		expect(begun.at(-1)).toBe("f");
	});

	it("passes the slot of a failed task to the next task", async () => {
		const { begun, clock, line, work } = setUp();
		void work("a");
		const failing = line.run("a", () => Promise.reject(new Error("its own")));
		void work("b");
		await expect(failing).rejects.toThrow("its own");
		await clock.advance(0);
		expect(begun).toEqual(["a", "b"]);
	});
});
