import { setImmediate } from "node:timers/promises";
import { systemClock } from "@sensocto/supervision";
import { expect, it } from "vitest";
import { DeviceQueue } from "./device-queue.ts";

const [FOCUSED, VISIBLE, UNWATCHED] = [0, 1, 2];

/** A queue on the real event loop, on which time passes only while a frame is handled. */
class Rig {
	isSaturated = true;
	now = 0;
	readonly handled: string[] = [];
	readonly queue = new DeviceQueue({ ...systemClock, monotonic: () => this.now }, () => this.isSaturated);

	/** Receives frames that take 5 ms each. */
	receive(name: string, level: number, count = 1, hasBacklog = false) {
		for (let n = 0; n < count; n++) {
			const handle = () => {
				this.handled.push(`${name}${n}`);
				this.now += 5;
			};
			const turn = this.queue.turn(level, hasBacklog);
			// A connection needs several microtasks to get to its frames.
			if (turn === undefined) handle();
			else void turn.then().then().then(handle);
		}
	}

	/** Returns the number of frames in each turn of the event loop until the queue is empty. */
	async drain() {
		const counts: number[] = [];
		this.isSaturated = false;
		while (this.queue.isActive) {
			const before = this.handled.length;
			await setImmediate();
			counts.push(this.handled.length - before);
		}
		return counts;
	}
}

it("handles a short turn's frames immediately", async () => {
	const rig = new Rig();
	for (let turn = 1; turn <= 3; turn++) {
		rig.receive("v", VISIBLE, 2);
		expect(rig.handled).toHaveLength(2 * turn);
		await setImmediate();
	}
});

it("handles a backlog completely and in order, in short turns, also after the saturation has ended", async () => {
	const rig = new Rig();
	rig.receive("v", VISIBLE, 40);
	expect(Math.max(...(await rig.drain()))).toBeLessThanOrEqual(4);
	expect(rig.handled).toEqual(Array.from({ length: 40 }, (_, n) => `v${n}`));
});

it("never queues focused sensors, and gives visible ones more time than unwatched ones", async () => {
	const rig = new Rig();
	rig.receive("u", UNWATCHED, 40);
	rig.receive("v", VISIBLE, 40);
	rig.receive("f", FOCUSED, 40);
	expect(rig.handled).toHaveLength(42);
	expect(rig.queue.waitMs).toBe(200);
	await rig.drain();
	expect(rig.handled.slice(42, 49)).toEqual(["v0", "v1", "u2", "v2", "v3", "u3", "v4"]);
	expect(rig.queue.waitMs).toBe(0);
});

it.each([
	[VISIBLE, 3_100],
	[UNWATCHED, 10_300],
])("keeps up with level %i within %i ms if it needs as much time as the other work", async (level, maxMs) => {
	const rig = new Rig();
	for (let turn = 0; turn < 400; turn++) {
		rig.receive("d", level, 20);
		rig.now += 100;
		await setImmediate();
		expect(rig.queue.waitMs).toBeLessThanOrEqual(maxMs);
	}
	await rig.drain();
	expect(rig.handled).toHaveLength(8_000);
});

it("lets a visible gateway continue with its backlog, without hiding the wait of the others", async () => {
	const rig = new Rig();
	rig.receive("v", VISIBLE, 4);
	rig.now += 30;
	rig.receive("gateway", VISIBLE, 1, true);
	expect(rig.queue.waitMs).toBe(30);
	await rig.drain();
	expect(rig.handled).toEqual(["v0", "v1", "gateway0", "v2", "v3"]);
});

it("keeps its turns short while connections arrive, but lets no frame wait for more than 10 s", async () => {
	const rig = new Rig();
	rig.receive("v", VISIBLE, 100);
	rig.receive("u", UNWATCHED, 100);
	const handledAfter = async (ms: number) => {
		const before = rig.handled.length;
		rig.now += ms;
		rig.queue.accepted();
		while (rig.handled.length === before) await setImmediate();
		return rig.handled.length - before;
	};
	expect(await handledAfter(5_000)).toBe(2);
	expect(await handledAfter(5_000)).toBe(196);
});
