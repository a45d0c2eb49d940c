import { phrase } from "@sensocto/protocol";
import { BlockBuilder, lastBlocks } from "../block-builder.ts";
import type { Device, Reading, SampleBlock, Signal } from "../recording.ts";

/** Signals that points of tracks carry beside their place. */
const SIGNALS = {
	heartrate: { name: "Heart rate", type: "heartrate", unit: "bpm" },
	cadence: { name: "Cadence", type: "numeric", unit: "/min" },
	power: { name: "Power", type: "numeric", unit: "W" },
	temperature: { name: "Temperature", type: "temperature", unit: "°C" },
	speed: { name: "Speed", type: "speed", unit: "m/s" },
	distance: { name: "Distance", type: "numeric", unit: "m" },
	altitude: { name: "Altitude", type: "altitude", unit: "m" },
} as const;

/** One of {@link SIGNALS}. */
export type TrackSignal = keyof typeof SIGNALS;

/** A point of a track as its file has it. */
export interface TrackPoint {
	/** In ms since 1970; NaN where the file gives none. */
	time: number;
	latitude: number;
	longitude: number;
	altitude: number;
	heading: number;
	/** In m. */
	accuracy: number;
	/** As the platform numbers it. */
	status: number;
	values: Map<TrackSignal, number>;
}

/** A point without anything. */
export const emptyPoint = (): TrackPoint => ({
	time: Number.NaN,
	latitude: Number.NaN,
	longitude: Number.NaN,
	altitude: Number.NaN,
	heading: Number.NaN,
	accuracy: Number.NaN,
	status: Number.NaN,
	values: new Map(),
});

const PLACE: Signal = {
	name: "Position",
	type: "geolocation",
	unit: null,
	rateHz: null,
	fields: ["latitude", "longitude", "altitude", "heading", "accuracy", "status", "speed"],
};

/** Makes signals of the points of a track: the place, and whatever else was measured there. */
export class TrackSignals {
	readonly #file: string;
	readonly #reading: Reading;
	readonly #place: BlockBuilder;
	readonly #others = new Map<TrackSignal, BlockBuilder>();
	#untimed = Number.NaN;
	/** Points taken so far. */
	count = 0;

	/** @param device whose places they are, in a file with those of several */
	constructor(file: string, reading: Reading, device?: Device) {
		this.#place = new BlockBuilder({ ...PLACE, ...(device && { device }) });
		this.#file = file;
		this.#reading = reading;
	}

	*take(point: TrackPoint): Generator<SampleBlock> {
		this.count++;
		const time = Number.isNaN(point.time) ? this.#nextTime() : point.time;
		const { accuracy, altitude, heading, latitude, longitude, status, values } = point;
		const isPlace = !Number.isNaN(latitude) && !Number.isNaN(longitude);
		if (isPlace)
			this.#place.pushFields(time, [
				latitude,
				longitude,
				altitude,
				heading,
				accuracy,
				status,
				values.get("speed") ?? Number.NaN,
			]);
		else if (!Number.isNaN(altitude)) values.set("altitude", altitude);
		for (const [name, value] of values) {
			// The place has its speed.
			if ((isPlace && name === "speed") || Number.isNaN(value)) continue;
			const builder = this.#others.get(name) ?? new BlockBuilder({ ...SIGNALS[name], rateHz: null });
			this.#others.set(name, builder);
			builder.pushNumber(time, value);
		}
		for (const builder of [this.#place, ...this.#others.values()])
			if (builder.isFull) {
				const block = builder.take();
				if (block !== undefined) yield block;
			}
	}

	end(): Generator<SampleBlock> {
		return lastBlocks([this.#place, ...this.#others.values()]);
	}

	/** Tracks that were drawn have no times: their points come a second apart. */
	#nextTime(): number {
		if (Number.isNaN(this.#untimed)) {
			this.#untimed = this.#reading.startOf(this.#file) - 1_000;
			this.#reading.note(
				"rate_assumed",
				phrase`${this.#file} has points without a time: they were taken as a second apart.`,
			);
		}
		this.#untimed += 1_000;
		return this.#untimed;
	}
}
