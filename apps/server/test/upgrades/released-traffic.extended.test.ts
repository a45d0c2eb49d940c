import { execFile } from "node:child_process";
import path from "node:path";
import { promisify } from "node:util";
import { chosenSeed, SeededRng } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { hasCommit, installRelease, PREVIOUS_RELEASE } from "../harness/previous-release.ts";
import { generateTraffic, generateUploads, type Traffic } from "../harness/traffic/devices.ts";

const DEVICES = Number(process.env.TRAFFIC_DEVICES ?? 1_500);

type History = readonly (readonly [time: number, value: number])[];

async function play(directory: string, traffic: readonly Traffic[]): Promise<History[]> {
	const program = path.join(import.meta.dirname, "../harness/traffic/play.ts");
	const played = promisify(execFile)(process.execPath, [program, directory], { maxBuffer: 2 ** 30 });
	played.child.stdin!.end(JSON.stringify(traffic));
	return JSON.parse((await played).stdout);
}

/** Whether a history ends with exactly the expected samples, and has no more than the device has measured. */
function isCorrect({ batchSize = 1, expected, measured, slackMs }: Traffic, history: History): boolean {
	if (history.length < expected.length || history.length > measured) return false;
	const stored = history.slice(-expected.length);
	const errorsMs = stored.map(([time], k) => time - expected[k]![0]);
	const keepsSpacing = (k: number): boolean =>
		k % batchSize === 0 || Math.abs(errorsMs[k]! - errorsMs[k - 1]!) < 1_000;
	return stored.every(
		([, value], k) => value === expected[k]![1] && Math.abs(errorsMs[k]!) <= slackMs && keepsSpacing(k),
	);
}

it.skipIf(!hasCommit(PREVIOUS_RELEASE))(
	"stores every device correctly that the previous release stores correctly",
	{ timeout: 900_000 },
	async () => {
		const rng = new SeededRng(chosenSeed());
		const traffic = Array.from({ length: DEVICES }, (_, k) =>
			k % 5 === 0 ? generateUploads(rng) : generateTraffic(rng),
		);
		const ours = await play(path.join(import.meta.dirname, "../../../.."), traffic);
		const theirs = await play((await installRelease(PREVIOUS_RELEASE)).directory, traffic);
		const correct = [...traffic.keys()].filter((k) => isCorrect(traffic[k]!, theirs[k]!));
		// An oracle that stored nothing would agree with everything.
		expect(correct.length).toBeGreaterThan(DEVICES / 3);
		const broken = new Set(
			correct.filter((k) => !isCorrect(traffic[k]!, ours[k]!)).map((k) => traffic[k]!.name),
		);
		expect([...broken].sort()).toEqual([]);
	},
);
