import type { JsonRef, Message, Topic } from "@sensocto/protocol";
import type { Release } from "@sensocto/supervision";
import type { Connection } from "../connection.ts";
import { ScanKeys } from "../fast-path/scan-keys.ts";
import type { Channel, ChannelReply, ChannelSocket, ConnectionInfo } from "./channel.ts";
import type { TopicChannels } from "./topic-channels.ts";

/** Binds one channel to its connection under its join reference. */
export class ChannelLink implements ChannelSocket {
	readonly topic: Topic;
	/** The topic exactly as the client sent it. */
	readonly wireTopic: string;
	readonly joinRef: JsonRef;
	channel: Channel | null = null;
	sentBytes = 0;
	/** Messages queued while the join is pending, with their frame sizes. Null once the channel is open. */
	pending: { readonly message: Message; readonly bytes: number }[] | null = [];
	#keys: ScanKeys | null = null;
	readonly #connection: Connection;
	readonly #topics: TopicChannels;
	#closed = false;
	#release: Release | undefined;

	constructor(
		connection: Connection,
		topic: Topic,
		wireTopic: string,
		joinRef: JsonRef,
		topics: TopicChannels,
	) {
		this.#connection = connection;
		this.topic = topic;
		this.wireTopic = wireTopic;
		this.joinRef = joinRef;
		this.#topics = topics;
	}

	replyWhenDone(ref: JsonRef, reply: Promise<ChannelReply | null>): void {
		this.#connection.hold(reply.then((done) => done !== null && this.reply(ref, done)));
	}

	get connection(): ConnectionInfo {
		return this.#connection;
	}

	/** The byte patterns with which the fast path recognises this channel's measurements. */
	get keys(): ScanKeys {
		this.#keys ??= new ScanKeys(this.wireTopic, this.joinRef);
		return this.#keys;
	}

	/** The key shared by all channels that receive this channel's broadcasts. */
	get audience(): string {
		const { circle } = this.channel ?? {};
		return circle === undefined ? this.topic.canonical : `${this.topic.canonical}\n${circle}`;
	}

	/** Whether pushes are dropped, which applies before the join reply and after the channel has closed. */
	get #silent(): boolean {
		return this.#closed || this.channel === null;
	}

	/** Opens the channel after a successful join. `release` is called when it closes. */
	open(channel: Channel, release?: Release): void {
		this.channel = channel;
		this.#release = release;
		this.#topics.add(this);
	}

	/** Closes the channel and drops anything that it sends afterwards. `goodbye` means that the client left explicitly. */
	close(goodbye = false): void {
		if (this.#closed) return;
		this.#closed = true;
		this.#release?.();
		this.#topics.delete(this);
		this.channel?.left(goodbye);
	}

	push(event: string, payload: object): void {
		if (this.#silent) return;
		const before = this.#connection.sentBytes;
		this.#connection.send({ joinRef: this.joinRef, ref: null, topic: this.wireTopic, event, payload });
		this.sentBytes += this.#connection.sentBytes - before;
	}

	pushJson(event: string, payloadJson: string): void {
		if (this.#silent) return;
		const before = this.#connection.sentBytes;
		this.#connection.sendJson(this.joinRef, this.wireTopic, event, payloadJson);
		this.sentBytes += this.#connection.sentBytes - before;
	}

	pushShared(event: string, head: string, body: Buffer): void {
		if (this.#silent) return;
		const before = this.#connection.sentBytes;
		this.#connection.sendShared(this.joinRef, this.wireTopic, event, `{${head}`, body, "}");
		this.sentBytes += this.#connection.sentBytes - before;
	}

	pushBinary(event: string, head: Uint8Array, body: Buffer): void {
		if (this.#silent) return;
		const before = this.#connection.sentBytes;
		this.#connection.sendBinary(this.wireTopic, event, head, body);
		this.sentBytes += this.#connection.sentBytes - before;
	}

	reply(ref: JsonRef, reply: ChannelReply): void {
		if (this.#closed) return;
		this.#connection.reply(this.joinRef, ref, this.wireTopic, reply);
	}

	broadcast(event: string, payload: unknown): void {
		this.#topics.broadcast(this.audience, event, payload);
	}

	/** Forwards a broadcast, which has no join reference. Drops it if the client's send buffer is too full. */
	broadcasted(event: string, payload: unknown): void {
		if (this.#connection.bufferedBytes > UNREAD_BYTES) return;
		this.#connection.send({ joinRef: null, ref: null, topic: this.wireTopic, event, payload });
	}
}

/** Send buffer size, in bytes, above which broadcasts to a client are dropped. */
const UNREAD_BYTES = 1_048_576;
