import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { SensoctoSocket, SensorStream } from "@sensocto/client";
import { MINUTE_MS } from "@sensocto/protocol";
import { waitUntil } from "@sensocto/testkit";
import { type Crowd, MIXES } from "../overload/crowd.ts";
import { identityOf } from "../overload/crowd-device.ts";
import { describeSample, type Sample, takeSample, withCrowdedServer } from "../overload/crowded-server.ts";
import { type Limit, whileThrottled } from "../overload/throttle.ts";
import { processUsage } from "../process-tree.ts";
import type { SensoctoServer } from "../sensocto-server.ts";
import { median } from "../statistics.ts";
import { api } from "./activities.ts";

const USAGE = `npm run soak -- overload [--minutes N] [--share PERCENT] [--mix ECG|motion] [--all-threads]

Gives a server 60 % of the CPU time that a mix of the benchmark overload needs for N minutes (default 10), and then ends
the limit. Fails if a sample is dropped, if visible values, health checks or alarms take 5 s, if memory keeps growing, or
if the server does not recover. Below 60 %, samples may be dropped if they are counted, and delays may reach a minute.
`;

const OPTIONS = {
	minutes: { type: "string", default: "10" },
	share: { type: "string", default: "60" },
	mix: { type: "string", default: "ECG" },
	"all-threads": { type: "boolean", default: false },
	help: { type: "boolean", default: false },
} as const;

const INTERVAL_MS = 20_000;

/** With at least this share of the needed CPU time, the server must keep up. */
const KEEPS_UP_SHARE = 0.6;

/** The limit for the memory of the last third of the overload, divided by that of the middle third. */
const MAX_GROWTH = 1.2;

interface Reading extends Sample {
	/** Time until the API shows that a sample has raised or ended an alarm, in ms. */
	readonly alarmMs: number;
	readonly memoryMib: number;
}

/** Connects an unwatched sensor with an alarm. Returns a function that toggles the alarm, and measures the delay in ms. */
async function openAlarm(url: string, socket: SensoctoSocket): Promise<() => Promise<number>> {
	const stream = new SensorStream(socket, identityOf("oven", "temperature", 1));
	socket.connect();
	await stream.open();
	await api("POST", `${url}/api/me/thresholds`, {
		sensor_id: "oven",
		attribute_id: "temperature",
		above: 50,
	});
	let isHot = false;
	const hasFollowed = async (): Promise<boolean> => {
		const { thresholds } = await api("GET", `${url}/api/me/thresholds`);
		return thresholds[0].status.state === (isHot ? "firing" : "ok");
	};
	return async () => {
		const start = Date.now();
		isHot = !isHot;
		stream.record("temperature", isHot ? 80 : 20, start);
		stream.flush();
		await waitUntil(hasFollowed, { what: "the alarm", timeoutMs: MINUTE_MS, intervalMs: 100 });
		return Date.now() - start;
	};
}

/** Returns whether each requirement is met. */
async function soak(
	server: SensoctoServer,
	crowd: Crowd,
	limit: Limit,
	keepsUp: boolean,
	durationMs: number,
): Promise<Record<string, boolean>> {
	const url = `http://127.0.0.1:${server.port}`;
	const socket = new SensoctoSocket(url);
	const toggleAlarm = await openAlarm(url, socket);
	const read = async (): Promise<Reading> => {
		const [sample, alarmMs] = await Promise.all([takeSample(server, crowd, INTERVAL_MS), toggleAlarm()]);
		const memoryMib = Math.round(processUsage(server.pid).rssBytes / 2 ** 20);
		console.log(`${describeSample(sample)}, alarm ${alarmMs} ms, ${memoryMib} MiB`);
		return { ...sample, alarmMs, memoryMib };
	};
	const readings: Reading[] = [];
	const overload = async (): Promise<void> => {
		for (const end = Date.now() + durationMs; Date.now() < end;) readings.push(await read());
	};
	await whileThrottled(server.pid, limit, overload, durationMs + 2 * MINUTE_MS);
	console.log("The limit has ended.");
	await sleep(2 * INTERVAL_MS);
	const after = await read();
	const { dropped, missing } = await crowd.finish();
	const metrics = await (await fetch(`${url}/metrics`)).text();
	const counted = Number(/^sensocto_device_dropped_total (\d+)$/m.exec(metrics)?.[1]);
	console.log(
		`${dropped} samples dropped, ${counted} counted by the server, ${missing} missing; ${crowd.reconnects} reconnects`,
	);
	await socket.close();
	const memory = readings.map(({ memoryMib }) => memoryMib);
	const third = Math.ceil(memory.length / 3);
	const maxDelayMs = keepsUp ? 5_000 : MINUTE_MS;
	return {
		...(keepsUp && { "no sample is dropped": dropped === 0 }),
		"visible values keep up": readings.every(({ medium }) => medium.meanMs < maxDelayMs),
		"health checks get through": readings.every(({ responseMs }) => responseMs < maxDelayMs),
		"alarms get through": readings.every(({ alarmMs }) => alarmMs < maxDelayMs),
		"memory levels off": median(memory.slice(-third)) < MAX_GROWTH * median(memory.slice(-2 * third, -third)),
		"the pauses end": after.paused === 0,
		"every sample is stored or counted": missing === 0 && counted === dropped,
	};
}

const { values } = parseArgs({ options: OPTIONS });
const mix = new Map(Object.entries(MIXES)).get(values.mix);
const durationMs = Number(values.minutes) * MINUTE_MS;
const share = Number(values.share) / 100;
if (values.help || mix === undefined || !(durationMs >= MINUTE_MS && share > 0)) {
	console.log(USAGE);
	process.exit(values.help ? 0 : 64);
}
const checkout = join(import.meta.dirname, "..", "..");
const threads = values["all-threads"] ? "all" : "main";
const verdicts = await withCrowdedServer(checkout, mix, (server, crowd, need) => {
	console.log(`The load needs ${Math.round(100 * need[threads])} % of a core.`);
	return soak(server, crowd, { cores: share * need[threads], threads }, share >= KEEPS_UP_SHARE, durationMs);
});
for (const [requirement, isMet] of Object.entries(verdicts))
	console.log(`${requirement}: ${isMet ? "yes" : "NO"}`);
process.exit(Object.values(verdicts).every(Boolean) ? 0 : 1);
