import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import type { BenchContext, Result } from "./benchmark.ts";
import { startBrowser } from "./load/browser.ts";
import type { CallMeasurements } from "./load/call-run.ts";
import { median, significant } from "./statistics.ts";

export const name = "call";
export const description =
	"Holds a call of three headless Chromium pages with cameras of 480×270 on one machine. Measures the time from Join until both remote pictures play, and how far the pulse is drawn from a flash in the picture at each beat of an emulated heart. Also measures the video that a hidden tile receives, the call code in the first load of a room, and the effects of killing the server and Janus";

const TIMEOUT_MS = 1_200_000;

export async function run({ root, repeats }: BenchContext): Promise<Result> {
	// Reports a missing browser or build as unavailable.
	await (await startBrowser(root)).close();
	const program = [process.execPath, join(root, "bench/load/call-run.ts"), String(repeats)];
	const lab = join(root, "scripts/network-lab.mjs");
	const { stdout } = await promisify(execFile)(process.execPath, [lab, ...program], { timeout: TIMEOUT_MS });
	const measured: CallMeasurements = JSON.parse(stdout);
	const { callScriptsInFirstLoad, framesWithoutServer, hiddenBytes, janusMs, joinMs, pulseMs } = measured;
	const errors = pulseMs.map(Math.abs);
	const ms = (value: number) => ({ value: significant(value, 3), unit: "ms" });
	return {
		metrics: {
			join: ms(median(joinMs)),
			"join, slowest": ms(Math.max(...joinMs)),
			"pulse to picture": ms(median(errors)),
			"pulse to picture, worst": ms(Math.max(...errors)),
			"video of a hidden tile": { value: hiddenBytes, unit: "B" },
			"call scripts in the first load": { value: callScriptsInFirstLoad, unit: "files" },
			"call scripts after the click": {
				value: significant(measured.callScriptBytes / 1_000, 3),
				unit: "kB gzip",
			},
			"frames in 3 s without the server": { value: framesWithoutServer, unit: "frames" },
			...(janusMs && {
				"Janus killed": ms(median(janusMs)),
				"Janus killed, slowest": ms(Math.max(...janusMs)),
			}),
		},
		missingPeers: janusMs ? [] : ["Janus (it needs root and the program janus)"],
		notes: ["The room's page contains only the button that loads the call."],
	};
}
