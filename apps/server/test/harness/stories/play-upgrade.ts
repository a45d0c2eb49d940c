import { execFileSync } from "node:child_process";
import { rmSync } from "node:fs";
import { freePort } from "@sensocto/testkit";
import { TestServer, temporaryDirectory } from "../../launch-server.ts";
import { AUTH_REQUIRED } from "../access-fixture.ts";
import { Household, type Progress, type StoredSignal } from "./household.ts";
import { RUNS, type Story } from "./story.ts";

type Command = [string, string[]];

/** The signals of a server, by their keys. */
export type Signals = ReadonlyMap<string, StoredSignal>;

/** An account can have 100 alarms. */
const STORIES_PER_ACCOUNT = 100;

/** A slow machine must not end an alarm by letting its sensor go offline. */
const SETTINGS = { ...AUTH_REQUIRED, SENSOR_GRACE_MS: "3600000" };

const STOP_MS = 60_000;

/**
 * Sends the first half of the stories to an earlier release. Both versions then get the second half, each on a copy of its
 * data directory. Returns the signals of both.
 */
export async function playUpgrade(
	stories: readonly Story[],
	earlier: Command,
	current: Command,
): Promise<{ earlier: Signals; current: Signals }> {
	const groups = [...Map.groupBy(stories, (_, index) => Math.floor(index / STORIES_PER_ACCOUNT)).values()];
	const kept = temporaryDirectory();
	const upgraded = temporaryDirectory();
	const accounts: Progress[] = [];

	/** Starts a server, runs a function for all households at once, and stops the server. */
	async function run<T>(
		command: Command,
		dataDir: string,
		progress: Progress[],
		use: (household: Household) => Promise<T>,
	): Promise<T[]> {
		const mqttPort = await freePort();
		const server = await TestServer.launch(
			{ ...SETTINGS, DATA_DIR: dataDir, MQTT_PORT: String(mqttPort) },
			command,
		);
		try {
			while (progress.length < groups.length) progress.push(await Household.register(server));
			return await Promise.all(
				groups.map((group, k) => use(new Household(group, progress[k]!, server, mqttPort))),
			);
		} finally {
			await server.process.stop(STOP_MS);
		}
	}

	async function playSecondHalf(command: Command, dataDir: string): Promise<Signals> {
		const progress = structuredClone(accounts);
		await run(command, dataDir, progress, (household) => household.play(RUNS[1]));
		const signals = await run(command, dataDir, progress, async (household) => {
			await household.play(RUNS[2]);
			return [...(await household.signals())];
		});
		return new Map(signals.flat());
	}

	try {
		await run(earlier, kept, accounts, async (household) => {
			await household.play(RUNS[0]);
			await household.setAlarms();
		});
		// Unlike Node's copy, this preserves the owner of the database's files.
		execFileSync("cp", ["-a", `${kept}/.`, upgraded]);
		const halves = [playSecondHalf(earlier, kept), playSecondHalf(current, upgraded)] as const;
		await Promise.allSettled(halves);
		return { earlier: await halves[0], current: await halves[1] };
	} finally {
		for (const directory of [kept, upgraded]) rmSync(directory, { recursive: true, force: true });
	}
}
