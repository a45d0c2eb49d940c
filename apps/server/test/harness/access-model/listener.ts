import { randomBytes } from "node:crypto";
import { LOBBY_ROOM_ID, TOPIC_PREFIXES, type TopicKind } from "@sensocto/protocol";
import { RoomDoc, syncOverChannel } from "@sensocto/room-doc";
import { expect } from "vitest";
import { type Caller, push } from "../access-fixture.ts";
import type { Answer } from "../browser-session.ts";
import { MqttSubscriber, SampleStream } from "../live-clients.ts";
import type { RawSocket } from "../raw-socket.ts";
import { lastingSocket, NAMES, SIGNAL, WITHIN, type World } from "./world.ts";

/** Join parameters that make any channel send as much as it can. Channels ignore unknown parameters. */
const JOIN = { live: true, directory: true, encoding: "columns", sensor_type: "receiver" };

/** The channel table: one prefix for each kind of channel. */
const PREFIXES = new Map(TOPIC_PREFIXES.map(([prefix, kind]) => [kind, prefix]));

/** Synchronises a copy of a room's document over a socket. Call the result's `start` after the join. */
export function documentOver(socket: RawSocket, topic: string): { doc: RoomDoc; start(): void } {
	const doc = new RoomDoc({ session: randomBytes(16).toString("hex"), now: () => Date.now() });
	let start = () => {};
	syncOverChannel(doc, {
		on: (event, callback) => {
			socket.ws.on("message", () => {
				const message = socket.received.all.at(-1)!;
				if (message.topic === topic && message.event === event) callback(message.payload);
			});
			return () => {};
		},
		onJoin: (callback) => {
			start = callback;
			return () => {};
		},
		send: (event, payload) => {
			socket.send({ topic, event, payload });
			return true;
		},
	});
	return { doc, start };
}

/** One person's subscriptions to everything: all channels, the rooms' documents, MQTT and HTTP streams. */
export class Listener {
	readonly socket: RawSocket;
	/** The copies of the rooms' documents, by topic. */
	readonly documents = new Map<string, ReturnType<typeof documentOver>>();
	readonly #world: World;
	readonly #caller: Caller;
	readonly #mqtt: MqttSubscriber;
	readonly #streams = new Map<string, SampleStream>();
	readonly #joined = new Set<string>();
	/** Every marker that the person could receive at some time since the subscriptions were opened. */
	readonly #allowed = new Set<string>();
	/** The directory refreshes its latest values only every few seconds. */
	readonly #allowedInDirectory = new Set<string>();
	#viewerToken: string | undefined;
	#scanned = 0;

	private constructor(world: World, caller: Caller, socket: RawSocket, mqtt: MqttSubscriber) {
		this.#world = world;
		this.#caller = caller;
		this.socket = socket;
		this.#mqtt = mqtt;
		socket.ws.on("message", () => {
			const { event, topic } = socket.received.all.at(-1)!;
			if (event === "phx_close" || event === "phx_error") this.#joined.delete(topic);
		});
	}

	static async open(world: World, caller: Caller): Promise<Listener> {
		const mqtt = await MqttSubscriber.open(
			`ws://127.0.0.1:${caller.server.port}/mqtt`,
			["#"],
			caller.token || undefined,
		);
		return new Listener(world, caller, await lastingSocket(caller), mqtt);
	}

	/** Accepts from now on what a person may receive at present. */
	allow(name: string): void {
		for (const marker of this.#world.markers.allowedFor(name)) this.#allowed.add(marker);
		for (const marker of this.#world.markers.allowedFor(name, true)) this.#allowedInDirectory.add(marker);
	}

	hasJoined(topic: string): boolean {
		return this.#joined.has(topic);
	}

	/** Tries to open every subscription that is not open. */
	async subscribe(): Promise<void> {
		const { server, token } = this.#caller;
		const sensors = NAMES.map((sensor) => this.#world.idOf(sensor));
		const rooms = [...this.#world.rooms.map(({ id }) => id), LOBBY_ROOM_ID];
		this.#viewerToken ??= (await this.#caller.send("POST", "/api/viewer-tokens")).body.token;
		// A kind that is not listed is tried with every ID.
		const ids: Partial<Record<TopicKind, string[]>> = {
			sensor: sensors,
			viewer: ["model"],
			viewer_data: [this.#viewerToken ?? "none"],
			connector: [`listener-${this.#caller.id}`],
			lobby: [this.#caller.id],
			...Object.fromEntries(["room", "doc", "call"].map((kind) => [kind, rooms])),
		};
		const topics = [...PREFIXES].flatMap(([kind, prefix]) =>
			(ids[kind] ?? [...sensors, ...rooms, this.#caller.id]).map((id) => prefix + id),
		);
		await Promise.all([
			...topics.filter((topic) => !this.#joined.has(topic)).map((topic) => this.#join(topic, sensors)),
			...sensors
				.filter((id) => this.#streams.get(id)?.status !== 200)
				.map(async (id) => this.#streams.set(id, await SampleStream.open(server, `sensors=${id}`, token))),
		]);
	}

	async #join(topic: string, sensors: readonly string[]): Promise<void> {
		if (topic.startsWith("doc:") && !this.documents.has(topic))
			this.documents.set(topic, documentOver(this.socket, topic));
		const { all } = this.socket.received;
		const before = all.length;
		if ("error" in (await push(this.socket, topic, "phx_join", JOIN))) return;
		// The server can close the channel in the same packet as it replies, and so before this function continues.
		const last = all.slice(before).findLast((each) => each.topic === topic && each.event.startsWith("phx_"));
		if (last?.event !== "phx_reply") return await this.#join(topic, sensors);
		this.#joined.add(topic);
		this.documents.get(topic)?.start();
		if (topic !== "viewer:model") return;
		const subscriptions = sensors.map((sensor_id) => ({ sensor_id }));
		await push(this.socket, topic, "subscribe", { subscriptions, seed_ms: 3_600_000 });
		await push(this.socket, topic, "synchrony", { kinds: ["respiration"] });
		await push(this.socket, topic, "scene", { every_ms: 1_000 });
		const rooms = this.#world.rooms.map(({ id }) => id);
		const people = NAMES.map((name) => this.#world.as(name).id);
		const followed = await push(this.socket, topic, "follow", { sensors, rooms, people, since: 0 });
		expect(followed.error?.reason).not.toBe("invalid_payload");
	}

	/** Returns the copy of a room's document. Like a real client, it joins again if the server has closed the channel. */
	async document(roomId: string): Promise<RoomDoc> {
		const topic = `doc:${roomId}`;
		if (!this.#joined.has(topic)) await this.#join(topic, []);
		return this.documents.get(topic)!.doc;
	}

	payloads(event: string): Answer["body"][] {
		return this.socket.received.all.filter((each) => each.event === event).map(({ payload }) => payload);
	}

	/** Waits until each transport has delivered the latest sample of these sensors. */
	async receivesLatest(sensors: readonly string[]): Promise<void> {
		const missing = () =>
			sensors.flatMap((sensor) => {
				const [id, { value }] = [
					this.#world.idOf(sensor),
					this.#world.markers.samples(sensor, SIGNAL).at(-1)!,
				];
				const transports = {
					viewer: this.payloads("sensor_batch").some(({ columns }) =>
						columns?.[id]?.[SIGNAL]?.v.includes(value),
					),
					MQTT: this.#mqtt.values(`sensocto/${id}/${SIGNAL}`).includes(value),
					stream: this.#streams.get(id)?.text.includes(String(value)),
				};
				return Object.entries(transports).flatMap(([name, has]) => (has ? [] : `${name}: ${sensor}`));
			});
		await expect.poll(missing, { ...WITHIN, message: "missing live values" }).toEqual([]);
	}

	/** Returns what the server has sent, with its source. Channel messages are returned only once. */
	#received(): [source: string, text: string][] {
		const messages = this.socket.received.all.slice(this.#scanned);
		this.#scanned += messages.length;
		return [
			...messages.map(({ event, payload, topic }) => [
				`${event} on ${topic.slice(0, 50)}`,
				JSON.stringify(payload),
			]),
			...this.#mqtt.messages.map(({ text, topic }) => ["MQTT", `${topic} ${text}`]),
			...[...this.#streams.values()].flatMap(({ status, text }) =>
				status === 200 ? [["GET /api/stream", text]] : [],
			),
			...[...this.documents].map(([topic, { doc }]) => [topic, JSON.stringify(doc.state)]),
		] as [string, string][];
	}

	/** Describes each marker that the person has received without permission. */
	leaks(): string[] {
		return this.#received().flatMap(([source, text]) =>
			this.#world.markers.leaks(
				source,
				text,
				source.startsWith("directory") ? this.#allowedInDirectory : this.#allowed,
			),
		);
	}

	/** Waits until the server has closed every connection. */
	async ended(): Promise<void> {
		await Promise.all([
			this.socket.closed,
			this.#mqtt.closed,
			...[...this.#streams.values()].map(({ ended }) => ended),
		]);
	}

	async close(): Promise<void> {
		for (const stream of this.#streams.values()) stream.close();
		await Promise.all([this.socket.close(), this.#mqtt.close()]);
	}
}
