import { openAsBlob, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { gunzipSync } from "node:zlib";
import { queryDatabase } from "../../apps/server/test/harness/query-database.ts";
import { writeEdf } from "../edf-file.ts";
import type { SensoctoServer } from "../sensocto-server.ts";

/** A recording in which every channel repeats two minutes of a real ECG. */
export interface Recording {
	readonly sensorId: string;
	readonly channels: number;
	readonly seconds: number;
	readonly rateHz: 125 | 250;
}

/** The start of every recording. */
export const START_MS = Date.UTC(2020, 0, 1);

const ECG_FILE = "../../packages/simulator/recordings/ecg/edb-e0103-250hz.csv.gz";
const ECG_HZ = 250;
const ECG_SECONDS = 120;
const MAX_MILLIVOLTS = 10;
const POLL_MS = 500;

/** Imports a recording as an EDF file. */
export async function importRecording(server: SensoctoServer, recording: Recording): Promise<void> {
	const { channels, sensorId } = recording;
	const file = join(server.dataDir, `${sensorId}.edf`);
	// For a signal named ECG, a long window would show the heart rate instead.
	const labels = Array.from({ length: channels }, (_, index) => `Curve ${index + 1}`);
	writeEdf(file, {
		...recording,
		labels,
		day: "01",
		maxMicrovolts: 1_000 * MAX_MILLIVOLTS,
		records: recordsOf(recording),
	});
	const body = new FormData();
	body.set("sensor", sensorId);
	body.set("file", await openAsBlob(file), `${sensorId}.edf`);
	const url = `http://127.0.0.1:${server.port}/api/imports`;
	let response = await fetch(`${url}?zone=UTC`, { method: "POST", body });
	rmSync(file);
	for (;;) {
		const result = (await response.json()) as { import?: { id: string; state: string } };
		const { id, state } = result.import ?? {};
		if (state === "done") return;
		if (state !== "waiting" && state !== "running")
			throw new Error(`the import failed: ${JSON.stringify(result)}`);
		await sleep(POLL_MS);
		response = await fetch(`${url}/${id}`);
	}
}

/** Waits until the server has summarised the imported hours, or until the timeout. Returns how many are left. */
export async function awaitSummaries(server: SensoctoServer, timeoutMs: number): Promise<number> {
	const deadline = performance.now() + timeoutMs;
	for (;;) {
		const left = await queryDatabase(
			server.dataDir,
			"select from history_hours where dirty and hour < '2021-01-01'",
		);
		if (left.length === 0 || performance.now() > deadline) return left.length;
		await sleep(4 * POLL_MS);
	}
}

function recordsOf({ channels, rateHz }: Recording): Buffer {
	const lines = gunzipSync(readFileSync(join(import.meta.dirname, ECG_FILE)))
		.toString()
		.trim()
		.split("\n");
	const millivolts = lines.map(Number).filter(Number.isFinite);
	const samples = Int16Array.from({ length: ECG_SECONDS * channels * rateHz }, (_, index) => {
		const block = Math.floor(index / rateHz);
		// Each channel is one second ahead of the previous one.
		const seconds = Math.floor(block / channels) + (block % channels) + (index % rateHz) / rateHz;
		return (millivolts[Math.round(seconds * ECG_HZ) % millivolts.length]! / MAX_MILLIVOLTS) * 32_767;
	});
	return Buffer.from(samples.buffer);
}
