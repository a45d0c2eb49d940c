import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { SensoctoSocket, ViewerSession } from "@sensocto/client";
import { findPython, launchProcess, waitUntil } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { TestServer } from "../launch-server.ts";

const EXAMPLES = path.join(import.meta.dirname, "../../../../examples");

/** Interval that the server requests without viewers, in ms. A program that ignores responses keeps this interval. */
const UNWATCHED_MS = 5_000;

const PROGRAMS = [
	{ file: "first-device/device.mjs", command: process.execPath, sensor: "my-device", attribute: "heartrate" },
	{
		file: "first-device/device.py",
		command: findPython("websockets"),
		sensor: "my-device",
		attribute: "heartrate",
	},
	// Written for MicroPython. CPython supports all of it except the board's network module.
	{
		file: "esp32/main.py",
		command: findPython(),
		sensor: "my-board",
		attribute: "temperature",
	},
];

let server: TestServer;
let directory: string;
beforeAll(async () => {
	server = await TestServer.launch();
	directory = mkdtempSync(path.join(tmpdir(), "sensocto-first-device-"));
});
afterAll(async () => {
	rmSync(directory, { recursive: true, force: true });
	await server?.stop();
});

/** Creates a copy of the example that connects to the test server. */
function addressed(file: string): string {
	const copy = path.join(directory, path.basename(file));
	const program = readFileSync(path.join(EXAMPLES, file), "utf8")
		.replace("127.0.0.1:4000", `127.0.0.1:${server.port}`)
		.replace("192.168.1.20", "127.0.0.1")
		.replace("PORT = 4000", `PORT = ${server.port}`);
	writeFileSync(copy, program);
	return copy;
}

describe("the introductory examples", () => {
	it.for(PROGRAMS)("$file streams data and follows the requested interval", async (program, { skip }) => {
		const { attribute, command, file, sensor } = program;
		if (command === undefined) return skip("no python3 with the packages of .ci/requirements.txt");
		const device = await launchProcess(command, [addressed(file)]);
		await waitUntil(async () => (await server.sensor(sensor))?.status === "online", { timeoutMs: 30_000 });
		const socket = new SensoctoSocket(server.url);
		socket.connect();
		const viewer = new ViewerSession(socket, { viewId: file, encoding: "columns" });
		await viewer.open();
		const times: number[] = [];
		await viewer.stream(sensor, attribute, { seedMs: 0 }, (block) => times.push(...block.times));
		const isQuick = (): boolean =>
			times.some((time, index) => index > 0 && time - times[index - 1]! < UNWATCHED_MS / 2);
		await waitUntil(isQuick, { timeoutMs: 60_000 });
		expect(device.running).toBe(true);
		await socket.close();
		await device.stop();
	});
});
