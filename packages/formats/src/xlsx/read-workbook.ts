import { phrase } from "@sensocto/protocol";
import { firstBytes } from "../recording/byte-stream.ts";
import type { FileSource } from "../recording/recording.ts";
import { CHUNK_ROWS, textFile, textOf } from "../recording/text-stream.ts";
import { unreadable } from "../recording/unreadable.ts";
import { rowText } from "../table/cells.ts";
import { DAY_ZERO_MS } from "../time/local-clock.ts";
import { attributeOf, XmlScanner } from "../xml/xml-scanner.ts";

/** Maximum size of a workbook, packed and unpacked, in MB. read-excel-file holds all of it in memory. */
export const MAX_WORKBOOK_MB = 64;

/** Maximum number of cells, including the empty ones above and to the left of the last value of each sheet. */
const MAX_CELLS = 5_000_000;

/** The tables of a workbook. */
export interface Workbook {
	readonly sheets: readonly FileSource[];
	/** Number of formulas whose result is an error or was not saved. Their cells are read as empty. */
	readonly emptyFormulas: number;
}

/**
 * Converts each non-empty sheet of an Excel workbook to a tab-separated table.
 *
 * @param parts the files in the workbook's ZIP container
 * @throws SensoctoError `unreadable_file` if the workbook is damaged or too large
 */
export async function readWorkbook(file: FileSource, parts: readonly FileSource[]): Promise<Workbook> {
	const emptyFormulas = await checkCells(file, parts);
	const { default: readSheets } = await import("read-excel-file/universal");
	const bytes = new Uint8Array(await firstBytes(file.open(), file.size!));
	const all = await readSheets(bytes.buffer).catch(() => {
		throw unreadable(file.name, phrase`a damaged workbook`, phrase`Save it again.`);
	});
	const sheets = all.filter(({ data }) => data.length > 0);
	const tables = sheets.map(({ data, sheet }) =>
		textFile(
			sheets.length === 1
				? file.name
				: file.name.replace(/(\.\w+)?$/, (extension) => ` ${sheet}${extension}`),
			function* () {
				const tickMs = tickOf(data);
				for (let at = 0; at < data.length; at += CHUNK_ROWS)
					yield data
						.slice(at, at + CHUNK_ROWS)
						.map((row) => rowText(row.map((cell) => cellText(cell, tickMs))))
						.join("");
			},
		),
	);
	return { sheets: tables, emptyFormulas };
}

/**
 * Checks the workbook's size before parsing. read-excel-file allocates every cell up to the last one, so one distant
 * cell in a small file could exhaust the memory.
 *
 * @returns the number of formulas without a result
 */
async function checkCells(file: FileSource, parts: readonly FileSource[]): Promise<number> {
	const tooLarge = (): Error =>
		unreadable(
			file.name,
			phrase`more than ${MAX_CELLS} cells or ${MAX_WORKBOOK_MB} MB`,
			phrase`Save the table as CSV.`,
		);
	const xml = parts.filter(({ name }) => /\.(?:xml|rels)$/.test(name));
	const unpacked = xml.reduce((sum, { size }) => sum + size!, 0);
	if (Math.max(file.size!, unpacked) > MAX_WORKBOOK_MB * 1_048_576) throw tooLarge();
	let cells = 0;
	let emptyFormulas = 0;
	for (const part of xml) {
		let [rows, column] = [0, 0];
		const filled = { rows: 0, columns: 1 };
		// The parser allocates a row after the last value, but none of its cells.
		const size = (): number => filled.rows * filled.columns + (rows - filled.rows);
		let isSheet = false;
		let cellTag = "";
		let lacksResult = false;
		const open = (name: string, tag: string): void => {
			// Other parts use the same element names, such as the list of formulas in calcChain.xml.
			isSheet ||= name === "sheetData";
			if (!isSheet || (name !== "row" && name !== "c")) return;
			cellTag = tag;
			lacksResult = false;
			const place = /^([A-Z]*)(\d*)$/.exec(attributeOf(tag, "r") ?? "");
			if (place === null) throw unreadable(file.name, phrase`a damaged workbook`, phrase`Save it again.`);
			const stated = [...place[1]!].reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 64, 0);
			column = name === "row" ? 0 : Math.max(column + 1, stated);
			rows = Math.max(rows + Number(name === "row"), Number(place[2]));
		};
		const close = (name: string, text: string): void => {
			if (isSheet && (name === "v" || name === "is")) {
				filled.rows = Math.max(1, rows);
				filled.columns = Math.max(filled.columns, column);
			}
			if (cells + size() > MAX_CELLS) throw tooLarge();
			if (name === "f") lacksResult = isSheet;
			else if (name === "v" && lacksResult) lacksResult = !isResult(text, attributeOf(cellTag, "t"));
			else if (name === "c" && lacksResult) emptyFormulas++;
		};
		const scanner = new XmlScanner(file.name, { open, close });
		for await (const text of textOf(part)) scanner.write(text);
		cells += size();
	}
	return emptyFormulas;
}

/** A formula may return an empty text on purpose. */
const isResult = (text: string, type: string | undefined): boolean =>
	type === "str" || (type !== "e" && text !== "");

/**
 * Returns the apparent resolution of a sheet's dates: 1 or 10 ms. Dates are rounded to it, because read-excel-file
 * truncates them to whole ms, so that x.250 s can become x.249 s.
 */
function tickOf(rows: readonly (readonly unknown[])[]): number {
	const isFiner = (cell: unknown): boolean =>
		cell instanceof Date && (cell.getUTCMilliseconds() + 1) % 10 > 1;
	return rows.some((row) => row.some(isFiner)) ? 1 : 10;
}

function cellText(cell: unknown, tickMs: number): string {
	if (!(cell instanceof Date)) return String(cell ?? "");
	const ms = Math.round(cell.getTime() / tickMs) * tickMs;
	if (Number.isNaN(new Date(ms).getTime())) return "#VALUE!";
	const text = new Date(ms).toISOString().slice(0, -1);
	const hours = Math.floor((ms - DAY_ZERO_MS) / 3_600_000);
	if (hours < 1_000) return `${hours}${text.slice(13)}`;
	return text.replace("T00:00:00.000", "");
}
