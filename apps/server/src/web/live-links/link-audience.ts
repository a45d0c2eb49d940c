import { LINK_LIMITS, type LinkEvents, SensoctoError } from "@sensocto/protocol";
import type { Clock, Release } from "@sensocto/supervision";
import type { ChannelSocket } from "../socket/channels/channel.ts";
import { TokenBucket } from "../socket/token-bucket.ts";

/** An event whose payload is encoded once for all viewers. */
export interface LinkFrame {
	readonly event: keyof LinkEvents;
	/** The payload's JSON without its braces. */
	readonly body: Buffer;
}

/** Encodes an event. */
export function frameOf<Event extends keyof LinkEvents>(event: Event, payload: LinkEvents[Event]): LinkFrame {
	return { event, body: Buffer.from(JSON.stringify(payload).slice(1, -1)) };
}

/** A viewer with more unsent bytes gets nothing until it has read them, and then starts again. */
const MAX_BUFFERED_BYTES = 1_048_576;

interface LinkViewer {
	readonly socket: ChannelSocket;
	readonly expel: () => void;
	isBehind: boolean;
}

/** The viewers of one link on this node. */
export class LinkAudience {
	readonly #clock: Clock;
	readonly #snapshot: () => readonly LinkFrame[];
	readonly #viewers = new Set<LinkViewer>();
	readonly #joins: TokenBucket;

	/** @param snapshot Returns the frames with which a viewer starts. */
	constructor(clock: Clock, snapshot: () => readonly LinkFrame[]) {
		this.#clock = clock;
		this.#snapshot = snapshot;
		this.#joins = new TokenBucket(LINK_LIMITS.joinsPerSecond, clock.monotonic());
	}

	get size(): number {
		return this.#viewers.size;
	}

	/** Counts a join, and returns the reason why the link cannot take it now. */
	admit(): SensoctoError | undefined {
		const { joinsPerSecond, viewers } = LINK_LIMITS;
		if (this.size >= viewers) return new SensoctoError("too_many_connections", { limit: viewers });
		if (this.#joins.take(this.#clock.monotonic())) return undefined;
		return new SensoctoError("rate_limited", { limit: `${joinsPerSecond} joins a second` });
	}

	/** Sends the snapshot to a new viewer, and from then on every frame. */
	add(socket: ChannelSocket, expel: () => void): Release {
		const viewer = { socket, expel, isBehind: true };
		this.#viewers.add(viewer);
		this.#catchUp(viewer);
		return () => this.#viewers.delete(viewer);
	}

	/** Call it after the snapshot has been updated, because a viewer that was behind gets that instead. */
	send({ body, event }: LinkFrame): void {
		const head = this.#head;
		for (const viewer of this.#viewers) {
			viewer.isBehind ||= viewer.socket.connection.bufferedBytes > MAX_BUFFERED_BYTES;
			if (viewer.isBehind) this.#catchUp(viewer);
			else viewer.socket.pushShared(event, head, body);
		}
	}

	/** Closes the channels. Their clients join again, which checks the key. */
	expelAll(): void {
		for (const { expel } of [...this.#viewers]) expel();
	}

	get #head(): string {
		return `"now":${Math.round(this.#clock.now())},`;
	}

	#catchUp(viewer: LinkViewer): void {
		if (viewer.socket.connection.bufferedBytes > MAX_BUFFERED_BYTES / 16) return;
		viewer.isBehind = false;
		const head = this.#head;
		for (const { body, event } of this.#snapshot()) viewer.socket.pushShared(event, head, body);
	}
}
