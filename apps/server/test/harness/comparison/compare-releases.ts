import { execFileSync } from "node:child_process";
import { rmSync } from "node:fs";
import { temporaryDirectory } from "../../launch-server.ts";
import { ComparedServer, type Release } from "./compared-server.ts";
import { differences } from "./differences.ts";
import { accounts } from "./script/accounts.ts";
import { alarms } from "./script/alarms.ts";
import { apiDescription } from "./script/api-description.ts";
import { channelDevices } from "./script/channel-devices.ts";
import { dailyImports } from "./script/daily-imports.ts";
import { guidedSession } from "./script/guided-session.ts";
import { httpDevices } from "./script/http-devices.ts";
import { mistakes } from "./script/mistakes.ts";
import { mqttDevices } from "./script/mqtt-devices.ts";
import { commandLine, monitoring } from "./script/operations.ts";
import { repairs } from "./script/repairs.ts";
import { sharing } from "./script/sharing.ts";
import { storedHistory } from "./script/stored-history.ts";
import { viewers } from "./script/viewers.ts";

type Scene = (server: ComparedServer) => Promise<void>;

/** Scenes that mostly wait for time to pass. They run beside the others. */
const WAITING: readonly Scene[] = [guidedSession, alarms, sharing];

const BUSY: readonly Scene[] = [
	httpDevices,
	mqttDevices,
	channelDevices,
	viewers,
	dailyImports,
	storedHistory,
	repairs,
	accounts,
	mistakes,
	apiDescription,
	commandLine,
];

const STOP_MS = 60_000;

/**
 * Runs the script twice against both releases, and returns the differences. The first run is on new installations, and its
 * lines start with `new`. For the second, both releases start on the data of the previous one, and its lines start with `upgraded`.
 */
export async function compareReleases(previous: Release, current: Release): Promise<string[]> {
	const directories = [temporaryDirectory(), temporaryDirectory(), temporaryDirectory()] as const;
	const [kept, fresh, upgraded] = directories;
	try {
		const first = await runBoth([
			ComparedServer.launch(previous, kept),
			ComparedServer.launch(current, fresh),
		]);
		// Unlike Node's copy, this preserves the owner of the database's files.
		execFileSync("cp", ["-a", `${kept}/.`, upgraded]);
		const { setUp } = first[0]!;
		const second = await runBoth([
			ComparedServer.launch(previous, kept, setUp),
			ComparedServer.launch(current, upgraded, setUp),
		]);
		return [...linesOf("new", first), ...linesOf("upgraded", second)];
	} finally {
		for (const directory of directories) rmSync(directory, { recursive: true, force: true });
	}
}

function linesOf(run: string, [before, after]: readonly ComparedServer[]): string[] {
	const lines = differences(before!.transcript.entries(), after!.transcript.entries());
	return [...before!.transcript.failures, ...lines].map((line) => `${run}: ${line}`);
}

/** Runs the script on each server, and stops all of them even if one fails. */
async function runBoth(launches: readonly Promise<ComparedServer>[]): Promise<ComparedServer[]> {
	const runs = launches.map(async (launch) => {
		const server = await launch;
		try {
			await runScript(server);
			return server;
		} finally {
			await server.process.process.stop(STOP_MS);
		}
	});
	await Promise.allSettled(runs);
	return Promise.all(runs);
}

async function runScript(server: ComparedServer): Promise<void> {
	const inOrder = async (): Promise<void> => {
		for (const scene of BUSY) await scene(server);
	};
	await Promise.all([inOrder(), ...WAITING.map((scene) => scene(server))]);
	await monitoring(server);
}
