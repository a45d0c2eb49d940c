/**
 * The cells of a line. Quoted ones may hold separators and doubled quotes; a quoted line end must have been joined before.
 */
export function cellsOf(line: string, separator: string): string[] {
	const cells: string[] = [];
	let at = 0;
	for (;;) {
		if (at < line.length && line.charCodeAt(at) === 34) {
			let cell = "";
			let from = at + 1;
			let to = line.indexOf('"', from);
			while (to !== -1 && line.charCodeAt(to + 1) === 34) {
				cell += line.slice(from, to + 1);
				from = to + 2;
				to = line.indexOf('"', from);
			}
			cell += line.slice(from, to === -1 ? line.length : to);
			cells.push(cell);
			at = to === -1 ? -1 : line.indexOf(separator, to);
		} else {
			const end = line.indexOf(separator, at);
			cells.push(line.slice(at, end === -1 ? line.length : end));
			at = end;
		}
		if (at === -1) return cells;
		at += separator.length;
	}
}

/**
 * Whether a quoted cell goes on in the next line. Only a quote at the begin of a cell opens one: `5" pipe` is a text.
 *
 * @param separators signs of which any ends a cell
 * @param wasOpen whether the line begins within such a cell
 */
export function endsInQuotes(line: string, separators: string, wasOpen: boolean): boolean {
	if (!wasOpen && line.startsWith("#")) return false;
	let isOpen = wasOpen;
	for (let at = line.indexOf('"'); at !== -1; at = line.indexOf('"', at + 1)) {
		if (!isOpen) isOpen = at === 0 || separators.includes(line[at - 1]!);
		else if (line[at + 1] === '"') at++;
		else isOpen = false;
	}
	return isOpen;
}

/** Share of a column's cells that decides what it holds; the others are left out and noted. */
const MOSTLY = 0.75;

/** The cells that pass a test, if most do. */
export function mostly<T>(cells: readonly T[], test: (cell: T) => boolean): T[] | undefined {
	const passed = cells.filter(test);
	return passed.length > 0 && passed.length >= cells.length * MOSTLY ? passed : undefined;
}

/** What spreadsheets take for the begin of a formula, or for a command to another program. */
const RUNS = /^[=+\-@\t\r]/;
const PLAIN_NUMBER = /^[+-]?(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?$/i;

/** Where a spreadsheet that parts cells by semicolons or tabs, and so overlooks the quotes, would find a formula within a text. */
const RUNS_WITHIN = /[;\t\r\n](?=[ "]*[=+\-@'])/g;

/** Writes a text as a cell that no spreadsheet runs: an apostrophe goes before what would be a formula. */
export function cellOf(text: string): string {
	const runs = (RUNS.test(text) && !PLAIN_NUMBER.test(text)) || text.startsWith("'");
	const safe = `${runs ? "'" : ""}${text.replace(RUNS_WITHIN, "$&'")}`;
	return /[",;\t\r\n]/.test(safe) || safe !== safe.trim() ? `"${safe.replaceAll('"', '""')}"` : safe;
}

/** The text of a cell that {@link cellOf} wrote. */
export function textOfCell(cell: string): string {
	if (!cell.includes("'")) return cell;
	return cell.replace(/^'(?=[=+\-@\t\r'])|(?<=[;\t\r\n])'(?=[ "]*[=+\-@'])/g, "");
}

/** Writes a comment line. Spreadsheets cut it into cells like any other: none of those begins a formula or opens a quote. */
export function commentOf(text: string): string {
	return `# ${text.replace(/[\r\n]+/g, " ").replace(/[,;\t] *(?=[=+\-@"])/g, "$&'")}`;
}

/** Writes a comment line with a flat JSON object, whose texts have JSON's own escapes where {@link commentOf} has apostrophes. */
export function jsonCommentOf(name: string, value: object): string {
	const escaped = (sign: string): string => `\\u00${sign.charCodeAt(0).toString(16)}`;
	const json = JSON.stringify(value).replace(/"(?:[^"\\]|\\.)*"/g, (text) =>
		text.replace(/[,;](?= *[=+\-@"])/g, escaped),
	);
	return `# ${name}: ${json}`;
}
