import { once } from "node:events";
import http from "node:http";
import https from "node:https";
import { setTimeout as sleep } from "node:timers/promises";
import { waitUntil } from "@sensocto/testkit";
import { connectAsync } from "mqtt";
import type { TestServer } from "../launch-server.ts";
import { connect, SampleWatcher } from "./cluster-clients.ts";
import { DurableWriter } from "./durable-writer.ts";
import { BATCH_SAMPLES } from "./sample-plan.ts";
import { differences } from "./stored-samples.ts";

const INTERVAL_MS = 100;
/** Time between a slow client's connection and its request, in ms. */
const SLOW_START_MS = 500;

/** The ports of a server's further listeners. */
export interface Ports {
	readonly https: number;
	readonly mqtt: number;
	/** The shared port requires a token, even in open mode. */
	readonly token: string;
}

/**
 * Sends samples through every listener while `work` runs. HTTP clients never retry.
 *
 * @param name distinguishes the sensors of this call
 * @returns each failed request, and each acknowledged sample that is not stored
 */
export async function problemsDuring(
	server: TestServer,
	ports: Ports,
	name: string,
	work: () => Promise<void>,
): Promise<string[]> {
	const problems: string[] = [];
	const acknowledged = new Map<string, number[]>();
	let isRunning = true;
	async function repeat(client: string, send: (sensor: string, value: number) => Promise<boolean>) {
		const [sensor, values] = [`${name}-${client}`, [] as number[]];
		acknowledged.set(sensor, values);
		for (let value = 0.5; isRunning; value++) {
			const isAcknowledged = await send(sensor, value).catch(
				(error) => void problems.push(`${client}: ${error}`),
			);
			if (isAcknowledged) values.push(value);
			await sleep(INTERVAL_MS);
		}
	}
	const socket = connect(server.url);
	const writer = new DurableWriter(socket, `${name}-socket`, Date.now());
	const watcher = new SampleWatcher(socket, [writer.sensorId]);
	await writer.open();
	const writing = setInterval(() => writer.write(), INTERVAL_MS);
	const url = (origin: string, sensor: string) => `${origin}/api/sensors/${sensor}/data?token=${ports.token}`;
	const secure = `https://127.0.0.1:${ports.https}`;
	const keepAlive = new http.Agent({ keepAlive: true });
	const clients = [
		repeat("http", (sensor, value) => post(url(server.url, sensor), false, value)),
		repeat("keep-alive", (sensor, value) => post(url(server.url, sensor), keepAlive, value)),
		repeat("https", (sensor, value) => post(url(secure, sensor), false, value)),
		repeat("slow-http", (sensor, value) => post(url(server.url, sensor), false, value, SLOW_START_MS)),
		repeat("slow-https", (sensor, value) => post(url(secure, sensor), false, value, SLOW_START_MS)),
		repeat("mqtt", (sensor, value) => publish(ports.mqtt, sensor, value)),
	];
	/** Waits until every client has had a further success. */
	const progress = async (): Promise<void> => {
		const before = Array.from(acknowledged.values(), (values) => ({ values, count: values.length }));
		const sample = (writer.lastSeq + 1) * BATCH_SAMPLES - 1;
		const isDone = () =>
			watcher.has(writer.sensorId, sample) && before.every(({ count, values }) => values.length > count);
		await waitUntil(() => problems.length > 0 || isDone(), { what: "traffic on every listener" });
	};
	try {
		await progress();
		await work();
		await progress();
	} finally {
		isRunning = false;
		clearInterval(writing);
		await Promise.all(clients);
		await writer.drain().finally(() => socket.close());
		keepAlive.destroy();
	}
	for (const [sensor, values] of acknowledged) {
		const lost = async () => {
			const stored = new Set((await server.history(sensor, "level"))?.v);
			return values.filter((value) => !stored.has(value));
		};
		await waitUntil(async () => (await lost()).length === 0).catch(async () => {
			problems.push(`${sensor} lost ${await lost()}`);
		});
	}
	return [...new Set(problems), ...writer.problems, ...(await differences(server, writer))];
}

async function post(url: string, agent: http.Agent | false, level: number, delayMs = 0): Promise<true> {
	const options = { method: "POST", agent, rejectUnauthorized: false };
	const request = (url.startsWith("https") ? https : http).request(url, options);
	setTimeout(() => request.end(JSON.stringify({ level })), delayMs);
	const [response] = (await once(request, "response")) as [http.IncomingMessage];
	const body = (await response.toArray()).join("");
	if (response.statusCode! >= 300) throw new Error(`status ${response.statusCode} ${body}`);
	return true;
}

/** Publishes on a new connection. A reload may close it, but must not refuse it. */
async function publish(port: number, sensor: string, level: number): Promise<boolean> {
	const options = { reconnectPeriod: 0, connectTimeout: 60_000 };
	const client = await connectAsync(`mqtt://127.0.0.1:${port}`, options, false).catch((error) => {
		if (error.code === "ECONNREFUSED") throw error;
	});
	if (client === undefined) return false;
	const { promise, resolve } = Promise.withResolvers<boolean>();
	client.on("error", () => resolve(false)).on("close", () => resolve(false));
	client.publish(`sensocto/${sensor}`, JSON.stringify({ level }), { qos: 1 }, (error) => resolve(!error));
	return promise.finally(() => client.end(true));
}
