import { execFileSync } from "node:child_process";
import { globSync, rmSync } from "node:fs";
import path from "node:path";
import { CLI_PROGRAM, launchProcess } from "@sensocto/testkit";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { TestServer, temporaryDirectory } from "../launch-server.ts";
import { describeWith, outputOf } from "./installed-programs.ts";

const ARDUINO = "/usr/share/arduino/hardware/arduino/avr";
const SIMAVR = "/usr/include/simavr";
const WITHIN = { timeout: 60_000, interval: 250 };

describeWith(`${SIMAVR}/parts/uart_pty.h`, "an Arduino Uno in simavr", () => {
	const folder = temporaryDirectory();
	const [firmware, simulator, port] = ["sketch.elf", "simulated-uno", "port"].map((name) =>
		path.join(folder, name),
	);
	let server: TestServer;

	beforeAll(async () => {
		const source = (extension: string) => path.join(import.meta.dirname, `simulated-uno.${extension}`);
		const core = `${ARDUINO}/cores/arduino`;
		const uno = [
			"-mmcu=atmega328p",
			"-DF_CPU=16000000L",
			"-DDECIMAL_DIG=__DECIMAL_DIG__",
			`-I${core}`,
			`-I${ARDUINO}/variants/standard`,
		];
		const small = [
			"-std=gnu++11",
			"-Os",
			"-w",
			"-fno-exceptions",
			"-ffunction-sections",
			"-Wl,--gc-sections",
		];
		const coreFiles = globSync(
			`${core}/{wiring.c,hooks.c,main.cpp,abi.cpp,Print.cpp,HardwareSerial.cpp,HardwareSerial0.cpp}`,
		);
		execFileSync("avr-gcc", [...uno, ...small, "-o", firmware, ...coreFiles, "-x", "c++", source("ino")]);
		const libraries = ["-lsimavrparts", "-lsimavr", "-lelf", "-lpthread", "-lutil"];
		const flags = ["-std=gnu23", "-O2", `-I${SIMAVR}`, `-I${SIMAVR}/parts`, "-o", simulator];
		execFileSync("gcc", [...flags, source("c"), ...libraries]);
		server = await TestServer.launch();
	}, 180_000);

	afterAll(async () => {
		await server?.stop();
		rmSync(folder, { recursive: true });
	});

	async function plugIn() {
		const board = await launchProcess(simulator, [firmware, port]);
		onTestFinished(async () => void (await board.stop()));
		await board.waitForOutput(/is running/);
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
});
