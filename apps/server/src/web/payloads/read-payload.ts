import type { Readings } from "@sensocto/formats/messages";
import { JsonReader, type Target } from "@sensocto/formats/messages";
import { readLineProtocol } from "./line-protocol.ts";
import { parseText } from "./parse-text.ts";

/**
 * Reads a payload in any supported format into `message`. HTTP and MQTT share this reader.
 *
 * @throws SensoctoError `unreadable_data` if the format is not supported, `data_too_large` beyond a limit
 */
export function readPayload(text: string, message: Readings, target: Target): void {
	const parsed = parseText(text, message.sensor(target.sensorId).recipe);
	if (parsed.format === "lines") return readLineProtocol(text, message, target.sensorId);
	const reader = new JsonReader(message, target);
	if (parsed.format === "json") {
		reader.document(parsed.value);
		if (message.sensors.length + message.unread.length === 0)
			message.sensor(target.sensorId).isHeartbeat = true;
		return;
	}
	const { longRow, rows, skippedLine } = parsed.table;
	reader.rows(rows, true);
	if (longRow !== undefined)
		message.note(`Cells without a column name were not stored, first in row ${longRow}.`);
	if (skippedLine !== undefined)
		message.note(`Lines without readable values were not stored, first line ${skippedLine}.`);
	message.isTable = true;
}
