import { isRecord, type JsonRecord, phrase } from "@sensocto/protocol";
import type { FileSource, Reading, SampleBlock } from "../recording/recording.ts";
import { wholeText } from "../recording/text-stream.ts";
import { readTable } from "../table/read-table.ts";
import { MISSING } from "./bids-origin.ts";

/** Maximum size of a sidecar, in bytes. */
const MAX_SIDECAR_BYTES = 1_000_000;

/** Splits `dir/sub-01_task-rest_physio.json` into `dir/` and the parts between the underscores. */
function partsOf(name: string): { folder: string; entities: string[] } {
	const at = name.lastIndexOf("/") + 1;
	return {
		folder: name.slice(0, at),
		entities: name
			.slice(at)
			.replace(/\.\w+$/, "")
			.split("_"),
	};
}

/** Maximum number of sidecars with one suffix in a folder, and of those that apply to one table. */
const MAX_SIDECARS = { folder: 200, table: 8 };

/** The JSON files that may describe BIDS tables. */
export class BidsSidecars {
	/** The JSON files, keyed by folder and BIDS suffix (such as `physio`). */
	readonly #files: ReadonlyMap<string, readonly FileSource[]>;

	readonly #byName: ReadonlyMap<string, FileSource>;

	constructor(files: readonly FileSource[]) {
		const json = files.filter(({ name, size }) => /\.json$/i.test(name) && (size ?? 0) <= MAX_SIDECAR_BYTES);
		this.#byName = new Map(json.map((file) => [file.name, file]));
		this.#files = Map.groupBy(json, ({ name }) => `${partsOf(name).folder}${partsOf(name).entities.at(-1)}`);
	}

	/**
	 * Finds and merges a table's sidecars. By the inheritance principle, a sidecar applies if it is in the table's folder
	 * or above, and the table's name has all parts of its name. The most specific one takes precedence.
	 */
	async of(table: FileSource): Promise<{ files: FileSource[]; fields: JsonRecord } | undefined> {
		const { entities, folder } = partsOf(table.name);
		const ends = [0, ...Array.from(folder.matchAll(/\//g), ({ index }) => index + 1)].slice(
			-MAX_SIDECARS.table,
		);
		const inherited = ends
			.flatMap(
				(end) =>
					this.#files.get(`${folder.slice(0, end)}${entities.at(-1)}`)?.slice(0, MAX_SIDECARS.folder) ?? [],
			)
			.filter(({ name }) => partsOf(name).entities.every((each) => entities.includes(each)));
		const own = this.#byName.get(table.name.replace(/\.tsv$/i, ".json")) ?? [];
		const files = [...new Set(inherited.concat(own))]
			.sort((a, b) => a.name.length - b.name.length)
			.slice(-MAX_SIDECARS.table);
		let fields: JsonRecord = {};
		for (const file of files) {
			const text = await wholeText(file);
			try {
				fields = { ...fields, ...(JSON.parse(text) as JsonRecord) };
			} catch {
				return undefined; // The file is then opened by itself, which reports the syntax error.
			}
		}
		const { Columns: names, SamplingFrequency: rate } = fields;
		const isDescribed = hasHeader(table) ? files.length > 0 : Array.isArray(names) && Number(rate) > 0;
		return isDescribed ? { files, fields } : undefined;
	}
}

/** Returns whether a table has a header and a time column, unlike a continuous recording. */
const hasHeader = ({ name }: FileSource): boolean => /_(?:beh|events)\.tsv$/i.test(name);

/** Returns the unit that a sidecar states for a column. */
function unitOf(column: unknown): string | null {
	const unit = isRecord(column) ? column.Units : undefined;
	return typeof unit === "string" && unit !== MISSING ? unit : null;
}

/** Reads a BIDS table with the names, units and timing in its sidecars. */
export function readBids(
	file: FileSource,
	fields: JsonRecord,
	reading: Reading,
): AsyncGenerator<SampleBlock> {
	if (hasHeader(file))
		return readTable(file, reading, { separator: "\t", unitOf: (name) => unitOf(fields[name]) });
	const names = (fields.Columns as unknown[]).map(String);
	const offsetS = Number(fields.StartTime) || 0;
	if (offsetS !== 0)
		reading.note(
			"times_changed",
			phrase`${file.name} begins ${offsetS} s after the start time, as its sidecar specifies.`,
		);
	return readTable(file, reading, {
		headLines: 0,
		separator: "\t",
		rateHz: Number(fields.SamplingFrequency),
		offsetMs: offsetS * 1_000,
		names,
		units: names.map((name) => unitOf(fields[name])),
	});
}
