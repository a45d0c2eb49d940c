import { type AttentionLevel, backpressureConfig, type SystemLoad } from "@sensocto/protocol";
import { FakeClock } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { CLIENT_LIMITS } from "./client-limits.ts";
import { sensorJoinParams } from "./sensor-identity.ts";
import { SensorStream } from "./sensor-stream.ts";
import { SensoctoSocket } from "./socket.ts";
import { MemoryNetwork } from "./testing/memory-network.ts";

const TOPIC = "sensocto:sensor:belt:1";

function setUp() {
	const clock = new FakeClock();
	const network = new MemoryNetwork();
	const socket = new SensoctoSocket("ws://server.test", {
		clock,
		random: () => 0.5,
		WebSocket: network.WebSocket,
	});
	const stream = new SensorStream(socket, {
		sensorId: "belt:1",
		sensorName: "Belt",
		sensorType: "chest-belt",
		connectorId: "c1",
		connectorName: "Phone",
		connectorType: "test",
		attributes: {
			ecg: { attribute_type: "ecg", sampling_rate: 250, unit: "mV" },
			hr: { attribute_type: "heartrate", sampling_rate: 1 },
		},
		provenance: "replayed",
		source: "A database",
	});
	const configure = (level: AttentionLevel, load: SystemLoad = "normal", more = {}): void => {
		const plain = backpressureConfig({ level, load, memoryProtection: false, timestamp: clock.now() });
		const config = { ...plain, ...more };
		network.socket.deliver(null, null, TOPIC, "backpressure_config", config);
	};
	/** Sizes of the batches sent so far. */
	const batches = (): number[] =>
		network.sockets
			.flatMap((connection) => connection.frames)
			.filter((frame) => frame[3].startsWith("measurement"))
			.map((frame) => (frame[3] === "measurement" ? 1 : (frame[4] as unknown[]).length));
	const record = (attribute: string, count: number): void => {
		for (let i = 0; i < count; i++) stream.record(attribute, i, i);
	};
	return { batches, clock, configure, network, record, socket, stream };
}

async function opened() {
	const world = setUp();
	world.socket.connect();
	await world.stream.open();
	return world;
}

describe("SensorStream", () => {
	it.each([
		[16, 250],
		[64, 1_000],
		[1, 8_000],
	])("loses nothing of %i unwatched channels at %i Hz", async (channels, rate) => {
		const {
			clock,
			socket,
			stream: { identity },
		} = setUp();
		const ids = Array.from({ length: channels }, (_, k) => `ch${k}`);
		const attributes = Object.fromEntries(
			ids.map((id) => [id, { attribute_type: "eeg", sampling_rate: rate }]),
		);
		const stream = new SensorStream(socket, { ...identity, sensorId: "eeg", attributes });
		socket.connect();
		await stream.open();
		for (let k = 0; k < 32_000 / channels; k++)
			for (const id of ids) stream.record(id, k, clock.now() + (1_000 * k) / rate);
		stream.flush();
		expect(stream).toMatchObject({ sentSamples: 32_000, droppedSamples: 0 });
	});

	it("reports a rejected sensor", async () => {
		const { network, socket, stream } = setUp();
		network.respond = (to, frame) => to.reply(frame, "error", { reason: "too_many_attributes" });
		socket.connect();
		await expect(stream.open()).rejects.toMatchObject({ code: "too_many_attributes" });
	});

	it("sends all join parameters that the protocol requires", async () => {
		const { network } = await opened();
		expect(network.socket.frames[0]?.[4]).toEqual({
			connector_id: "c1",
			connector_name: "Phone",
			connector_type: "test",
			sensor_id: "belt:1",
			sensor_name: "Belt",
			sensor_type: "chest-belt",
			attributes: {
				ecg: { attribute_id: "ecg", attribute_type: "ecg", sampling_rate: 250, unit: "mV" },
				hr: { attribute_id: "hr", attribute_type: "heartrate", sampling_rate: 1 },
			},
			sampling_rate: 250,
			batch_size: 5,
			bearer_token: "",
			provenance: "replayed",
			source: "A database",
			columns: true,
		});
	});

	it("includes the room ID in the join parameters", async () => {
		const { identity } = (await opened()).stream;
		const params = sensorJoinParams(identity);
		expect(params).not.toHaveProperty("room_id");
		expect(sensorJoinParams({ ...identity, roomId: "r1" })).toEqual({ ...params, room_id: "r1" });
	});

	it("sends slow samples when the batch is full or its window ends", async () => {
		const { batches, clock, configure, record } = await opened();
		configure("medium");
		record("hr", 12);
		expect(batches()).toEqual([5, 5]);
		await clock.advance(499);
		expect(batches()).toEqual([5, 5]);
		await clock.advance(1);
		expect(batches()).toEqual([5, 5, 2]);
	});

	it("sizes waveform batches to fill the window at every load level", async () => {
		const { batches, configure, record } = await opened();
		for (const [load, size] of [
			["normal", 25],
			["elevated", 38],
			["critical", 125],
		] as const) {
			configure("high", load);
			record("ecg", size - 1);
			const before = batches().length;
			record("ecg", 1);
			expect(batches().slice(before)).toEqual([size]);
		}
	});

	it("sends a single sample immediately under high attention", async () => {
		const { configure, network, stream } = await opened();
		configure("high");
		stream.record("hr", 71, 1_700_000_000_000);
		stream.record("button", 3, 1_700_000_000_001, "press");
		expect(network.socket.frames.slice(1).map((frame) => [frame[3], frame[4]])).toEqual([
			["send_time", { sent_at: expect.any(Number) }],
			["measurement", { attribute_id: "hr", payload: 71, timestamp: 1_700_000_000_000 }],
			["measurement", { attribute_id: "button", payload: 3, timestamp: 1_700_000_000_001, event: "press" }],
		]);
	});

	it("holds samples during a pause, except events, and sends them afterwards", async () => {
		const { batches, clock, configure, record, stream } = await opened();
		record("hr", 2);
		configure("none", "critical");
		expect(batches()).toEqual([2]);
		record("hr", 100);
		stream.record("button", 1, 0, "press");
		await clock.advance(25_000);
		expect([stream.droppedSamples, batches()]).toEqual([0, [2, 1]]);
		configure("high");
		record("hr", 1);
		expect(batches()).toEqual([2, 1, 100, 1]);
	});

	it.each(["resume", "expiry", "close"])(
		"reports the overflow of a pause, and sends the rest on %s",
		async (end) => {
			const { clock, configure, network, record, stream } = await opened();
			configure("none", "critical", {
				ttl_ms: 9_000,
				attributes: { ecg: { max_age_ms: 5_000, keep: "latest" } },
			});
			record("ecg", 160_007);
			await clock.advance(5_000);
			record("ecg", 2);
			expect([stream.sentSamples, stream.pendingSamples]).toEqual([0, 160_000]);
			if (end === "resume") configure("none");
			if (end === "expiry") await clock.advance(4_000);
			if (end === "close") await stream.close();
			expect([stream.sentSamples, stream.droppedSamples]).toEqual([160_000, 9]);
			expect(network.socket.sent("samples_dropped").map((frame) => frame[4])).toEqual([
				{ count: 7 },
				{ count: 2 },
			]);
		},
	);

	it("sends events regardless of a pause, the window or a reduction", async () => {
		const { clock, configure, network, record, stream } = await opened();
		const events = { max_age_ms: 0, keep: "all" };
		configure("none", "critical", {
			attributes: { eye_blink: events, button: { ...events, keep: "latest" } },
		});
		record("hr", 3);
		stream.record("eye_blink", true, 10);
		stream.record("eye_blink", true, 11);
		stream.record("button", 1, 12, "press");
		stream.record("button", 1, 13, "release");
		await clock.advance(0);
		const sent = network.socket
			.sent("measurement")
			.map((frame) => (frame[4] as { timestamp: number }).timestamp);
		expect([sent, stream.pendingSamples]).toEqual([[10, 11, 12, 13], 3]);
	});

	it("sends an event immediately even if the config does not list its attribute", async () => {
		const { batches, configure, record, stream } = await opened();
		configure("none");
		record("hr", 2);
		stream.record("button", 1, 0, "press");
		expect(batches()).toEqual([3]);
	});

	it("sends pending samples immediately when the window shrinks", async () => {
		const { batches, configure, record } = await opened();
		record("ecg", 30);
		configure("medium");
		expect(batches()).toEqual([30]);
	});

	it("buffers the latest 160 000 numbers while offline and sends them in frames of limited size", async () => {
		const { batches, clock, network, record, stream } = await opened();
		network.accepts = false;
		network.socket.drop(1006);
		record("ecg", 160_000 + 7);
		expect([stream.pendingSamples, stream.droppedSamples]).toEqual([160_000, 7]);
		network.accepts = true;
		await clock.advance(100);
		network.socket.accept();
		await clock.advance(0);
		expect(batches()).toEqual(Array(160).fill(CLIENT_LIMITS.batchMeasurements));
		const first = network.socket.sent("measurements_batch")[0]?.[4] as { payload: number }[];
		expect(first[0]?.payload).toBe(7);
		expect(network.socket.sent("samples_dropped")[0]?.[4]).toEqual({ count: 7 });
	});

	it("reports a revoked token, buffers samples, and sends them after a successful rejoin", async () => {
		const { batches, clock, network, record, stream } = await opened();
		const refusals: string[] = [];
		stream.channel.onRefused(({ code }) => refusals.push(code));
		record("hr", 2);
		network.respond = (to, frame) => {
			if (frame[3] === "phx_join") to.reply(frame, "error", { reason: "unauthorized" });
		};
		network.socket.drop(1008);
		await clock.advance(10_000);
		record("hr", 3);
		expect([stream.channel.state, batches(), stream.pendingSamples]).toEqual(["errored", [], 5]);
		expect(new Set(refusals)).toEqual(new Set(["unauthorized"]));
		network.respond = (to, frame) => to.reply(frame, "ok", {});
		await clock.advance(10_000);
		expect([stream.channel.state, batches(), stream.droppedSamples]).toEqual(["joined", [5], 0]);
	});

	it("stops sending while the network is congested", async () => {
		const { batches, clock, configure, network, record, stream } = await opened();
		configure("high");
		network.socket.bufferedAmount = CLIENT_LIMITS.bufferedBytes;
		record("hr", 3);
		await clock.advance(1_000);
		expect([batches(), stream.pendingSamples]).toEqual([[], 3]);
		network.socket.bufferedAmount = 0;
		await clock.advance(100);
		expect(batches()).toEqual([3]);
	});

	it("retains the last valid config", async () => {
		const { network, stream } = await opened();
		const configs: unknown[] = [];
		stream.onConfig((config) => configs.push(config));
		network.socket.deliver(null, null, TOPIC, "backpressure_config", { paused: "yes" });
		expect(configs).toEqual([]);
		expect(stream.config.recommended_batch_window).toBe(5_000);
	});

	it("sends pending samples on close, then drops new ones and leaves no timer", async () => {
		const { batches, clock, record, socket, stream } = await opened();
		record("hr", 3);
		await stream.close();
		record("hr", 3);
		await socket.close();
		expect([batches(), stream.droppedSamples, clock.pending]).toEqual([[3], 3, 0]);
	});

	it("falls back to the config for an unwatched sensor when the latest config expires", async () => {
		const { clock, network, stream } = await opened();
		const reported: number[] = [];
		stream.onConfig((config) => reported.push(config.recommended_batch_window));
		const config = backpressureConfig({
			level: "high",
			load: "normal",
			memoryProtection: false,
			timestamp: 0,
		});
		const push = (ttl_ms: number) =>
			network.socket.deliver(null, null, TOPIC, "backpressure_config", { ...config, ttl_ms });
		push(60_000);
		await clock.advance(50_000);
		push(60_000);
		await clock.advance(59_999);
		expect(stream.config.recommended_batch_window).toBe(100);
		await clock.advance(1);
		expect(stream.config).toMatchObject({ attention_level: "none", recommended_batch_window: 5_000 });
		expect(reported).toEqual([100, 100, 5_000]);
	});

	it.each([0, 3])("leaves no timer when its socket is closed with %i unsent samples", async (unsent) => {
		const { clock, configure, record, socket, stream } = await opened();
		configure("none", "normal", { ttl_ms: 600_000 });
		record("ecg", unsent);
		await socket.close();
		expect(clock.pending).toBe(0);
		expect(stream.pendingSamples).toBe(unsent);
	});

	it("sends a backlog unfiltered and applies a new config only to later samples", async () => {
		const { clock, network, record, stream } = await opened();
		const config = backpressureConfig({
			level: "none",
			load: "normal",
			memoryProtection: false,
			timestamp: 0,
		});
		const thin = { ...config, attributes: { hr: { max_age_ms: 5_000, keep: "latest" } } };
		record("hr", 4);
		network.socket.deliver(null, null, TOPIC, "backpressure_config", thin);
		record("hr", 6);
		await clock.advance(5_000);
		expect([stream.sentSamples, stream.droppedSamples]).toEqual([5, 5]);
		record("hr", 6);
		await clock.advance(5_000);
		expect([stream.sentSamples, stream.droppedSamples]).toEqual([6, 10]);
	});

	it("sends the rest of a backlog unfiltered after its oldest samples were dropped", async () => {
		const { clock, network, record, stream } = await opened();
		const config = backpressureConfig({
			level: "none",
			load: "normal",
			memoryProtection: false,
			timestamp: 0,
		});
		const thin = { ...config, attributes: { hr: { max_age_ms: 5_000, keep: "latest" } } };
		network.socket.bufferedAmount = CLIENT_LIMITS.bufferedBytes;
		record("hr", 40);
		network.socket.deliver(null, null, TOPIC, "backpressure_config", thin);
		record("hr", 160_000 - 10);
		network.socket.bufferedAmount = 0;
		await clock.advance(5_000);
		// 30 backlog samples were dropped. Of the later samples, the newest of each frame and window remains.
		const frames = 160_000 / CLIENT_LIMITS.batchMeasurements;
		const windows = 160_000 / 5_000;
		expect(stream.sentSamples).toBe(10 + frames + windows - 1);
	});

	it("sends an attribute with max_age_ms 0 immediately and omits unwanted samples", async () => {
		const { batches, clock, network, record, stream } = await opened();
		const config = backpressureConfig({
			level: "none",
			load: "normal",
			memoryProtection: false,
			timestamp: 0,
		});
		network.socket.deliver(null, null, TOPIC, "backpressure_config", {
			...config,
			attributes: { hr: { max_age_ms: 5_000, keep: "latest" }, button: { max_age_ms: 0, keep: "all" } },
		});
		record("hr", 3);
		expect(batches()).toEqual([]);
		stream.record("button", 1, 3, "press");
		expect(batches()).toEqual([2]);
		expect(stream.droppedSamples).toBe(2);
		record("hr", 1);
		await clock.advance(4_999);
		expect(batches()).toEqual([2]);
		await clock.advance(1);
		expect(batches()).toEqual([2, 1]);
	});

	it("sends an attribute's first sample within 250 ms even without viewers", async () => {
		const { batches, clock, record } = await opened();
		record("temperature", 1);
		await clock.advance(250);
		expect(batches()).toEqual([1]);
		record("temperature", 1);
		await clock.advance(4_000);
		expect(batches()).toEqual([1]);
		await clock.advance(1_000);
		expect(batches()).toEqual([1, 1]);
	});

	it("drops and reports invalid samples, and sends the valid ones", async () => {
		const { batches, stream } = await opened();
		const reported: string[] = [];
		stream.onRefused((error) => reported.push(error.code));
		const circular: Record<string, unknown> = {};
		circular.self = circular;
		stream.record("hr", 70, 1);
		stream.record("hr", 71, "soon" as never);
		stream.record("pose", circular, 3);
		stream.record("count", 5n, 4);
		stream.record("", 1, 5);
		stream.record("hr", 72, new Date(6));
		stream.flush();
		expect(reported).toEqual([
			"invalid_timestamp",
			"missing_fields",
			"missing_fields",
			"invalid_attribute_id",
		]);
		expect([stream.droppedSamples, stream.sentSamples, batches()]).toEqual([4, 2, [2]]);
	});

	it("sends its send time before the first batch, and then every 10 s", async () => {
		const { clock, configure, network, stream } = await opened();
		configure("high");
		const start = clock.now();
		for (let second = 0; second < 12; second++) {
			stream.record("hr", 60, start - 3_600_000 + second);
			await clock.advance(1_000);
		}
		const sent = network.socket.frames.filter((frame) => frame[3] === "send_time").map((frame) => frame[4]);
		expect(sent).toEqual([{ sent_at: start }, { sent_at: start + 10_000 }]);
	});

	it("reports and counts the samples of a batch that the server rejects", async () => {
		const { network, socket, stream } = await opened();
		const reported: unknown[] = [];
		stream.onRefused((error) => reported.push(error.details));
		network.respond = (to, frame) => {
			if (frame[3] === "measurement") to.reply(frame, "error", { reason: "invalid_batch", failed_count: 2 });
		};
		stream.record("button", 1, 1, "press");
		await Promise.resolve();
		expect(reported).toMatchObject([{ failed_count: 2 }]);
		expect([stream.droppedSamples, socket.state]).toEqual([2, "open"]);
	});
});
