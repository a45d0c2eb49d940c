import { type BackpressureConfig, isRecord, type Measurement, SensoctoError } from "@sensocto/protocol";
import { BatchPacing } from "./batch-pacing.ts";
import type { Channel } from "./channel.ts";
import { CLIENT_LIMITS } from "./client-limits.ts";
import { columnBatch } from "./column-batch.ts";
import { createMeasurement } from "./create-measurement.ts";
import { DropReporter } from "./drop-reporter.ts";
import { Listeners } from "./listeners.ts";
import { MeasurementBuffer } from "./measurement-buffer.ts";
import { reduceSamples } from "./reduce-samples.ts";
import { type SendTimeOptions, sendTimeOf } from "./send-time.ts";
import { type SensorIdentity, sensorJoinParams } from "./sensor-identity.ts";
import type { SensoctoSocket } from "./socket.ts";

/** Minimum time between two send times, in ms. */
const SEND_TIME_MS = 10_000;

/**
 * Sends one sensor's measurements to the server in batches.
 *
 * 1. A batch is sent when its window ends or when one attribute reaches the current batch size, whichever comes
 *    first. A window can end slightly early to coincide with those of other sensors on the same connection.
 * 2. While the server's config is `paused`, samples are held until it resumes. If the server wants only some samples of
 *    an attribute (`keep`), only those are sent. Events (samples with an `event`, and samples of attributes with a
 *    `max_age_ms` of 0) are exempt from the pause and are sent immediately.
 * 3. While offline or paused, the latest 160 000 numbers or 10 000 other samples are buffered. Older ones are dropped,
 *    counted and reported to the server.
 * 4. An invalid sample does not affect other samples. It is counted and reported like a sample rejected by the
 *    server.
 * 5. Plain numbers are sent as columns if the reply to the latest join indicates that the server supports them.
 * 6. The send time precedes the first batch after a join, and then a batch every 10 s.
 *
 * @example
 * ```ts
 * const stream = new SensorStream(socket, {
 *   sensorId: "greenhouse-1",
 *   sensorName: "Greenhouse",
 *   sensorType: "climate",
 *   connectorId: "greenhouse",
 *   connectorName: "Greenhouse gateway",
 *   connectorType: "typescript",
 *   attributes: { temperature: { attribute_type: "temperature", sampling_rate: 1, unit: "°C" } },
 * });
 * await stream.open();
 * stream.record("temperature", 21.5, Date.now());
 * ```
 */
export class SensorStream {
	readonly identity: SensorIdentity;
	readonly #socket: SensoctoSocket;
	readonly #channel: Channel;
	readonly #buffer = new MeasurementBuffer(CLIENT_LIMITS.offlineMeasurements);
	/** The samples recorded during the current pause. */
	readonly #held = new MeasurementBuffer(CLIENT_LIMITS.offlineMeasurements);
	readonly #drops: DropReporter;
	readonly #pacing: BatchPacing;
	readonly #configs: Listeners<[config: BackpressureConfig]>;
	readonly #refusals: Listeners<[error: SensoctoError]>;
	readonly #sendTime: () => { sent_at?: number };
	#sendTimeAt = Number.NEGATIVE_INFINITY;
	#dropped = 0;
	#sent = 0;
	/**
	 * Number of leading buffered samples that bypass `reduceSamples`, because they were recorded before the latest join
	 * or the latest config.
	 */
	#unfiltered = 0;
	#closed = false;
	#usesColumns = false;

	/** @param socket the connection to use; the stream neither opens nor closes it. */
	constructor(socket: SensoctoSocket, identity: SensorIdentity, options: SendTimeOptions = {}) {
		this.identity = identity;
		this.#socket = socket;
		this.#sendTime = sendTimeOf(socket.clock, options);
		const params = { ...sensorJoinParams(identity), columns: true };
		this.#channel = socket.channel(`sensocto:sensor:${identity.sensorId}`, params);
		this.#drops = new DropReporter(this.#channel, socket.clock);
		this.#configs = new Listeners((error) => socket.report(error));
		this.#refusals = new Listeners((error) => socket.report(error));
		this.#pacing = new BatchPacing(
			socket,
			identity,
			CLIENT_LIMITS.offlineMeasurements,
			() => this.flush(),
			(config) => this.#changed(config),
		);
		this.#channel.onRefused((error) => {
			const count = error.details?.failed_count;
			if (typeof count === "number") this.#refused(error, count);
		});
		this.#channel.on("backpressure_config", (payload) => this.#configured(payload));
		this.#channel.onState((state) => {
			if (state !== "closed") return;
			// A pending timer would keep a script running after it has closed its socket.
			this.#drops.flush();
			this.#pacing.stop();
		});
		this.#channel.onJoin((response) => {
			this.#usesColumns = isRecord(response) && response.columns === true;
			this.#sendTimeAt = Number.NEGATIVE_INFINITY;
			this.#unfiltered = this.#buffer.size;
			this.flush();
		});
	}

	/** The server's latest batching config. Until one arrives, the config for an unwatched sensor. */
	get config(): BackpressureConfig {
		return this.#pacing.config;
	}

	/** The underlying channel. Use it to observe the state, `device_command` events and rejections. */
	get channel(): Channel {
		return this.#channel;
	}

	/** Number of samples passed to the connection so far. */
	get sentSamples(): number {
		return this.#sent;
	}

	/** Number of samples lost so far to buffer overflow, downsampling, failed validation or rejection by the server. */
	get droppedSamples(): number {
		return this.#dropped;
	}

	/** Number of samples waiting to be sent. */
	get pendingSamples(): number {
		return this.#buffer.size + this.#held.size;
	}

	/**
	 * Joins the sensor's channel.
	 *
	 * @throws SensoctoError (as rejection) if the server rejects the sensor, e.g. `unauthorized`.
	 */
	async open(): Promise<void> {
		this.#closed = false;
		await this.#channel.join();
	}

	/**
	 * Records one sample. Invalid samples are reported through {@link onRefused}.
	 *
	 * @param timestampMs device time, ms since the epoch.
	 * @param event event name, for buttons and similar inputs.
	 */
	record(attributeId: string, payload: unknown, timestampMs: number | Date, event?: string): void {
		const isEvent = this.#pacing.isEvent(attributeId, event);
		if (this.#closed) {
			this.#dropped += 1;
			return;
		}
		const measurement = createMeasurement(attributeId, payload, timestampMs, event);
		if (measurement instanceof SensoctoError) return this.#refused(measurement, 1);
		if (this.config.paused && !isEvent) {
			const dropped = this.#held.add(measurement);
			if (dropped > 0) this.#drop(dropped);
			return;
		}
		this.#enqueue(measurement);
		this.#pacing.recorded(attributeId, isEvent);
	}

	/** Sends the buffered samples. They stay buffered during a pause, while offline or if the network is congested. */
	flush(): void {
		this.#pacing.restart();
		while (this.#buffer.size > 0) {
			if (!this.#canSend()) {
				this.#pacing.schedule();
				return;
			}
			const taken = this.#buffer.take(CLIENT_LIMITS.batchMeasurements);
			const unfiltered = Math.min(this.#unfiltered, taken.length);
			this.#unfiltered -= unfiltered;
			const batch = [...taken.slice(0, unfiltered), ...reduceSamples(taken.slice(unfiltered), this.config)];
			this.#drop(taken.length - batch.length);
			this.#send(batch);
			this.#sent += batch.length;
		}
	}

	/** Calls `callback` with each new config. Returns an unsubscribe function. */
	onConfig(callback: (config: BackpressureConfig) => void): () => void {
		return this.#configs.add(callback);
	}

	/**
	 * Calls `callback` for samples that are invalid or that the server rejects. Returns an unsubscribe function.
	 *
	 * These errors are also passed to the socket's `onError`.
	 */
	onRefused(callback: (error: SensoctoError) => void): () => void {
		return this.#refusals.add(callback);
	}

	/** Sends the buffered samples, even during a pause, and leaves the channel. */
	async close(): Promise<void> {
		this.#releaseHeld();
		this.flush();
		this.#drops.flush();
		this.#closed = true;
		this.#pacing.stop();
		await this.#channel.leave();
	}

	#refused(error: SensoctoError, samples: number): void {
		this.#dropped += samples;
		this.#refusals.emit(error);
		this.#socket.notice(error);
	}

	#configured(payload: unknown): void {
		if (this.#closed) return;
		// A new config does not apply to samples recorded before it arrived.
		this.#unfiltered = this.#buffer.size;
		const config = this.#pacing.configure(payload);
		if (config) this.#changed(config);
	}

	#changed(config: BackpressureConfig): void {
		if (!config.paused) this.#releaseHeld();
		this.#configs.emit(config);
	}

	#releaseHeld(): void {
		if (this.#held.size === 0) return;
		for (const measurement of this.#held.take(this.#held.size)) this.#enqueue(measurement);
		this.#unfiltered = this.#buffer.size;
		this.#drops.report();
		this.flush();
	}

	#enqueue(measurement: Measurement): void {
		const dropped = this.#buffer.add(measurement);
		if (dropped === 0) return;
		this.#drop(dropped);
		this.#unfiltered = Math.max(0, this.#unfiltered - dropped);
	}

	#drop(samples: number): void {
		this.#dropped += samples;
		this.#drops.add(samples);
	}

	#sendTimeIfDue(): void {
		const now = this.#socket.clock.now();
		if (Math.abs(now - this.#sendTimeAt) < SEND_TIME_MS) return;
		this.#sendTimeAt = now;
		const time = this.#sendTime();
		// Unlike a ping, this event gets no reply, which would end the server's deferred reads.
		if (time.sent_at !== undefined) this.#channel.send("send_time", time);
	}

	#send(batch: Measurement[]): void {
		this.#sendTimeIfDue();
		const inColumns = this.#usesColumns ? columnBatch(batch) : undefined;
		if (inColumns !== undefined) this.#channel.send("measurements_columns", inColumns.columns);
		const rows = inColumns?.rows ?? batch;
		if (rows.length === 1) this.#channel.send("measurement", rows[0]);
		else if (rows.length > 1) this.#channel.send("measurements_batch", rows);
	}

	#canSend(): boolean {
		return this.#channel.state === "joined" && this.#socket.bufferedBytes < CLIENT_LIMITS.bufferedBytes;
	}
}
