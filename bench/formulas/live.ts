import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import type { Metric } from "../benchmark.ts";
import { processUsage } from "../process-tree.ts";
import { SensoctoServer } from "../sensocto-server.ts";
import { median, ratioOf, spreadOf } from "../statistics.ts";

const DEVICES = 20;
const FORMULAS = 200;
const BATCH_MS = 100;
const STEP_MS = 4;
const TURN_MS = 10_000;

type Push = (topic: string, event: string, payload: object) => void;

/** Measures two servers that receive the same 20 EEG channels at 250 Hz. One of them has 200 formulas. */
export async function liveMetrics(
	root: string,
	expression: string,
	repeats: number,
): Promise<Record<string, Metric>> {
	const servers: SensoctoServer[] = [];
	const stop = new AbortController();
	try {
		for (const _ of ["without", "with"])
			servers.push(await SensoctoServer.start(root, { HOST_SENSOR: "false" }));
		const [plain, withFormulas] = servers as [SensoctoServer, SensoctoServer];
		for (const server of servers) await feed(server, stop.signal);
		await sleep(3_000);
		const ids: string[] = [];
		for (let n = 0; n < FORMULAS; n++) ids.push(await save(withFormulas, expression, `eeg-${n % DEVICES}`));
		await sleep(TURN_MS);
		const cpu: number[][] = [[], []];
		for (let turn = 0; turn < repeats; turn++) {
			const before = [plain, withFormulas].map(({ pid }) => processUsage(pid).cpuUs);
			await sleep(TURN_MS);
			for (const [k, { pid }] of servers.entries()) cpu[k]!.push(processUsage(pid).cpuUs - before[k]!);
		}
		return {
			"200 unwatched formulas, CPU time relative to none": ratioOf(cpu[1]!, cpu[0]!, (us) => us),
			"age of a focused value, beyond its input's": spreadOf(
				await delays(withFormulas, ids[0]!, repeats, stop.signal),
				"ms",
			),
		};
	} finally {
		stop.abort();
		for (const server of servers) await server.stop();
	}
}

async function connect(
	{ port }: SensoctoServer,
	stop: AbortSignal,
	receive?: (text: string) => void,
): Promise<Push> {
	const socket = new WebSocket(`ws://127.0.0.1:${port}/socket/websocket?vsn=2.0.0`);
	stop.addEventListener("abort", () => socket.close());
	socket.addEventListener("message", ({ data }) => receive?.(data));
	await once(socket, "open");
	const push: Push = (topic, event, payload) =>
		socket.send(JSON.stringify(["1", event === "phx_join" ? "1" : null, topic, event, payload]));
	every(20_000, stop, () => push("phoenix", "heartbeat", {}));
	return push;
}

function every(ms: number, stop: AbortSignal, act: () => void): void {
	const timer = setInterval(act, ms);
	stop.addEventListener("abort", () => clearInterval(timer));
}

async function feed(server: SensoctoServer, stop: AbortSignal): Promise<void> {
	const push = await connect(server, stop);
	const topics = Array.from({ length: DEVICES }, (_, n) => `sensor:eeg-${n}`);
	const attributes = { eeg: { attribute_type: "eeg", sampling_rate: 1_000 / STEP_MS } };
	for (const topic of topics) push(topic, "phx_join", { attributes });
	await sleep(1_000);
	let t0 = Date.now();
	every(BATCH_MS, stop, () => {
		const dt = Array.from({ length: Math.floor((Date.now() - t0) / STEP_MS) }, (_, n) => n * STEP_MS);
		const columns = { eeg: { dt, v: dt.map((ms) => Math.round(100 * Math.sin((t0 + ms) / 16))) } };
		for (const topic of topics) push(topic, "measurements_columns", { t0, columns });
		t0 += dt.length * STEP_MS;
	});
}

async function save({ port }: SensoctoServer, expression: string, sensor_id: string): Promise<string> {
	const response = await fetch(`http://127.0.0.1:${port}/api/formulas`, {
		method: "POST",
		headers: { "content-type": "application/json" },
		body: JSON.stringify({ name: "Bench", expression, inputs: { x: { sensor_id, attribute_id: "eeg" } } }),
	});
	if (!response.ok) throw new Error(`A formula was rejected: ${await response.text()}`);
	return ((await response.json()) as { formula: { sensor_id: string } }).formula.sensor_id;
}

/** Returns for each turn the median time from the arrival of a sample to that of its result, at one viewer. */
async function delays(
	server: SensoctoServer,
	formulaId: string,
	repeats: number,
	stop: AbortSignal,
): Promise<number[]> {
	const inputAt = new Map<number, number>();
	const found: number[] = [];
	const push = await connect(server, stop, (text) => {
		const { columns = {} } = JSON.parse(text)[4];
		const timesOf = (column?: { t0: number; dt: number[] }): number[] =>
			column?.dt.map((ms) => column.t0 + ms) ?? [];
		const now = performance.now();
		for (const time of timesOf(columns["eeg-0"]?.eeg)) inputAt.set(time, now);
		for (const time of timesOf(columns[formulaId]?.value)) found.push(now - (inputAt.get(time) ?? now));
	});
	const subscriptions = [
		{ sensor_id: "eeg-0", attribute_id: "eeg" },
		{ sensor_id: formulaId, attribute_id: "value" },
	];
	push("viewer:bench", "phx_join", { encoding: "columns" });
	await sleep(500);
	push("viewer:bench", "subscribe", { subscriptions, seed_ms: 0 });
	push("viewer:bench", "attention", {
		add: subscriptions.map((each) => ({ ...each, kind: "focus" })),
		remove: [],
	});
	await sleep(3_000);
	const medians: number[] = [];
	for (let turn = 0; turn < repeats; turn++) {
		found.length = 0;
		await sleep(TURN_MS / 2);
		if (found.length === 0) throw new Error("The formula has sent no results.");
		medians.push(median(found));
	}
	return medians;
}
