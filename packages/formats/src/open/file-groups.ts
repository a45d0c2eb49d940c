import { originIn, timesPathOf } from "../bids/bids-origin.ts";
import { BidsSidecars, readBids } from "../bids/read-bids.ts";
import { readBidsExport } from "../bids/read-bids-export.ts";
import { brainVisionFiles, isBrainVision, readBrainVision } from "../brainvision/read-brainvision.ts";
import type { FileSource } from "../recording/recording.ts";
import { isBinary, wholeText } from "../recording/text-stream.ts";
import { needsTable } from "../table/table-recipe.ts";
import { readWfdb } from "../wfdb/read-wfdb.ts";
import { byteText } from "./detect-format.ts";
import type { ReadRecording } from "./read-recording.ts";

/** A recording that consists of several files. The first one is its main file. */
export interface FileGroup {
	readonly format: string;
	readonly files: readonly FileSource[];
	readonly read: ReadRecording;
}

const stemOf = (name: string): string => name.replace(/\.[^./]*$/, "").toLowerCase();

/** The files of an import or an archive, indexed so that a large archive does not take quadratic time. */
export class FileIndex {
	/** The first bytes of each file. */
	readonly heads: ReadonlyMap<FileSource, Uint8Array>;
	readonly byName: ReadonlyMap<string, FileSource>;
	readonly byStem: ReadonlyMap<string, readonly FileSource[]>;
	readonly sidecars: BidsSidecars;

	constructor(heads: ReadonlyMap<FileSource, Uint8Array>) {
		const files = [...heads.keys()];
		this.heads = new Map(heads);
		this.byName = new Map(files.map((file) => [file.name.toLowerCase(), file]));
		this.byStem = Map.groupBy(files, ({ name }) => stemOf(name));
		this.sidecars = new BidsSidecars(files);
	}
}

/** Returns the recording of which this is the main file, or undefined if its format needs no other files. */
export async function groupOf(file: FileSource, index: FileIndex): Promise<FileGroup | undefined> {
	const { byName, byStem, heads } = index;
	const folder = file.name.slice(0, file.name.lastIndexOf("/") + 1);
	const named = (name: string) => byName.get(`${folder}${name}`.toLowerCase());
	const namesakes = () => byStem.get(stemOf(file.name))!.filter((other) => other !== file);
	if (/\.hea$/i.test(file.name)) {
		const text = await wholeText(file);
		const names = new Set(text.match(/^[^#\s]\S*/gm)?.slice(1, 10_000));
		const data = new Map(
			[...names].flatMap((name) => [named(name) ?? []].flat().map((each) => [name, each] as const)),
		);
		const isData = (other: FileSource): boolean => [...data.values()].includes(other);
		// An annotation file can have any extension, because WFDB uses the extension to identify the annotator.
		const annotations = namesakes().filter(
			(other) =>
				!isData(other) &&
				!/\.(?:dat|mat|edf|bdf|png|pdf|zip|xlsx)$/i.test(other.name) &&
				isBinary(heads.get(other)!),
		);
		return {
			format: "WFDB",
			files: [file, ...data.values(), ...annotations],
			read: (reading) => readWfdb({ name: file.name, text, data, annotations }, reading),
		};
	}
	if (isBrainVision(byteText(heads.get(file)!))) {
		const text = await wholeText(file);
		// Users often rename the three files without editing the names in the header.
		const find = (name: string, extension: RegExp) =>
			named(name) ?? namesakes().find((other) => extension.test(other.name));
		const names = brainVisionFiles(text);
		const [data, markers] = [find(names.data, /\.(?:eeg|dat|seg)$/i), find(names.markers, /\.vmrk$/i)];
		return {
			format: "BrainVision",
			files: [file, data ?? [], markers ?? []].flat(),
			read: (reading) => readBrainVision({ name: file.name, text, data, markers }, reading),
		};
	}
	if (!/\.tsv$/i.test(file.name)) return undefined;
	const sidecars = await index.sidecars.of(file);
	if (sidecars === undefined) return undefined;
	const origin = originIn(sidecars.fields);
	const timesPath = timesPathOf(file.name).toLowerCase();
	// Files that are selected one by one have no folders.
	const times = byName.get(folder === "" ? timesPath.replace(/^.*\//, "") : timesPath);
	const exactTimes = origin !== undefined && times !== file ? times : undefined;
	return {
		format: "BIDS",
		files: [file, ...sidecars.files].concat(exactTimes ?? []),
		read: (reading) => {
			const isOverridden = needsTable(reading.recipe) || reading.options.rateHz !== undefined;
			if (origin === undefined || isOverridden) return readBids(file, sidecars.fields, reading);
			return readBidsExport({ file, origin, sidecar: sidecars.fields, times: exactTimes }, reading);
		},
	};
}
