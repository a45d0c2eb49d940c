import { phrase } from "@sensocto/protocol";
import { waveformOfFile } from "../columns/signal-types.ts";
import {
	PERSONAL_LABEL,
	POSITION_COLUMNS,
	SIGNAL_TITLE,
	TIME_COMPONENTS,
	TIME_NAME,
} from "../recipe/names.ts";
import { unreadable } from "../recording/unreadable.ts";
import type { TableSample } from "./table-layout.ts";

/** Maximum number of signals per import. */
export const MAX_IMPORTED_SIGNALS = 10_000;

/** Headers of columns that may not become a signal of their own. */
const OTHER_TITLES = [
	/^$/,
	TIME_NAME,
	PERSONAL_LABEL,
	...TIME_COMPONENTS.map(([title]) => title),
	...POSITION_COLUMNS.map(([, title]) => title),
];

/**
 * Rejects a table whose header and first rows already exceed the limit, before its columns are examined. It counts only
 * the columns that are certain to be signals. The import counts the rest.
 *
 * @throws SensoctoError `unreadable_file`
 */
export function checkSignalColumns({
	chosen,
	file,
	names,
	rows,
}: Pick<TableSample, "chosen" | "file" | "names" | "rows">): void {
	if (names.length <= MAX_IMPORTED_SIGNALS) return;
	const mayBeLong = typeof chosen.name === "number" || names.some((name) => SIGNAL_TITLE.test(name));
	const mayHavePackets = /ecg|ppg/.test(waveformOfFile(file) ?? "");
	if (mayBeLong || mayHavePackets) return;
	const isSignal = (name: string, index: number): boolean =>
		index > 0 &&
		!OTHER_TITLES.some((title) => title.test(name)) &&
		rows.some((row) => /^\s*-?\d+(?:[.,]\d+)?(?:e[-+]?\d+)?\s*$/i.test(row[index] ?? ""));
	if (names.filter(isSignal).length > MAX_IMPORTED_SIGNALS)
		throw unreadable(
			file,
			phrase`more than ${MAX_IMPORTED_SIGNALS} signals`,
			phrase`Split it into several files.`,
		);
}

/** Maximum number of signals of a file whose records name them. */
export const MAX_SIGNALS = 4_096;
