import { findAttributeType, guessSignalType, phrase } from "@sensocto/protocol";
import { isWaveform } from "../recipe/suggest-column.ts";
import { unreadable } from "../recording/unreadable.ts";
import { XmlScanner } from "../xml/xml-scanner.ts";

/** Numeric channel formats, with their size in bytes. */
export const XDF_NUMBERS = {
	int8: 1,
	int16: 2,
	int32: 4,
	int64: 8,
	float32: 4,
	double64: 8,
} as const;

/** Metadata from a stream header. */
export interface XdfStream {
	readonly name: string;
	readonly type: string;
	readonly host: string;
	readonly rateHz: number;
	readonly format: keyof typeof XDF_NUMBERS | "string";
	readonly channels: readonly XdfChannel[];
}

interface XdfChannel {
	label: string | null;
	unit: string | null;
	type?: string;
}

/** Returns the attribute type that a channel declares, or else the one that its stream declares for it. */
export function declaredType(stream: XdfStream, { label, type: own, unit }: XdfChannel): string | undefined {
	const declared = findAttributeType(own || stream.type);
	if (declared?.shape !== "scalar") return undefined;
	if (own || stream.channels.length === 1) return declared.type;
	if (!isWaveform(declared.type)) return undefined;
	// A stream of waveforms often carries other channels too, such as a trigger or an ECG among EEG electrodes.
	const typeOf = (name: string) => guessSignalType({ name, unit, rateHz: null });
	return typeOf(label ?? "") === undefined ? typeOf(`${stream.type} ${label ?? ""}`) : undefined;
}

/** Maximum number of channels per stream. */
const MAX_CHANNELS = 10_000;

/** Reads the XML of a stream's header. */
export function readStream(xml: string, file: string): XdfStream {
	const header = new Map<string, string>();
	const channels: XdfChannel[] = [];
	let channel: XdfChannel | undefined;
	const scanner = new XmlScanner(file, {
		open: (name) => {
			if (name === "channel") channel = { label: null, unit: null };
		},
		close: (name, text) => {
			if (name === "channel" && channel !== undefined) {
				channels.push(channel);
				channel = undefined;
			} else if (channel !== undefined) {
				if (name === "label") channel.label = text.trim() || null;
				else if (name === "type") channel.type = text.trim();
				else if (name === "unit") channel.unit = unitOf(text.trim());
			} else if (!header.has(name)) header.set(name, text.trim());
		},
	});
	scanner.write(xml);
	scanner.end();
	const format = header.get("channel_format") ?? "";
	const count = Number(header.get("channel_count"));
	if (!(format === "string" || format in XDF_NUMBERS) || !(count >= 1 && count <= MAX_CHANNELS))
		throw unreadable(
			file,
			phrase`a stream of ${header.get("channel_count") ?? 0} channels of the format "${format}"`,
		);
	return {
		name: header.get("name") || "Stream",
		type: header.get("type") ?? "",
		host: header.get("hostname") ?? "",
		rateHz: Number(header.get("nominal_srate")) || 0,
		format: format as XdfStream["format"],
		channels: Array.from({ length: count }, (_, index) => channels[index] ?? { label: null, unit: null }),
	};
}

function unitOf(unit: string): string | null {
	return unit === "" || unit === "none"
		? null
		: unit.replace(/^microvolts?$/i, "µV").replace(/^millivolts?$/i, "mV");
}
