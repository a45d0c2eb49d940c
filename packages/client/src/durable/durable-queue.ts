import { type ErrorCode, type Measurement, SensoctoError } from "@sensocto/protocol";
import type { Channel } from "../channel.ts";
import { CLIENT_LIMITS } from "../client-limits.ts";
import { withResolvers } from "../polyfills.ts";
import { type SensorIdentity, samplingRate, WAVEFORM_HZ } from "../sensor-identity.ts";
import type { SensoctoSocket } from "../socket.ts";
import type { BatchSender } from "./batch-sender.ts";
import { type DurableState, type DurableStorage, readDurableState } from "./durable-state.ts";
import { LossReport, type LostSamples } from "./loss-report.ts";
import { SampleBacklog } from "./sample-backlog.ts";
import { StateSaver } from "./state-saver.ts";
import { measurementBytes } from "./waiting-sample.ts";

/** Dependencies of a queue. */
export interface QueueContext {
	readonly socket: SensoctoSocket;
	readonly channel: Channel;
	readonly identity: SensorIdentity;
	readonly bufferSamples: number;
	readonly Sender: typeof BatchSender;
	readonly storage: DurableStorage | undefined;
	/** Returns the field with the send time. */
	readonly sendTime: () => object;
	/** Returns whether the server has paused everything except events. */
	readonly isPaused: () => boolean;
	/** Returns whether the server wants every sample of the attribute without delay. */
	readonly isUrgent: (attributeId: string) => boolean;
	lost(lost: readonly LostSamples[]): void;
	/** Called for lost samples that the server does not know about. */
	dropped(samples: number): void;
	problem(error: SensoctoError): void;
	/** Called when the server accepts no more batches from this session. */
	failed(error: SensoctoError): void;
}

/**
 * All unacknowledged samples: those in numbered batches, followed by those not yet batched.
 *
 * 1. The queue contains at most `bufferSamples` samples and 16 MiB. Dropped samples are counted and reported.
 * 2. A batch is created when samples are due or enough for a full batch are waiting, provided that the limit on
 *    batches in flight has not been reached.
 * 3. A batch is sent only after a state that contains it has been saved.
 */
export class DurableQueue {
	readonly #context: QueueContext;
	readonly #backlog: SampleBacklog;
	readonly #sender: BatchSender;
	readonly #keeper: StateSaver;
	readonly #losses: LossReport;
	/**
	 * Limit on the samples per batch. It is chosen so that batches in flight use at most half of the buffer. On overflow, the least
	 * important samples can then be dropped from the other half.
	 */
	readonly #share: number;
	#session: string;
	#loaded = false;
	#due = 0;
	#sent = 0;
	#stored = 0;
	#liveOnly = 0;
	#lost = 0;
	#drain: PromiseWithResolvers<void> | undefined;

	constructor(session: string, context: QueueContext) {
		const { channel, identity, socket } = context;
		this.#session = session;
		this.#context = context;
		const share = Math.floor(context.bufferSamples / 2 / CLIENT_LIMITS.durableWindow);
		this.#share = Math.max(1, share);
		this.#backlog = new SampleBacklog((id) => samplingRate(identity, id) > WAVEFORM_HZ);
		this.#losses = new LossReport(socket.clock, (lost) => context.lost(lost));
		this.#keeper = new StateSaver(context.storage, socket.clock, {
			snapshot: () => this.snapshot(),
			saved: () => this.#pump(),
			failed: (cause) => context.problem(new SensoctoError("internal", { at: "save" }, { cause })),
		});
		this.#sender = new context.Sender(socket, channel, context.sendTime, {
			stored: (samples, isLiveOnly) => this.#storedMore(samples, isLiveOnly),
			refused: (samples, reason) => {
				for (const { measurement } of samples) this.#lose(measurement, reason);
				this.#settleDrain();
			},
			lost: (samples, error) => {
				this.#lost += samples;
				if (error.code === "conflict") context.dropped(samples);
				context.problem(error);
			},
			batchesChanged: () => this.#keeper.batchesChanged(),
			retrying: (error) => context.problem(error),
			failed: (error) => context.failed(error),
			ready: () => this.#pump(),
		});
	}

	get session(): string {
		return this.#session;
	}

	get joinParams(): object {
		return { session: this.#session, ...this.#sender.joinParams };
	}

	get sentSamples(): number {
		return this.#sent;
	}

	get pendingSamples(): number {
		return this.#backlog.size + this.#sender.window.samples;
	}

	get storedSamples(): number {
		return this.#stored;
	}

	get liveOnlySamples(): number {
		return this.#liveOnly;
	}

	get lostSamples(): number {
		return this.#lost;
	}

	/** Whether a timer is needed to send due samples, because no batch is in flight whose reply would trigger sending. */
	get needsTimer(): boolean {
		return this.#due > 0 && this.#sender.isReady && this.#sender.window.size === 0;
	}

	/**
	 * Loads the saved state on the first call.
	 *
	 * @throws SensoctoError `invalid_payload` (as rejection) if the state is invalid.
	 */
	async load(): Promise<void> {
		const { storage } = this.#context;
		if (this.#loaded) return;
		const state = readDurableState(await storage?.load());
		this.#loaded = true;
		if (!state) return;
		this.#session = state.session;
		const batches = state.batches.map((batch) =>
			batch.map((measurement) => ({ measurement, order: 0, bytes: measurementBytes(measurement) })),
		);
		this.#sender.window.restore(state.storedSeq, batches);
		this.#backlog.restore(state.waiting);
		this.#trim();
	}

	/** @param isUrgent whether the sample bypasses a pause, like an event. */
	add(measurement: Measurement, isUrgent: boolean): void {
		this.#backlog.add(measurement, isUrgent);
		this.#trim();
		this.#keeper.markDirty();
	}

	/** Marks all samples added so far as due and starts sending them. */
	flush(): void {
		if (!this.#loaded) return;
		this.#due = this.#backlog.size;
		this.#pump();
		this.#keeper.save();
	}

	/** Handles the reply to a join. */
	joined(response: unknown): void {
		this.#sender.joined(response);
		this.flush();
	}

	/** Handles the loss of the channel. */
	left(): void {
		this.#sender.lost();
	}

	/** Resolves when nothing is pending. */
	drained(): Promise<void> {
		if (this.pendingSamples === 0) return Promise.resolve();
		this.#drain ??= withResolvers();
		this.flush();
		return this.#drain.promise;
	}

	/** Rejects the promise returned by `drained`, because nothing more will be stored for now. */
	abandon(error: unknown): void {
		this.#drain?.reject(error);
		this.#drain = undefined;
	}

	/** Reports outstanding losses and saves the remaining samples. */
	async settle(): Promise<void> {
		this.#losses.flush();
		if (!this.#loaded) return;
		this.#keeper.markDirty();
		await this.#keeper.settle();
	}

	#pump(): void {
		while (this.#keeper.isSaved) {
			this.#sender.transmit();
			if (this.#makeBatch()) continue;
			if (this.#drain) this.#sender.hurry();
			return;
		}
		this.#keeper.save();
	}

	/** Creates the next numbered batch. Returns false if nothing can be sent now. */
	#makeBatch(): boolean {
		const { socket } = this.#context;
		if (!this.#sender.isReady) return false;
		if (this.#sender.window.size >= CLIENT_LIMITS.durableWindow) return false;
		if (socket.bufferedBytes >= CLIENT_LIMITS.bufferedBytes) return false;
		const batchSamples = Math.min(this.#share, this.#sender.maxBatchSamples);
		if (this.#due === 0 && this.#backlog.size < batchSamples) return false;
		const { isPaused, isUrgent } = this.#context;
		const only = isPaused() ? isUrgent : undefined;
		const samples = this.#backlog.take(batchSamples, CLIENT_LIMITS.durableBatchBytes, only);
		this.#due = Math.max(0, Math.min(this.#due - samples.length, this.#backlog.size));
		if (samples.length === 0) return false;
		this.#sent += samples.length;
		this.#sender.append(samples);
		this.#keeper.batchesChanged();
		return true;
	}

	#storedMore(samples: number, isLiveOnly: boolean): void {
		if (isLiveOnly) this.#liveOnly += samples;
		else this.#stored += samples;
		this.#settleDrain();
		this.#pump();
	}

	#settleDrain(): void {
		if (this.pendingSamples > 0) return;
		this.#drain?.resolve();
		this.#drain = undefined;
	}

	#trim(): void {
		const { window } = this.#sender;
		while (
			this.pendingSamples > this.#context.bufferSamples ||
			this.#backlog.bytes + window.bytes > CLIENT_LIMITS.durableBytes
		) {
			if (window.release(1)) continue; // The last one is resent to request the acknowledgement.
			const victim = this.#backlog.evict();
			if (!victim) return;
			this.#lose(victim.measurement, "buffer_full");
		}
	}

	#lose(measurement: Measurement, reason: ErrorCode): void {
		this.#lost += 1;
		if (reason === "buffer_full") this.#context.dropped(1);
		this.#losses.add(measurement, reason);
	}

	/** Returns the state from which another queue can continue. */
	snapshot(): DurableState {
		const { retained, storedSeq } = this.#sender.window;
		return {
			session: this.#session,
			storedSeq,
			batches: retained.map((batch) => batch.samples.map((sample) => sample.measurement)),
			waiting: this.#backlog.toArray(),
		};
	}
}
