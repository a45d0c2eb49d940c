import { readFileSync } from "node:fs";
import { setImmediate, setTimeout as sleep } from "node:timers/promises";
import { COUNTING } from "./load-plan.ts";
import { PlanConnection } from "./plan-connection.ts";

// Fallback load generator for machines without a C23 compiler. It has the same arguments, behaviour and output as
// generator/main.c, but uses more resources.

const MAX_LATENCY_MS = 60_000;
const DRAIN_MS = 1_000;
/** Heartbeat interval, in ms. */
const HEARTBEAT_MS = 25_000;

const [plan = "", port, mode, amount, warmMs, measureMs, maxMessages] = process.argv.slice(2);
const latencies = new Float64Array(MAX_LATENCY_MS + 1);
let sent = 0;
let received = 0;

function delivered(sentMs: number): void {
	received++;
	latencies[Math.min(MAX_LATENCY_MS, Math.max(0, Date.now() - sentMs))]!++;
}

/** Returns a latency quantile in ms, or -1 if there were no deliveries. */
function quantile(share: number): number {
	const total = latencies.reduce((sum, count) => sum + count, 0);
	let below = 0;
	for (let ms = 0; total > 0; ms++) {
		below += latencies[ms]!;
		if (below >= share * total) return ms;
	}
	return -1;
}

async function setUp(): Promise<PlanConnection[]> {
	const bytes = readFileSync(plan);
	const all: PlanConnection[] = [];
	for (let at = 0; at < bytes.length;) {
		const end = bytes.indexOf("\n", at);
		const [command, first = 0, stampAt = -1, maskAt = -1] = bytes
			.toString("latin1", at, end)
			.split(" ")
			.map((word, k) => (k === 0 ? word : Number(word))) as [string, number?, number?, number?];
		const length = command === "connect" || command === "drop" ? 0 : first;
		const body = bytes.subarray(end + 1, end + 1 + length);
		at = end + 1 + length;
		const last = all.at(-1);
		if (command === "connect") all.push(new PlanConnection(Number(port), first, delivered));
		else if (command === "send") last?.send(body);
		else if (command === "wait") await last?.waitFor(body);
		else if (command === "sign") setInterval(() => last?.send(body), HEARTBEAT_MS).unref();
		else if (command === "drop") last?.dropWaited();
		else last?.messages.push({ bytes: body, stampAt, maskAt });
	}
	return all;
}

const all = await setUp();
const publishers = all.filter(({ messages }) => messages.length > 0);
const viewers = all.filter(({ counting }) => counting !== COUNTING.nothing).length;
for (const connection of all) connection.start();

const startedAt = performance.now();
const warm = startedAt + Number(warmMs);
const end = warm + Number(measureMs);
let before: { at: number; sent: number; received: number; cpu: NodeJS.CpuUsage } | undefined;
for (let now = startedAt; now < end && sent < Number(maxMessages); now = performance.now()) {
	if (before === undefined && now >= warm) {
		console.log("measure");
		latencies.fill(0);
		before = { at: now, sent, received, cpu: process.cpuUsage() };
	}
	const due =
		mode === "rate" ? ((now - startedAt) * Number(amount)) / 1_000 : received / viewers + Number(amount);
	for (; sent < due - 1e-9; sent++) publishers[sent % publishers.length]!.publish();
	await (mode === "rate" ? sleep(1) : setImmediate());
}
before ??= { at: startedAt, sent: 0, received: 0, cpu: process.cpuUsage() };
const seconds = (performance.now() - before.at) / 1_000;
const { system, user } = process.cpuUsage(before.cpu);
console.log(
	JSON.stringify({
		seconds,
		sent: sent - before.sent,
		received: received - before.received,
		cpu: (user + system) / 1e6 / seconds,
		p50: quantile(0.5),
		p99: quantile(0.99),
	}),
);
for (let until = performance.now() + DRAIN_MS; performance.now() < until && received < sent * viewers;)
	await sleep(10);
console.log(JSON.stringify({ allSent: sent, allReceived: received }));
for (const connection of all) connection.destroy();
