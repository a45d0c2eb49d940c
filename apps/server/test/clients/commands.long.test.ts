import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { BoardStream } from "@sensocto/boards";
import { SensoctoSocket } from "@sensocto/client";
import { findPython, launchProcess } from "@sensocto/testkit";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { Commanded } from "../harness/commanded.ts";
import { PYTHON_PACKAGE } from "../harness/python-package.ts";
import { TestServer, temporaryDirectory } from "../launch-server.ts";
import { installedPath } from "../programs/installed-programs.ts";

const EXAMPLES = path.join(import.meta.dirname, "../../../../examples");
const PYTHON = findPython("websockets");
const MICROPYTHON = installedPath("micropython/bin/micropython");
const WITHIN = { timeout: 30_000, interval: 100 };
const CONFIRMED = { state: "confirmed" };

const directory = temporaryDirectory();
let server: TestServer;
beforeAll(async () => {
	server = await TestServer.launch();
});
afterAll(async () => {
	await server?.stop();
	rmSync(directory, { recursive: true });
});

async function run(program: string, ...args: string[]) {
	const env = {
		no_proxy: "127.0.0.1",
		PYTHONUNBUFFERED: "1",
		PYTHONDONTWRITEBYTECODE: "1",
		PYTHONPATH: path.join(PYTHON_PACKAGE, "src"),
	};
	const child = await launchProcess(program, [...args, server.url], { env });
	onTestFinished(async () => void (await child.stop()));
	return child;
}

function boardProgram(): string {
	const program = readFileSync(path.join(EXAMPLES, "esp32/main.py"), "utf8");
	const copy = path.join(directory, "main.py");
	writeFileSync(
		copy,
		program.replace("192.168.1.20", "127.0.0.1").replace("PORT = 4000", `PORT = ${server.port}`),
	);
	return copy;
}

it.for([
	{
		sensor: "desk",
		program: process.execPath,
		args: () => ["--conditions=sensocto-source", path.join(EXAMPLES, "switch.ts")],
	},
	{ sensor: "shelf", program: PYTHON, args: () => [path.join(EXAMPLES, "python/switch.py")] },
	{
		sensor: "my-board",
		program: existsSync(MICROPYTHON) ? MICROPYTHON : PYTHON,
		args: () => [boardProgram()],
	},
])("the example of the sensor $sensor switches its LED", async ({ args, program, sensor }, { skip }) => {
	if (program === undefined) return skip("no python3 with the packages of .ci/requirements.txt");
	const device = await run(program, ...args());
	const lamp = new Commanded(server, sensor, "lamp");
	await expect.poll(() => lamp.reported(), WITHIN).toBe(false);
	for (const isOn of [true, false]) {
		expect(await lamp.send(isOn)).toMatchObject(CONFIRMED);
		expect(await lamp.reported()).toBe(isOn);
	}
	await device.waitForOutput(/^(LED on|True)\s+(LED off|False)$/m);
});

it.skipIf(!PYTHON)("a Python handler may block, and refuses with an exception", async () => {
	const device = await run(PYTHON!, path.join(import.meta.dirname, "../harness/python-controls.py"));
	const speed = new Commanded(server, "pump", "speed");
	await expect.poll(async () => (await speed.reported()) ?? device.output, WITHIN).toBe(0);
	expect(await speed.send(90)).toMatchObject({ state: "refused", reason: "The pump is too hot." });
	expect(await speed.send(40)).toMatchObject(CONFIRMED);
	expect(await speed.send(50)).toMatchObject(CONFIRMED);
	await expect
		.poll(async () => (await server.history("pump", "speed"))?.v, WITHIN)
		.toEqual([0, 39, 40, 49, 50]);
});

it("a board gets each value under its own name, with the recipe's scale reversed once", async () => {
	const state: Record<string, string> = { "Fan speed": "10", Relay: "1" };
	const lines: string[] = [];
	const send = async (bytes: Uint8Array): Promise<void> => {
		const line = new TextDecoder().decode(bytes);
		const [name = "", value = ""] = line.trim().split("=");
		lines.push(line);
		state[name] = value;
	};
	const socket = new SensoctoSocket(server.url);
	const board = new BoardStream(
		socket,
		{ sensorId: "uno", sensorName: "Uno", connectorType: "cli", send },
		() => {},
	);
	socket.connect();
	await board.open();
	const print = () => board.write(Buffer.from(`Fan speed: ${state["Fan speed"]}  Relay: ${state.Relay}\n`));
	const timer = setInterval(print, 20);
	onTestFinished(async () => {
		clearInterval(timer);
		await socket.close();
		await board.close();
	});
	const [fan, relay] = [new Commanded(server, "uno", "Fan_speed"), new Commanded(server, "uno", "Relay")];
	await expect.poll(() => fan.reported(), WITHIN).toBe(10);
	const { recipe } = await fan.request("GET", "/api/sensors/uno/recipe");
	Object.assign(recipe.columns["Fan speed"], { name: "Ventilator", factor: 0.1, offset: 5 });
	Object.assign(recipe.columns.Relay, { factor: -1, offset: 1 });
	await fan.request("PUT", "/api/sensors/uno/recipe", { recipe });
	await expect.poll(() => Promise.all([fan.reported(), relay.reported()]), WITHIN).toEqual([6, 0]);

	await fan.define({ kind: "number", min: 5, max: 30, step: 0.1 });
	await relay.define({ kind: "switch" });
	expect(await fan.send(28.5)).toMatchObject(CONFIRMED);
	expect(await relay.send(true)).toMatchObject(CONFIRMED);
	expect(lines).toEqual(["Fan speed=235\n", "Relay=0\n"]);
});
