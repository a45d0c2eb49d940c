import { phrase } from "@sensocto/protocol";
import { annotationValue } from "../recording/annotations.ts";
import { BlockBuilder, lastBlocks } from "../recording/block-builder.ts";
import type { FileSource, Reading, SampleBlock, Signal } from "../recording/recording.ts";
import { textOf } from "../recording/text-stream.ts";
import { unreadable } from "../recording/unreadable.ts";
import { readTime } from "../xml/read-time.ts";
import { attributeOf, numberOf, XmlScanner } from "../xml/xml-scanner.ts";

/** Sensocto attribute types by Apple Health type name. */
const TYPES: Readonly<Record<string, string>> = {
	HeartRate: "heartrate",
	OxygenSaturation: "spo2",
	RespiratoryRate: "breathing_rate",
	BodyTemperature: "temperature",
};

const UNITS: Readonly<Record<string, string>> = { "count/min": "bpm", degC: "°C", degF: "°F" };

/** Maximum number of signals per export. There is one per record type and device. */
const MAX_SIGNALS = 10_000;

/** Elements with data that is not imported. */
const NOT_IMPORTED = new Set([
	"Workout",
	"ActivitySummary",
	"InstantaneousBeatsPerMinute",
	"ClinicalRecord",
	"Audiogram",
]);

/** Maximum number of skipped record types that are listed. */
const MAX_LISTED = 20;

/** Reads the records in `export.xml` of an Apple Health export. Each source device becomes a sensor. */
export async function* readAppleHealth(file: FileSource, reading: Reading): AsyncGenerator<SampleBlock> {
	const builders = new Map<string, BlockBuilder>();
	const full: SampleBlock[] = [];
	const skipped = new Set<string>();
	let isHealth = false;
	const take = (tag: string): void => {
		const type = attributeOf(tag, "type") ?? "";
		const time = readTime(attributeOf(tag, "startDate") ?? "");
		const value = attributeOf(tag, "value");
		if (value === undefined || Number.isNaN(time)) {
			if (skipped.size < MAX_LISTED) skipped.add(type.slice(0, 80));
			return;
		}
		const unit = attributeOf(tag, "unit") ?? null;
		const source = attributeOf(tag, "sourceName") ?? "Apple Health";
		const key = `${type}\n${source}\n${unit}`;
		let builder = builders.get(key);
		if (builder === undefined) {
			if (builders.size >= MAX_SIGNALS) throw unreadable(file.name, phrase`more than ${MAX_SIGNALS} signals`);
			const isNumber = !Number.isNaN(numberOf(value));
			builder = new BlockBuilder(signalOf(type, source, unit), isNumber ? "numbers" : "json");
			builders.set(key, builder);
		}
		if (builder.isJson) {
			const durationS = (readTime(attributeOf(tag, "endDate") ?? "") - time) / 1_000;
			builder.pushJson(
				time,
				annotationValue(value.replace(/^HKCategoryValue/, ""), durationS > 0 ? durationS : null),
			);
		}
		// Apple Health writes 97 % as 0.97.
		else builder.pushNumber(time, builder.signal.unit === "%" ? numberOf(value) * 100 : numberOf(value));
		if (!builder.isFull) return;
		const block = builder.take();
		if (block !== undefined) full.push(block);
	};
	const scanner = new XmlScanner(file.name, {
		open: (name, tag) => {
			if (name === "HealthData") isHealth = true;
			else if (name === "Record" && isHealth) take(tag);
			else if (NOT_IMPORTED.has(name)) skipped.add(name);
		},
		close: () => {},
	});
	for await (const text of textOf(file)) {
		scanner.write(text);
		yield* full.splice(0);
	}
	scanner.end();
	if (builders.size === 0)
		throw unreadable(file.name, phrase`no health records`, phrase`Choose export.xml of the unpacked export.`);
	reading.noteSkipped(file.name, skipped);
	yield* lastBlocks(builders.values());
}

function signalOf(type: string, source: string, unit: string | null): Signal {
	const kind = type.replace(/^HK(?:Quantity|Category|Data)?TypeIdentifier/, "");
	// Split a PascalCase name such as HeartRateVariabilitySDNN into words.
	const words = kind.replace(/([a-z\d])([A-Z])/g, "$1 $2").replace(/([A-Z])([A-Z][a-z])/g, "$1 $2");
	const known = TYPES[kind];
	return {
		name: `${words.slice(0, 1)}${words.slice(1).replace(/ [A-Z](?=[a-z])/g, (letter) => letter.toLowerCase())}`,
		unit: unit === null ? null : (UNITS[unit] ?? unit),
		rateHz: null,
		...(known !== undefined && { type: known }),
		device: { key: source, name: source, source: "Apple Health export" },
	};
}
