import type { Readings } from "@sensocto/formats/messages";
import { checkLines, Flattener, isSecret, unreadable } from "@sensocto/formats/messages";
import { describeReceived } from "@sensocto/protocol";
import { CompiledLines } from "./compiled-lines.ts";

/** Milliseconds per unit of a timestamp, by the `precision` parameter of InfluxDB 1 and 2. */
export const PRECISIONS = { n: 1e-6, ns: 1e-6, u: 1e-3, us: 1e-3, ms: 1, s: 1e3, m: 6e4, h: 3.6e6 } as const;

/** One line of InfluxDB's line protocol. */
interface Point {
	/** The measurement, followed by the tag values in the order of their keys. */
	readonly series: readonly string[];
	readonly fields: readonly (readonly [key: string, value: unknown])[];
	readonly timestamp: number | undefined;
}

/** Longest line, in UTF-16 units. */
const MAX_LINE = 65_536;

const MEASUREMENT = /(?:[^\\, ]|\\.)+/y;
const TAG = /,((?:[^\\,= ]|\\.)+)=((?:[^\\, ]|\\.)+)/y;
const FIELD = /((?:[^\\,= ]|\\.)+)=("(?:[^\\"]|\\.)*"|[^," ]+)/y;
const END = /(?: +(-?\d+))? *$/y;
const NUMBER = /^[-+]?(?:\d+[iu]|(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][-+]?\d+)?)$/;
const BOOLEAN = /^(?:t|true|f|false)$/i;

/** Reading has stopped because it would take too long. */
export class OverBudget extends Error {}

/** Whether the first line that is not a comment is line protocol. */
export function isLineProtocol(text: string): boolean {
	const line = /^(?!#).*\S/m.exec(text)?.[0];
	return line !== undefined && !/^[^, ]*=/.test(line) && parseLine(line.trim()) !== undefined;
}

/**
 * Reads line protocol. An invalid line becomes the message's problem, and the other lines are read.
 *
 * @param sensorId The sensor that gets one signal per series and field. If empty, each series is a sensor.
 * @param precision Without it, the unit of a timestamp follows from its magnitude.
 * @param budget Limits the work. A compiled line costs 1 per value, and any other line 1 per character.
 * @throws OverBudget
 */
export function readLineProtocol(
	text: string,
	message: Readings,
	sensorId: string,
	precision?: keyof typeof PRECISIONS,
	budget = Number.POSITIVE_INFINITY,
): void {
	checkLines(text);
	const flattener = new Flattener(message);
	const timeOf = (timestamp: number | undefined): number | undefined =>
		timestamp !== undefined && precision ? Math.round(timestamp * PRECISIONS[precision]) : timestamp;
	const compiled = new CompiledLines(text, timeOf);
	let cost = 0;
	for (let index = 0, end = -1; end < text.length; index++) {
		const start = end + 1;
		end = text.indexOf("\n", start);
		if (end < 0) end = text.length;
		const added = end - start <= MAX_LINE ? compiled.read(start, end) : 0;
		cost += added || end - start;
		if (cost > budget) throw new OverBudget();
		if (added > 0) continue;
		const line = text.slice(start, end).trim();
		if (line === "" || line.startsWith("#")) continue;
		const point = parseLine(line);
		if (point === undefined) {
			message.problem ??= unreadable(
				`invalid InfluxDB line protocol in line ${index + 1}: ${describeReceived(line)}`,
			);
			continue;
		}
		const { fields, series, timestamp } = point;
		const sensor = message.sensor(sensorId || series.join("/"));
		sensor.keepsTimes = true;
		const time = timeOf(timestamp);
		const scope = flattener.scope(sensor, { parent: undefined, key: index });
		const position =
			sensorId === "" ? scope.position : series.reduce((at, key) => at.child(key), scope.position);
		const signals = fields.map(([key, value]) => ({
			key,
			signal: flattener.field(key, value, { ...scope, position, time }),
		}));
		compiled.add(line, sensor, signals);
	}
}

function parseLine(line: string): Point | undefined {
	if (line.length > MAX_LINE) return undefined;
	let at = 0;
	const take = (pattern: RegExp): RegExpExecArray | null => {
		pattern.lastIndex = at;
		const match = pattern.exec(line);
		if (match !== null) at = pattern.lastIndex;
		return match;
	};
	const measurement = take(MEASUREMENT)?.[0];
	const tags: [string, string][] = [];
	for (let tag = take(TAG); tag !== null; tag = take(TAG))
		if (!isSecret(tag[1]!, tag[2])) tags.push([tag[1]!, unescaped(tag[2]!)]);
	if (measurement === undefined || take(/ +/y) === null) return undefined;
	const fields: [string, unknown][] = [];
	do {
		const field = take(FIELD);
		const value = field === null ? undefined : fieldValue(field[2]!);
		if (value === undefined) return undefined;
		fields.push([unescaped(field![1]!), value]);
	} while (take(/,/y) !== null);
	const end = take(END);
	if (end === null) return undefined;
	const values = tags.sort(([a], [b]) => (a < b ? -1 : 1)).map(([, value]) => value);
	const timestamp = end[1] === undefined ? undefined : Number(end[1]);
	return { series: [unescaped(measurement), ...values], fields, timestamp };
}

function fieldValue(text: string): unknown {
	if (text.startsWith('"')) return text.slice(1, -1).replace(/\\(["\\])/g, "$1");
	if (NUMBER.test(text)) return Number.parseFloat(text);
	// Sketches print `nan` for a failed reading.
	if (/^[-+]?(?:nan|inf)$/i.test(text)) return null;
	return BOOLEAN.test(text) ? /^t/i.test(text) : undefined;
}

const unescaped = (text: string): string => text.replace(/\\([,= ])/g, "$1");
