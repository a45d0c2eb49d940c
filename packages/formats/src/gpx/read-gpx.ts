import { phrase } from "@sensocto/protocol";
import type { FileSource, Reading, SampleBlock } from "../recording/recording.ts";
import { textOf } from "../recording/text-stream.ts";
import { unreadable } from "../recording/unreadable.ts";
import { emptyPoint, type TrackPoint, type TrackSignal, TrackSignals } from "../track/track-points.ts";
import { readTime } from "../xml/read-time.ts";
import { attributeOf, numberOf, XmlScanner } from "../xml/xml-scanner.ts";

/** Signals by the lower-case name of a point's child element, from GPX itself and from sports watch extensions. */
const VALUES: Readonly<Record<string, TrackSignal>> = {
	hr: "heartrate",
	heartrate: "heartrate",
	cad: "cadence",
	cadence: "cadence",
	power: "power",
	watts: "power",
	atemp: "temperature",
	temp: "temperature",
	speed: "speed",
};

/** Elements that contain a position, in order of preference. */
const POINTS = ["trkpt", "rtept", "wpt"];

/** Reads the tracks of a GPX 1.0 or 1.1 file. Falls back to routes, and then to waypoints. */
export async function* readGpx(file: FileSource, reading: Reading): AsyncGenerator<SampleBlock> {
	for (const element of POINTS) if ((yield* readPoints(file, reading, element)) > 0) return;
	throw unreadable(file.name, phrase`no track`, phrase`Export an activity that includes track points.`);
}

/** Reads the points with the given element name and returns their count. */
async function* readPoints(
	file: FileSource,
	reading: Reading,
	element: string,
): AsyncGenerator<SampleBlock, number> {
	let signals = new TrackSignals(file.name, reading);
	const blocks: SampleBlock[] = [];
	const skipped = new Set<string>();
	let count = 0;
	let isOwn = false;
	let trackName = "";
	let point: TrackPoint | undefined;
	const scanner = new XmlScanner(file.name, {
		open: (name, tag) => {
			if (name === "gpx") isOwn = attributeOf(tag, "creator") === "Sensocto";
			const attributeId = name === "origin" && isOwn ? attributeOf(tag, "signal") : undefined;
			if (attributeId) {
				const key = `${file.name} ${attributeOf(tag, "sensor")}`;
				const device = { key, name: trackName.slice(0, -attributeId.length).trim() };
				blocks.push(...signals.end());
				signals = new TrackSignals(file.name, reading, { name: attributeId, attributeId, device });
			}
			if (name !== element) {
				if (POINTS.includes(name)) skipped.add(name);
				return;
			}
			point = emptyPoint();
			point.latitude = Number(attributeOf(tag, "lat") ?? Number.NaN);
			point.longitude = Number(attributeOf(tag, "lon") ?? Number.NaN);
		},
		close: (name, text) => {
			if (name === "name") trackName = text;
			// Earlier releases only numbered the tracks, which belong to different sensors. In other files, all tracks form one path.
			if (name === "number" && isOwn) {
				blocks.push(...signals.end());
				signals = new TrackSignals(file.name, reading, {
					device: { key: `${file.name} ${text}`, name: trackName },
				});
			}
			if (point === undefined) return;
			if (name === element) {
				blocks.push(...signals.take(point));
				count++;
				point = undefined;
			} else if (name === "time") point.time = readTime(text);
			else if (name === "ele") point.altitude = numberOf(text);
			else if (name === "course") point.heading = numberOf(text);
			else if (name === "accuracy") point.accuracy = numberOf(text);
			else if (name === "status") point.status = numberOf(text);
			else {
				const signal = VALUES[name.toLowerCase()];
				if (signal !== undefined) point.values.set(signal, numberOf(text));
			}
		},
	});
	for await (const text of textOf(file)) {
		scanner.write(text);
		yield* blocks.splice(0);
	}
	scanner.end();
	yield* signals.end();
	if (count > 0) reading.noteSkipped(file.name, skipped);
	return count;
}
