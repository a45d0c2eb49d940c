import { phrase } from "@sensocto/protocol";
import type { FileSource, Reading, SampleBlock } from "../recording/recording.ts";
import { textOf } from "../recording/text-stream.ts";
import { unreadable } from "../recording/unreadable.ts";
import { emptyPoint, type TrackPoint, type TrackSignal, TrackSignals } from "../track/track-points.ts";
import { readTime } from "../xml/read-time.ts";
import { numberOf, XmlScanner } from "../xml/xml-scanner.ts";

const VALUES: Readonly<Record<string, TrackSignal>> = {
	Cadence: "cadence",
	RunCadence: "cadence",
	Watts: "power",
	Speed: "speed",
	DistanceMeters: "distance",
};

/** Reads the activities and courses of a Garmin Training Center file (TCX). */
export async function* readTcx(file: FileSource, reading: Reading): AsyncGenerator<SampleBlock> {
	const signals = new TrackSignals(file.name, reading);
	const points: TrackPoint[] = [];
	let point: TrackPoint | undefined;
	let isHeart = false;
	const scanner = new XmlScanner(file.name, {
		open: (name) => {
			if (name === "Trackpoint") point = emptyPoint();
			else if (name === "HeartRateBpm") isHeart = true;
		},
		close: (name, text) => {
			if (point === undefined) return;
			if (name === "Trackpoint") {
				points.push(point);
				point = undefined;
			} else if (name === "HeartRateBpm") isHeart = false;
			else if (name === "Value" && isHeart) point.values.set("heartrate", numberOf(text));
			else if (name === "Time") point.time = readTime(text);
			else if (name === "LatitudeDegrees") point.latitude = numberOf(text);
			else if (name === "LongitudeDegrees") point.longitude = numberOf(text);
			else if (name === "AltitudeMeters") point.altitude = numberOf(text);
			else if (VALUES[name] !== undefined) point.values.set(VALUES[name], numberOf(text));
		},
	});
	for await (const text of textOf(file)) {
		scanner.write(text);
		for (const each of points.splice(0)) yield* signals.take(each);
	}
	scanner.end();
	if (signals.count === 0)
		throw unreadable(
			file.name,
			phrase`no track points`,
			phrase`Export an activity that includes track points.`,
		);
	yield* signals.end();
}
