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
export const target =
	"join ≤ 2 s, pulse within 100 ms, no video for hidden tiles, no call code in the first load, a mesh call outlives the server, pictures back ≤ 5 s after Janus is killed";

const JOIN_MS = 2_000;
const PULSE_MS = 100;
const JANUS_MS = 5_000;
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
	const holds = hiddenBytes === 0 && callScriptsInFirstLoad === 0 && framesWithoutServer > 0;
	const shares = [
		median(joinMs) / JOIN_MS,
		median(errors) / PULSE_MS,
		janusMs ? median(janusMs) / JANUS_MS : 0,
	];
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
		met: holds && janusMs !== null && shares.every((share) => share <= 1),
		acceptable: holds && shares.every((share) => share <= 1 / 0.6),
		notes: [
			"The room's page contains only the button that loads the call.",
			...(janusMs ? [] : ["Janus was not measured: it needs root and the program janus."]),
		],
	};
}
