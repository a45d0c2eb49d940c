import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { findProgram } from "./find-program.ts";
import { freePort } from "./free-port.ts";
import { launchProcess } from "./launch-process.ts";
import { LaunchedService } from "./launched-service.ts";

/** Startup timeout for a broker, in ms. */
const READY_MS = 15_000;

/**
 * Starts `nats-server` on a free port of the loopback interface. Returns undefined if it is not installed.
 *
 * @param configuration The text of its configuration file.
 */
export async function launchNats(configuration = ""): Promise<LaunchedService | undefined> {
	const program = findProgram("nats-server");
	if (program === undefined) return undefined;
	const directory = mkdtempSync(path.join(tmpdir(), "nats-"));
	const port = await freePort();
	const file = path.join(directory, "nats.conf");
	writeFileSync(file, `host: 127.0.0.1\nport: ${port}\n${configuration}\n`);
	const broker = await launchProcess(program, ["-c", file, "-sd", directory]);
	await broker.waitForOutput(/Server is ready/, READY_MS);
	return new LaunchedService(`nats://127.0.0.1:${port}`, broker, directory);
}

/**
 * Starts `mosquitto` on the loopback interface. Returns undefined if it is not installed.
 *
 * @param wantedPort Default: a free port.
 * @param options Further lines of its configuration file.
 */
export async function launchMosquitto(
	wantedPort?: number,
	options = "",
): Promise<LaunchedService | undefined> {
	const program = findProgram("mosquitto");
	if (program === undefined) return undefined;
	const directory = mkdtempSync(path.join(tmpdir(), "mosquitto-"));
	const port = wantedPort ?? (await freePort());
	const settings = path.join(directory, "mosquitto.conf");
	writeFileSync(
		settings,
		`listener ${port} 127.0.0.1\nallow_anonymous true\npersistence false\nlog_dest stderr\n${options}\n`,
	);
	const broker = await launchProcess(program, ["-c", settings]);
	await broker.waitForOutput(/running/, READY_MS);
	return new LaunchedService(`mqtt://127.0.0.1:${port}`, broker, directory);
}
