import { BoundedMap, MINUTE_MS } from "@sensocto/protocol";
import { type LogEntry, logLine } from "./log-line.ts";

/** Marks an entry whose failure the user learns of in another message. The text log omits the entry. */
export const REPORTED_ELSEWHERE = { reportedElsewhere: true } as const;

/** Time during which an identical warning or error is counted instead of printed, in ms. */
const REPEAT_MS = MINUTE_MS;

const MAX_REMEMBERED = 100;

const WARNING = 40;

/**
 * Returns a function that receives pino's JSON and writes lines for people. Each failure is stated once.
 *
 * @param isDetailed whether to write every entry, with stacks.
 */
export function textLog(
	write: (text: string) => unknown,
	isColoured: boolean,
	isDetailed: boolean,
): (json: string) => void {
	const printed = new BoundedMap<string, { readonly time: number; omitted: number }>(MAX_REMEMBERED);
	return (json) => {
		const entry = JSON.parse(json) as LogEntry;
		if (isDetailed || entry.level < WARNING) return void write(logLine(entry, isColoured, isDetailed));
		if (entry.reportedElsewhere === true) return;
		const key = logLine({ ...entry, time: 0 }, false);
		const last = printed.get(key);
		if (last !== undefined && Math.abs(entry.time - last.time) < REPEAT_MS) {
			last.omitted++;
			return;
		}
		printed.set(key, { time: entry.time, omitted: 0 });
		write(logLine(last?.omitted ? { ...entry, repeats: last.omitted } : entry, isColoured));
	};
}
