import { createHash } from "node:crypto";
import { gunzipSync } from "node:zlib";
import { Uint8ArrayReader, Uint8ArrayWriter, ZipReader } from "@zip.js/zip.js";

/** The fields that an EDF header has for each signal, with their widths in bytes. */
const EDF_SIGNAL_FIELDS = {
	name: 16,
	transducer: 80,
	unit: 8,
	physical_min: 8,
	physical_max: 8,
	digital_min: 8,
	digital_max: 8,
	prefiltering: 80,
	samples: 8,
	reserved: 32,
};

/** The start of a comment that describes a column of a CSV export in JSON. */
const COLUMN = "# column: ";

/** Returns the parts of an exported file that programs read, so that a difference names its part. */
export async function exportContent(format: string, bytes: Buffer): Promise<unknown> {
	if (format === "edf") return edfContent(bytes);
	if (format === "bids") return zipContent(bytes);
	const lines = bytes.toString().split("\n");
	if (format === "ndjson") return { head: JSON.parse(lines[0]!), rows: lines.slice(1).join("\n") };
	const isComment = (line: string): boolean => line.startsWith("#");
	const comments = lines
		.filter(isComment)
		.map((line) => (line.startsWith(COLUMN) ? JSON.parse(line.slice(COLUMN.length)) : line));
	return { comments, rows: lines.filter((line) => !isComment(line)).join("\n") };
}

/** Reads the file by the specification of EDF+, without the project's reader. */
function edfContent(bytes: Buffer): object {
	const text = (at: number, width: number): string => bytes.toString("latin1", at, at + width).trim();
	const count = Number(text(252, 4));
	const signals = Array.from({ length: count }, (): Record<string, string> => ({}));
	let at = 256;
	for (const [field, width] of Object.entries(EDF_SIGNAL_FIELDS))
		for (const signal of signals) {
			signal[field] = text(at, width);
			at += width;
		}
	const data = signals.map((): Buffer[] => []);
	while (at < bytes.length)
		for (const [index, { samples }] of signals.entries()) {
			data[index]!.push(bytes.subarray(at, at + 2 * Number(samples)));
			at += 2 * Number(samples);
		}
	const lists = Buffer.concat(data.at(-1)!).toString().split("\0");
	const annotations = lists
		.map((list) => list.split("\x14").filter(Boolean))
		.filter((list) => list.length > 1);
	const described = signals.slice(0, -1).map((signal, index) => ({
		...signal,
		prefiltering: { ...signal.prefiltering!.split("; ") },
		data: digest(data[index]!),
	}));
	return {
		header: text(0, 256),
		signals: described,
		annotations: annotations.map((list) => `${list.join(" ")}\n`).join(""),
	};
}

function digest(parts: Buffer[]): string {
	return createHash("sha256").update(Buffer.concat(parts)).digest("hex");
}

async function zipContent(bytes: Buffer): Promise<object[]> {
	const archive = new ZipReader(new Uint8ArrayReader(new Uint8Array(bytes)), { useWebWorkers: false });
	const files: object[] = [];
	for (const entry of await archive.getEntries()) {
		if (entry.directory) continue;
		const name = entry.filename;
		const stored = Buffer.from(await entry.getData(new Uint8ArrayWriter()));
		const text = (name.endsWith(".gz") ? gunzipSync(stored) : stored).toString();
		files.push({ name, content: name.endsWith(".json") ? JSON.parse(text) : text });
	}
	return files;
}
