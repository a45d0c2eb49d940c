import { type Exported, originOf } from "../export/exported-signals.ts";
import { mergeRows } from "../export/merged-rows.ts";
import { Snippet } from "../export/text-bytes.ts";
import { isScalar, valueAt } from "../table/write-table.ts";

const PAYLOAD = new Snippet(',"payload":');
const LINE_END = new Snippet("}\n");

/** Writes one JSON line per sample, in the format that devices send. The first line describes the signals. */
export function writeNdjson(exported: Exported): AsyncGenerator<Uint8Array> {
	const { notes, nowMs, signals } = exported;
	const head = `${JSON.stringify({
		exported_at: new Date(nowMs).toISOString(),
		time: "ms since 1970 by the clock of each device, UTC",
		signals: signals.map((signal) => originOf(signal, signal.attributeId)),
		notes: notes.map(({ atMs, author, text, untilMs }) => ({
			timestamp: atMs,
			until: untilMs,
			text,
			author,
		})),
	})}\n`;
	const prefixes = new Map(
		signals.map((signal) => {
			const ids = `"sensor_id":${JSON.stringify(signal.sensorId)},"attribute_id":${JSON.stringify(signal.attributeId)}`;
			return [signal, new Snippet(`{${ids},"timestamp":`)];
		}),
	);
	return mergeRows(head, signals, (out, time, cursors) => {
		for (const cursor of cursors) {
			const { index, page, signal } = cursor;
			const value = page.values[index] as number;
			out.snippet(prefixes.get(signal)!);
			out.milliseconds(time);
			out.snippet(PAYLOAD);
			if (isScalar(signal) && Number.isFinite(value)) out.number(value, signal.precision);
			else out.text(JSON.stringify(valueAt(cursor)));
			out.snippet(LINE_END);
		}
	});
}
