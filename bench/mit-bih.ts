import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { Unavailable } from "./benchmark.ts";

/** The interval at which the benchmarks play the leads, in ms. */
export const LEAD_INTERVAL_MS = 4;

/**
 * Returns the first lead of each of the first records of the MIT-BIH Arrhythmia Database, in mV. The bundled recordings
 * are too short, and repeating them would flatter every compressor.
 */
export function readLeads(root: string, count: number): Float64Array[] {
	const folder = join(root, "..", "shared", "data", "mitdb");
	const names = existsSync(folder) ? readdirSync(folder).filter((name) => name.endsWith(".dat")) : [];
	if (names.length < count) throw new Unavailable(`${count} MIT-BIH records are needed in ${folder}`);
	return names
		.sort()
		.slice(0, count)
		.map((name) => {
			// Format 212 stores one sample of each of two leads in three bytes.
			const bytes = readFileSync(join(folder, name));
			const level = (index: number): number => bytes.readUInt16LE(3 * index) & 0xfff;
			return Float64Array.from({ length: bytes.length / 3 }, (_, index) => (level(index) - 1_024) / 200);
		});
}
