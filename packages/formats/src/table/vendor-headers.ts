import { convertUnit } from "@sensocto/protocol";
import { cellsOf } from "./cells.ts";
import type { KnownLayout } from "./table-layout.ts";

/** The layout that a recording application describes above its table. */
export type VendorHeader = KnownLayout & { readonly format: string };

/** Recognises the header of a recording application. */
export function vendorHeaderOf(lines: readonly string[]): VendorHeader | undefined {
	return (
		biopacHeader(lines) ??
		appleEcgHeader(lines) ??
		polarFlowHeader(lines) ??
		openBciHeader(lines) ??
		actiGraphHeader(lines) ??
		physioNetHeader(lines)
	);
}

/** PhysioNet's text export can number the samples, and state their interval as the unit of that column. */
function physioNetHeader([titles = "", units = ""]: readonly string[]): VendorHeader | undefined {
	const seconds = /^\W*sample interval/.test(titles) && Number(/^\W*([\d.]+) sec/.exec(units)?.[1]);
	if (!seconds) return undefined;
	const separator = titles.includes(",") ? "," : "\t";
	const others = (line: string) => [null, ...line.replaceAll("'", "").split(separator).slice(1)];
	return {
		format: "Table",
		headLines: 2,
		separator,
		rateHz: 1 / seconds,
		names: others(titles),
		units: others(units),
	};
}

/** ActiLife states the order of its dates in the first line. Raw data has a rate, and an epoch length of 0. */
function actiGraphHeader(lines: readonly string[]): VendorHeader | undefined {
	const [title = "", , time = "", date = "", epoch = ""] = lines;
	const [, order, rate] =
		/Created By ActiGraph.* date format (\S+)(?: at (\d+) Hz)?/i.exec(title.slice(0, 200)) ?? [];
	if (order === undefined) return undefined;
	const epochS = epoch.match(/\d+/g)?.reduce((sum, part) => 60 * sum + Number(part), 0);
	const part = (letter: string) =>
		date.match(/\d+/g)?.[order.split(/\W/).findIndex((each) => each[0] === letter)];
	const start = `${["y", "M", "d"].map(part).join("/")} ${/\d[\d:]+/.exec(time)}`;
	return { format: "ActiGraph", rateHz: epochS ? 1 / epochS : Number(rate) || null, start };
}

/** Before version 5, the OpenBCI GUI wrote no header row. Its boards have 4, 8 or 16 channels and an accelerometer. */
function openBciHeader(lines: readonly string[]): VendorHeader | undefined {
	if (!lines.slice(0, 8).some((line) => line.startsWith("%Other Columns = EEG data in microvolts")))
		return undefined;
	const width = lines.find((line) => /^\d/.test(line))?.split(",").length ?? 0;
	const length =
		[16, 8].find((count) => width >= count + 4) ?? (width === 9 && !/\d:\d/.test(lines.join()) ? 8 : 4);
	const channels = Array.from({ length }, (_, at) => `EXG Channel ${at}`);
	return {
		format: "Table",
		names: ["Sample Index", ...channels, ...[0, 1, 2].map((at) => `Accel Channel ${at}`)],
	};
}

/** Polar Flow writes a summary with the date and the start time, and then a table with elapsed times. */
function polarFlowHeader([titles = "", summary = ""]: readonly string[]): VendorHeader | undefined {
	if (!titles.startsWith("Name,Sport,Date,Start time,")) return undefined;
	const [, , date = "", clock] = cellsOf(summary, ",");
	return { format: "Polar Flow", start: `${date.replace(/^(\d\d)-(\d\d)-(\d{4})$/, "$3-$2-$1")} ${clock}` };
}

const bare = (line: string | undefined): string => (line ?? "").replace(/[\t;, ]{1,500}$/, "").trim();

/**
 * AcqKnowledge writes the interval, the number of channels and two lines per channel. Depending on its options, rows
 * of column labels and sample counts follow, and the first column is the elapsed time.
 */
function biopacHeader(lines: readonly string[]): VendorHeader | undefined {
	const at = lines.slice(0, 8).findIndex((line) => /^[\d.,e+-]+ \w+\/sample$/.test(bare(line)));
	const countAt = lines.slice(0, 10).findIndex((line) => /^\d+ channels?$/.test(bare(line)));
	if (at === -1 || countAt < at) return undefined;
	const [interval, unit] = bare(lines[at]).split(/[ /]/) as [string, string];
	const stepMs = convertUnit(Number(interval.replace(",", ".")), unit, "ms") ?? 0;
	const count = Number.parseInt(lines[countAt]!, 10);
	let end = countAt + 1 + 2 * count;
	if (!(stepMs > 0) || end >= lines.length) return undefined;
	const column = (offset: number) =>
		Array.from({ length: count }, (_, index) => bare(lines[countAt + offset + 2 * index]));
	const hasLabels = /\bCH\d/.test(lines[end]!);
	const separator = ["\t", ";", ","].find((each) => lines[end]!.includes(each)) ?? (count > 1 ? " " : "\t");
	const cellsAt = (line: number) => cellsOf(bare(lines[line]), separator);
	const hasTime = cellsAt(end).length > count;
	if (hasLabels) end++;
	// Skip the row of sample counts. It has no time cell. In a table without a time column, it can be distinguished from
	// a row of samples only because all its cells are positive integers.
	const counts = cellsAt(end).filter((cell) => cell.trim() !== "");
	const isCounts = counts.length === count && counts.every((cell) => /^\s*[1-9]\d*(?: samples)?$/.test(cell));
	if (hasLabels && isCounts) end++;
	return {
		format: "BIOPAC text",
		headLines: end,
		separator,
		rateHz: 1_000 / stepMs,
		names: [...(hasTime ? [null] : []), ...column(1)],
		units: [...(hasTime ? [null] : []), ...column(2).map((each) => each || null)],
		start:
			lines
				.slice(0, countAt)
				.map((line) => /^Recording on: (.+)/.exec(bare(line))?.[1])
				.find(Boolean) ?? null,
	};
}

/**
 * Parses the header of an Apple Watch ECG. Lines are recognised by their values, because the labels and the number
 * format depend on the phone's language.
 */
function appleEcgHeader(lines: readonly string[]): VendorHeader | undefined {
	const headLines = lines.findIndex((line) => /^"?[-−]?[\d.,]+"?[;,\s]*$/.test(line));
	const above = lines.slice(0, Math.max(0, headLines)).map(bare);
	const find = (pattern: RegExp) => above.map((line) => pattern.exec(line)?.[1]).find(Boolean);
	const rate = find(/^[^,;\t]+[,;\t] ?"?(\d{3}(?:[.,]\d+)?)\s*(?:hertz|hercios|herz|hz|[^\p{ASCII}]+)"?$/iu);
	const start = find(/[,;\t] ?"?(\d{4}-\d\d-\d\d \d\d:\d\d:\d\d [+-]\d{4})/);
	const isApple = start !== undefined || find(/(Watch\d)/) !== undefined;
	if (rate === undefined || !isApple || find(/^[^,;\t]+[,;\t] ?"?([µμu]V)"?$/) === undefined)
		return undefined;
	const hasComma = lines.slice(headLines).some((line) => /\d,\d/.test(line) && !line.includes("."));
	return {
		format: "Apple Watch ECG",
		headLines,
		separator: hasComma || lines[headLines]!.includes(";") ? ";" : ",",
		decimal: hasComma ? "comma" : "point",
		rateHz: Number(rate.replace(",", ".")),
		names: ["ECG"],
		units: ["µV"],
		start: start ?? null,
	};
}
