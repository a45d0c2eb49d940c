import {
	BUSY,
	CHECKS_PERFORMANCE,
	FaultHook,
	freePort,
	temporaryDataDirectory,
	waitUntil,
} from "@sensocto/testkit";
import { afterAll, describe, expect, it } from "vitest";
import { report } from "../harness/report.ts";
import { StormClient } from "../harness/storm-client.ts";
import { TestServer } from "../launch-server.ts";

/** `npm run soak` uses the full number, and also checks the times. */
const CLIENTS = CHECKS_PERFORMANCE ? 2_000 : 600;

/** Number of clients that connect concurrently during setup. */
const CONCURRENCY = 50;

/** Time in ms after the server's restart by which this share of the clients must have reconnected. */
const SHARE = 0.95;
const BACK_MS = 10_000;

/** Maximum time for which the server's event loop may be blocked, in ms. */
const STALL_MS = 250;

let server: TestServer | undefined;
const clients: StormClient[] = [];
afterAll(async () => {
	for (const client of clients) client.end();
	await server?.stop();
});

/** Half of the clients are devices, and half are their viewers. */
function clientOf(port: number, n: number): StormClient {
	const sensor_id = `storm-${n >> 1}`;
	const hr = { attribute_id: "hr", attribute_type: "heartrate", sampling_rate: 1 };
	return n % 2 === 0
		? new StormClient(port, `sensor:${sensor_id}`, { sensor_id, attributes: { hr } })
		: new StormClient(port, `viewer:storm-${n}`, { encoding: "columns", subscriptions: [{ sensor_id }] });
}

async function storm(): Promise<{ backMs: number; allMs: number; stallMs: number; downMs: number }> {
	for (const client of clients.splice(0)) client.end();
	await server?.stop();
	const port = await freePort();
	const settings = { PORT: String(port), DATA_DIR: temporaryDataDirectory("sensocto-server-") };
	server = await TestServer.launch(settings);
	clients.push(...Array.from({ length: CLIENTS }, (_, n) => clientOf(port, n)));
	for (let k = 0; k < CLIENTS; k += CONCURRENCY) {
		await Promise.all(clients.slice(k, k + CONCURRENCY).map((client) => client.connect()));
	}
	const joined = () => clients.filter(({ joinedAt }) => joinedAt !== null).length;
	await waitUntil(() => joined() === CLIENTS, { timeoutMs: 60_000, what: `${CLIENTS} joined clients` });

	const wentAt = performance.now();
	await server.process.stop(60_000);
	await waitUntil(() => joined() === 0, { what: "clients that know" });
	const hook = await FaultHook.create();
	server = await TestServer.launch({ ...settings, ...hook.env });
	const readyAt = performance.now();
	await hook.readMetrics();
	await waitUntil(() => joined() === CLIENTS, { timeoutMs: 60_000, intervalMs: 20, what: "all clients" });
	const { longestDelayMs: stallMs } = await hook.readMetrics();
	hook.close();
	const times = clients.map(({ joinedAt }) => joinedAt! - readyAt).sort((a, b) => a - b);
	return {
		backMs: times[Math.ceil(SHARE * CLIENTS) - 1]!,
		allMs: times.at(-1)!,
		stallMs,
		downMs: readyAt - wentAt,
	};
}

describe("a reconnect storm", () => {
	const timing = CHECKS_PERFORMANCE ? ", within 10 s and without blocking the server" : "";
	it(`of ${CLIENTS} clients ends with every client joined and none refused${timing}`, {
		timeout: 240_000,
	}, async () => {
		const { allMs, backMs, downMs, stallMs } = await storm();
		report(
			`down ${downMs.toFixed(0)} ms; 95 % back after ${backMs.toFixed(0)} ms, all after ${allMs.toFixed(0)} ms; ` +
				`longest stall ${stallMs.toFixed(0)} ms`,
		);
		expect(clients.reduce((sum, { refused }) => sum + refused, 0)).toBe(0);
		if (CHECKS_PERFORMANCE) expect(backMs).toBeLessThanOrEqual(BUSY * BACK_MS);
		if (CHECKS_PERFORMANCE) expect(stallMs).toBeLessThanOrEqual(BUSY * STALL_MS);
	});
});
