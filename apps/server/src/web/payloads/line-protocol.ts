import type { Readings } from "@sensocto/formats/messages";
import {
	addEntityLine,
	addFields,
	addPoint,
	checkLines,
	Flattener,
	isEntityLine,
	MAX_LINE,
	PAYLOAD_LIMITS,
	parseLine,
	unreadable,
} from "@sensocto/formats/messages";
import { describeReceived, roundedTimestamp } from "@sensocto/protocol";
import { CompiledLines } from "./compiled-lines.ts";
import { seriesSensor } from "./series-id.ts";
import type { Content } from "./unpack.ts";

/** Milliseconds per unit of a timestamp, by the `precision` parameter of InfluxDB 1 and 2. */
export const PRECISIONS = { n: 1e-6, ns: 1e-6, u: 1e-3, us: 1e-3, ms: 1, s: 1e3, m: 6e4, h: 3.6e6 } as const;

const NEWLINE = 10;
const QUOTE = 34;
const BACKSLASH = 92;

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
 * @param budget Limits the work. A compiled line costs 1 per value, and any other line 1 per byte.
 * @throws OverBudget
 */
export function readLineProtocol(
	content: Content,
	message: Readings,
	sensorId: string,
	precision?: keyof typeof PRECISIONS,
	budget = Number.POSITIVE_INFINITY,
): void {
	if (content.length > PAYLOAD_LIMITS.records) checkLines(content.toString());
	const bytes = typeof content === "string" ? Buffer.from(content) : content;
	const flattener = new Flattener(message);
	const unitMs = precision && PRECISIONS[precision];
	const timeOf = (timestamp: number | undefined): number | undefined =>
		timestamp !== undefined && unitMs ? roundedTimestamp(timestamp * unitMs) : timestamp;
	const compiled = new CompiledLines(bytes, timeOf);
	let cost = 0;
	/** The end of the last search for a closing quote. Searching no byte twice keeps the work linear. */
	let searched = 0;
	for (let index = 0, end = -1; end < bytes.length; index++) {
		const start = end + 1;
		const added = compiled.read(start);
		end = added > 0 ? compiled.end : bytes.indexOf(NEWLINE, start);
		if (end < 0) end = bytes.length;
		cost += added || end + 1 - start;
		if (cost > budget) throw new OverBudget();
		if (added > 0) continue;
		const line = bytes.toString("utf8", start, end).trim();
		if (line === "" || line.startsWith("#")) continue;
		let point = parseLine(line);
		if (point === undefined && end >= searched && line.includes('="')) {
			searched = endOfTexts(bytes, bytes.indexOf('="', start));
			cost += searched - end;
			const lines = bytes.toString("utf8", start, searched).split("\n");
			point = parseLine(lines.join("\n").trim());
			if (point !== undefined) {
				end = searched;
				index += lines.length - 1;
			}
		}
		if (point === undefined) {
			message.problem ??= unreadable(
				`invalid InfluxDB line protocol in line ${index + 1}: ${describeReceived(line)}`,
			);
			continue;
		}
		const sensor = sensorId === "" ? seriesSensor(point, message) : message.sensor(sensorId);
		sensor.keepsTexts = true;
		sensor.hasPoints = true;
		const scope = flattener.scope(sensor, { parent: undefined, key: index });
		const add = sensorId === "" ? addFields : addPoint;
		const dated = { ...scope, time: timeOf(point.timestamp) };
		const isEntity = sensorId === "" && isEntityLine(point);
		const signals = isEntity ? addEntityLine(point, flattener, dated) : add(point, flattener, dated);
		if (point.fields.every(([, value]) => typeof value !== "string")) compiled.add(line, sensor, signals);
	}
}

/** Returns the position of the first line break outside quotes, or of one beyond the longest line. */
function endOfTexts(bytes: Buffer, from: number): number {
	let isQuoted = false;
	for (let at = from; at < bytes.length; at++) {
		if (bytes[at] === BACKSLASH) at++;
		else if (bytes[at] === QUOTE) isQuoted = !isQuoted;
		else if (bytes[at] === NEWLINE && (!isQuoted || at - from > MAX_LINE)) return at;
	}
	return bytes.length;
}
