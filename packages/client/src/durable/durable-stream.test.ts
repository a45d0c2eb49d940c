import { backpressureConfig } from "@sensocto/protocol";
import { describe, expect, it } from "vitest";
import { CLIENT_LIMITS } from "../client-limits.ts";
import { DurableWorld } from "../testing/durable-world.ts";

const TOPIC = "sensocto:sensor:belt:1";

async function offline(options = {}): Promise<DurableWorld> {
	const world = await DurableWorld.open(options);
	world.network.accepts = false;
	world.server.drop();
	return world;
}

async function online(world: DurableWorld): Promise<void> {
	world.network.accepts = true;
	await world.clock.advance(100);
	world.network.socket.accept();
	await world.clock.advance(0);
}

it("sends its send time with each batch, and does not count live-only samples as stored", async () => {
	const world = await DurableWorld.open({ deviceTime: () => 1_234 });
	const sent: unknown[] = [];
	world.network.respond = (to, frame) => {
		sent.push(frame[4]);
		to.reply(frame, "ok", { seq: 1, live_only: true });
	};
	world.record("hr", 1);
	await world.stream.drained();
	expect(sent).toMatchObject([{ seq: 1, sent_at: 1_234 }]);
	expect([world.stream.storedSamples, world.stream.liveOnlySamples]).toEqual([0, 1]);
});

it.each([40, 200, 10_000])(
	"sends a window before it overflows a buffer of %i samples",
	async (bufferSamples) => {
		const world = await DurableWorld.open({ bufferSamples });
		world.server.storesAtOnce = true;
		for (let step = 0; step < 200; step++) {
			world.record("ecg", 5);
			await world.clock.advance(20);
		}
		await world.stream.drained();
		expect([world.stream.storedSamples, world.stream.lostSamples]).toEqual([1_000, 0]);
	},
);

it.each([
	["without a storage", {}, 0],
	["with a storage", { storage: { load: () => undefined, save: () => {} } }, 20_000],
])("keeps a backlog %s by default", async (_, options, lost) => {
	const world = await DurableWorld.open(options);
	world.record("ecg", 30_000);
	expect([world.stream.pendingSamples, world.stream.lostSamples]).toEqual([30_000 - lost, lost]);
});

describe("DurableStream: rejections", () => {
	it("reports a rejected sensor and a server without session support", async () => {
		const refused = new DurableWorld();
		refused.network.respond = (to, frame) => to.reply(frame, "error", { reason: "unauthorized" });
		refused.socket.connect();
		await expect(refused.stream.open()).rejects.toMatchObject({ code: "unauthorized" });
		const old = new DurableWorld();
		old.network.respond = (to, frame) => to.reply(frame, "ok", {});
		old.socket.connect();
		await expect(old.stream.open()).rejects.toMatchObject({ code: "rejected" });
		expect(old.stream.channel.state).not.toBe("joined");
	});

	it("reports a join timeout and retries the join", async () => {
		const world = new DurableWorld();
		const problems: string[] = [];
		world.stream.onProblem((error) => problems.push(error.code));
		world.server.dropsFrames = true;
		world.socket.connect();
		const open = world.stream.open();
		await world.clock.advance(9_999);
		world.server.dropsFrames = false;
		await world.clock.advance(1);
		await open;
		expect(problems).toEqual(["timeout"]);
	});

	it("throws when recording a sample that the server would always reject", async () => {
		const { stream } = await DurableWorld.open();
		expect(() => stream.record("", 1, 0)).toThrow(expect.objectContaining({ code: "invalid_attribute_id" }));
		expect(() => stream.record("hr", 1, -1)).toThrow(expect.objectContaining({ code: "invalid_timestamp" }));
		const long = "x".repeat(300_000);
		expect(() => stream.record("note", long, 0)).toThrow(
			expect.objectContaining({ code: "payload_too_large" }),
		);
		expect(stream.pendingSamples).toBe(0);
	});

	it("isolates and drops the one rejected sample, and stores the others in order", async () => {
		const world = await DurableWorld.open();
		const lost: unknown[] = [];
		world.stream.onLost((losses) => lost.push(...losses));
		world.server.storesAtOnce = true;
		world.server.validate = (batch) =>
			batch.some((one) => one.payload === 37) ? "too_many_attributes" : undefined;
		world.record("ecg", 100);
		world.stream.flush();
		world.record("ecg", 50);
		world.stream.flush();
		await world.stream.drained();
		await world.clock.advance(1_000);
		const values = DurableWorld.values(0, 150).filter((value) => value !== 37);
		expect(world.server.payloads("ecg")).toEqual(values);
		const time = world.clock.now() - 1_000 + 37;
		expect(lost).toEqual([
			{ attributeId: "ecg", samples: 1, fromMs: time, toMs: time, reason: "too_many_attributes" },
		]);
		expect([world.stream.lostSamples, world.stream.storedSamples]).toEqual([1, 149]);
	});

	it("resends a batch with backoff after a temporary rejection", async () => {
		const world = await DurableWorld.open();
		const problems: string[] = [];
		world.stream.onProblem((error) => problems.push(error.code));
		world.server.refusals.push("sensor_unavailable", "sensor_unavailable");
		world.record("hr", 2);
		world.stream.flush();
		for (const [waitMs, sent] of [
			[999, 0],
			[1, 0],
			[1_999, 0],
			[1, 2],
		] as const) {
			await world.clock.advance(waitMs);
			expect(world.server.batchSizes.reduce((sum, size) => sum + size, 0)).toBe(sent);
		}
		expect(problems).toEqual(["sensor_unavailable", "sensor_unavailable"]);
	});

	it("fails when another device takes over its session, and sends its samples after reopening", async () => {
		const world = await DurableWorld.open();
		const problems: string[] = [];
		world.stream.onProblem((error) => problems.push(error.code));
		world.server.refusals.push("session_replaced");
		world.record("hr", 3);
		await expect(world.stream.drained()).rejects.toMatchObject({ code: "session_replaced" });
		expect([world.stream.failure?.code, world.stream.pendingSamples, problems]).toEqual([
			"session_replaced",
			3,
			["session_replaced"],
		]);
		await world.clock.advance(0);
		world.server.storesAtOnce = true;
		await world.stream.open();
		await world.stream.drained();
		expect(world.server.payloads("hr")).toEqual([0, 1, 2]);
	});

	it("reports that the server lost acknowledged batches, and continues from the server's position", async () => {
		const world = await DurableWorld.open();
		const problems: unknown[] = [];
		world.stream.onProblem((error) => problems.push(error.details));
		world.server.storesAtOnce = true;
		for (let batch = 0; batch < 3; batch++) {
			world.record("hr", 1);
			await world.stream.drained();
		}
		world.server.storesAtOnce = false;
		world.record("hr", 1);
		world.stream.flush();
		world.server.lastSeq.set("run", 1);
		world.server.kill();
		world.server.storesAtOnce = true;
		await world.clock.advance(100);
		expect(world.server.payloads("hr")).toEqual([0, 1, 2, 3]);
		expect(problems).toEqual([{ received: "batch 3 was acknowledged, the server has stored 1" }]);
		expect(world.server.lastSeq.get("run")).toBe(2);
	});
});

describe("DurableStream: a full buffer", () => {
	it("drops the oldest waveform samples first, then values, then events, and reports the loss", async () => {
		const world = await offline({ bufferSamples: 100 });
		const lost: unknown[] = [];
		world.stream.onLost((losses) => lost.push(...losses));
		world.record("button", 10, "press");
		world.record("hr", 40);
		world.record("ecg", 60);
		const start = world.clock.now();
		expect(lost).toEqual([]);
		await world.clock.advance(1_000);
		const reason = "buffer_full";
		expect(lost.splice(0)).toEqual([
			{ attributeId: "ecg", samples: 10, fromMs: start, toMs: start + 9, reason },
		]);
		world.record("hr", 60);
		await world.clock.advance(1_000);
		expect(lost).toEqual([
			{ attributeId: "ecg", samples: 50, fromMs: start + 10, toMs: start + 59, reason },
			{ attributeId: "hr", samples: 10, fromMs: start, toMs: start + 9, reason },
		]);
		expect([world.stream.lostSamples, world.stream.pendingSamples]).toEqual([70, 100]);
		await online(world);
		await world.drain();
		expect(world.server.payloads("button")).toEqual(DurableWorld.values(0, 10));
		expect(world.server.payloads("hr")).toEqual(DurableWorld.values(10, 100));
	});

	it("also limits the buffer by size in bytes", async () => {
		const world = await offline();
		const text = "x".repeat(200_000);
		for (let i = 0; i < 100; i++) world.stream.record("note", { i, text }, i);
		const capacity = Math.floor(CLIENT_LIMITS.durableBytes / 200_000);
		expect(world.stream.pendingSamples).toBeGreaterThan(capacity - 3);
		expect(world.stream.pendingSamples).toBeLessThanOrEqual(capacity);
		await online(world);
		await world.drain();
		expect(Math.max(...world.server.batchSizes)).toBe(5);
		expect(world.server.payloads("note").at(-1)).toEqual({ i: 99, text });
	});
});

describe("DurableStream: sending", () => {
	it("sends a backlog in a limited number of full batches, with slow attributes in the first", async () => {
		const world = await offline();
		world.record("ecg", 9_900);
		world.record("hr", 40);
		await online(world);
		expect(world.server.batchSizes).toEqual(Array(CLIENT_LIMITS.durableWindow).fill(250));
		world.record("hr", 1);
		world.stream.flush();
		world.server.store();
		expect(world.server.payloads("hr")).toEqual(DurableWorld.values(0, 40));
		await world.clock.advance(0);
		// A live sample does not wait for the backlog to finish.
		world.server.store();
		expect([world.server.payloads("hr").length, world.stream.pendingSamples]).toEqual([41, 5_941]);
		await world.drain();
		expect(world.server.payloads("ecg")).toEqual(DurableWorld.values(0, 9_900));
	});

	it("delays samples without losing any while the server requests a pause", async () => {
		const world = await DurableWorld.open();
		const configure = (load: "normal" | "critical"): void => {
			const config = backpressureConfig({ level: "none", load, memoryProtection: false, timestamp: 0 });
			world.network.socket.deliver(null, null, TOPIC, "backpressure_config", config);
		};
		configure("critical");
		world.record("hr", 100);
		await world.clock.advance(60_000);
		expect([world.server.batchSizes, world.stream.pendingSamples]).toEqual([[], 100]);
		configure("normal");
		await world.clock.advance(0);
		expect(world.server.batchSizes).toEqual([100]);
	});

	it("stops sending while the network is congested and resumes automatically", async () => {
		const world = await DurableWorld.open();
		world.network.socket.bufferedAmount = CLIENT_LIMITS.bufferedBytes;
		world.record("hr", 30);
		await world.clock.advance(20_000);
		expect(world.server.batchSizes).toEqual([]);
		world.network.socket.bufferedAmount = 0;
		await world.clock.advance(5_000);
		expect(world.server.batchSizes).toEqual([30]);
	});

	it("waits up to 5 s on close for samples to be stored, and leaves no timer", async () => {
		const world = await DurableWorld.open();
		const configure = (): void => {
			const config = backpressureConfig({
				level: "none",
				load: "normal",
				memoryProtection: false,
				timestamp: 0,
			});
			const payload = { ...config, ttl_ms: 90_000 };
			world.network.socket.deliver(null, null, TOPIC, "backpressure_config", payload);
		};
		configure();
		world.record("hr", 3);
		const closing = world.stream.close();
		configure();
		await world.clock.advance(4_000);
		world.server.store();
		await closing;
		expect([world.stream.storedSamples, world.stream.channel.state]).toEqual([3, "closed"]);
		await world.stream.open();
		world.record("hr", 3);
		const impatient = world.stream.close();
		await world.clock.advance(5_000);
		await impatient;
		await world.socket.close();
		expect([world.stream.pendingSamples, world.clock.pending]).toEqual([3, 0]);
	});
});

describe("DurableStream: a saved state", () => {
	it("rejects an invalid saved state", async () => {
		const bad = [
			7,
			{},
			{ session: "", storedSeq: 0, batches: [], waiting: [] },
			{ session: "a", storedSeq: -1, batches: [], waiting: [] },
			{ session: "a", storedSeq: 0, batches: [], waiting: [{ attribute_id: "hr" }] },
			{ session: "a", storedSeq: 0, batches: [{}], waiting: [] },
			{ session: "a", storedSeq: 0, batches: {}, waiting: [] },
		];
		for (const state of bad) {
			const world = new DurableWorld({ storage: { load: () => state, save: () => undefined } });
			world.socket.connect();
			await expect(world.stream.open()).rejects.toMatchObject({ code: "invalid_payload" });
		}
	});

	it("sends only saved batches, and reports and retries a failed save", async () => {
		let isBroken = true;
		const saves: unknown[] = [];
		const save = async (state: unknown): Promise<void> => {
			if (isBroken) throw new Error("disk full");
			saves.push(JSON.parse(JSON.stringify(state)));
		};
		const world = await DurableWorld.open({ storage: { load: () => undefined, save } });
		const problems: unknown[] = [];
		world.stream.onProblem((error) => problems.push((error.cause as Error).message));
		world.record("hr", 2);
		world.stream.flush();
		await world.clock.advance(500);
		expect([world.server.batchSizes, problems]).toEqual([[], ["disk full"]]);
		isBroken = false;
		await world.clock.advance(500);
		expect([world.server.batchSizes, problems]).toEqual([[2], ["disk full"]]);
		expect(saves).toEqual([
			{
				session: "run",
				storedSeq: 0,
				batches: [[expect.objectContaining({ payload: 0 }), expect.objectContaining({ payload: 1 })]],
				waiting: [],
			},
		]);
	});

	it("saves the state once per window during an outage", async () => {
		let saves = 0;
		const storage = { load: () => null, save: () => void saves++ };
		const world = await offline({ storage });
		world.record("hr", 1);
		await world.clock.advance(250);
		expect(saves).toBe(1);
		world.record("hr", 3);
		await world.clock.advance(4_999);
		expect(saves).toBe(1);
		await world.clock.advance(1);
		expect(saves).toBe(2);
		await world.clock.advance(60_000);
		expect(saves).toBe(2);
	});

	it("saves the latest state when closed during a save, and leaves no timer if saving fails", async () => {
		const saves: { waiting: unknown[] }[] = [];
		let hold = Promise.withResolvers<void>();
		let isBroken = false;
		const save = async (state: unknown): Promise<void> => {
			await hold.promise;
			if (isBroken) throw new Error("disk full");
			saves.push(state as { waiting: unknown[] });
		};
		const world = await offline({ storage: { load: () => null, save } });
		world.record("hr", 1);
		await world.clock.advance(5_000);
		world.record("hr", 2);
		const closed = world.stream.close();
		await world.clock.advance(0);
		hold.resolve();
		await closed;
		expect(saves.map(({ waiting }) => waiting.length)).toEqual([1, 3]);
		isBroken = true;
		hold = Promise.withResolvers();
		hold.resolve();
		world.record("hr", 1);
		const over = world.socket.close();
		await world.stream.close();
		await over;
		expect(world.clock.pending).toBe(0);
	});
});

describe("DurableStream: database outage", () => {
	/** Records 100 samples a second for a minute, six times the buffer. */
	async function outage(): Promise<DurableWorld> {
		const world = await DurableWorld.open({ bufferSamples: 1_000 });
		world.server.sendsReceipts = true;
		for (let second = 0; second < 60; second++) {
			world.record("ecg", 100);
			world.stream.flush();
			await world.clock.advance(1_000);
			world.server.receipts();
			await world.clock.advance(0);
		}
		return world;
	}

	it("keeps sending, and counts the samples as stored only when they are", async () => {
		const { clock, server, stream } = await outage();
		expect(server.batchSizes.reduce((sum, size) => sum + size)).toBe(6_000);
		expect([stream.storedSamples, stream.lostSamples]).toEqual([0, 0]);
		expect(stream.pendingSamples).toBeLessThanOrEqual(1_000);
		server.store();
		server.receipts();
		await clock.advance(0);
		expect([stream.storedSamples, stream.pendingSamples]).toEqual([6_000, 0]);
		expect(server.payloads("ecg")).toEqual(DurableWorld.values(0, 6_000));
	});

	it("resends its buffer if the server is killed, and counts the rest as lost", async () => {
		const world = await outage();
		const retained = world.stream.pendingSamples;
		world.server.sendsReceipts = false;
		world.server.kill();
		await world.drain();
		expect(world.server.payloads("ecg")).toEqual(DurableWorld.values(6_000 - retained, 6_000));
		expect([world.stream.storedSamples, world.stream.lostSamples]).toEqual([retained, 6_000 - retained]);
	});

	it("isolates a rejected sample behind the received ones", async () => {
		const world = await outage();
		world.server.validate = (all) =>
			all.some(({ payload }) => payload === 6_003) ? "invalid_value" : undefined;
		world.record("ecg", 8);
		for (let round = 0; round < 20; round++) {
			world.stream.flush();
			world.server.receipts();
			await world.clock.advance(0);
		}
		world.server.store();
		expect(world.server.payloads("ecg")).toEqual(DurableWorld.values(0, 6_008).filter((n) => n !== 6_003));
	});
});
