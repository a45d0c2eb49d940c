import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { writeEdf } from "../edf-file.ts";
import { ECG_HZ, ecgSignal } from "../load/ecg-signal.ts";
import type { Rig } from "./rig.ts";

/** The time of the first stored sample. */
export const START = Date.UTC(2020, 0, 1);

const AS_BEATS = encodeURIComponent(JSON.stringify({ rr: { type: "rr" } }));

export const iso = (ms: number): string => new Date(ms).toISOString();

/** Imports a file, and waits for the result. A column `rr` holds heartbeats, even if they do not match its times. */
export const importFile = (rig: Rig, name: string, content: string | Buffer, sensor: string) =>
	rig.send(
		"POST",
		`/api/imports?wait=60&zone=UTC&sensor=${sensor}&name=${name}${name === "rr.csv" ? `&signals=${AS_BEATS}` : ""}`,
		Buffer.from(content),
	);

/** Returns an EDF file with an ECG in each channel. */
export function edfOf(labels: string[], seconds: number): Buffer {
	const folder = mkdtempSync(path.join(tmpdir(), "sensocto-bench-files-"));
	const ecg = Int16Array.from(ecgSignal(60 * ECG_HZ * labels.length), (mv) => Math.round(mv * 1_000));
	try {
		const file = path.join(folder, "file.edf");
		writeEdf(file, {
			labels,
			day: "01",
			rateHz: ECG_HZ,
			maxMicrovolts: 32_767,
			seconds,
			records: Buffer.from(ecg.buffer),
		});
		return readFileSync(file);
	} finally {
		rmSync(folder, { recursive: true });
	}
}
