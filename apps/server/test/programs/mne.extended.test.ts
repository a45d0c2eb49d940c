import { rmSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { TestServer, temporaryDirectory } from "../launch-server.ts";
import { describeWith, installedPath, outputOf } from "./installed-programs.ts";
import { DURATION_S, ecgAt, GAP_S, RATE_HZ, recordGroup, START_MS, saveExport } from "./recorded-group.ts";

const PYTHON = installedPath("mne/bin/python");

/** Opens `a.edf` as docs/files.md describes, and prints what MNE has read. A warning is an error. */
const READ_EDF = `
import json, warnings
import mne

mne.set_log_level("WARNING")
warnings.simplefilter("error", RuntimeWarning)
raw = mne.io.read_raw_edf("a.edf")
print(json.dumps({
    "rateHz": raw.info["sfreq"],
    "startMs": raw.info["meas_date"].timestamp() * 1000,
    "channels": dict(zip(raw.ch_names, raw.get_data().tolist())),
    "annotations": [[each["description"], each["onset"], each["duration"]] for each in raw.annotations],
}))
`;

describeWith(PYTHON, "MNE", () => {
	let directory: string;
	let server: TestServer;
	beforeAll(async () => {
		directory = temporaryDirectory();
		server = await TestServer.launch();
		await recordGroup(server);
	});
	afterAll(async () => {
		await server?.stop();
		rmSync(directory, { recursive: true });
	});

	async function readExport(query: string) {
		await saveExport(server, `format=edf&${query}`, path.join(directory, "a.edf"));
		const env = { _MNE_FAKE_HOME_DIR: directory };
		return JSON.parse(await outputOf(PYTHON, ["-c", READ_EDF], { cwd: directory, env }));
	}

	const ecgInVolts = Array.from({ length: DURATION_S * RATE_HZ }, (_, n) =>
		expect.closeTo(ecgAt(n) / 1_000, 9),
	);

	it("reads the samples in volts, the rate, the start and the markers of an EDF export", async () => {
		const { annotations, channels, rateHz, startMs } = await readExport("sensors=anna&attributes=ecg,marker");
		expect({ rateHz, startMs }).toEqual({ rateHz: RATE_HZ, startMs: START_MS });
		expect(Object.values(channels)).toEqual([ecgInVolts]);
		expect(annotations).toEqual([
			["Baseline", 2, 0],
			[expect.stringMatching(/^Augen\söffnen$/), 12.5, 0],
		]);
	});

	it("reads a group with several rates, and marks a gap as bad", async () => {
		const { annotations, channels } = await readExport("sensors=anna,ben");
		expect(channels["ecg anna"]).toEqual(ecgInVolts);
		expect(annotations).toContainEqual([expect.stringMatching(/^Not in this file.*accelerometer/), 0, 0]);
		const end = GAP_S.to * RATE_HZ;
		expect(channels["ecg ben"].slice(end)).toEqual(ecgInVolts.slice(end));
		expect(annotations).toContainEqual([
			expect.stringMatching(/^BAD_ACQ_SKIP/),
			GAP_S.from,
			GAP_S.to - GAP_S.from,
		]);
	});
});
