import { MINUTE_MS, PRACTICE_LIMITS, unpackSignal } from "@sensocto/protocol";
import type { FinishedPractice } from "@sensocto/protocol/schemas";
import { expect, it } from "vitest";
import { PracticeOutbox } from "./practice-outbox.ts";
import { FallbackStore, MemoryStore, type PracticeStore } from "./practice-store.ts";

const SIGNAL = { attribute_id: "rr", attribute_type: "rr", sampling_rate: 1 };
const PHASE = { name: "Breathing", duration_s: 300, paced: false };

function newDevice(store: PracticeStore = new MemoryStore()) {
	const device = { nowMs: Date.UTC(2026, 5, 1), sent: [] as FinishedPractice[], refusal: "" };
	const open = (pageId: string) => {
		const outbox = new PracticeOutbox({
			store,
			readClocks: () => ({ pageId, monotonicMs: device.nowMs, wallMs: device.nowMs }),
			contact: { get: () => undefined, set: () => {} },
			server: {
				time: async () => device.nowMs,
				put: async (_, practice) => {
					device.sent.push(practice);
					return device.refusal === "" ? "stored" : { refusal: device.refusal };
				},
			},
		});
		const chosen = { personId: "ann", name: "Practice", device: { id: "phone", name: "Phone" }, feeling: {} };
		return {
			outbox,
			start: (id = "first", phases = [PHASE]) => outbox.start({ ...chosen, id, phases }),
			deliver: (isDue = false) => outbox.deliver("ann", () => isDue),
			states: async () => (await outbox.list("ann")).map(({ state }) => state.kind),
		};
	};
	return Object.assign(device, { open });
}

it("keeps 40 practices without a connection, and sends them in order with their times", async () => {
	const device = newDevice();
	const starts: string[] = [];
	for (let day = 0; day < 40; day++) {
		starts.push(new Date(device.nowMs).toISOString());
		const recorder = device.open(`page ${day}`).start(`practice ${day}`);
		device.nowMs += 24 * 60 * MINUTE_MS;
		await recorder.finish();
	}
	const page = device.open("last");
	await page.deliver();
	expect(device.sent).toMatchObject(starts.map((from) => ({ from, duration_ms: 300_000 })));
	await page.deliver();
	expect([device.sent.length, ...(await page.states())]).toEqual([40, "arrived"]);
});

it("continues after a reload with a pause, stops the earlier page, and ends an abandoned practice", async () => {
	const device = newDevice();
	const first = device.open("first").start();
	device.nowMs += 20_000;
	await first.save();
	device.nowMs += 5_000;
	const second = (await device.open("second").outbox.resume("ann"))!;
	await first.save();
	expect(first.isStopped).toBe(true);
	second.setPaused(false);
	device.nowMs += 1_000;
	await second.save();
	device.nowMs += 11 * MINUTE_MS;
	const third = device.open("third");
	expect(await third.outbox.resume("ann")).toBeUndefined();
	await third.deliver();
	expect(device.sent).toMatchObject([
		{ duration_ms: 26_000, plan: [{ paused: [{ from: 20_000, to: 25_000 }] }] },
	]);
});

it("ends a pause with its phase, and a practice at the server's limit", async () => {
	const device = newDevice();
	const page = device.open("page");
	const recorder = page.start("first", [PHASE, PHASE]);
	for (const step of [
		() => recorder.setPaused(true),
		() => recorder.advance(),
		() => recorder.setPaused(true),
	]) {
		device.nowMs += 1_000;
		step();
	}
	device.nowMs += 2 * PRACTICE_LIMITS.durationMs;
	expect(recorder.isStopped).toBe(true);
	await recorder.finish();
	await page.deliver();
	expect(device.sent[0]!.plan).toMatchObject([
		{ actual_ms: 2_000, paused: [{ from: 1_000, to: 2_000 }] },
		{ paused: [{ from: 3_000, to: PRACTICE_LIMITS.durationMs }] },
	]);
});

it("keeps a refused practice, and sends the feeling after the practice has arrived", async () => {
	const device = newDevice();
	const page = device.open("page");
	await page.start().finish();
	device.refusal = "too old";
	for (const _ of [1, 2]) await page.deliver();
	expect([device.sent.length, ...(await page.states())]).toEqual([1, "refused"]);
	device.refusal = "";
	await page.deliver(true);
	await page.outbox.setFeelingAfter("first", 4);
	for (const _ of [1, 2]) await page.deliver();
	expect(device.sent.map(({ feeling }) => feeling.after)).toEqual([undefined, undefined, 4]);
});

it("sends all samples if the storage fills up during the practice", async () => {
	const durable = new MemoryStore();
	const store = new FallbackStore(durable);
	const device = newDevice(store);
	const page = device.open("page");
	const recorder = page.start();
	for (const value of [800, 900, 1_000]) {
		recorder.record(SIGNAL, value, 0);
		device.nowMs += value;
		await recorder.save();
		durable.update = () => Promise.reject(new Error("full"));
	}
	await recorder.finish();
	expect(store.isVolatile("first")).toBe(true);
	await page.deliver();
	expect(unpackSignal(device.sent[0]!.signals[0]!)).toMatchObject({
		steps_ms: [0, 800, 900],
		values: [800, 900, 1_000],
	});
	expect(await page.states()).toEqual(["arrived"]);
});
