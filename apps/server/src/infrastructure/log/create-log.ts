import { fstatSync, writeSync } from "node:fs";
import pino, { type Logger } from "pino";
import { textLog } from "./text-log.ts";

/** The part of an output stream that the log uses. */
export interface LogOutput {
	readonly isTTY?: boolean;
	/** Whether the terminal shows colours, which `NO_COLOR` and `FORCE_COLOR` may decide. */
	hasColors?(): boolean;
	write(text: string): unknown;
}

/**
 * Creates the server's logger. It writes readable lines to a terminal, and JSON to any other output.
 *
 * @param format forces `text` or `json`.
 */
export function createLog(
	level: string,
	format: "text" | "json" | undefined,
	output: LogOutput = standardOutput(),
): Logger {
	if ((format ?? (output.isTTY ? "text" : "json")) === "json") return pino({ level }, output);
	const isColoured = output.isTTY === true && (output.hasColors?.() ?? false);
	const isDetailed = level === "debug" || level === "trace";
	return pino({ level }, { write: textLog((text) => output.write(text), isColoured, isDetailed) });
}

/**
 * Returns standard output with write errors ignored. A closed terminal, a closed pipe or a full disk loses log lines
 * but does not stop the server.
 */
function standardOutput(): LogOutput {
	process.stdout.on("error", () => {}); // There is nowhere to report the error.
	if (!fstatSync(process.stdout.fd).isFile()) return process.stdout;
	// A file stream would close on its first error, but a full disk may have free space again later.
	return {
		write: (text) => {
			try {
				writeSync(process.stdout.fd, text);
			} catch {
				// There is nowhere to report the error.
			}
		},
	};
}
