import type { Result } from "../benchmark.ts";
import { LiveProbe } from "../load/live-probe.ts";
import { SensoctoServer } from "../sensocto-server.ts";
import { median, significant } from "../statistics.ts";

const READERS = 200;
const HOUR_MS = 3_600_000;
const INTERVAL_MS = 40;
/** Number of samples per message. */
const BATCH = 5_000;

/** Sends 200 concurrent requests for the last hour of one 25 Hz signal, each with a slightly different range. */
export async function historyReaders(root: string, repeats: number): Promise<Result> {
	const server = await SensoctoServer.start(root, { RATE_LIMIT: "0", HOST_SENSOR: "false" });
	try {
		const to = Date.now() - 1_000;
		await store(server.port, to);
		const historyUrl = (n: number) =>
			`http://127.0.0.1:${server.port}/api/sensors/crowd/attributes/x/history?from=${to - HOUR_MS + n}&to=${to + n}`;
		const durations: number[] = [];
		const statuses: number[] = [];
		const probe = await LiveProbe.start(server.port);
		for (let turn = 0; turn < repeats; turn += 1) {
			const startedAt = performance.now();
			const readers = Array.from({ length: READERS }, async (_, n) => {
				const response = await fetch(historyUrl(turn * READERS + n));
				await response.arrayBuffer();
				statuses.push(response.status);
			});
			const ready = await fetch(`http://127.0.0.1:${server.port}/health/ready`);
			statuses.push(ready.status);
			await Promise.all(readers);
			durations.push(performance.now() - startedAt);
		}
		const worstLiveMs = await probe.stop();
		const refused = statuses.filter((status) => status !== 200).length;
		return {
			metrics: {
				"history readers: worst /health/live": { value: significant(worstLiveMs, 3), unit: "ms" },
				"history readers: all served after": { value: significant(median(durations), 3), unit: "ms" },
				"history readers: rejected": { value: refused, unit: "" },
			},
		};
	} finally {
		await server.stop();
	}
}

/** Uploads an hour of the signal, like a device after an outage. The server acknowledges each batch once stored. */
async function store(port: number, to: number): Promise<void> {
	const socket = new WebSocket(`ws://127.0.0.1:${port}/socket/websocket?vsn=2.0.0`);
	await new Promise((resolve, reject) => {
		socket.onopen = resolve;
		socket.onerror = reject;
	});
	const request = (event: string, ref: string, payload: unknown) =>
		new Promise<void>((resolve, reject) => {
			socket.onmessage = ({ data }) => {
				const [, replyRef, , , reply] = JSON.parse(String(data)) as [
					unknown,
					string,
					unknown,
					unknown,
					Reply,
				];
				if (replyRef !== ref) return;
				if (reply.status === "ok") resolve();
				else reject(new Error(`${event}: ${JSON.stringify(reply)}`));
			};
			socket.send(JSON.stringify(["1", ref, "sensor:crowd", event, payload]));
		});
	await request("phx_join", "1", { sensor_name: "Crowd", session: "crowd" });
	const samples = HOUR_MS / INTERVAL_MS;
	for (let first = 0, seq = 1; first < samples; first += BATCH, seq += 1) {
		const measurements = Array.from({ length: Math.min(BATCH, samples - first) }, (_, index) => ({
			attribute_id: "x",
			payload: Math.sin((first + index) / 50),
			timestamp: to - HOUR_MS + (first + index) * INTERVAL_MS,
		}));
		await request("measurements_batch", `b${seq}`, { seq, measurements });
	}
	socket.close();
}

interface Reply {
	status: string;
}
