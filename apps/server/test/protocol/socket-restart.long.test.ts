import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { mkdtempSync, rmSync } from "node:fs";
import type { Server } from "node:http";
import { tmpdir } from "node:os";
import path from "node:path";
import { DurableStream, SensoctoSocket } from "@sensocto/client";
import { systemClock } from "@sensocto/supervision";
import { waitUntil } from "@sensocto/testkit";
import pino from "pino";
import { expect, it } from "vitest";
import { Application } from "../../src/application.ts";
import { readConfig } from "../../src/config.ts";

/** Returns the Node server that listens on a port. */
async function serverOf(port: number): Promise<Server> {
	let found: Server | undefined;
	const seen = (message: unknown): void => {
		found = (message as { server: Server }).server;
	};
	subscribe("http.server.request.start", seen);
	await fetch(`http://127.0.0.1:${port}/health/live`);
	unsubscribe("http.server.request.start", seen);
	return found!;
}

it("a device's session continues after the socket server crashes, with every sample stored once", async () => {
	const dataDir = mkdtempSync(path.join(tmpdir(), "sensocto-sockets-"));
	const application = new Application({
		config: readConfig({
			DATA_DIR: dataDir,
			PORT: "0",
			NODE_ENV: "test",
			SIMULATOR_ENABLED: "false",
			HOST_SENSOR: "false",
			LOAD_OVERRIDE: "normal",
		}),
		clock: systemClock,
		log: pino({ level: "silent" }),
		random: Math.random,
		onGiveUp: (error) => {
			throw error;
		},
	});
	await application.start();
	const url = `http://127.0.0.1:${application.port}`;
	const restarts = () =>
		application
			.tree()
			.children?.find(({ id }) => id === "Endpoint.Supervisor")
			?.children?.find(({ id }) => id === "SocketServer")?.restarts;
	const socket = new SensoctoSocket(url, { random: () => 0 });
	const stream = new DurableStream(socket, {
		sensorId: "belt",
		sensorName: "Belt",
		sensorType: "chest-belt",
		connectorType: "typescript",
		connectorId: "belts",
		connectorName: "Belts",
		provenance: "simulated",
		attributes: { steps: { attribute_type: "steps", sampling_rate: 1 } },
	});
	try {
		const t0 = Date.now() - 60_000;
		const record = (first: number, end: number) => {
			for (let n = first; n < end; n++) stream.record("steps", n, t0 + n * 100);
			stream.flush();
		};
		socket.connect();
		await stream.open();
		record(0, 50);
		await waitUntil(() => stream.storedSamples === 50);

		const before = restarts()!;
		record(50, 100);
		// An upgrade without a socket throws in the worker's own listener.
		(await serverOf(application.port)).emit("upgrade", {}, undefined);
		await waitUntil(() => restarts() === before + 1);
		record(100, 150);
		await waitUntil(() => stream.storedSamples === 150);

		const answer = await fetch(`${url}/api/sensors/belt/attributes/steps/history?from=${t0}&max_points=1000`);
		const { v } = (await answer.json()) as { v: number[] };
		expect(v).toEqual(Array.from({ length: 150 }, (_, n) => n));
	} finally {
		await stream.close();
		await socket.close();
		await application.stop();
		rmSync(dataDir, { recursive: true, force: true });
	}
});
