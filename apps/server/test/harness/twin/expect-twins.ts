/**
 * Runs each scenario on two servers, and changes only the samples that a reader may not see. Everything that the reader
 * receives must be equal, so this finds computed values, which the markers of the access model cannot.
 *
 * Importing this module starts the servers for the test file.
 */

import { DAY_MS } from "@sensocto/protocol";
import { chosenSeed } from "@sensocto/testkit";
import { afterAll, beforeAll, expect, vi } from "vitest";
import { Caller } from "../access-fixture.ts";
import { type Route, routesOf } from "../access-model/routes.ts";
import { SteppedServer } from "./stepped-server.ts";
import { SUPERSEDED, TwinRun } from "./twin-run.ts";

vi.setConfig({ testTimeout: 900_000 });

export const HIDDEN = { isHidden: true };

/** The names of a lent sensor's signals are its owner's data, and not the wearer's. */
export const WORN = { isHidden: true, hasSecretSignal: false };

/** Seconds after which variability, synchrony and the temperature's baseline are known. */
export const WARM_S = 72;

const startMs = Math.floor(Date.now() / DAY_MS - 1.5) * DAY_MS;
const servers = [new SteppedServer(startMs), new SteppedServer(startMs)];
let routes: Route[];

beforeAll(async () => {
	await Promise.all(servers.map((each) => each.start()));
	routes = await routesOf(await Caller.operator(servers[0]!.server));
});
afterAll(() => Promise.all(servers.map((each) => each.stop())));

/** Runs a scenario on both servers, and compares what the reader has received. Returns that as text. */
export async function expectTwins(
	scenario: (run: TwinRun) => Promise<void>,
	owner: "guest" | "user" = "user",
	host: "local" | "user" = "user",
): Promise<string> {
	const seed = chosenSeed(undefined);
	const runs = servers.map((server, twin) => new TwinRun(server, twin, seed, routes));
	const play = async (run: TwinRun): Promise<void> => {
		await run.start(owner, host);
		await scenario(run);
		await run.probe();
		await run.collectLive();
		await run.close();
	};
	await Promise.all(runs.map(play));
	const [one, other] = runs.map(({ received }) => Map.groupBy(received, ([source]) => source));
	const differences = [...new Set([...one!.keys(), ...other!.keys()])].flatMap((source) => {
		const [a, b] = [String(one!.get(source)), String(other!.get(source))];
		const wasAborted = source.startsWith(SUPERSEDED) && !(one!.has(source) && other!.has(source));
		if (a === b || wasAborted) return [];
		let at = 0;
		while (a[at] === b[at]) at++;
		return [source, ...[a, b].map((text) => text.slice(Math.max(0, at - 100), at + 60))].join("\n  ");
	});
	expect(differences.length, `seed ${seed}\n${differences.join("\n")}\n`).toBe(0);
	return runs[0]!.received.join("\n");
}
