import { FakeClock } from "@sensocto/testkit";
import { beforeEach, expect, it } from "vitest";
import { Work } from "./heavy-work.ts";
import { WorkQueue } from "./work-queue.ts";

const MIB = 2 ** 20;

let clock: FakeClock;
let queue: WorkQueue;
/** The names of the jobs that have been admitted, or their error codes, in order. */
let events: string[];

beforeEach(() => {
	clock = new FakeClock();
	queue = new WorkQueue(clock);
	events = [];
});

/** Starts a job. The first letter of its name is the user. */
function start(name: string, { mib = 0, steps = 0 } = {}): Work {
	const work = new Work(name[0], queue);
	work.reserve(mib * MIB);
	work.spend(steps)!.then(
		() => events.push(name),
		({ code }) => events.push(`${name} ${code}`),
	);
	return work;
}

const expectEvents = (...expected: string[]) => expect.poll(() => events).toEqual(expected);

it("leaves a turn to another user, however many jobs one user has", async () => {
	for (const name of ["a1", "a2", "a3", "a4", "b1"]) start(name);
	await expectEvents("a1", "a2", "b1");
});

it("gives a free turn to the user who has spent least, and then to the cheapest job", async () => {
	const running = ["x1", "y1", "z1"].map((name) => start(name));
	start("a1", { steps: 900 });
	start("a2", { steps: 100 });
	start("b1", { steps: 500 });
	await expectEvents("x1", "y1", "z1");
	for (const work of running) work.end();
	await expectEvents("x1", "y1", "z1", "b1", "a2", "a1");
});

it("passes on the turn of a job that waits for something else", async () => {
	for (const name of ["a1", "a2", "a3"]) start(name);
	await expectEvents("a1", "a2");
	await clock.advance(50);
	await expectEvents("a1", "a2", "a3");
});

it("admits large jobs as the memory allows, and small ones beside them", async () => {
	const [first] = ["a1", "a2", "b1", "c1"].map((name) => start(name, { mib: 470 }));
	await expectEvents("a1", "b1");
	await clock.advance(50);
	start("a3");
	start("d1");
	await expectEvents("a1", "b1", "a3", "d1");
	expect(queue.jobs).toBe(6);
	first!.end();
	await clock.advance(50);
	expect(events).toHaveLength(4);
});

it("lets jobs that need more memory continue one after the other", async () => {
	const jobs = ["a1", "a2"].map((name) => start(name, { mib: 200 }));
	await expectEvents("a1", "a2");
	const grown = jobs.map(async (work) => {
		work.reserve(200 * MIB);
		await work.spend(0);
		work.end();
	});
	await Promise.all(grown);
	expect(queue.jobs).toBe(0);
});

it("rejects a job that needs more than its limit", () => {
	expect(() => start("a1", { mib: 750 })).toThrow("more than 768 MiB");
});

it("ends a paused job only when another one needs its memory", async () => {
	const [paused, unrelated] = [start("a1", { mib: 400 }), start("b1")];
	await expectEvents("a1", "b1");
	await clock.advance(600_000);
	expect(paused.signal.aborted).toBe(false);
	start("a2", { mib: 400 });
	await clock.advance(1_000);
	await expectEvents("a1", "b1", "a2");
	expect([paused.signal.aborted, unrelated.signal.aborted]).toEqual([true, false]);
});

it("keeps the memory of a job that uses a thread, and rejects a job that has waited for a minute", async () => {
	const busy = start("a1", { mib: 400 });
	void busy.holding("threads", () => new Promise(() => {}));
	await expectEvents("a1");
	start("a2", { mib: 400 });
	await clock.advance(60_000);
	await expectEvents("a1", "a2 too_many_analyses");
	expect(busy.signal.aborted).toBe(false);
});

it("rejects a user's jobs immediately if too many wait", async () => {
	for (let count = 0; count <= 257; count++) start(`a${count}`, { mib: 400 });
	await expect.poll(() => events.toSorted()).toEqual(["a0", "a257 too_many_analyses"]);
});

it("leaves a connection to other users", async () => {
	const end = Promise.withResolvers<void>();
	const hold = (name: string) =>
		new Work(name[0], queue).holding("snapshots", () => {
			events.push(name);
			return end.promise;
		});
	const all = ["a1", "a2", "a3"].map(hold);
	await expectEvents("a1", "a2");
	await clock.advance(50);
	all.push(hold("b1"));
	await expectEvents("a1", "a2", "b1");
	end.resolve();
	await Promise.all(all);
});

it("releases everything of a job that ends, in whichever state it is", async () => {
	const [running, waiting, granted] = ["a1", "a2", "a3"].map((name) => start(name, { mib: 400 }));
	await expectEvents("a1");
	waiting!.end();
	running!.end();
	granted!.end();
	await expect.poll(() => events.toSorted()).toEqual(["a1", "a2 disconnected", "a3 disconnected"]);
	expect(() => running!.spend(1)).toThrow(expect.objectContaining({ code: "disconnected" }));
	expect(queue.jobs).toBe(0);
});
