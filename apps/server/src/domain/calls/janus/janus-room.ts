import { randomUUID } from "node:crypto";
import {
	CALL_LIMITS,
	CALL_SOURCES,
	type CallQuality,
	type CallStream,
	SensoctoError,
	type ServerMediaEvent,
	type VideoSource,
} from "@sensocto/protocol";
import type { Release, Scope } from "@sensocto/supervision";
import { invalid } from "../../rooms/live/read-request.ts";
import type { JanusClient, JanusHandle, VideoRoomReply } from "./janus-client.ts";

/**
 * Delay before a change of the simulcast layer is requested again, in ms.
 *
 * Janus changes the layer at a keyframe, and requests only one. Chromium ignores a keyframe request within 300 ms of
 * the previous one, so a viewer who changes just after another viewer would stay on the old layer.
 */
const REPEAT_LAYER_MS = 1_000;

/** A stream of a downstream connection. */
interface Subscription extends CallStream {
	/** The quality last requested from Janus. */
	quality?: CallQuality;
	isRepeatDue?: boolean;
	cancelRepeat?: Release;
}

/** One participant's two connections to Janus. A new `publish` replaces the whole object. */
interface Peer {
	readonly id: string;
	readonly attempt: number;
	/** The publisher's id in Janus. */
	readonly feed: string;
	/** The mids of the upstream connection, in the order of `CALL_SOURCES`. */
	readonly mids: readonly string[];
	/** The requested quality of each video, by user id. */
	readonly wants: Map<string, Partial<Record<VideoSource, CallQuality>>>;
	/** Feeds that the downstream connection is subscribed to. */
	readonly feeds: Set<string>;
	readonly handles: JanusHandle[];
	/** Whether the upstream connection is established. Janus rejects subscriptions before that. */
	isLive: boolean;
	down?: JanusHandle;
	streams: Subscription[];
	state: "idle" | "updating" | "offered";
}

/**
 * The VideoRoom of one generation of a call. It subscribes each participant to all others.
 *
 * 1. A downstream connection has one negotiation at a time. Changes during it are applied afterwards.
 * 2. Janus removes the streams of a publisher who has left, and reuses their m-lines in the next offer.
 * 3. A failed request closes that participant's connections and reports `failed`. The client then publishes again.
 */
export class JanusRoom {
	readonly #client: JanusClient;
	readonly #scope: Scope;
	readonly #send: (userId: string, event: ServerMediaEvent) => void;
	readonly #room = randomUUID();
	readonly #peers = new Map<string, Peer>();
	#control: Promise<JanusHandle> | undefined;
	#isClosed = false;

	constructor(client: JanusClient, scope: Scope, send: (userId: string, event: ServerMediaEvent) => void) {
		this.#client = client;
		this.#scope = scope;
		this.#send = send;
	}

	/** Answers a client's offer for its upstream connection, and replaces its earlier connections. */
	publish(id: string, sdp: string, attempt: number): SensoctoError | undefined {
		if (this.#isClosed) return new SensoctoError("unavailable");
		const kinds = Array.from(sdp.matchAll(/^m=(\S+)/gm), ([, kind]) => kind).join();
		const mids = Array.from(sdp.matchAll(/^a=mid:(\S+)/gm), ([, mid]) => mid!);
		if (kinds !== "audio,video,video" || new Set(mids).size !== 3 || mids.length !== 3)
			return invalid("data.sdp", "an offer of microphone, camera and screen");
		this.remove(id);
		const peer: Peer = {
			id,
			attempt,
			mids,
			feed: randomUUID(),
			wants: new Map(),
			feeds: new Set(),
			handles: [],
			isLive: false,
			streams: [],
			state: "idle",
		};
		this.#peers.set(id, peer);
		this.#guard(peer, this.#publish(peer, sdp));
	}

	/** Completes the negotiation of a downstream connection. */
	answer(id: string, sdp: string): SensoctoError | undefined {
		const peer = this.#peers.get(id);
		if (peer?.state !== "offered") return invalid("data.sdp", "the answer to an open offer");
		peer.state = "updating";
		const started = peer.down!.request({ request: "start" }, { type: "answer", sdp });
		this.#guard(
			peer,
			started.then(() => this.#update(peer)),
		);
	}

	/** Sets the quality in which a participant receives another's camera or screen. */
	want(id: string, of: string, source: VideoSource, quality: CallQuality): SensoctoError | undefined {
		const peer = this.#peers.get(id);
		if (peer === undefined) return invalid("data.kind", "publish before want");
		if (peer.wants.size >= 2 * CALL_LIMITS.janusPeople)
			for (const other of peer.wants.keys()) if (!this.#peers.has(other)) peer.wants.delete(other);
		peer.wants.set(of, { ...peer.wants.get(of), [source]: quality });
		this.#follow(peer);
	}

	/** Closes a participant's connections. */
	remove(id: string): void {
		const peer = this.#peers.get(id);
		if (peer === undefined) return;
		this.#peers.delete(id);
		for (const handle of peer.handles) handle.detach();
		for (const other of this.#peers.values()) {
			other.feeds.delete(peer.feed);
			other.streams = other.streams.filter(({ of }) => of !== id);
		}
	}

	close(): void {
		if (this.#isClosed) return;
		this.#isClosed = true;
		for (const id of [...this.#peers.keys()]) this.remove(id);
		this.#control
			?.then((control) => control.request({ request: "destroy", room: this.#room }).finally(control.detach))
			// The error is ignored: if Janus has stopped, the room no longer exists anyway.
			.catch(() => {});
	}

	async #create(): Promise<JanusHandle> {
		const control = await this.#client.attach();
		await control.request({
			request: "create",
			room: this.#room,
			is_private: true,
			// Twice the limit, because a replaced publisher still counts until Janus has detached it.
			publishers: 2 * CALL_LIMITS.janusPeople,
			bitrate: 0,
			videocodec: "vp8",
			opus_dtx: true,
			opus_fec: true,
		});
		return control;
	}

	async #publish(peer: Peer, sdp: string): Promise<void> {
		this.#control ??= this.#create();
		await this.#control;
		const up = await this.#attach(peer, (event) => {
			if (event !== "webrtcup") return;
			peer.isLive = true;
			for (const other of this.#peers.values()) this.#follow(other);
		});
		const { jsep } = await up.request(
			{ request: "joinandconfigure", ptype: "publisher", room: this.#room, id: peer.feed },
			// Clients list their simulcast encodings from low to high.
			{ type: "offer", sdp, rid_order: "lmh" },
		);
		if (!this.#isCurrent(peer)) return;
		this.#send(peer.id, { kind: "published", attempt: peer.attempt, sdp: jsep!.sdp });
		this.#follow(peer);
	}

	async #attach(peer: Peer, onEvent?: (event: string) => void): Promise<JanusHandle> {
		const handle = await this.#client.attach((event) =>
			event === "hangup" ? this.#fail(peer, "the connection to Janus was closed") : onEvent?.(event),
		);
		peer.handles.push(handle);
		if (this.#isCurrent(peer)) return handle;
		handle.detach();
		throw new Error("the participant has left");
	}

	#follow(peer: Peer): void {
		if (peer.state !== "idle") return;
		peer.state = "updating";
		this.#guard(peer, this.#update(peer));
	}

	/** Applies changes until none is left, or until an offer waits for its answer. */
	async #update(peer: Peer): Promise<void> {
		while (this.#isCurrent(peer)) {
			const wanted = ({ of, source }: CallStream): CallQuality | undefined =>
				source === "microphone" ? undefined : (peer.wants.get(of)?.[source] ?? "low");
			const stream = peer.streams.find((each) => each.quality !== wanted(each) || each.isRepeatDue);
			if (stream !== undefined) {
				await this.#configure(peer, stream, wanted(stream)!);
				continue;
			}
			const publishers = [...this.#peers.values()].filter(
				(other) => other !== peer && other.isLive && !peer.feeds.has(other.feed),
			);
			if (publishers.length === 0) break;
			const reply = await this.#subscribe(peer, publishers);
			if (reply?.jsep !== undefined) return this.#offer(peer, reply);
		}
		peer.state = "idle";
	}

	async #configure(peer: Peer, stream: Subscription, quality: CallQuality): Promise<void> {
		const isCamera = stream.source === "camera";
		stream.cancelRepeat?.();
		if (isCamera && quality !== "none" && quality !== stream.quality)
			stream.cancelRepeat = this.#scope.after(REPEAT_LAYER_MS, () => {
				stream.isRepeatDue = true;
				this.#follow(peer);
			});
		stream.quality = quality;
		stream.isRepeatDue = false;
		const layer = isCamera && { substream: quality === "high" ? 1 : 0 };
		const streams = [{ mid: stream.mid, send: quality !== "none", ...layer }];
		await peer.down!.request({ request: "configure", streams });
	}

	/** Returns undefined if the request failed because a publisher left meanwhile. */
	async #subscribe(peer: Peer, publishers: readonly Peer[]): Promise<VideoRoomReply | undefined> {
		const streams = publishers.flatMap(({ feed, mids }) => mids.map((mid) => ({ feed, mid })));
		const join = { request: "join", ptype: "subscriber", room: this.#room, autoupdate: false };
		const handle = peer.down ?? (await this.#attach(peer));
		try {
			const reply = await handle.request({ ...(peer.down ? { request: "subscribe" } : join), streams });
			peer.down = handle;
			for (const other of publishers) if (this.#isCurrent(other)) peer.feeds.add(other.feed);
			return reply;
		} catch (error) {
			if (peer.down === undefined) handle.detach();
			if (publishers.every((other) => this.#isCurrent(other))) throw error;
			return undefined;
		}
	}

	#offer(peer: Peer, { jsep, streams = [] }: VideoRoomReply): void {
		if (!this.#isCurrent(peer)) return;
		const publishers = new Map(Array.from(this.#peers.values(), (other) => [other.feed, other]));
		const offered = streams.flatMap(({ active, feed_id = "", feed_mid = "", mid }): CallStream[] => {
			const other = publishers.get(feed_id);
			const source = other && CALL_SOURCES[other.mids.indexOf(feed_mid)];
			return active === false || source === undefined ? [] : [{ mid, of: other!.id, source }];
		});
		peer.streams = offered.map(
			(stream) => peer.streams.find(({ mid }) => mid === stream.mid) ?? { ...stream },
		);
		peer.state = "offered";
		this.#send(peer.id, { kind: "offer", attempt: peer.attempt, sdp: jsep!.sdp, streams: offered });
	}

	#guard(peer: Peer, work: Promise<void>): void {
		work.catch((error: Error) => this.#fail(peer, error.message));
	}

	#fail(peer: Peer, reason: string): void {
		if (!this.#isCurrent(peer)) return;
		this.remove(peer.id);
		this.#send(peer.id, { kind: "failed", attempt: peer.attempt, reason });
	}

	#isCurrent(peer: Peer): boolean {
		return this.#peers.get(peer.id) === peer;
	}
}
