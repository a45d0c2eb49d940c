import type { SensorSummary } from "@sensocto/protocol";
import {
	CHECKS_PERFORMANCE,
	chosenSeed,
	FaultHook,
	type HookMetrics,
	SeededRng,
	waitUntil,
} from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { FuzzLane } from "../harness/fuzz-lane.ts";
import { TRANSIENT_PREFIX } from "../harness/hostile-message.ts";
import { report } from "../harness/report.ts";
import { SteadyStream } from "../harness/steady-stream.ts";
import { TestServer } from "../launch-server.ts";

/** Number of hostile frames. Set `FUZZ_FRAMES=1000000` for a long run. */
const FRAMES = Number(process.env.FUZZ_FRAMES ?? 4_000);

/** Number of concurrent hostile clients. Half are authenticated, and half use each protocol version. */
const LANES = 12;

/**
 * Warm-up frames before the first memory measurement, so that the code is compiled and the allocator's heap has
 * grown. Rare code paths take longer to warm up.
 */
const WARM_UP = Math.max(CHECKS_PERFORMANCE ? 12_000 : 4_000, FRAMES / 10);

/**
 * Grace period of disconnected sensors. Short, so that the hostile clients' sensors are gone before memory is
 * measured.
 */
const GRACE_MS = 2_000;

/** The only well-behaved sensor, and the sockets of its device and viewer. */
const STEADY = "steady";
const STEADY_SOCKETS = 2;

/** Allowed growth of the server's memory, in bytes. */
const GROWTH_BYTES = 10 * 1_024 * 1_024;

/** Timeout of the test in ms. */
const LIMIT_MS = 60_000 + FRAMES * 15;

const seed = chosenSeed();

let server: TestServer;
let hook: FaultHook;
let token: string;
beforeAll(async () => {
	hook = await FaultHook.create();
	server = await TestServer.launch({
		AUTH_MODE: "required",
		METRICS_LOCAL: "true",
		SENSOR_GRACE_MS: String(GRACE_MS),
		...hook.env,
	});
	token = /^\S+/.exec(await server.cli("token", "create", "fuzz"))![0];
});
afterAll(async () => {
	hook?.close();
	await server?.stop();
});

function lanes(from: number): FuzzLane[] {
	return Array.from({ length: LANES }, (_, k) => {
		const version = k % 2 === 0 ? 1 : 2;
		return new FuzzLane(server.port, version, k % 4 < 2 ? token : null, new SeededRng(from + k));
	});
}

/** Returns all known sensors. */
async function known(): Promise<SensorSummary[]> {
	const { body } = await server.request("/api/sensors", { headers: { authorization: `Bearer ${token}` } });
	return (body as { sensors: SensorSummary[] }).sensors;
}

/** Open sockets. */
async function connections(): Promise<number> {
	const text = await (await fetch(`${server.url}/metrics`)).text();
	return Number(/^sensocto_connections (\d+)$/m.exec(text)![1]);
}

/** Measures memory after the hostile sockets have closed, their grace periods have expired and garbage is collected. */
async function memory(): Promise<HookMetrics> {
	const atRest = async () =>
		(await connections()) === STEADY_SOCKETS &&
		(await known()).every(({ sensor_id, status }) => sensor_id === STEADY || status === "offline");
	await waitUntil(atRest, {
		timeoutMs: 60_000,
		intervalMs: 200,
		what: "the end of what hostile sockets did",
	});
	await hook.collectGarbage();
	return hook.collectGarbage();
}

const mebibytes = (bytes: number) => (bytes / 1_048_576).toFixed(1);

/** Sends one round of frames. Returns the failures and the server's memory use afterwards. */
async function round(number: number, frames: number): Promise<HookMetrics & { failures: string[] }> {
	const all = lanes(seed + number * LANES);
	const began = performance.now();
	await Promise.all(all.map((lane) => lane.run(Math.ceil(frames / LANES))));
	const seconds = (performance.now() - began) / 1_000;
	const after = await memory();
	const byCode = Map.groupBy(
		all.flatMap((lane) => [...lane.closed]),
		([code]) => code,
	);
	const counts = [...byCode].map(([code, list]) => `${code}: ${list.reduce((sum, [, n]) => sum + n, 0)}`);
	report(
		`seed ${seed}: ${frames} frames in ${seconds.toFixed(1)} s, closed ${counts.join(", ")}; ` +
			`memory ${mebibytes(after.rssBytes)} MiB, of it in use ${mebibytes(after.usedBytes)} MiB`,
	);
	return { ...after, failures: all.flatMap(({ failures }) => failures) };
}

describe("hostile frames", () => {
	it(
		"close only their own socket, with the documented code, and leak nothing",
		async () => {
			const steady = await SteadyStream.start(server.url, STEADY, { token });
			const warm = await round(0, WARM_UP);
			const rounds = [warm, await round(1, FRAMES)];
			const growth = () => rounds.at(-1)!.rssBytes - rounds.at(-2)!.rssBytes;
			// On a busy machine, the allocator's heap may still have been growing. A leak would continue in the next round.
			if (CHECKS_PERFORMANCE && growth() > GROWTH_BYTES) rounds.push(await round(2, FRAMES));

			expect(rounds.flatMap(({ failures }) => failures)).toEqual([]);
			expect((await known()).filter(({ sensor_id }) => sensor_id.startsWith(TRANSIENT_PREFIX))).toEqual([]);
			expect(await steady.stop()).toEqual([]);
			expect(server.process.output).not.toMatch(/connection failed|channel crashed|join failed/);
			expect(rounds.at(-1)!.usedBytes - warm.usedBytes).toBeLessThanOrEqual(GROWTH_BYTES);
			if (CHECKS_PERFORMANCE) expect(growth()).toBeLessThanOrEqual(GROWTH_BYTES);
		},
		LIMIT_MS,
	);
});
