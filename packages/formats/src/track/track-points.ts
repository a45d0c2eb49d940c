import { phrase } from "@sensocto/protocol";
import { BlockBuilder, lastBlocks } from "../recording/block-builder.ts";
import type { Reading, SampleBlock, Signal } from "../recording/recording.ts";

/** Signals that track points can carry in addition to the position. */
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

/** A track point as read from the file. */
export interface TrackPoint {
	/** In ms since 1970; NaN if the file has no time for the point. */
	time: number;
	latitude: number;
	longitude: number;
	altitude: number;
	heading: number;
	/** In m. */
	accuracy: number;
	/** Sensocto's numeric status code. */
	status: number;
	values: Map<TrackSignal, number>;
}

/** Returns a point without any values. */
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

const POSITION: Signal = {
	name: "Position",
	type: "geolocation",
	unit: null,
	rateHz: null,
	fields: ["latitude", "longitude", "altitude", "heading", "accuracy", "status", "speed"],
};

/** Converts track points to signals: the position, and one signal for each other measurement. */
export class TrackSignals {
	readonly #file: string;
	readonly #reading: Reading;
	readonly #position: BlockBuilder;
	readonly #others = new Map<TrackSignal, BlockBuilder>();
	#untimed = Number.NaN;
	/** Number of points processed so far. */
	count = 0;

	/** @param origin what an export states about the signal of the positions */
	constructor(file: string, reading: Reading, origin: Partial<Signal> = {}) {
		this.#position = new BlockBuilder({ ...POSITION, ...origin });
		this.#file = file;
		this.#reading = reading;
	}

	*take(point: TrackPoint): Generator<SampleBlock> {
		this.count++;
		const time = Number.isNaN(point.time) ? this.#nextTime() : point.time;
		const { accuracy, altitude, heading, latitude, longitude, status, values } = point;
		const hasPosition = !Number.isNaN(latitude) && !Number.isNaN(longitude);
		if (hasPosition)
			this.#position.pushFields(time, [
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
			// The speed is already a field of the position.
			if ((hasPosition && name === "speed") || Number.isNaN(value)) continue;
			const builder = this.#others.get(name) ?? new BlockBuilder({ ...SIGNALS[name], rateHz: null });
			this.#others.set(name, builder);
			builder.pushNumber(time, value);
		}
		for (const builder of [this.#position, ...this.#others.values()])
			if (builder.isFull) {
				const block = builder.take();
				if (block !== undefined) yield block;
			}
	}

	end(): Generator<SampleBlock> {
		return lastBlocks([this.#position, ...this.#others.values()]);
	}

	/**
	 * Returns the time for a point that has no timestamp, as in a manually drawn track. Such points are placed one second
	 * apart, unless a rate is given.
	 */
	#nextTime(): number {
		const rateHz = this.#reading.givenRate(this.#file, null);
		if (!Number.isNaN(this.#untimed)) this.#untimed += 1_000 / (rateHz ?? 1);
		else {
			this.#untimed = this.#reading.startOf(this.#file);
			if (rateHz === undefined)
				this.#reading.note(
					"rate_assumed",
					phrase`${this.#file} has points without a timestamp. They were assumed to be one second apart.`,
				);
		}
		return this.#untimed;
	}
}
