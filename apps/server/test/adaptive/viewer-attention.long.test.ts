import { type BackpressureConfig, hashLease } from "@sensocto/protocol";
import { BUSY, waitUntil } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { lease } from "../harness/attention-rig.ts";
import { Observer } from "../harness/observer.ts";
import { RawSocket } from "../harness/raw-socket.ts";
import { Tab, type TabAttention } from "../harness/tab.ts";
import { TestServer } from "../launch-server.ts";

/** Only the fastest attempt counts. */
const ATTEMPTS = 6;

let server: TestServer;
beforeAll(async () => {
	server = await TestServer.launch();
});
afterAll(() => server.stop());

/** A device that receives back-pressure configurations. */
async function device(id: string): Promise<RawSocket> {
	const socket = await RawSocket.open(server.socketUrl("vsn=1.0.0"));
	await socket.ask({ topic: `sensor:${id}`, event: "phx_join", payload: { sensor_id: id }, ref: "join" });
	await socket.received.find(({ event }) => event === "backpressure_config");
	return socket;
}

/** Returns the next configuration with that level, and its arrival time. */
async function configFor(
	socket: RawSocket,
	level: string,
): Promise<{ config: BackpressureConfig; at: number }> {
	const { at, payload } = await socket.received.next(
		({ event, payload }) =>
			event === "backpressure_config" && (payload as BackpressureConfig).attention_level === level,
		`the configuration for ${level}`,
	);
	return { config: payload as BackpressureConfig, at };
}

/** Waits until the server shows the sensor at a level. */
async function level(id: string, wanted: string): Promise<void> {
	const shown = async () => (await server.sensor(id))?.attention_level === wanted;
	await waitUntil(shown, { what: `${wanted} of ${id}` });
}

describe("viewers on real sockets", () => {
	it("make a visible sensor medium within 550 ms, none within 500 ms of hiding the tab, then medium again", async () => {
		const tookMs: { seen: number; hidden: number; shown: number }[] = [];
		// The machine may be busy at times.
		for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
			const id = `s2:belt ${attempt}`;
			const belt = await device(id);
			const tab = await Tab.open(server, `s2 ${attempt}`);
			const after = async (change: TabAttention, wanted: string): Promise<[BackpressureConfig, number]> => {
				const start = performance.now();
				await tab.attend(change);
				const { at, config } = await configFor(belt, wanted);
				return [config, at - start];
			};
			const [medium, seen] = await after({ add: [lease(id, "view", "ecg")] }, "medium");
			expect(medium.recommended_batch_window).toBeLessThanOrEqual(500 * medium.load_multiplier);
			expect(medium.recommended_batch_size).toBe(5);
			const [, hidden] = await after({ hidden: true }, "none");
			expect(await server.sensor(id)).toMatchObject({ attention_level: "none" });
			const [, shown] = await after({ hidden: false }, "medium");
			tookMs.push({ seen, hidden, shown });
		}
		const fastest = (which: "seen" | "hidden" | "shown") => Math.min(...tookMs.map((took) => took[which]));
		expect(fastest("seen")).toBeLessThan(BUSY * 550);
		expect(fastest("hidden")).toBeLessThan(BUSY * 500);
		expect(fastest("shown")).toBeLessThan(BUSY * 550);
	});

	it("leave no focus tail when their socket is killed: medium within 1 s", async () => {
		const tookMs: number[] = [];
		for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
			const id = `s5:kill ${attempt}`;
			const belt = await device(id);
			const a = await Tab.open(server, `s5:a ${attempt}`);
			const b = await Tab.open(server, `s5:b ${attempt}`);
			await a.attend({ add: [lease(id, "view", "ecg")] });
			await b.attend({ add: [lease(id, "focus", "ecg")] });
			await configFor(belt, "high");
			const start = performance.now();
			b.kill();
			const { at } = await configFor(belt, "medium");
			tookMs.push(at - start);
			expect(await server.sensor(id)).toMatchObject({ attention_level: "medium" });
		}
		expect(Math.min(...tookMs)).toBeLessThan(BUSY * 1_000);
	});

	it("keep one tab's view when another tab of the same user closes", async () => {
		// The same user: both tabs have the same view id.
		const [one, other] = [await Tab.open(server, "s5:user"), await Tab.open(server, "s5:user")];
		for (const sensor of ["s5:tabs", "s5:one"]) await device(sensor);
		await one.attend({ add: [lease("s5:tabs", "view", "ecg"), lease("s5:one", "view", "ecg")] });
		await other.attend({ add: [lease("s5:tabs", "view", "ecg")] });
		one.kill();
		await level("s5:one", "none");
		expect(await server.sensor("s5:tabs")).toMatchObject({ attention_level: "medium" });
		await other.attend({ remove: [lease("s5:tabs", "view", "ecg")] });
		await level("s5:tabs", "none");
	});

	it("pin a sensor with colons in its id: high until both users have unpinned it, then none", async () => {
		const id = "AA:BB:CC:DD:EE:FF";
		await device(id);
		const [one, other] = [await Tab.open(server, "s6:a"), await Tab.open(server, "s6:b")];
		await one.attend({ add: [lease(id, "pin")] });
		await other.attend({ add: [lease(id, "pin")] });
		await level(id, "high");
		await one.attend({ remove: [lease(id, "pin")] });
		expect(await server.sensor(id)).toMatchObject({ attention_level: "high" });
		await other.attend({ remove: [lease(id, "pin")] });
		await level(id, "none");
	});

	it("limit a focus to medium at 25 % battery and to low at 10 %, but not another user's view or while charging", async () => {
		const id = "s7";
		await device(id);
		const [u1, u2] = [await Tab.open(server, "s7:u1"), await Tab.open(server, "s7:u2")];
		await u1.health({ batteryLevel: 0.25, batteryCharging: false });
		await u1.attend({ add: [lease(id, "focus", "hr")] });
		await level(id, "medium");
		await u1.health({ batteryLevel: 0.1, batteryCharging: false });
		await level(id, "low");
		await u2.attend({ add: [lease(id, "view", "hr")] });
		await level(id, "medium");
		await u1.health({ batteryLevel: 0.1, batteryCharging: true });
		await level(id, "high");
	});

	it("never delay events: a device sends them at any level, and a hidden tab receives all when it is shown", async () => {
		const id = "events";
		const belt = await device(id);
		const press = (payload: number) =>
			belt.send({
				topic: `sensor:${id}`,
				event: "measurement",
				payload: { attribute_id: "button", payload, timestamp: Date.now(), event: "press" },
			});
		press(0);
		const observer = await Observer.open(server.url, "events", [id]);
		const { config } = await configFor(belt, "high");
		expect(config.attributes).toEqual({ button: { max_age_ms: 0, keep: "all" } });
		await observer.until(id, "button", 1);
		observer.session.attention({ hidden: true });
		const { config: unwatched } = await configFor(belt, "none");
		expect(unwatched.attributes).toEqual(config.attributes);
		for (const payload of [1, 2, 3]) press(payload);
		await belt.ask({ topic: `sensor:${id}`, event: "ping", ref: "pressed" });
		observer.session.attention({ hidden: false });
		const samples = await observer.until(id, "button", 4);
		expect(samples.map(({ seq }) => seq)).toEqual([0, 1, 2, 3]);
		await observer.close();
	});

	it("are asked for all leases when a heartbeat's hash differs, which replace the previous ones", async () => {
		const tab = await Tab.open(server, "resync");
		for (const id of ["r1", "r2"]) await device(id);
		expect(await tab.attend({ add: [lease("r1", "view"), lease("r2", "pin")] })).toEqual({ ok: {} });
		const hash = hashLease(lease("r2", "pin"));
		expect(await tab.attend({ heartbeat: true, hash })).toEqual({ ok: { resync: true } });
		await level("r1", "medium");
		expect(await tab.attend({ full: true, add: [lease("r2", "pin")] })).toEqual({ ok: {} });
		await level("r1", "none");
		expect(await tab.attend({ heartbeat: true, hash })).toEqual({ ok: {} });
		await level("r2", "high");
	});

	it("cannot exceed the lease limit, and keep their existing leases", async () => {
		const tab = await Tab.open(server, "many");
		const many = (count: number) => Array.from({ length: count }, (_, i) => lease(`m${i}`, "view"));
		expect(await tab.attend({ add: many(4_096) })).toEqual({ ok: {} });
		expect(await tab.attend({ add: [lease("one more", "view")] })).toEqual({
			error: { reason: "too_many_leases" },
		});
		const hash = many(4_096).reduce((sum, each) => (sum + hashLease(each)) % 2 ** 32, 0);
		expect(await tab.attend({ heartbeat: true, hash })).toEqual({ ok: {} });
	});
});
