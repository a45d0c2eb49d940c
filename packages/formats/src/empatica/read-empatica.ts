import { phrase } from "@sensocto/protocol";
import { BlockBuilder, lastBlocks } from "../recording/block-builder.ts";
import type { Device, FileSource, Reading, SampleBlock, Signal } from "../recording/recording.ts";
import { SkippedValues } from "../recording/skipped-values.ts";
import { linesOf, textOf } from "../recording/text-stream.ts";
import { unreadable } from "../recording/unreadable.ts";

const DEVICE: Device = { key: "Empatica E4", name: "Empatica E4" };

/** The wristband's signals by file name. `scale` converts the file's numbers to the signal's unit. */
const SIGNALS: Readonly<Record<string, { readonly signal: Omit<Signal, "rateHz">; readonly scale: number }>> =
	{
		ACC: {
			signal: {
				name: "Acceleration",
				type: "accelerometer",
				unit: "g",
				fields: ["x", "y", "z"],
				device: DEVICE,
			},
			scale: 1 / 64,
		},
		BVP: { signal: { name: "Pulse wave", type: "ppg", unit: null, device: DEVICE }, scale: 1 },
		EDA: { signal: { name: "Skin conductance", type: "eda", unit: "µS", device: DEVICE }, scale: 1 },
		TEMP: { signal: { name: "Skin temperature", type: "temperature", unit: "°C", device: DEVICE }, scale: 1 },
		HR: { signal: { name: "Heart rate", type: "heartrate", unit: "bpm", device: DEVICE }, scale: 1 },
		IBI: { signal: { name: "RR", type: "rr", unit: "s", device: DEVICE }, scale: 1 },
	};

const EPOCH = /^\s*1\d{9}(?:\.\d+)?\s*(?:,|$)/;

const keyOf = (name: string): string => /([a-z]+)\.csv$/i.exec(name)?.[1]?.toUpperCase() ?? "";

/** Returns whether a file is from an Empatica E4: its first row is the start time, and its second row is the rate. */
export function isEmpatica(name: string, [first = "", second = ""]: readonly string[]): boolean {
	const key = keyOf(name);
	if (!EPOCH.test(first)) return false;
	if (key === "IBI") return /,\s*IBI\s*$/.test(first);
	if (key === "TAGS") return !first.includes(",");
	return SIGNALS[key] !== undefined && /^\s*\d+(?:\.0*)?\s*(?:,|$)/.test(second);
}

/** Reads an Empatica E4 file. */
export async function* readEmpatica(file: FileSource, reading: Reading): AsyncGenerator<SampleBlock> {
	const key = keyOf(file.name);
	const skipped = new SkippedValues(file.name, reading);
	let builder: BlockBuilder | undefined;
	let [startMs, rateHz, row, line] = [0, 0, 0, 0];
	for await (const lines of linesOf(textOf(file), file.name))
		for (const text of lines) {
			line++;
			if (text.trim() === "") continue;
			const cells = text.split(",").map(Number);
			if (line === 1) startMs = cells[0]! * 1_000;
			if (line === 2 && key !== "IBI" && key !== "TAGS")
				rateHz = reading.givenRate(file.name, cells[0]!) ?? cells[0]!;
			if (key === "TAGS") {
				builder ??= new BlockBuilder(
					{ name: "Button", unit: null, rateHz: null, type: "structured", device: DEVICE },
					"json",
				);
				builder.pushJson(cells[0]! * 1_000, "pressed");
			} else {
				const { scale, signal } = SIGNALS[key]!;
				const isBeats = key === "IBI";
				if (line <= (isBeats ? 1 : 2)) continue;
				if (cells.some(Number.isNaN) || cells.length !== (isBeats ? 2 : (signal.fields?.length ?? 1))) {
					skipped.add(line, text, signal.name);
					row++;
					continue;
				}
				builder ??= new BlockBuilder({ ...signal, rateHz: isBeats ? null : rateHz });
				if (isBeats) builder.pushNumber(startMs + cells[0]! * 1_000, cells[1]!);
				else {
					const time = startMs + (row * 1_000) / rateHz;
					builder.pushFields(time, scale === 1 ? cells : cells.map((value) => value * scale));
				}
				row++;
			}
			if (builder.isFull) yield* lastBlocks([builder]);
		}
	skipped.end();
	if (builder === undefined)
		throw unreadable(file.name, phrase`no samples`, phrase`The wristband did not record this signal.`);
	yield* lastBlocks([builder]);
}
