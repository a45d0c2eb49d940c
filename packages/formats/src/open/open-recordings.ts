import { phrase } from "@sensocto/protocol";
import { type Member, readArchive } from "../archive/archive-recording.ts";
import { gunzip } from "../archive/gunzip.ts";
import { UnpackBudget } from "../archive/unpack-budget.ts";
import type { Recipe } from "../recipe/recipe.ts";
import { firstBytes } from "../recording/byte-stream.ts";
import { recipeOfOptions } from "../recording/import-options.ts";
import type { FileSource, Reading, ReadOptions, SampleBlock } from "../recording/recording.ts";
import { isUnreadable, unreadable } from "../recording/unreadable.ts";
import { MAX_WORKBOOK_MB, readWorkbook } from "../xlsx/read-workbook.ts";
import { byteText, detectFormat, type Format, generatedFormat } from "./detect-format.ts";
import { type FileGroup, FileIndex, groupOf } from "./file-groups.ts";
import { readRecording } from "./read-recording.ts";

/** A recording, stored in one file or in several related files. An archive counts as one recording. */
export interface Recording {
	/** Name of the main file. */
	readonly name: string;
	/** Display name of the format, e.g. `EDF`. */
	readonly format: string;
	readonly files: readonly FileSource[];
	/** Reads the recording from the beginning. Blocks may be empty. */
	read(reading: Reading): AsyncGenerator<SampleBlock>;
}

/** Number of leading bytes used for format detection. */
const HEAD_BYTES = 4_096;

const MAX_UNPACKED_BYTES = 8 * 2 ** 30;

interface Opening {
	readonly budget: UnpackBudget;
	readonly recipe: Recipe;
	/** Whether the files are in an archive, where an unreadable file does not affect the others. */
	readonly isPacked: boolean;
}

/**
 * Detects the format of each file, primarily by its content, and groups related files into recordings.
 *
 * @param maxUnpackedBytes limit for the total content of gzip files and ZIP archives
 * @throws SensoctoError `unreadable_file` for a file in an unknown format
 */
export function openRecordings(
	files: readonly FileSource[],
	options: ReadOptions = {},
	maxUnpackedBytes = MAX_UNPACKED_BYTES,
): Promise<Recording[]> {
	return openFiles(files, {
		budget: new UnpackBudget(files, maxUnpackedBytes),
		recipe: recipeOfOptions(options),
		isPacked: false,
	});
}

async function openFiles(files: readonly FileSource[], opening: Opening): Promise<Recording[]> {
	const recordings: Recording[] = [];
	const heads = new Map<FileSource, Uint8Array>();
	const originals = new Map<FileSource, FileSource>();
	const attempt = (file: FileSource, step: () => Promise<void>): Promise<void> =>
		step().catch((error: unknown) => {
			if (!opening.isPacked || !isUnreadable(error) || opening.budget.isExceeded) throw error;
			heads.delete(file);
			recordings.push(failed(file, error));
		});
	const add = ({ files: own, format, read }: FileGroup): void => {
		const { name } = own[0]!;
		recordings.push({
			name,
			format,
			files: own.map((file) => originals.get(file) ?? file),
			read: (reading) => readRecording(name, read, reading),
		});
	};
	for (const packed of files)
		await attempt(packed, async () => {
			const head = await headOf(packed);
			const file = byteText(head).startsWith("\x1f\x8b") ? gunzip(packed, opening.budget) : packed;
			heads.set(file, file === packed ? head : await headOf(file));
			originals.set(file, packed);
		});
	const index = new FileIndex(heads);
	const grouped = new Set<FileSource>();
	for (const file of heads.keys())
		await attempt(file, async () => {
			const group = await groupOf(file, index);
			if (group === undefined) return;
			for (const part of group.files) grouped.add(part);
			add(group);
		});
	const rest = [...heads].filter(([file]) => !grouped.has(file));
	const hasRate = opening.recipe.time?.rate_hz !== undefined && files.length === 1;
	for (const [file, head] of [
		...rest.filter(([each]) => !sidecarFormat(each)),
		...rest.filter(([each]) => sidecarFormat(each)),
	])
		await attempt(file, async () => {
			const owner = sidecarFormat(file);
			const at = owner === undefined ? -1 : recordings.findIndex(({ format }) => format === owner);
			if (at !== -1) recordings[at] = withSkippedNote(file, recordings[at]!);
			else if (
				byteText(head).startsWith("PK\x03\x04") &&
				file.size !== null &&
				(!opening.isPacked || /\.xlsx$/i.test(file.name))
			)
				recordings.push(await openZip(file, opening));
			else add(single(file, await detectFormat(file, head, hasRate, opening.recipe)));
		});
	return sharingOptions(recordings);
}

const headOf = async (file: FileSource): Promise<Uint8Array> =>
	new Uint8Array(await firstBytes(file.open(), HEAD_BYTES));

const single = (file: FileSource, [format, read]: Format): FileGroup => ({
	format,
	files: [file],
	read: (reading) => read(file, reading),
});

/** Opens a ZIP archive, or an Excel workbook, which is one too. */
async function openZip(packed: FileSource, { budget, isPacked, recipe }: Opening): Promise<Recording> {
	const { unzip } = await import("../archive/unzip.ts");
	const file = isPacked ? await inMemory(packed) : packed;
	const parts = await unzip(file, budget);
	const has = (path: string): boolean => parts.some(({ name }) => name === path);
	if (has("mimetype") && has("content.xml"))
		throw unreadable(
			file.name,
			phrase`the unsupported format ${"OpenDocument"}`,
			phrase`Save the table as CSV.`,
		);
	const isWorkbook = has("xl/workbook.xml");
	const members: Member[] = isWorkbook
		? []
		: await openFiles(withoutRoot(parts), { budget, recipe, isPacked: true });
	const { emptyFormulas, sheets } = isWorkbook
		? await readWorkbook(file, parts)
		: { emptyFormulas: 0, sheets: [] };
	for (const sheet of sheets) {
		const { format, read } = single(
			sheet,
			await generatedFormat(sheet, recipe.time?.rate_hz !== undefined && sheets.length === 1, recipe, true),
		);
		members.push({ name: sheet.name, format, read: (reading) => readRecording(sheet.name, read, reading) });
	}
	const shared = isWorkbook ? sharingOptions(members) : members;
	return {
		name: file.name,
		format: isWorkbook ? "Excel" : "ZIP",
		files: [packed],
		read: (reading) => {
			if (emptyFormulas > 0)
				reading.note(
					"left_out",
					phrase`${file.name}: formulas without a result were skipped (${emptyFormulas}). Recalculate the workbook, check it for errors, and save it again.`,
				);
			return readArchive(file.name, shared, budget, reading);
		},
	};
}

/** Loads a workbook from an archive, whose entries have no random access. */
async function inMemory(file: FileSource): Promise<FileSource> {
	const bytes = await firstBytes(file.open(), MAX_WORKBOOK_MB * 1_048_576);
	return {
		name: file.name,
		size: bytes.length,
		open: async function* (range) {
			yield bytes.subarray(range?.from, range?.to);
		},
	};
}

/** Removes the folder that contains all files from their names, and sorts them by name. */
function withoutRoot(files: readonly FileSource[]): FileSource[] {
	const root = /^[^/]*\//.exec(files[0]?.name ?? "")?.[0] ?? "";
	const length = files.every(({ name }) => name.startsWith(root)) ? root.length : 0;
	return files
		.map((file) => ({ ...file, name: file.name.slice(length) }))
		.sort((a, b) => (a.name < b.name ? -1 : 1));
}

function sharingOptions<T extends Member>(recordings: T[]): T[] {
	if (recordings.filter(({ format }) => format !== "").length < 2) return recordings;
	return recordings.map((recording) => ({
		...recording,
		read: (reading: Reading) => {
			reading.isShared = true;
			return recording.read(reading);
		},
	}));
}

/** Returns a recording without a format that throws the error when it is read. */
function failed(file: FileSource, error: Error): Recording {
	const read = (): never => {
		throw error;
	};
	return { name: file.name, format: "", files: [file], read };
}

/**
 * If the file is a known sidecar file without samples, returns the name of its format. Such files are common because
 * users often select all files in a folder.
 */
function sidecarFormat({ name, size }: FileSource): string | undefined {
	if (/\.(?:atr|qrs|xws)$/i.test(name)) return "WFDB";
	return /(?:^|\/)info\.txt$/.test(name) || (size === 0 && /(?:tags|IBI)\.csv$/.test(name))
		? "Empatica E4"
		: undefined;
}

function withSkippedNote({ name }: FileSource, recording: Recording): Recording {
	return {
		...recording,
		read: (reading) => {
			reading.note("left_out", phrase`${name} contains no samples and was skipped.`);
			return recording.read(reading);
		},
	};
}
