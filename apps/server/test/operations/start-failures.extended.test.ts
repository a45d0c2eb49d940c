import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import path from "node:path";
import { CLI_PROGRAM, launchProcess, temporaryDataDirectory } from "@sensocto/testkit";
import { afterAll, expect, it } from "vitest";

const DATA_DIR = temporaryDataDirectory("sensocto-failures-");
const FILE = path.join(DATA_DIR, "not-a-certificate");
writeFileSync(FILE, "text");

const busy = createServer().listen(0, "127.0.0.1");
await once(busy, "listening");
const PORT = String((busy.address() as AddressInfo).port);
afterAll(() => void busy.close());

async function fail(args: string[], settings: Record<string, string>): Promise<string> {
	const env = {
		DATA_DIR,
		PORT: "0",
		HOST_SENSOR: "false",
		LOG_FORMAT: "text",
		LOG_LEVEL: "warn",
		...settings,
	};
	const child = await launchProcess(process.execPath, [CLI_PROGRAM, ...args], { cwd: DATA_DIR, env });
	expect((await child.exited).code).toBeGreaterThan(0);
	return child.output;
}

it.each([
	["a busy port", ["start"], { PORT }, `Port ${PORT} is in use`],
	["another machine's address", ["start"], { HOST: "192.0.2.77" }, "HOST=192.0.2.77 is not an address"],
	["a file as the data folder", ["start"], { DATA_DIR: FILE }, FILE],
	[
		"a damaged certificate",
		["start"],
		{ SHARE_ENABLED: "true", SHARE_HOST: "127.0.0.1", SHARE_PORT: "0", SHARE_CERTIFICATE: FILE },
		"Cannot read a certificate",
	],
	["an invalid setting of another command", ["admin", "--invite"], { PORT: "many" }, 'PORT="many"'],
])("states %s once, without a stack", async (_name, args, settings, text) => {
	const output = await fail(args, settings);
	expect(output.split(text), output).toHaveLength(2);
	expect(output).not.toMatch(/^ +at |supervis/im);
});

it("still gives programs the error as JSON", async () => {
	const lines = (await fail(["start"], { PORT, LOG_FORMAT: "json" })).split("\n");
	expect(lines.filter((line) => line.startsWith("{")).map((line) => JSON.parse(line))).toContainEqual(
		expect.objectContaining({
			msg: "the server could not start",
			err: expect.objectContaining({ code: "EADDRINUSE" }),
		}),
	);
});
