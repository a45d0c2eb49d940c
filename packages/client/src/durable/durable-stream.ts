import { type BackpressureConfig, isRecord, SensoctoError } from "@sensocto/protocol";
import { BatchPacing } from "../batch-pacing.ts";
import type { Channel } from "../channel.ts";
import { disconnected } from "../client-errors.ts";
import { CLIENT_LIMITS } from "../client-limits.ts";
import { type CommandHandler, Commands } from "../commands.ts";
import { createMeasurement } from "../create-measurement.ts";
import { DropReporter } from "../drop-reporter.ts";
import { Listeners } from "../listeners.ts";
import { withResolvers } from "../polyfills.ts";
import { type SendTimeOptions, sendTimeOf } from "../send-time.ts";
import { type SensorIdentity, sensorJoinParams } from "../sensor-identity.ts";
import type { SensoctoSocket } from "../socket.ts";
import { BatchSender } from "./batch-sender.ts";
import { DurableQueue } from "./durable-queue.ts";
import type { DurableState, DurableStorage } from "./durable-state.ts";
import type { LostSamples } from "./loss-report.ts";
import { randomSession } from "./random-session.ts";

/** Options for a {@link DurableStream}. */
export interface DurableOptions extends SendTimeOptions {
	/** Session name; random by default. The name in a saved state takes precedence. */
	session?: string;
	/**
	 * Maximum number of unacknowledged samples to buffer. By default, the stream keeps all that fit into 16 MiB. With a
	 * `storage`, the default is 10 000, because each save writes the whole buffer.
	 */
	bufferSamples?: number;
	/** Persists unacknowledged samples across device restarts. */
	storage?: DurableStorage;
}

/**
 * Sends one sensor's measurements to the server so that each is stored exactly once.
 *
 * 1. Every recorded sample is buffered until the server confirms that it is durably stored. After a lost connection
 *    it is resent, but stored only once. The samples of an attribute are stored in recording order.
 * 2. The buffer is limited to 16 MiB, and to `bufferSamples`. On overflow, the oldest waveform samples
 *    are dropped first, then the oldest other values, and events last. `lostSamples` counts them and `onLost` reports
 *    them.
 * 3. After an outage, the backlog is sent immediately in full batches, as fast as the server stores them. Each batch
 *    takes samples from all attributes in turn, so a waveform cannot delay other attributes.
 * 4. A pause requested by the server delays samples but does not drop them. Events (samples with an `event`, and
 *    samples of attributes with a `max_age_ms` of 0) bypass both the pause and the batch window.
 * 5. With a `storage`, a batch is sent only after a state that contains it has been saved.
 * 6. While the server's database is down, the stream keeps sending. On overflow, it first frees the samples that the server
 *    has received. If the server then loses them, `lostSamples` counts them and `onProblem` reports a `conflict`.
 *
 * @example
 * ```ts
 * const stream = new DurableStream(socket, identity); // the same identity as for a SensorStream
 * stream.onLost((lost) => console.warn("permanently lost:", lost));
 * await stream.open();
 * stream.record("ecg", 0.42, Date.now());
 * await stream.drained(); // The server has stored the sample.
 * ```
 */
export class DurableStream {
	/** The kind of acknowledgements that the class uses. */
	protected static readonly Sender: typeof BatchSender = BatchSender;
	readonly identity: SensorIdentity;
	readonly #socket: SensoctoSocket;
	readonly #channel: Channel;
	readonly #queue: DurableQueue;
	protected readonly drops: DropReporter;
	readonly #pacing: BatchPacing;
	readonly #commands: Commands;
	readonly #configs: Listeners<[config: BackpressureConfig]>;
	readonly #lost: Listeners<[lost: readonly LostSamples[]]>;
	readonly #problems: Listeners<[error: SensoctoError]>;
	#phase: "closed" | "joining" | "joined" = "closed";
	#failure: SensoctoError | undefined;

	/** @param socket the connection to use; the stream neither opens nor closes it. */
	constructor(socket: SensoctoSocket, identity: SensorIdentity, options: DurableOptions = {}) {
		this.identity = identity;
		this.#socket = socket;
		const report = (error: unknown): void => socket.report(error);
		this.#configs = new Listeners(report);
		this.#lost = new Listeners(report);
		this.#problems = new Listeners(report);
		const pacedSamples = options.bufferSamples ?? CLIENT_LIMITS.offlineMeasurements;
		const isLimited = options.bufferSamples !== undefined || options.storage !== undefined;
		const bufferSamples = isLimited ? pacedSamples : Number.POSITIVE_INFINITY;
		this.#pacing = new BatchPacing(
			socket,
			identity,
			pacedSamples,
			() => this.flush(),
			(config) => {
				this.drops.flush();
				this.flush();
				this.#configs.emit(config);
			},
		);
		const params = () => ({ ...sensorJoinParams(identity), ...this.#queue.joinParams });
		this.#channel = socket.channel(`sensocto:sensor:${identity.sensorId}`, params);
		this.drops = new DropReporter(this.#channel, socket.clock);
		this.#commands = new Commands(this.#channel, socket.clock, identity);
		this.#queue = new DurableQueue(options.session ?? randomSession(), {
			socket,
			channel: this.#channel,
			identity,
			bufferSamples,
			Sender: new.target.Sender,
			storage: options.storage,
			sendTime: sendTimeOf(socket.clock, options),
			isPaused: () => this.isPaused,
			isUrgent: (attributeId) => this.#pacing.isEvent(attributeId, undefined),
			dropped: (samples) => this.drops.add(samples),
			lost: (lost) => this.#lost.emit(lost),
			problem: (error) => this.#problems.emit(error),
			failed: (error) => this.#fail(error),
		});
		this.#channel.on("backpressure_config", (payload) => this.#configured(payload));
		this.#channel.onJoin((response) => this.#joined(response));
		this.#channel.onState(() => this.#channelChanged());
	}

	/** The server's latest batching config. Until one arrives, the config for an unwatched sensor. */
	get config(): BackpressureConfig {
		return this.#pacing.config;
	}

	/** The underlying channel. Use it to observe the state and rejected joins. */
	get channel(): Channel {
		return this.#channel;
	}

	/** Session name. Once `open` has loaded a saved state, this is the name from that state. */
	get session(): string {
		return this.#queue.session;
	}

	/** Number of samples that the server has not acknowledged yet. */
	get pendingSamples(): number {
		return this.#queue.pendingSamples;
	}

	/** Number of samples passed to the connection so far. A resent sample counts once. */
	get sentSamples(): number {
		return this.#queue.sentSamples;
	}

	/** Number of samples durably stored so far. */
	get storedSamples(): number {
		return this.#queue.storedSamples;
	}

	/** Number of samples that reached only viewers and alarms, because the server kept no history of the sensor then. */
	get liveOnlySamples(): number {
		return this.#queue.liveOnlySamples;
	}

	/** Number of samples lost so far to buffer overflow or permanent rejection by the server. */
	get lostSamples(): number {
		return this.#queue.lostSamples;
	}

	/** The error that stopped the stream, if any. Unacknowledged samples stay buffered until the next `open`. */
	get failure(): SensoctoError | undefined {
		return this.#failure;
	}

	/**
	 * Loads the saved state, joins the sensor's channel and starts sending. Waits for the connection, and retries the
	 * join if it times out.
	 *
	 * @throws SensoctoError (as rejection) if the server rejects the sensor or does not support sessions, and
	 * `invalid_payload` if the saved state is invalid.
	 */
	async open(): Promise<void> {
		if (this.#phase === "closed") {
			this.#phase = "joining";
			this.#failure = undefined;
			try {
				await this.#queue.load();
				if (this.#phase === "joining") await this.#join();
			} catch (error) {
				this.#phase = "closed";
				this.#queue.abandon(error);
				throw error;
			}
		} else await this.#channel.join();
		if (this.#failure) throw this.#failure;
	}

	/**
	 * Records one sample. Works before `open` and while offline. Do not modify the payload afterwards.
	 *
	 * @param timestampMs device time, ms since the epoch.
	 * @param event event name, for buttons and similar inputs.
	 * @throws SensoctoError if the server would always reject the sample, e.g. `invalid_attribute_id`.
	 */
	record(attributeId: string, payload: unknown, timestampMs: number | Date, event?: string): void {
		const measurement = createMeasurement(attributeId, payload, timestampMs, event);
		if (measurement instanceof SensoctoError) throw measurement;
		const isReport = this.#commands.recorded(measurement.attribute_id, payload);
		this.#queue.add(measurement, isReport);
		if (this.#phase === "closed") return;
		const isEvent = this.#pacing.isEvent(attributeId, event);
		// A board records a control's samples in blocks. A batch for each would fill the window, and delay the next report.
		const isState = isReport || (isEvent && event === undefined && this.#commands.handles(attributeId));
		this.#pacing.recorded(attributeId, isEvent && !isState);
		if (isState) queueMicrotask(() => this.flush());
	}

	/** Sends the samples recorded so far without waiting for the batch window. */
	flush(): void {
		this.#pacing.restart();
		if (this.#phase === "closed") return;
		this.#queue.flush();
		// The network is congested and no pending reply will trigger sending the rest, so set a timer.
		if (this.#queue.needsTimer) this.#pacing.schedule();
	}

	/**
	 * Resolves once all recorded samples are stored.
	 *
	 * @throws SensoctoError (as rejection) if the stream fails.
	 */
	drained(): Promise<void> {
		return this.#failure ? Promise.reject(this.#failure) : this.#queue.drained();
	}

	/** Returns the state that a `storage` would save now, and the number of drops that the server does not know about. */
	snapshot(): { state: DurableState; dropped: number } {
		return { state: this.#queue.snapshot(), dropped: this.drops.count };
	}

	/**
	 * Sets the handler for the commands of a control, or with `*` for those of all others. Call it before `open`. To
	 * confirm a command, `record` the new state, which is then sent immediately. To refuse it, throw an error.
	 *
	 * @returns a function that removes the handler.
	 * @example
	 * stream.onCommand("lamp", (isOn) => {
	 *   pin.write(isOn);
	 *   stream.record("lamp", isOn, Date.now());
	 * });
	 */
	onCommand(attributeId: string, handler: CommandHandler): () => void {
		return this.#commands.handle(attributeId, handler);
	}

	/** Calls `callback` with each new config. Returns an unsubscribe function. */
	onConfig(callback: (config: BackpressureConfig) => void): () => void {
		return this.#configs.add(callback);
	}

	/** Calls `callback` with the lost samples, at most once per second. Returns an unsubscribe function. */
	onLost(callback: (lost: readonly LostSamples[]) => void): () => void {
		return this.#lost.add(callback);
	}

	/** Calls `callback` on rejected batches, failed saves and stream failure. Returns an unsubscribe function. */
	onProblem(callback: (error: SensoctoError) => void): () => void {
		return this.#problems.add(callback);
	}

	/**
	 * Waits until all samples are stored, then leaves the channel and saves the state. Unacknowledged samples stay buffered
	 * until the next `open`.
	 *
	 * @param timeoutMs ends the wait once no sample has been stored for this long. The default is 5 s, or 0 while offline.
	 */
	async close(
		timeoutMs: number = this.#channel.state === "joined" ? CLIENT_LIMITS.drainTimeoutMs : 0,
	): Promise<void> {
		this.flush();
		if (timeoutMs > 0 && this.#phase !== "closed") await this.#drainInTime(timeoutMs);
		this.#stop();
		await this.#channel.leave();
		await this.#queue.settle();
	}

	/** Whether only events are sent. */
	protected get isPaused(): boolean {
		return this.config.paused;
	}

	/** Joins, retrying on timeout. The server replies only after storing the batches from an earlier connection. */
	async #join(): Promise<void> {
		for (;;) {
			try {
				await this.#channel.join();
				return;
			} catch (error) {
				if (!(error instanceof SensoctoError) || error.code !== "timeout") throw error;
				this.#problems.emit(error);
			}
		}
	}

	async #drainInTime(timeoutMs: number): Promise<void> {
		const { clock } = this.#socket;
		const done = withResolvers<void>();
		let pending = Number.POSITIVE_INFINITY;
		let timeout: unknown;
		const check = (): void => {
			if (this.pendingSamples >= pending) return done.resolve();
			pending = this.pendingSamples;
			timeout = clock.setTimeout(check, timeoutMs);
		};
		check();
		// A failure also ends the wait. It has already been reported through `onProblem`.
		this.drained().then(done.resolve, () => done.resolve());
		await done.promise;
		clock.clearTimeout(timeout);
	}

	#joined(response: unknown): void {
		this.#phase = "joined";
		this.#queue.joined(response);
		if (isRecord(response) && isRecord(response.warning))
			this.#socket.notice(new Error(String(response.warning.message)));
	}

	#channelChanged(): void {
		const { state } = this.#channel;
		if (state === "joined") return;
		this.#queue.left();
		// Another channel took the topic over, or the socket was closed.
		if (state === "closed" && this.#phase === "joined") this.#fail(disconnected(this.#channel.topic));
	}

	#configured(payload: unknown): void {
		if (this.#phase === "closed") return;
		const wasPaused = this.config.paused;
		// Applying the config may send the backlog, which the report must precede.
		if (wasPaused && this.pendingSamples > 0) this.drops.report();
		const config = this.#pacing.configure(payload);
		if (!config) return;
		if (wasPaused && !config.paused) this.flush();
		this.#configs.emit(config);
	}

	#fail(error: SensoctoError): void {
		this.#failure = error;
		this.#stop();
		this.#queue.abandon(error);
		this.#problems.emit(error);
		this.#channel.leave().catch((reason: unknown) => this.#socket.report(reason));
	}

	#stop(): void {
		this.#phase = "closed";
		this.drops.flush();
		this.#pacing.stop();
		this.#queue.left();
	}
}
