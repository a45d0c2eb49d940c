import { styleText } from "node:util";

/** Standard fields of a log entry, which are omitted from the list of details. */
const COMMON = new Set(["level", "time", "pid", "hostname", "msg", "err"]);

/** Maximum length of a field. The JSON format contains the full value. */
const FIELD_LENGTH = 120;

/** Longer messages are not searched for repetitions, because the search takes quadratic time. */
const MAX_CHECKED_LENGTH = 2_000;

type Style = Parameters<typeof styleText>[0];

/** Prefix and style for entries at or above each pino level. */
const MARKS: readonly { readonly level: number; readonly word: string; readonly style?: Style }[] = [
	{ level: 50, word: "error ", style: "red" },
	{ level: 40, word: "warning ", style: "yellow" },
	{ level: 30, word: "" },
	{ level: 0, word: "", style: "dim" },
];

/** Types of the errors that indicate a bug in the program. */
const BUG = /^(?:Type|Range|Reference)Error$/;

/** Descriptions of the supervision events that are logged above debug level. */
const SUPERVISION: Readonly<Record<string, string>> = {
	restart: "has restarted",
	crash: "crashed",
	late_crash: "failed after it had stopped",
	start_failed: "could not start",
	stop_failed: "failed while stopping",
	dispose_failed: "could not release a resource",
	killed: "did not stop in time",
	give_up: "crashed too often",
};

/** An entry as pino writes it. */
export interface LogEntry extends Record<string, unknown> {
	readonly level: number;
	readonly time: number;
	readonly msg?: string;
	readonly err?: { readonly type?: string; readonly message?: string; readonly stack?: string };
}

/**
 * Formats a log entry as a readable line: the time of day, the message, and all fields that are not `false`.
 *
 * An error's stack follows only at log level debug or trace, or if a bug is fatal.
 *
 * @param isColoured whether the terminal shows colours.
 */
export function logLine(given: LogEntry, isColoured: boolean, showsStacks = false): string {
	const entry = inWords(given);
	const paint = (style: Style | undefined, text: string): string =>
		isColoured && style !== undefined && text !== ""
			? styleText(style, text, { validateStream: false })
			: text;
	const { style, word } = MARKS.find(({ level }) => entry.level >= level)!;
	const error = entry.err;
	const what = [entry.msg, withoutEcho(error?.message ?? "")]
		.filter((text) => text !== undefined && text !== "")
		.join(": ");
	const fields = Object.entries(entry)
		.filter(([name, value]) => !COMMON.has(name) && value !== false)
		.map(([name, value]) => `${name} ${shortened(value)}`);
	const time = new Date(entry.time).toTimeString().slice(0, 8);
	const line = [paint("dim", time), paint(style, oneLine(word + what)), paint("dim", fields.join(" · "))];
	const isFatalBug = entry.level >= 60 && BUG.test(error?.type ?? "");
	const stack = (showsStacks || isFatalBug) && error?.stack ? `${error.stack}\n` : "";
	return `${line.filter(Boolean).join("  ")}\n${stack}`;
}

/** Turns the fields of a supervision entry into a sentence. */
function inWords(entry: LogEntry): LogEntry {
	const { child, event, ...others } = entry;
	const description = entry.msg === "supervision" ? SUPERVISION[String(event)] : undefined;
	return description === undefined ? entry : { ...others, msg: `${child} ${description}` };
}

/** Pino appends an error's cause to its message, even if the message already quotes it. */
function withoutEcho(message: string): string {
	if (message.length > MAX_CHECKED_LENGTH) return message;
	for (const { index } of message.matchAll(/: (?=.{10})/g)) {
		const start = message.slice(0, index);
		if (start.includes(message.slice(index + 2))) return start;
	}
	return message;
}

function shortened(value: unknown): string {
	const text = oneLine(typeof value === "string" ? value : JSON.stringify(value));
	return text.length > FIELD_LENGTH ? `${text.slice(0, FIELD_LENGTH)}…` : text;
}

/** Device input may contain line breaks and control characters, which would move the terminal's cursor. */
function oneLine(text: string): string {
	return text.replace(/\s*[\p{Cc}\u2028\u2029]+\s*/gu, " ");
}
