import { appendFileSync, writeFileSync } from "node:fs";
import { DAY_MS, MINUTE_MS } from "@sensocto/protocol";
import { bytes, chunk, f64, fitFile, u32 } from "../../packages/formats/src/testing/binary-files.ts";
import type { SeededRng } from "../../packages/testkit/src/seeded-rng.ts";
import { writeEdf } from "../edf-file.ts";

/** A generated file. */
export interface DataFile {
	readonly path: string;
	/** The number of samples that its import stores. */
	readonly samples: number;
	/** Its time range in ms since 1970. */
	readonly from: number;
	readonly to: number;
}

/** A kind of recording. */
export interface Dataset {
	/** The name of its file. */
	readonly name: string;
	/** The number of seconds or rows at the scale 1. */
	readonly length: number;
	write(path: string, length: number, rng: SeededRng): DataFile;
}

const START_MS = Date.UTC(2025, 0, 1);

/** Returns a sequence that drifts around `mean` in uniformly distributed steps. */
export function drift(rng: SeededRng, mean: number, maxStep: number): () => number {
	let offset = 0;
	return () => {
		offset = 0.98 * offset + maxStep * (2 * rng.next() - 1);
		return mean + offset;
	};
}

/** An EDF file with a noisy alpha rhythm and mains hum in each channel. */
function eeg(name: string, channels: number, rateHz: number, length: number): Dataset {
	const hum = Float64Array.from({ length: rateHz }, (_, at) => 300 * Math.sin((100 * Math.PI * at) / rateHz));
	const radius = 0.9;
	const feedback = 2 * radius * Math.cos((20 * Math.PI) / rateHz);
	const write: Dataset["write"] = (path, seconds, rng) => {
		const samples = new Int16Array(seconds * channels * rateHz);
		for (let channel = 0; channel < channels; channel++) {
			let last = 0;
			let beforeLast = 0;
			for (let start = channel * rateHz; start < samples.length; start += channels * rateHz)
				for (let at = 0; at < rateHz; at++) {
					const value = feedback * last - radius * radius * beforeLast + 600 * (rng.next() - 0.5);
					beforeLast = last;
					last = value;
					samples[start + at] = value + hum[at]!;
				}
		}
		const labels = Array.from({ length: channels }, (_, channel) => `EEG L${channel + 1}`);
		writeEdf(path, {
			labels,
			day: "15",
			rateHz,
			maxMicrovolts: 800,
			seconds,
			records: Buffer.from(samples.buffer),
		});
		const from = Date.UTC(2020, 0, 15);
		return { path, samples: samples.length, from, to: from + 1_000 * seconds };
	};
	return { name, length, write };
}

interface Table {
	readonly titles: readonly string[];
	/** The mean time between two rows. Each row is late by up to a quarter of it. */
	readonly stepMs: number;
	/** Returns a function that generates the cells of the next row. */
	cells(rng: SeededRng): () => (string | number)[];
	/** Default: one per title. */
	readonly samplesPerRow?: number;
}

/** A CSV file with ISO 8601 times. */
function table(name: string, length: number, { cells, samplesPerRow, stepMs, titles }: Table): Dataset {
	const write: Dataset["write"] = (path, rows, rng) => {
		const nextCells = cells(rng);
		let text = `time,${titles}\n`;
		for (let row = 0; row < rows; row++) {
			text += `${new Date(START_MS + (row + rng.next() / 4) * stepMs).toISOString()},${nextCells()}\n`;
			if (text.length < 1_000_000) continue;
			appendFileSync(path, text);
			text = "";
		}
		appendFileSync(path, text);
		return {
			path,
			samples: rows * (samplesPerRow ?? titles.length),
			from: START_MS,
			to: START_MS + rows * stepMs,
		};
	};
	return { name, length, write };
}

const numbered = (prefix: string, count: number): string[] =>
	Array.from({ length: count }, (_, index) => `${prefix}_${index + 1}`);

/** The columns of drifting numbers. Without `decimals`, they have all their digits. */
function drifting(titles: readonly string[], mean: number, maxStep: number, decimals?: number) {
	const cells: Table["cells"] = (rng) => {
		const columns = titles.map(() => drift(rng, mean, maxStep));
		return () => columns.map((next) => (decimals === undefined ? next() : next().toFixed(decimals)));
	};
	return { titles, cells };
}

/** Eight hours of 20 channels at 256 Hz. */
export const NIGHT = eeg("night.edf", 20, 256, 8 * 3_600);

/** Five minutes of 64 channels at 500 Hz. */
export const CAP = eeg("cap.edf", 64, 500, 300);

/** A year of one value per minute, of 10 signals. */
export const YEAR = table("year.csv", (365 * DAY_MS) / MINUTE_MS, {
	...drifting(numbered("zone", 10), 17, 0.2, 1),
	stepMs: MINUTE_MS,
});

/** A month of two signals, every 5 s. */
export const MONTH = table("month.csv", (30 * DAY_MS) / 5_000, {
	titles: ["temperature", "humidity"],
	stepMs: 5_000,
	cells(rng) {
		const [temperature, humidity] = [drift(rng, 14, 0.2), drift(rng, 62, 0.8)];
		return () => [temperature().toFixed(2), humidity().toFixed(1)];
	},
});

/** 25 000 rows of 200 columns. */
export const WIDE = table("wide.csv", 25_000, {
	...drifting(numbered("gauge", 200), 3, 2, 6),
	stepMs: 2_000,
});

/** A million rows of three columns with 64-bit numbers. */
export const TALL = table("tall.csv", 1_000_000, { ...drifting(numbered("axle", 3), 3, 2), stepMs: 25 });

/** A million rows, each with one value of one of 20 signals. */
export const LONG = table("long.csv", 1_000_000, {
	titles: ["name", "value"],
	stepMs: 125,
	samplesPerRow: 1,
	cells(rng) {
		const names = numbered("gauge", 20);
		const next = drift(rng, 3, 2);
		let row = 0;
		return () => [names[row++ % names.length]!, next().toFixed(4)];
	},
});

/** Ten minutes of 32 channels at 500 Hz, as Lab Streaming Layer records them. */
export const LAB: Dataset = {
	name: "lab.xdf",
	length: 600,
	write(path, seconds, rng) {
		const [channels, rateHz, stream] = [32, 500, u32(1)];
		const columns = Array.from({ length: channels }, () => drift(rng, 0, 15));
		const info = `<name>Amplifier</name><type>EEG</type><channel_count>${channels}</channel_count><nominal_srate>${rateHz}</nominal_srate><channel_format>float32</channel_format>`;
		const parts = [
			bytes("XDF:"),
			chunk(1, "<info><version>1.0</version><datetime>2025-01-01T00:00:00+0000</datetime></info>"),
			chunk(2, stream, `<info>${info}</info>`),
		];
		for (let second = 0; second < seconds; second++) {
			const rows = Array.from({ length: rateHz }, (_, at) => {
				const values = Float32Array.from(columns, (next) => next());
				return bytes([8], f64(second + (at + rng.next() / 4) / rateHz), new Uint8Array(values.buffer));
			});
			parts.push(chunk(3, stream, [4], u32(rateHz), ...rows), chunk(4, stream, f64(second, 0)));
		}
		writeFileSync(path, Buffer.concat(parts));
		return { path, samples: seconds * rateHz * channels, from: START_MS, to: START_MS + 1_000 * seconds };
	},
};

/** Ten hours of a bicycle computer: position, heart rate, cadence and power. */
export const RIDE: Dataset = {
	name: "ride.fit",
	length: 36_000,
	write(path, seconds, rng) {
		// The number, size and type of each field of the message `record`.
		const fields = [253, 4, 0x86, 0, 4, 0x85, 1, 4, 0x85, 3, 1, 2, 4, 1, 2, 7, 2, 0x84];
		const start = (START_MS - Date.UTC(1989, 11, 31)) / 1_000;
		const effort = drift(rng, 0, 2);
		const records = Array.from({ length: seconds }, (_, second) => {
			const extra = Math.round(effort());
			const position = u32(610_000_000 + 50 * extra, 120_000_000 + 700 * second);
			return bytes([0], u32(start + second), position, [140 + extra, 80 + extra, 180 + extra, 0]);
		});
		writeFileSync(path, fitFile([0x40, 0, 0, 20, 0, fields.length / 3], fields, Buffer.concat(records)));
		return { path, samples: 4 * seconds, from: START_MS, to: START_MS + 1_000 * seconds };
	},
};
