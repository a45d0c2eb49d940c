import { closeSync, mkdtempSync, openAsBlob, openSync, rmSync, writeSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { BenchContext, Result } from "./benchmark.ts";
import { writeEdf } from "./edf-file.ts";
import { processUsage } from "./process-tree.ts";
import { SensoctoServer } from "./sensocto-server.ts";
import { median, significant } from "./statistics.ts";

export const name = "import";
export const description =
	"Uploads files to a running server, which parses and durably stores them: 20 million samples in 8 channels as EDF, 5 million as CSV, and 5 million as German CSV with local dates and decimal commas. Memory is measured with a 1 GB EDF file, of which one of 64 channels is stored";

const RATE = 500;
const GIGABYTE = 1_000_000_000;
const MB = 1_000_000;
const POLL_MS = 50;

interface Imported {
	readonly samplesPerSecond: number;
	/** Samples per CPU second of the server process, which is its throughput on a dedicated core. */
	readonly samplesPerCpuSecond: number;
	/** Peak memory growth of the server process, in bytes. */
	readonly grownBytes: number;
}

export async function run({ log, repeats, root }: BenchContext): Promise<Result> {
	const folder = mkdtempSync(path.join(tmpdir(), "sensocto-bench-files-"));
	const server = await SensoctoServer.start(root);
	try {
		// Measure this first, so that memory retained from earlier imports does not distort the result.
		const skipped = Object.fromEntries(
			Array.from({ length: 63 }, (_, index) => [`Curve ${index + 2}`, { skip: true }]),
		);
		const large = await send(server, writeCurves(folder, 64, GIGABYTE, "28"), JSON.stringify(skipped));
		const edf: Imported[] = [];
		const csv: Imported[] = [];
		const german: Imported[] = [];
		for (let turn = 0; turn < repeats; turn++) {
			// Vary the start date, because the server deduplicates imports of the same recording.
			const day = String(1 + turn).padStart(2, "0");
			edf.push(await send(server, writeCurves(folder, 8, 20_000_000 * 2, day)));
			csv.push(await send(server, writeCsv(folder, 5_000_000, turn, plainRow)));
			german.push(await send(server, writeCsv(folder, 5_000_000, turn, germanRow)));
			log(
				`${Math.round(edf.at(-1)!.samplesPerSecond)} samples/s as EDF, ${Math.round(csv.at(-1)!.samplesPerSecond)} as CSV, ${Math.round(german.at(-1)!.samplesPerSecond)} as German CSV`,
			);
		}
		return summarise({ EDF: edf, CSV: csv, "German CSV": german }, large);
	} finally {
		await server.stop();
		rmSync(folder, { recursive: true, force: true });
	}
}

/** Imports a file and waits until it is completely stored. */
async function send(server: SensoctoServer, file: string, signals?: string): Promise<Imported> {
	const url = `http://127.0.0.1:${server.port}/api/imports`;
	const form = new FormData();
	form.append("file", await openAsBlob(file), path.basename(file));
	if (signals !== undefined) form.append("signals", signals);
	const before = processUsage(server.pid);
	let peakBytes = before.rssBytes;
	let isDone = false;
	const watch = (async () => {
		while (!isDone) {
			peakBytes = Math.max(peakBytes, processUsage(server.pid).rssBytes);
			await sleep(POLL_MS);
		}
	})();
	const startedAt = performance.now();
	type ImportResponse = { import: { id: string; state: string; samples: number; problems: unknown } };
	let { import: latest } = (await (
		await fetch(`${url}?wait=0&zone=Europe/Berlin`, { method: "POST", body: form })
	).json()) as ImportResponse;
	while (latest.state === "waiting" || latest.state === "running") {
		await sleep(POLL_MS);
		latest = ((await (await fetch(`${url}/${latest.id}`)).json()) as ImportResponse).import;
	}
	const seconds = (performance.now() - startedAt) / 1_000;
	isDone = true;
	await watch;
	rmSync(file);
	if (latest.state !== "done")
		throw new Error(`the import ${latest.state}: ${JSON.stringify(latest.problems)}`);
	const cpuSeconds = (processUsage(server.pid).cpuUs - before.cpuUs) / 1e6;
	return {
		samplesPerSecond: latest.samples / seconds,
		samplesPerCpuSecond: latest.samples / cpuSeconds,
		grownBytes: peakBytes - before.rssBytes,
	};
}

/** Writes an EDF file of about `bytes` bytes, with 16-bit signals in one-second records. */
function writeCurves(folder: string, curves: number, bytes: number, day: string): string {
	const record = Buffer.alloc(curves * RATE * 2);
	for (let at = 0; at < record.length; at += 2)
		record.writeInt16LE(Math.round(Math.sin(at / 57) * 12_000), at);
	const file = path.join(folder, `curves-${day}.edf`);
	writeEdf(file, {
		labels: Array.from({ length: curves }, (_, index) => `Curve ${index + 1}`),
		day,
		rateHz: RATE,
		maxMicrovolts: 500,
		seconds: Math.ceil(bytes / record.length),
		records: Buffer.concat(Array.from({ length: 100 }, () => record)),
	});
	return file;
}

const plainRow = (time: number | string, cells: readonly string[]): string => `${time},${cells.join(",")}\n`;

function germanRow(time: number | string, cells: readonly string[]): string {
	const date =
		typeof time === "string"
			? time
			: new Date(time).toISOString().replace(/(\d+)-(\d+)-(\d+)T(.*)\.(\d+)Z/, "$3.$2.$1 $4,$5");
	return `${date};${cells.join(";").replaceAll(".", ",")}\r\n`;
}

/** Writes a CSV file with four signals. */
function writeCsv(folder: string, samples: number, turn: number, rowOf: typeof plainRow): string {
	const file = path.join(folder, `table-${turn}.csv`);
	const out = openSync(file, "w");
	writeSync(out, rowOf("time", ["a", "b", "c", "d"]));
	const startMs = Date.UTC(2021, turn, 1);
	let text = "";
	for (let row = 0; row < samples / 4; row++) {
		const value = Math.sin(row / 31);
		text += rowOf(startMs + row * 4, [
			value.toFixed(4),
			(value * 7).toFixed(3),
			`${row % 1_000}`,
			(value * 90).toFixed(2),
		]);
		if (text.length < MB) continue;
		writeSync(out, text);
		text = "";
	}
	writeSync(out, text);
	closeSync(out);
	return file;
}

function summarise(formats: Readonly<Record<string, readonly Imported[]>>, large: Imported): Result {
	const of = (all: readonly Imported[], metric: keyof Imported) => median(all.map((each) => each[metric]));
	const memory = large.grownBytes / MB;
	const rate = (value: number) => ({ value: significant(value, 3), unit: "1/s" });
	return {
		metrics: {
			...Object.fromEntries(
				Object.entries(formats).flatMap(([format, all]) => [
					[`${format}, samples/s`, rate(of(all, "samplesPerSecond"))],
					[`${format}, samples per CPU second`, rate(of(all, "samplesPerCpuSecond"))],
				]),
			),
			"memory for 1 GB": { value: significant(memory, 3), unit: "MB" },
		},
		notes: [
			"Rates are measured from the first byte sent until all samples are durable, and depend on background load.",
			"Memory is the growth of the server process, excluding PostgreSQL.",
		],
	};
}
