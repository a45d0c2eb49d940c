import type { Readings } from "@sensocto/formats/messages";
import { addPoint, checkLines, Flattener, MAX_LINE, parseLine, unreadable } from "@sensocto/formats/messages";
import { describeReceived, roundedTimestamp } from "@sensocto/protocol";
import { CompiledLines } from "./compiled-lines.ts";

/** Milliseconds per unit of a timestamp, by the `precision` parameter of InfluxDB 1 and 2. */
export const PRECISIONS = { n: 1e-6, ns: 1e-6, u: 1e-3, us: 1e-3, ms: 1, s: 1e3, m: 6e4, h: 3.6e6 } as const;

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
		timestamp !== undefined && precision ? roundedTimestamp(timestamp * PRECISIONS[precision]) : timestamp;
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
		const sensor = message.sensor(sensorId || point.series.join("/"));
		sensor.keepsTimes = true;
		sensor.hasPoints = true;
		const scope = flattener.scope(sensor, { parent: undefined, key: index });
		const named = sensorId === "" ? { ...point, series: [] } : point;
		const signals = addPoint(named, flattener, { ...scope, time: timeOf(point.timestamp) });
		compiled.add(line, sensor, signals);
	}
}
