import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { SensoctoSocket, SensorStream } from "@sensocto/client";
import { LIVE_LINK_TOPIC, type LinkEvents } from "@sensocto/protocol";
import { WebSocket } from "ws";
import type { BenchContext, Result } from "./benchmark.ts";
import { startBrowser } from "./load/browser.ts";
import { countBytes } from "./load/count-bytes.ts";
import { treeMs } from "./process-tree.ts";
import { SensoctoServer } from "./sensocto-server.ts";
import { spreadOf } from "./statistics.ts";

export const name = "live-link";
export const description =
	"1 000 viewers follow a live link to a view of one minute with 12 lanes: an ECG at 250 Hz, and 11 signals at 1 Hz. Measures the CPU time of the server and its database, and the age of each sample when a viewer receives it. Also opens the link in headless Chromium with an empty cache";

const VIEWERS = 1_000;
/** The viewers that decode their frames. More would measure the load generator. */
const DECODING = 10;
/** 1 000 viewers that poll would saturate the machine, so the cost of these is scaled up. */
const POLLING = 20;
const WINDOW_MS = 60_000;
const TURN_MS = 8_000;
const SLOW = Array.from({ length: 11 }, (_, index) => `level${index}`);
const SIGNALS = ["ecg", ...SLOW];

/** Starts a device that has already sent one window. Returns a function that stops it. */
async function startDevice(port: number): Promise<() => void> {
	const socket = new SensoctoSocket(`ws://127.0.0.1:${port}`);
	socket.connect();
	const stream = new SensorStream(socket, {
		...{ sensorId: "bed", sensorName: "Bed", sensorType: "generic", provenance: "simulated" },
		...{ connectorId: "bed", connectorName: "Bed", connectorType: "typescript" },
		attributes: { ecg: { attribute_type: "ecg", sampling_rate: 250 } },
	});
	await stream.open();
	let time = 4 * Math.floor((Date.now() - WINDOW_MS) / 4);
	const record = (): void => {
		for (; time <= Date.now(); time += 4) {
			stream.record("ecg", Math.sin(time / 130) ** 31 + Math.random() / 20, time);
			const slow = SLOW[(time % 1_000) / 88];
			if (slow !== undefined) stream.record(slow, Math.round(200 + 50 * Math.random()) / 10, time);
		}
	};
	record();
	await stream.drained();
	const timer = setInterval(record, 4);
	return () => {
		clearInterval(timer);
		void socket.close();
	};
}

async function createLink(base: string): Promise<string> {
	const post = async (path: string, body: object) => {
		const headers = { "content-type": "application/json" };
		const response = await fetch(base + path, { method: "POST", headers, body: JSON.stringify(body) });
		if (!response.ok) throw new Error(`POST ${path}: ${await response.text()}`);
		return response.json();
	};
	const kinds = ["value", "gauge", "bar", "line"];
	const lanes = SIGNALS.map((attribute_id, index) => ({
		sensor_id: "bed",
		attribute_id,
		...(index > 0 && { show: kinds[(index - 1) % kinds.length], width: 1 }),
	}));
	const { view } = await post("/api/views", { name: "Bed", window_ms: WINDOW_MS, lanes });
	return (await post(`/api/views/${view.id}/links`, {})).link.url;
}

/** Joins a link. If `ages` is given, the viewer adds the age of each sample to it. */
async function openViewer(url: string, ages?: number[]): Promise<WebSocket> {
	const { hash, host } = new URL(url);
	const ws = new WebSocket(`ws://${host}/socket/websocket?vsn=2.0.0`);
	await once(ws, "open");
	ws.send(JSON.stringify(["1", "1", LIVE_LINK_TOPIC, "phx_join", { key: hash.slice(1) }]));
	const [reply] = await once(ws, "message");
	if (!String(reply).includes('"ok"')) throw new Error(`A viewer was rejected: ${reply}`);
	if (ages === undefined) return ws;
	return ws.on("message", (data) => {
		const [, , , event, payload] = JSON.parse(String(data)) as [0, 0, 0, string, LinkEvents["samples"]];
		if (event !== "samples") return;
		for (const { dt, t0 } of Object.values(payload.tracks))
			ages.push(...dt.map((ms) => Date.now() - t0 - ms));
	});
}

/** Returns the share of a core that the server and its database use during a turn. */
async function coresDuring(
	{ pid }: SensoctoServer,
	work: Promise<unknown> = sleep(TURN_MS),
): Promise<number> {
	const [usedMs, began] = [treeMs(pid), performance.now()];
	await work;
	return (treeMs(pid) - usedMs) / (performance.now() - began);
}

async function streaming(server: SensoctoServer, url: string): Promise<{ cores: number; ageMs: number }> {
	const ages: number[] = [];
	const viewers: WebSocket[] = [];
	try {
		for (let index = 0; index < VIEWERS; index++)
			viewers.push(await openViewer(url, index % (VIEWERS / DECODING) === 0 ? ages : undefined));
		await sleep(2_000);
		ages.length = 0;
		const cores = await coresDuring(server);
		if (viewers.some(({ readyState }) => readyState !== WebSocket.OPEN))
			throw new Error("A viewer was dropped.");
		return { cores, ageMs: ages.sort((a, b) => a - b)[Math.floor(0.95 * ages.length)]! };
	} finally {
		for (const ws of viewers) ws.terminate();
	}
}

/** Returns the share of a core for all viewers, if each reads the window of each lane once a second. */
async function polling(server: SensoctoServer, base: string): Promise<number> {
	const read = async (signal: string): Promise<void> => {
		const query = `from=${Date.now() - WINDOW_MS}&max_points=${signal === "ecg" ? 2_000 : 200}`;
		const response = await fetch(`${base}/api/sensors/bed/attributes/${signal}/history?${query}`);
		if (!response.ok) throw new Error(`A poll was rejected: ${await response.text()}`);
		await response.arrayBuffer();
	};
	const poll = async (_: unknown, viewer: number): Promise<void> => {
		await sleep((1_000 * viewer) / POLLING);
		for (let round = 0; round < TURN_MS / 1_000; round++)
			await Promise.all([sleep(1_000), ...SIGNALS.map(read)]);
	};
	const idle = await coresDuring(server, sleep(TURN_MS / 2));
	const began = performance.now();
	const cores = await coresDuring(server, Promise.all(Array.from({ length: POLLING }, poll)));
	// Slow responses spread the same requests over a longer time.
	return idle + (((cores - idle) * (performance.now() - began)) / TURN_MS) * (VIEWERS / POLLING);
}

async function visits(root: string, url: string, count: number): Promise<{ ms: number; bytes: number }[]> {
	const browser = await startBrowser(root);
	const results: { ms: number; bytes: number }[] = [];
	try {
		// The first visit warms up the browser.
		for (let turn = 0; turn <= count; turn++) {
			const context = await browser.newContext({ viewport: { width: 390, height: 844 } });
			const page = await context.newPage();
			const bytes = countBytes(page);
			const began = performance.now();
			await page.goto(url, { waitUntil: "commit" });
			await page.waitForFunction(() => /2\d\.\d/.test(document.querySelector("main")?.textContent ?? ""));
			const ms = performance.now() - began;
			await page.waitForLoadState("networkidle");
			results.push({ ms, bytes: await bytes() });
			await context.close();
		}
		return results.slice(1);
	} finally {
		await browser.close();
	}
}

export async function run({ log, repeats, root }: BenchContext): Promise<Result> {
	const server = await SensoctoServer.start(root, { HOST_SENSOR: "false" }, { readyPath: "/health/serving" });
	let stopDevice: (() => void) | undefined;
	try {
		const base = `http://127.0.0.1:${server.port}`;
		stopDevice = await startDevice(server.port);
		const url = await createLink(base);
		const turns: { ageMs: number; cores: number; polled: number }[] = [];
		for (let turn = 0; turn < repeats; turn++) {
			turns.push({ ...(await streaming(server, url)), polled: await polling(server, base) });
			log(JSON.stringify(turns.at(-1)));
		}
		const pages = await visits(root, url, repeats);
		const of = <Turn>(all: Turn[], pick: (turn: Turn) => number, unit: string) =>
			spreadOf(all.map(pick), unit);
		return {
			metrics: {
				"CPU time": of(turns, ({ cores }) => cores, "cores"),
				"age at the 95th percentile": of(turns, ({ ageMs }) => ageMs, "ms"),
				"CPU time, over that of polling": of(turns, ({ cores, polled }) => cores / polled, ""),
				"first value": of(pages, ({ ms }) => ms, "ms"),
				loaded: of(pages, ({ bytes }) => bytes / 1_000, "kB gzip"),
			},
			notes: [`The cost of polling is that of ${POLLING} viewers, scaled to ${VIEWERS}.`],
		};
	} finally {
		stopDevice?.();
		await server.stop();
	}
}
