import {
	type AttentionReply,
	type ClientHealth,
	type ColumnsBatch,
	type DeliveryChoice,
	type DeliveryNotice,
	type DirectoryUpdate,
	LIMITS,
	type RowsBatch,
	type SceneUpdate,
	type SceneWatch,
	type StreamAnnouncement,
	type Subscription,
	type SynchronyUpdate,
	type SynchronyWatch,
	type ViewerEncoding,
	type ViewerJoined,
} from "@sensocto/protocol";
import type { Channel } from "./channel.ts";
import { CLIENT_LIMITS } from "./client-limits.ts";
import { InterestSet } from "./interest-set.ts";
import { LeaseHeartbeat } from "./lease-heartbeat.ts";
import { type Interest, LeaseSet } from "./lease-set.ts";
import { Listeners } from "./listeners.ts";
import type { SensoctoSocket } from "./socket.ts";
import { AnnouncedStreams, type BinaryBatch } from "./viewer/announced-streams.ts";
import { batchDecoder } from "./viewer/batch-decoder.ts";
import { DirectoryReader, SUPPORTS_DECOMPRESSION } from "./viewer/directory-reader.ts";
import type { SampleBlock } from "./viewer/sample-block.ts";
import type { StreamOptions } from "./viewer/sample-stream.ts";
import { SampleStreams } from "./viewer/sample-streams.ts";

/** Options for a {@link ViewerSession}. */
export interface ViewerOptions<E extends ViewerEncoding = "rows"> {
	/** ID of this viewer, unique per browser tab. */
	viewId: string;
	/** Encoding of the batches; `"rows"` by default. */
	encoding?: E;
	/**
	 * Whether to receive updates about all sensors. With `true`, the server sends the full summary of each changed
	 * sensor. With `"changes"`, it sends only the differences (see `applySensorChange`), which needs a tenth of the
	 * bytes.
	 */
	directory?: boolean | "changes";
}

/** The batch type for a viewer encoding. */
export type ViewerBatch<E extends ViewerEncoding> = E extends "columns"
	? ColumnsBatch
	: E extends "binary"
		? BinaryBatch
		: RowsBatch;

/** A change to a viewer's interests. `hidden` is true if its browser tab is not visible. */
export interface AttentionChange {
	add?: readonly Interest[];
	remove?: readonly Interest[];
	hidden?: boolean;
}

/**
 * A viewer's subscriptions and interests, which are restored after each reconnect.
 *
 * 1. Both sets reflect the caller's requests, even while offline. They are sent in full after each join.
 * 2. Each attention message has a higher epoch than the previous one.
 * 3. Every 20 s, a heartbeat renews the leases and carries their hash. If the server's set differs, the client
 *    resends the full set.
 *
 * @example
 * ```ts
 * const viewer = new ViewerSession(socket, { viewId: crypto.randomUUID(), encoding: "columns" });
 * await viewer.open();
 * await viewer.stream("greenhouse-1", "temperature", { seedMs: 60_000 }, ({ times, values }) => {
 *   console.log(times.at(-1), values.at(-1));
 * });
 * ```
 */
export class ViewerSession<E extends ViewerEncoding = "rows"> {
	readonly #channel: Channel;
	readonly #subscriptions = new InterestSet<Subscription, number | undefined>();
	readonly #leases = new LeaseSet();
	readonly #streams: SampleStreams;
	readonly #announced = new AnnouncedStreams();
	readonly #batches: Listeners<[batch: ViewerBatch<E>]>;
	readonly #directory: DirectoryReader;
	/** Device health to resend after a rejoin, merged from all reports. */
	#health: ClientHealth = {};
	#choice: DeliveryChoice = "auto";
	#synchrony: SynchronyWatch | undefined;
	#scene: SceneWatch | undefined;
	#hidden = false;
	#epoch = 0;

	/** @param socket the connection to use; the session neither opens nor closes it. */
	constructor(socket: SensoctoSocket, options: ViewerOptions<E>) {
		const encoding = options.encoding ?? "rows";
		this.#batches = new Listeners((error) => socket.report(error));
		this.#directory = new DirectoryReader((error) => socket.report(error));
		this.#streams = new SampleStreams(batchDecoder(encoding), (error) => socket.report(error));
		this.#channel = socket.channel(`viewer:${options.viewId}`, {
			encoding,
			directory: options.directory ?? false,
			...(options.directory && SUPPORTS_DECOMPRESSION && { compressed: true }),
		});
		this.#channel.on("directory", (payload) => this.#directory.receive(payload));
		this.#channel.on("streams", (payload) => this.#announced.announce(payload as StreamAnnouncement));
		this.#channel.on("sensor_batch", (payload) => this.#receive(payload));
		this.#channel.onJoin(() => this.#restore());
		new LeaseHeartbeat(this.#channel, socket.clock, () => this.#beat());
	}

	/** The underlying channel. Use it to observe the state and rejections. */
	get channel(): Channel {
		return this.#channel;
	}

	/**
	 * Joins the viewer's channel.
	 *
	 * @throws SensoctoError (as rejection) if the server rejects the viewer.
	 */
	async open(): Promise<ViewerJoined> {
		return (await this.#channel.join()) as ViewerJoined;
	}

	/**
	 * Subscribes to the samples of these sensors. While offline, the request is sent after the next join.
	 *
	 * @param options `seedMs`: how much recent history to receive first from the server's memory, in ms.
	 * @throws SensoctoError (as rejection) if the server rejects the request.
	 */
	async subscribe(subscriptions: readonly Subscription[], options: { seedMs?: number } = {}): Promise<void> {
		for (const subscription of subscriptions) this.#subscriptions.add(subscription, options.seedMs);
		if (this.#channel.state !== "joined") return;
		await this.#channel.push("subscribe", subscribePayload(subscriptions, options.seedMs));
	}

	/** Removes subscriptions. @throws SensoctoError (as rejection) if the server rejects the request. */
	async unsubscribe(subscriptions: readonly Subscription[]): Promise<void> {
		for (const subscription of subscriptions) this.#subscriptions.delete(subscription);
		if (this.#channel.state === "joined") await this.#channel.push("unsubscribe", { subscriptions });
	}

	/**
	 * Subscribes to one attribute and calls `onSamples` with its samples, in the same form for every encoding. Each
	 * sample is delivered once, even across reconnects, and missing samples are marked as a gap.
	 *
	 * A callback added later for the same attribute receives only subsequent samples.
	 *
	 * @returns a function that removes the callback. Removing the last callback also unsubscribes.
	 * @throws SensoctoError (as rejection) if the server rejects the subscription.
	 */
	async stream(
		sensorId: string,
		attributeId: string,
		options: StreamOptions,
		onSamples: (samples: SampleBlock) => void,
	): Promise<() => Promise<void>> {
		const subscription = { sensor_id: sensorId, attribute_id: attributeId };
		const { isFirst, remove } = this.#streams.add(sensorId, attributeId, options, onSamples);
		let isStopped = false;
		const stop = async (): Promise<void> => {
			if (isStopped) return;
			isStopped = true;
			if (remove()) await this.unsubscribe([subscription]);
		};
		if (!isFirst) return stop;
		try {
			await this.subscribe([subscription], options);
		} catch (error) {
			isStopped = true;
			remove();
			this.#subscriptions.delete(subscription);
			throw error;
		}
		return stop;
	}

	/** Sends a change of this viewer's interests to the server. */
	attention(change: AttentionChange): void {
		// Same order as on the server: an interest that is both added and removed ends up removed.
		for (const interest of change.add ?? []) this.#leases.add(interest);
		for (const interest of change.remove ?? []) this.#leases.delete(interest);
		this.#hidden = change.hidden ?? this.#hidden;
		this.#sendAttention(change);
	}

	/**
	 * Acknowledges a batch once it has been painted.
	 *
	 * @param paintLagMs paint time − arrival time, ms.
	 * @param heldMs time since the batch arrived, ms. Pass it if the acknowledgement was delayed to combine several.
	 */
	ack(seq: number, paintLagMs: number, heldMs?: number): void {
		this.#channel.send("ack", {
			seq,
			paint_lag_ms: paintLagMs,
			...(heldMs !== undefined && { held_ms: heldMs }),
		});
	}

	/** Overrides the delivery rate that is otherwise derived from the connection. Persists across reconnects. */
	choose(choice: DeliveryChoice): void {
		this.#choice = choice;
		this.#channel.send("delivery", { choose: choice });
	}

	/** Calls `callback` with the reason when this viewer's delivery rate changes. Returns an unsubscribe function. */
	onDelivery(callback: (notice: DeliveryNotice) => void): () => void {
		return this.#channel.on("delivery", (payload) => callback(payload as DeliveryNotice));
	}

	/**
	 * Reports device health. The battery state and data saver setting limit the attention level that this viewer can
	 * request for sensors.
	 */
	clientHealth(report: ClientHealth): void {
		const { batteryCharging, batteryLevel, saveData } = report;
		this.#health = {
			...this.#health,
			...(batteryCharging !== undefined && { batteryCharging }),
			...(batteryLevel !== undefined && { batteryLevel }),
			...(saveData !== undefined && { saveData }),
		};
		this.#channel.send("client_health", report);
	}

	/** Calls `callback` with each batch of samples. Returns an unsubscribe function. */
	onBatch(callback: (batch: ViewerBatch<E>) => void): () => void {
		return this.#batches.add(callback);
	}

	/** Calls `callback` with all sensors after each join, and then with changes. Returns an unsubscribe function. */
	onDirectory(callback: (update: DirectoryUpdate) => void): () => void {
		return this.#directory.add(callback);
	}

	/** Subscribes to the spatial scene of sensors, replacing any previous scene. Returns an unsubscribe function. */
	watchScene(watch: SceneWatch, callback: (update: SceneUpdate) => void): () => void {
		this.#scene = watch;
		this.#channel.send("scene", watch);
		const off = this.#channel.on("scene", (payload) => callback(payload as SceneUpdate));
		return () => {
			off();
			if (this.#scene !== watch) return;
			this.#scene = undefined;
			this.#channel.send("scene", { every_ms: 0 });
		};
	}

	/**
	 * Calls `callback` twice per second with a group's synchrony, for each watched kind.
	 *
	 * Only one watch is active at a time; a new one replaces it. Rejections are passed to the channel's `onRefused`.
	 *
	 * @returns an unsubscribe function.
	 */
	watchSynchrony(watch: SynchronyWatch, callback: (update: SynchronyUpdate) => void): () => void {
		this.#synchrony = watch;
		this.#channel.send("synchrony", watch);
		const off = this.#channel.on("synchrony", (payload) => callback(payload as SynchronyUpdate));
		return () => {
			off();
			if (this.#synchrony !== watch) return;
			this.#synchrony = undefined;
			this.#channel.send("synchrony", { kinds: [] });
		};
	}

	/** Leaves the channel. Subscriptions and interests are retained for a later `open`. */
	close(): Promise<void> {
		return this.#channel.leave();
	}

	/** Decodes a binary frame once and passes the batch to all listeners. */
	#receive(payload: unknown): void {
		const batch = payload instanceof Uint8Array ? this.#announced.decode(payload) : payload;
		this.#streams.receive(batch);
		this.#batches.emit(batch as ViewerBatch<E>);
	}

	/** Resends the session's state after a join. Rejections are passed to the channel's `onRefused`. */
	#restore(): void {
		this.#announced.clear();
		this.#streams.rejoined();
		if (this.#choice !== "auto") this.#channel.send("delivery", { choose: this.#choice });
		if (Object.keys(this.#health).length > 0) this.#channel.send("client_health", this.#health);
		for (const { value, items } of this.#subscriptions.groups(CLIENT_LIMITS.viewerChanges)) {
			this.#channel.send("subscribe", subscribePayload(items, value));
		}
		if (this.#leases.size > 0 || this.#hidden) this.#sendLeases();
		if (this.#synchrony !== undefined) this.#channel.send("synchrony", this.#synchrony);
		if (this.#scene !== undefined) this.#channel.send("scene", this.#scene);
	}

	/** Sends all leases in one message, so that no sensor's attention level drops while the set is replaced. */
	#sendLeases(): void {
		const add = this.#leases.items().slice(0, LIMITS.leasesPerViewer);
		this.#sendAttention({ add, ...(this.#hidden && { hidden: true }) }, { full: true });
	}

	#sendAttention({ add = [], hidden, remove = [] }: AttentionChange, more: { full?: true } = {}): void {
		this.#epoch += 1;
		const change = { epoch: this.#epoch, add, remove, ...(hidden !== undefined && { hidden }), ...more };
		this.#channel.send("attention", change);
	}

	/** Renews the leases. Does nothing if the viewer has never sent an attention message. */
	#beat(): void {
		if (this.#epoch === 0) return;
		this.#epoch += 1;
		// Omit the hash if there are more leases than the server accepts, because the server's hash could never match.
		const hash = this.#leases.size <= LIMITS.leasesPerViewer && { hash: this.#leases.hash };
		this.#channel.push("attention", { epoch: this.#epoch, heartbeat: true, ...hash }).then(
			(reply) => {
				if ((reply as AttentionReply | null)?.resync) this.#sendLeases();
			},
			// No reply means that the connection is lost. The next join resends everything.
			() => {},
		);
	}
}

function subscribePayload(subscriptions: readonly Subscription[], seedMs: number | undefined): unknown {
	return { subscriptions, ...(seedMs === undefined ? {} : { seed_ms: seedMs }) };
}
