import { BUSY, CHECKS_PERFORMANCE, FaultHook, FaultProxy, waitUntil } from "@sensocto/testkit";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { Crowd } from "../harness/crowd.ts";
import { Metronome } from "../harness/metronome.ts";
import { report } from "../harness/report.ts";
import { type SeenPart, SlowViewer } from "../harness/slow-viewer.ts";
import { TestServer } from "../launch-server.ts";

/**
 * Duration of each of the two measurements. A long run (`SLOW_VIEWER_SECONDS=30` or more) uses all viewers and checks
 * the absolute age limit.
 */
const SECONDS = Number(process.env.SLOW_VIEWER_SECONDS ?? 4);
const IS_LONG = SECONDS >= 30;

/** Resident memory depends on the allocator and the machine; memory in use does not. */
const MEMORY = CHECKS_PERFORMANCE ? "rssBytes" : "usedBytes";

const RATE_HZ = 100;
const ATTRIBUTES = Array.from({ length: 20 }, (_, k) => `lead-${k}`);
const HEALTHY = IS_LONG ? 98 : 20;

/** Memory that two slow viewers may cost, in bytes. */
const GROWTH_BYTES = 16 * 1_024 * 1_024;

/** Number of requests from a client that reads no replies. Their total size is several times that limit. */
const REQUESTS = 300;

/** Allowed increase in sample age at healthy viewers while others are slow: a ratio, and one tick in ms. */
const AGE_RATIO = 1.2;
const AGE_SLACK_MS = 25;

/** Maximum number of a stream's samples after a gap: the newest, and possibly the two extremes. */
const MAX_SAMPLES_AFTER_GAP = 3;

let server: TestServer;
let hook: FaultHook;
let proxy: FaultProxy;
beforeAll(async () => {
	hook = await FaultHook.create();
	server = await TestServer.launch(hook.env);
	proxy = await FaultProxy.listen({
		port: server.port,
		plan: () => ({ toClient: { bytesPerSecond: 1_000 } }),
	});
});
/** Resources to close after a run, even if it fails. */
const closing: (() => unknown)[] = [];
afterEach(async () => {
	await Promise.all(closing.splice(0).map((close) => close()));
});
afterAll(async () => {
	await proxy?.close();
	hook?.close();
	await server?.stop();
});

async function stalledViewers(): Promise<number> {
	const text = await (await fetch(`${server.url}/metrics`)).text();
	return Number(/^sensocto_viewers_stalled (\d+)/m.exec(text)?.[1]);
}

/** Makes both viewers send requests until the server has stalled them. */
async function stall(viewers: readonly SlowViewer[]): Promise<void> {
	const full = async () => {
		for (const viewer of viewers) viewer.askForMore();
		return (await stalledViewers()) === viewers.length;
	};
	await waitUntil(full, { timeoutMs: 60_000, intervalMs: 40, what: "two stalled viewers" });
}

/** Returns the problems in one stream that a stalled viewer received. */
function faults(key: string, parts: readonly SeenPart[]): string[] {
	const jumps = parts.filter(({ gap }) => gap !== null);
	const wrong = parts.flatMap(({ gap, seq }, k) => {
		const expected = k === 0 ? seq : parts[k - 1]!.seq + parts[k - 1]!.count;
		return gap === null ? seq !== expected : seq <= expected;
	});
	const unexplained = jumps.filter(
		({ count, gap }) => gap !== "your connection" || count > MAX_SAMPLES_AFTER_GAP,
	);
	return wrong.includes(true) || jumps.length === 0 || unexplained.length > 0
		? [`${key}: ${jumps.map(({ count, gap }) => `${count} after ${gap}`).join() || "no gap"}`]
		: [];
}

/** Waits until a client's backlog stops shrinking, which means that the server has stopped reading it. */
async function waitUntilStalled(viewer: SlowViewer): Promise<void> {
	const backlogs: number[] = [];
	const isSteady = () => {
		backlogs.push(viewer.unsentBytes);
		const latest = backlogs.slice(-10);
		return latest.length === 10 && latest[0]! > 0 && latest.every((each) => each === latest[0]);
	};
	await waitUntil(isSteady, { timeoutMs: 60_000, intervalMs: 20, what: "a server that waits" });
}

describe("slow viewers", () => {
	it("that keep sending requests without reading are not served until they read", async () => {
		const device = { connectorId: "asked", sensorIds: ["asked-ecg"], attributeIds: ["lead"], rateHz: 10 };
		const metronome = await Metronome.open(server.url, [device]);
		closing.push(() => metronome.close());
		metronome.start();
		await metronome.beat(1);
		const viewer = await SlowViewer.open(server.port, "asking", "asked-ecg");
		closing.push(() => viewer.drop());
		const before = await hook.collectGarbage();
		viewer.stopReading();
		for (let k = 0; k < REQUESTS; k++) viewer.askForMore();
		await waitUntilStalled(viewer);
		const growth = (await hook.collectGarbage())[MEMORY] - before[MEMORY];
		expect(viewer.echoes).toBe(0);
		expect(growth).toBeLessThanOrEqual(GROWTH_BYTES);
		viewer.startReading();
		await waitUntil(() => viewer.echoes === REQUESTS, { timeoutMs: 60_000, what: "all answers" });
	});

	it("cost little memory, and resume with the newest samples and the reason for the gap", {
		timeout: SECONDS * 10_000 + 120_000,
	}, async () => {
		const device = {
			connectorId: "slow",
			sensorIds: ["slow-ecg"],
			attributeIds: ATTRIBUTES,
			rateHz: RATE_HZ,
		};
		const metronome = await Metronome.open(server.url, [device]);
		closing.push(() => metronome.close());
		metronome.start();
		await metronome.beat(10);
		const crowd = await Crowd.open(server.url, Array(HEALTHY).fill(["slow-ecg"]));
		const deaf = await SlowViewer.open(server.port, "deaf", "slow-ecg");
		const drip = await SlowViewer.open(proxy.port, "drip", "slow-ecg");
		closing.push(
			() => crowd.close(),
			() => deaf.drop(),
			() => drip.drop(),
		);
		await metronome.beat(RATE_HZ);
		crowd.ages.reset();
		await metronome.beat(SECONDS * RATE_HZ);
		const alone = crowd.ages.quantile(0.99);
		const before = await hook.collectGarbage();

		deaf.stopReading();
		await stall([deaf, drip]);
		crowd.ages.reset();
		await metronome.beat(SECONDS * RATE_HZ);
		const beside = crowd.ages.quantile(0.99);
		const growth = (await hook.collectGarbage())[MEMORY] - before[MEMORY];
		expect(await stalledViewers()).toBe(2);

		deaf.startReading();
		const isBack = () => [...deaf.parts.values()].every((parts) => parts.some(({ gap }) => gap !== null));
		await waitUntil(isBack, { timeoutMs: 60_000, what: "the newest samples" });
		const { batches } = deaf;
		await waitUntil(() => deaf.batches > batches + 2, { what: "live frames after the gap" });
		const lastTimes = await metronome.stop();
		await waitUntil(() => crowd.isComplete(lastTimes), { timeoutMs: 60_000, what: "the last samples" });

		report(
			`age p99 ${alone} ms without, ${beside} ms with slow viewers; memory ${(growth / 1_048_576).toFixed(1)} MiB`,
		);
		expect(crowd.problems).toEqual([]);
		expect(deaf.parts.size).toBe(ATTRIBUTES.length);
		expect([...deaf.parts].flatMap(([key, parts]) => faults(key, parts))).toEqual([]);
		expect(growth).toBeLessThanOrEqual(GROWTH_BYTES);
		if (CHECKS_PERFORMANCE)
			expect(beside).toBeLessThanOrEqual((IS_LONG ? 1 : BUSY) * (alone * AGE_RATIO + AGE_SLACK_MS));
	});
});
