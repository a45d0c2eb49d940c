import { rmSync } from "node:fs";
import path from "node:path";
import { CLI_PROGRAM, launchProcess } from "@sensocto/testkit";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { Commanded } from "../harness/commanded.ts";
import { TestServer, temporaryDirectory } from "../launch-server.ts";
import { describeWith, outputOf } from "./installed-programs.ts";
import { LED_SKETCH, SIMAVR_HEADER, SimulatedUno } from "./simulated-uno.ts";

const WITHIN = { timeout: 60_000, interval: 250 };

describeWith(SIMAVR_HEADER, "an Arduino Uno in simavr", () => {
	const folder = temporaryDirectory();
	const port = path.join(folder, "port");
	let server: TestServer;
	let uno: SimulatedUno;

	beforeAll(async () => {
		uno = new SimulatedUno(folder);
		server = await TestServer.launch();
	}, 180_000);

	afterAll(async () => {
		await server?.stop();
		rmSync(folder, { recursive: true });
	});

	async function plugIn(sketch = path.join(import.meta.dirname, "simulated-uno.ino")) {
		const board = await uno.start(sketch, port);
		onTestFinished(async () => void (await board.stop()));
		return board;
	}

	/** Returns the counter's values since each start of the sketch. */
	async function runs(): Promise<number[][]> {
		const found: number[][] = [];
		for (const count of (await server.history("uno", "Count"))?.v ?? []) {
			if (!(count > found.at(-1)?.at(-1))) found.push([]);
			found.at(-1)!.push(count);
		}
		return found;
	}

	it("keeps its signals through a reset and an unplugged cable", async () => {
		const board = await plugIn();
		const command = [CLI_PROGRAM, "connect", port, "--sensor", "uno", "--url", server.url];
		const connect = await launchProcess(process.execPath, command);
		onTestFinished(async () => void (await connect.stop()));
		const hasCounted = (run: number) =>
			expect.poll(async () => (await runs())[run]?.length, WITHIN).toBeGreaterThan(100);
		await hasCounted(0);
		expect(await outputOf(process.execPath, command, { code: 1 })).toContain("in use by another program");

		process.kill(board.pid, "SIGUSR1");
		await hasCounted(1);
		await board.stop();
		await connect.waitForOutput(/was disconnected/);
		await plugIn();
		await hasCounted(2);
		process.kill(connect.pid, "SIGINT");
		expect((await connect.exited).code, connect.output).toBe(0);

		const counted = await runs();
		expect(counted).toHaveLength(3);
		expect(counted[1]![0]).toBe(0);
		for (const counts of counted) expect(counts).toEqual(counts.map((_, n) => counts[0]! + n));
		expect((await server.sensor("uno"))?.attributes).toMatchObject([
			{ attribute_id: "Count" },
			{ attribute_id: "Temperature", unit: "°C", last_value: { payload: 21.5 } },
		]);
		expect(connect.output).toContain("Sensor 3 found at address 0x76");
	});

	it("switches the LED of the example, in the board's own scale", async () => {
		const board = await plugIn(LED_SKETCH);
		const connect = await launchProcess(process.execPath, [
			CLI_PROGRAM,
			"connect",
			port,
			"--sensor",
			"led",
			"--url",
			server.url,
		]);
		onTestFinished(async () => void (await connect.stop()));
		const led = new Commanded(server, "led", "LED");
		await expect.poll(() => led.reported(), WITHIN).toBe(0);
		await led.define({ kind: "switch" });
		expect(await led.send(true)).toMatchObject({ state: "confirmed" });
		await board.waitForOutput(/LED on/);
		expect(await led.send(false)).toMatchObject({ state: "confirmed" });
		await board.waitForOutput(/LED on.*LED off/s);

		const { recipe } = await led.request("GET", "/api/sensors/led/recipe");
		Object.assign(recipe.columns.LED, { factor: 10, offset: 5 });
		await led.request("PUT", "/api/sensors/led/recipe", { recipe });
		await expect.poll(() => led.reported(), WITHIN).toBe(5);
		await led.define({ kind: "number", min: 5, max: 15, step: 10 });
		expect(await led.send(15)).toMatchObject({ state: "confirmed" });
		await board.waitForOutput(/LED on.*LED off.*LED on/s);

		await board.stop();
		await connect.waitForOutput(/was disconnected/);
		expect(await led.send(5)).toMatchObject({ state: "refused", reason: "The board is not connected." });
	});
});
