import { SensoctoSocket, SensorStream } from "@sensocto/client";
import { SeededRng } from "../../../packages/testkit/src/index.ts";
import { ecgSignal } from "../ecg-signal.ts";
import { type Fleet, sensorId, typicalValues } from "./fleet.ts";
import { Meter, meteredWebSocket } from "./metered-web-socket.ts";

/** Number of sensors that share a connection, as on a connector. */
const PER_CONNECTION = 20;
/** Interval at which due samples are recorded, in ms. Equals the period of the fastest attribute. */
const TICK_MS = 10;
/** Length of the looped ECG, in samples. Each sensor starts at a different offset. */
const ECG_SAMPLES = 10_000;
/** Correlation time of the random scalar values, in seconds. */
const WANDER_S = 5;

/** Totals of a group of devices since it started, and their current send configuration. */
export interface DeviceReport {
	/** Bytes on the wire to the server. */
	bytes: number;
	samples: number;
	dropped: number;
	/** Maximum delay of a sample since the last report, in ms. */
	lateMs: number;
	cpuUs: number;
	/** Number of sensors per configuration. The key is "<level> <window in ms>", plus " paused" if paused. */
	windows: Record<string, number>;
}

interface Source {
	stream: SensorStream;
	attributeId: string;
	periodMs: number;
	/** Time of the next sample, in ms since the epoch. */
	next: number;
	value(): number;
}

/** Simulated devices that use the client SDK and follow the server's backpressure configuration. */
export class DeviceCrowd {
	readonly #meters: Meter[] = [];
	readonly #streams: SensorStream[] = [];
	readonly #sources: Source[] = [];
	readonly #random: SeededRng;
	#lateMs = 0;

	constructor(url: string, fleet: Fleet, first: number, count: number) {
		this.#random = new SeededRng(first);
		const ecg = ecgSignal(ECG_SAMPLES);
		let socket: SensoctoSocket | undefined;
		for (let sensor = first; sensor < first + count; sensor++) {
			if (socket === undefined || sensor % PER_CONNECTION === 0) socket = this.#connect(url);
			this.#add(socket, sensor, fleet, ecg);
		}
	}

	/** Joins all sensors and starts recording samples. */
	async start(sleep: (ms: number) => Promise<unknown>): Promise<void> {
		for (let from = 0; from < this.#streams.length; from += PER_CONNECTION) {
			await Promise.all(this.#streams.slice(from, from + PER_CONNECTION).map((stream) => stream.open()));
			// Stagger the joins.
			await sleep(TICK_MS);
		}
		const now = Date.now();
		this.#sources.forEach((source, k) => {
			source.next = now + ((k * TICK_MS) % source.periodMs);
		});
		setInterval(() => this.#tick(Date.now()), TICK_MS);
	}

	report(): DeviceReport {
		const { system, user } = process.cpuUsage();
		const windows: Record<string, number> = {};
		for (const { config } of this.#streams) {
			const pause = config.paused ? " paused" : "";
			const key = `${config.attention_level} ${config.recommended_batch_window}${pause}`;
			windows[key] = (windows[key] ?? 0) + 1;
		}
		const lateMs = this.#lateMs;
		this.#lateMs = 0;
		return {
			bytes: this.#meters.reduce((sum, meter) => sum + meter.sent, 0),
			samples: this.#streams.reduce((sum, stream) => sum + stream.sentSamples, 0),
			dropped: this.#streams.reduce((sum, stream) => sum + stream.droppedSamples, 0),
			lateMs,
			cpuUs: system + user,
			windows,
		};
	}

	#connect(url: string): SensoctoSocket {
		const meter = new Meter();
		const socket = new SensoctoSocket(url, { WebSocket: meteredWebSocket(meter) });
		this.#meters.push(meter);
		socket.connect();
		return socket;
	}

	#add(socket: SensoctoSocket, sensor: number, fleet: Fleet, ecg: readonly number[]): void {
		const attributes = fleet.attributesOf(sensor);
		const connector = `connector-${Math.floor(sensor / PER_CONNECTION)}`;
		const stream = new SensorStream(socket, {
			sensorId: sensorId(sensor),
			sensorName: `Sensor ${sensor}`,
			sensorType: "benchmark",
			connectorId: connector,
			connectorName: connector,
			connectorType: "gateway",
			attributes,
			provenance: "simulated",
		});
		this.#streams.push(stream);
		for (const [attributeId, { attribute_type = attributeId, sampling_rate = 1 }] of Object.entries(
			attributes,
		)) {
			const value =
				attribute_type === "ecg"
					? player(ecg, sensor)
					: wanderer(attribute_type, sampling_rate, this.#random);
			this.#sources.push({ stream, attributeId, periodMs: 1_000 / sampling_rate, next: 0, value });
		}
	}

	#tick(now: number): void {
		for (const source of this.#sources) {
			while (source.next <= now) {
				this.#lateMs = Math.max(this.#lateMs, now - source.next);
				source.stream.record(source.attributeId, source.value(), source.next);
				source.next += source.periodMs;
			}
		}
	}
}

/** Returns a generator that loops over a signal, starting at a different offset for each sensor. */
function player(signal: readonly number[], sensor: number): () => number {
	let at = (sensor * 997) % signal.length;
	return () => {
		at = (at + 1) % signal.length;
		return signal[at]!;
	};
}

/** Returns a generator of random values with one decimal place that drift around the type's mean. */
function wanderer(type: string, rateHz: number, random: SeededRng): () => number {
	const [middle, spread] = typicalValues(type);
	const memory = Math.exp(-1 / (WANDER_S * rateHz));
	const push = spread * Math.sqrt(1 - memory ** 2);
	let deviation = random.normal(0, spread);
	return () => {
		deviation = memory * deviation + random.normal(0, push);
		return Math.round((middle + deviation) * 10) / 10;
	};
}
