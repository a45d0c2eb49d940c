import { spawn } from "node:child_process";
import { once } from "node:events";
import { setTimeout as delay } from "node:timers/promises";
import { CLI_PROGRAM, freePort } from "@sensocto/testkit";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { AUTH_REQUIRED, Caller } from "../harness/access-fixture.ts";
import { TestServer } from "../launch-server.ts";

const WITHIN = { timeout: 30_000, interval: 100 };

let server: TestServer;
let ann: Caller;

beforeAll(async () => {
	server = await TestServer.launch({ ...AUTH_REQUIRED, PORT: String(await freePort()) });
	ann = await Caller.user(server);
});
afterAll(() => server?.stop());

/** Runs `sensocto connect -`. */
function connect(...args: string[]) {
	const child = spawn(process.execPath, [CLI_PROGRAM, "connect", "-", "--url", server.url, ...args]);
	onTestFinished(() => void child.kill("SIGKILL"));
	let output = "";
	for (const stream of [child.stdout, child.stderr]) stream.on("data", (text) => (output += text));
	const exited = once(child, "close").then(([code]) => code);
	const print = async (from: number, to: number): Promise<void> => {
		for (let n = from; n < to; n++) {
			child.stdin.write(`Weight: ${n} kg\r\n`);
			await delay(10);
		}
	};
	return { exited, print, input: child.stdin, output: () => output };
}

async function stored(sensorId: string): Promise<number[]> {
	const text: string = await ann.ok("GET", `/api/export?format=ndjson&sensors=${sensorId}`);
	return text
		.trim()
		.split("\n")
		.flatMap((line) => JSON.parse(line).payload ?? []);
}

it("stores every value once although the server is killed, and applies the recipe in a later run", {
	timeout: 120_000,
}, async () => {
	const board = connect("--sensor", "scale", "--token", ann.token);
	await expect.poll(board.output, WITHIN).toContain(`${server.url}/sensors/scale`);
	board.input.write("ht: 77 kg\r\n\x1b]0;title\x07Scale 2 is ready\r\n");
	await board.print(0, 200);
	process.kill(server.process.pid, "SIGKILL");
	await board.print(200, 300);
	board.input.end();
	await expect.poll(board.output, WITHIN).toContain("Waiting for the server");
	server = await server.restart();
	ann.server = server;
	expect(await board.exited, board.output()).toBe(0);
	expect(await stored("scale")).toEqual(Array.from({ length: 300 }, (_, n) => n));
	expect(board.output()).toContain("\n> Scale 2 is ready\n");
	expect(board.output()).toContain("Found: Weight (kg)");

	const { recipe } = await ann.ok("GET", "/api/sensors/scale/recipe");
	recipe.columns.Weight.factor = 10;
	await ann.ok("PUT", "/api/sensors/scale/recipe", { recipe });
	const again = connect("--sensor", "scale", "--token", ann.token);
	again.input.end("\nWeight: 50 kg\n");
	expect(await again.exited, again.output()).toBe(0);
	expect((await stored("scale")).slice(299)).toEqual([299, 500]);
});

it("converts every sample in the old scale after a factor is corrected while the board streams", async () => {
	const board = connect("--sensor", "corrected", "--token", ann.token);
	const timer = setInterval(() => board.input.write("Weight: 5 kg\n"), 20);
	onTestFinished(() => clearInterval(timer));
	const path = "/api/sensors/corrected";
	await expect.poll(() => stored("corrected"), WITHIN).toContain(5);
	const { recipe } = await ann.ok("GET", `${path}/recipe`);
	recipe.columns.Weight.factor = 10;
	const { conversions } = await ann.ok("PUT", `${path}/recipe`, { recipe });
	const [{ attribute_id: attribute, factor, offset, to }] = conversions;
	await ann.ok("POST", `${path}/samples/rescale`, { attribute, factor, offset, to });
	const count = (await stored("corrected")).length;
	await expect.poll(async () => (await stored("corrected")).length, WITHIN).toBeGreaterThan(count + 20);
	clearInterval(timer);
	board.input.end();
	await board.exited;
	expect(new Set(await stored("corrected"))).toEqual(new Set([50]));
}, 60_000);

it("lets a second command feed a sensor only if that is named", { timeout: 60_000 }, async () => {
	const first = connect("--token", ann.token);
	await expect.poll(first.output, WITHIN).toContain("/sensors/board");
	const second = connect("--token", ann.token);
	expect(await second.exited).toBe(1);
	expect(second.output()).toContain("Another program is feeding the sensor board");
	const named = connect("--sensor", "board", "--token", ann.token);
	await expect.poll(named.output, WITHIN).toContain("/sensors/board");
	first.input.write("\n");
	await first.print(0, 3);
	first.input.end();
	expect(await first.exited, first.output()).toBe(0);
	expect(await stored("board")).toEqual([0, 1, 2]);
});

it("names a missing token, an unreachable server and binary data", { timeout: 60_000 }, async () => {
	const binary = connect("--sensor", "binary", "--token", ann.token);
	binary.input.end(Uint8Array.from({ length: 500 }, (_, n) => (n * 151) % 256));
	for (const [run, remedy] of [
		[connect(), "pass it with --token"],
		[connect("--url", `http://127.0.0.1:${await freePort()}`), "is not reachable"],
		[binary, "binary data, not text"],
	] as const) {
		expect(await run.exited).toBe(1);
		expect(run.output()).toContain(remedy);
	}
});
