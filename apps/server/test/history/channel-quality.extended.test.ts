import { readdirSync } from "node:fs";
import path from "node:path";
import { type ChannelFault, ChannelJudge } from "@sensocto/signals";
import { findExternalData } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import {
	type RecordedChannel,
	readChannels,
	readColumns,
	readEyeState,
} from "../harness/recorded-channels.ts";

const [MITDB, BIDMC, ECG, EEG] = ["mitdb", "bidmc", "ecg", "eeg"].map((name) =>
	findExternalData(`data/${name}`),
);
const FORMATS = findExternalData("formats");

const filesOf = (directory: string, pattern: RegExp): string[] =>
	readdirSync(directory)
		.filter((name) => pattern.test(name))
		.map((name) => path.join(directory, name));

/** Returns the seconds that a lane marks, which include the window of each verdict, and the faults. */
function marked({ rateHz, values }: RecordedChannel): { seconds: number; faults: Set<ChannelFault> } {
	const judge = new ChannelJudge(rateHz);
	const faults = new Set<ChannelFault>();
	let [markedMs, untilMs] = [0, 0];
	for (const [index, value] of values.entries()) {
		const timeMs = (1_000 * index) / rateHz;
		const fault = judge.push(timeMs, value);
		if (fault === undefined) continue;
		faults.add(fault);
		markedMs += Math.min(ChannelJudge.WINDOW_MS, timeMs - untilMs);
		untilMs = timeMs;
	}
	return { faults, seconds: markedMs / 1_000 };
}

const secondsOf = ({ rateHz, values }: RecordedChannel): number => values.length / rateHz;

/** Prints and returns the marked share of all channels' time. */
async function markedShare(
	files: string[],
	read: (file: string) => Promise<RecordedChannel[]> | RecordedChannel[],
): Promise<number> {
	let [channels, seconds, markedS] = [0, 0, 0];
	for (const file of files)
		for (const channel of await read(file)) {
			channels++;
			seconds += secondsOf(channel);
			markedS += marked(channel).seconds;
		}
	const figures = { channels, hours: seconds / 3_600, markedS, percent: (100 * markedS) / seconds };
	process.stdout.write(`${path.basename(files[0]!)}, …: ${JSON.stringify(figures)}\n`);
	return markedS / seconds;
}

const named = (pattern: RegExp) => async (file: string) =>
	(await readChannels(file)).filter(({ name }) => pattern.test(name));

describe("less than 1 % of the time is marked", { timeout: 300_000 }, () => {
	it.skipIf(!MITDB)("in the MIT-BIH Arrhythmia Database", async () => {
		const read = (file: string) => readChannels(file, file.replace(/hea$/, "dat"));
		expect(await markedShare(filesOf(MITDB!, /\.hea$/), read)).toBeLessThan(0.01);
	});

	it.skipIf(!BIDMC)("in BIDMC's ECGs", async () => {
		const read = (file: string) => readColumns(file, 125).filter(({ name }) => /^(I+|AV.|V|MCL)$/.test(name));
		expect(await markedShare(filesOf(BIDMC!, /\.gz$/), read)).toBeLessThan(0.01);
	});

	it.skipIf(!ECG)("in the European ST-T and the Noise Stress Test Database", async () => {
		const read = (file: string) => readColumns(file, Number(/(\d+)hz/.exec(file)![1]));
		expect(await markedShare(filesOf(ECG!, /^(edb|nstdb).*\.gz$/), read)).toBeLessThan(0.01);
	});

	it.skipIf(!FORMATS)("in a sleep EEG", async () => {
		expect(await markedShare([path.join(FORMATS!, "edf/short_psg.edf")], named(/^EEG/))).toBeLessThan(0.01);
	});

	it.skipIf(!EEG)("in the EEG Motor Movement/Imagery Dataset", async () => {
		expect(await markedShare(filesOf(EEG!, /^S001R/), readChannels)).toBeLessThan(0.01);
	});

	it.skipIf(!EEG)("in the EEG During Mental Arithmetic Tasks", async () => {
		expect(await markedShare(filesOf(EEG!, /^Subject/), named(/^EEG/))).toBeLessThan(0.01);
	});

	it.skipIf(!EEG)("in EEG Eye State", async () => {
		const read = (file: string) => readEyeState(file).slice(0, -1);
		expect(await markedShare(filesOf(EEG!, /\.arff$/), read)).toBeLessThan(0.01);
	});
});

it.skipIf(!EEG)("marks the hum in OpenBCI's recording, and no other fault", async () => {
	const channels = await named(/EXG/)(filesOf(EEG!, /^OpenBCI/)[0]!);
	expect(channels).toHaveLength(8);
	for (const channel of channels) {
		const { faults, seconds } = marked(channel);
		expect([...faults]).toEqual(["hum"]);
		expect(seconds / secondsOf(channel)).toBeGreaterThan(0.95);
	}
});
