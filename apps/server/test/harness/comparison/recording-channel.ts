import type { SerializerVersion } from "@sensocto/protocol";
import type { Answer } from "../browser-session.ts";
import { RawSocket } from "../raw-socket.ts";
import type { RecordingClient } from "./recording-client.ts";

/** How a client connects. */
export interface SocketOptions {
	readonly version?: SerializerVersion;
	readonly token?: string;
}

/** One channel on a socket of its own, which records the replies and pushes. */
export class RecordingChannel {
	readonly #client: RecordingClient;
	readonly #socket: RawSocket;
	readonly #topic: string;
	#ref = 0;

	private constructor(client: RecordingClient, socket: RawSocket, topic: string) {
		this.#client = client;
		this.#socket = socket;
		this.#topic = topic;
	}

	/** Connects, joins a topic and records the reply. */
	static async join(
		client: RecordingClient,
		topic: string,
		parameters: object = {},
		{ token, version = 2 }: SocketOptions = {},
	): Promise<RecordingChannel> {
		const query = new URLSearchParams({ ...(version === 2 && { vsn: "2.0.0" }), ...(token && { token }) });
		const socket = await RawSocket.open(client.server.process.socketUrl(String(query)), version);
		const channel = new RecordingChannel(client, socket, topic);
		await channel.ask("phx_join", parameters);
		return channel;
	}

	/** Sends an event, and records its reply. */
	async ask(event: string, payload: unknown = {}): Promise<void> {
		const reply = await this.#socket.reply(this.#send(event, payload));
		this.#client.record(`reply to ${event}`, reply.payload);
	}

	/** Sends an event that need not have a reply, and waits until the server has read it. Records a reply if there is one. */
	async push(event: string, payload: unknown): Promise<void> {
		const ref = await this.pushUnrecorded(event, payload);
		const reply = this.#socket.received.all.find((message) => message.ref === ref);
		this.#client.record(`reply to ${event}`, reply?.payload ?? null);
	}

	/** Like {@link push}, for events whose number depends on the machine's speed. Returns the event's reference. */
	async pushUnrecorded(event: string, payload: unknown): Promise<string> {
		const ref = this.#send(event, payload);
		await this.#socket.reply(this.#send("ping", {}));
		return ref;
	}

	/** Waits for the first push of an event whose JSON contains a text, and returns its payload. */
	async pushed(event: string, text = ""): Promise<Answer["body"]> {
		const { payload } = await this.#socket.received.find(
			(message) => message.event === event && JSON.stringify(message.payload).includes(text),
			`${event} on ${this.#topic}`,
		);
		return payload;
	}

	/** Like {@link pushed}, and records the payload. */
	async expect(event: string, text = ""): Promise<void> {
		this.#client.record(`push of ${event}`, await this.pushed(event, text));
	}

	/** Returns whether any message so far contains a text. */
	hasReceived(text: string): boolean {
		return this.#socket.received.all.some(({ payload }) => JSON.stringify(payload).includes(text));
	}

	async close(): Promise<void> {
		await this.#socket.close();
	}

	#send(event: string, payload: unknown): string {
		const ref = String(++this.#ref);
		this.#socket.send({ topic: this.#topic, event, payload, ref, joinRef: "1" });
		return ref;
	}
}
