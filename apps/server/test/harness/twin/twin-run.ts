import { FEEDBACK_PRESETS } from "@sensocto/protocol";
import { expect } from "vitest";
import { uuidV7 } from "../../../src/infrastructure/database/uuid-v7.ts";
import { Caller, mailsTo, push } from "../access-fixture.ts";
import { type Probe, probesOf, readsByPost, sendProbe } from "../access-model/route-probes.ts";
import type { Route } from "../access-model/routes.ts";
import { WITHIN } from "../access-model/world.ts";
import type { Answer } from "../browser-session.ts";
import { finishedPractice } from "../finished-practice.ts";
import { createLink, LinkHolder } from "../link-holder.ts";
import { MqttSubscriber, SampleStream } from "../live-clients.ts";
import type { RawSocket } from "../raw-socket.ts";
import { ALARM_LIMIT, ATTRIBUTES, Body } from "./body.ts";
import { FinishedSession } from "./finished-session.ts";
import type { SteppedServer } from "./stepped-server.ts";
import { useTicket } from "./ticket-holder.ts";

/** The signal that each twin sends only among its hidden samples. */
const SECRET_SIGNALS = ["fetal_movement", "tremor"];

/** Generated IDs and codes, the server's address, and times from the database's clock. */
const GENERATED = [
	/[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|replay-\w+|paired-[\w~.-]+|eyJ[\w.-]+|guest_[\w-]+|user\d+@|(127\.0\.0\.1|localhost):\d+/g,
	/"(ip_address|join_code|expires_at|\w+ed_at)":"[^"]*"/g,
	/"id":"\d+"(?=,"user_agent")/g,
];

/** Starts the source of a link's read that raced with the next change. That change aborts the read if it is still running. */
export const SUPERSEDED = "superseded";

/** Routes whose responses are random or never end. */
const UNCOMPARABLE = ["/api/rooms/:id/ticket", "/api/stream"];

/** Routes that return their rows in no defined order, or namesakes in the order of their generated IDs. */
const UNORDERED = /\/api\/me\/(archive|export|people)$/;

/** A value of Bob's that marks the end of the MQTT subscription and the HTTP stream. */
const LAST_VALUE = 987_654;

interface SendOptions {
	/** Whether the samples differ between the twins. */
	readonly isHidden?: boolean;
	/** Whether hidden samples include a signal of their own. Default: true. */
	readonly hasSecretSignal?: boolean;
	/** How far the device's clock is ahead, in ms. */
	readonly aheadMs?: number;
	/** Whether Zoe's device keeps the samples, and sends them before its next live ones. */
	readonly isBuffered?: boolean;
	/** How Zoe's device sends. By HTTP and MQTT, it sends only its temperature. Default: on its channel, without send times. */
	readonly way?: "HTTP" | "MQTT" | "send times";
}

/** One of the two runs of a scenario. Ann hosts a room in which Bob shares a sensor. The twins differ in Zoe's hidden samples. */
export class TwinRun {
	/** What the reader has received, each with its source. */
	readonly received: [source: string, text: string][] = [];
	/** The parts of the received text that may differ between the twins. */
	readonly ignored: RegExp[] = [...GENERATED];
	ann!: Caller;
	bob!: Caller;
	zoe!: Caller;
	room!: Awaited<ReturnType<Caller["room"]>>;
	/** The sessions about which the reader sends requests. */
	readonly sessionIds: string[] = [];
	sensorId: string;
	readonly #bobsId: string;
	readonly #stepped: SteppedServer;
	readonly #twin: number;
	readonly #seed: number;
	readonly #routes: readonly Route[];
	readonly #startMs: number;
	readonly #devices = new Map<string, RawSocket>();
	readonly #formulaIds: string[] = [];
	#reader!: Caller;
	#viewer: RawSocket | undefined;
	#mqtt: MqttSubscriber | undefined;
	#publisher: MqttSubscriber | undefined;
	readonly #streams: SampleStream[] = [];
	#openStream: SampleStream | undefined;
	#second = 0;
	#hasFeedback = false;
	readonly #buffer: [t0: number, columns: object][] = [];
	#finished: FinishedSession | undefined;
	readonly #holders: LinkHolder[] = [];

	constructor(stepped: SteppedServer, twin: number, seed: number, routes: readonly Route[]) {
		this.#stepped = stepped;
		this.#twin = twin;
		this.#seed = seed;
		this.#startMs = stepped.clock.now();
		this.sensorId = `strap${stepped.clock.monotonic()}`;
		this.#bobsId = `${this.sensorId}b`;
		this.#routes = routes.filter(
			(route) =>
				(route.method === "GET" || readsByPost(route)) &&
				!/^(public|in handler|operations:)/.test(route.permission) &&
				!UNCOMPARABLE.includes(route.url),
		);
	}

	get sensorPath(): string {
		return `/api/sensors/${this.sensorId}`;
	}

	get #spareId(): string {
		return `${this.sensorId}c`;
	}

	get sharingPath(): string {
		return `${this.sensorPath}/rooms/${this.room.id}`;
	}

	get now(): number {
		return this.#stepped.clock.now();
	}

	async start(kind: "guest" | "user", hostKind: "local" | "user"): Promise<void> {
		const { server } = this.#stepped;
		this.ann = await Caller[hostKind](server, "Ann");
		this.bob = await Caller.guest(server, "Bob");
		this.zoe = await Caller[kind](server, "Zoe");
		this.room = await this.ann.room(this.bob, this.zoe);
		await this.#connect(this.zoe, this.sensorId);
		await this.#connect(this.bob, this.#bobsId);
		await this.request(this.bob, "POST", `${this.room.path}/sensors/${this.#bobsId}`);
		const session = { name: "Session", plan: [{ name: "Rest" }] };
		this.sessionIds.push(
			(await this.request(this.ann, "POST", `${this.room.path}/sessions`, session)).session.id,
		);
	}

	/** Sends a request that must succeed. */
	request(by: Caller, method: string, path: string, body?: object): Promise<Answer["body"]> {
		return this.#stepped.during(by.ok(method, path, body));
	}

	/** Lets time pass without samples. */
	wait(ms: number): Promise<void> {
		return this.#stepped.advance(ms);
	}

	/** Lets a new guest join the room. */
	async admit(name: string): Promise<Caller> {
		const guest = await Caller.guest(this.#stepped.server, name);
		await this.request(guest, "POST", "/api/rooms/join", { code: this.room.code });
		return guest;
	}

	share(): Promise<unknown> {
		return this.request(this.zoe, "POST", `${this.room.path}/sensors/${this.sensorId}`);
	}

	pause(paused: boolean): Promise<unknown> {
		return this.request(this.zoe, "PATCH", this.sharingPath, { paused });
	}

	setVisibility(visibility: string): Promise<unknown> {
		return this.request(this.zoe, "PATCH", this.sensorPath, { visibility });
	}

	/** Starts a phase with a feedback, whose results Zoe's device then sends. */
	async startFeedback(): Promise<void> {
		const phase = { name: "Train", feedback: FEEDBACK_PRESETS.hand };
		await this.request(this.ann, "POST", `${this.#sessionPath}/next`, { current: 0, phase });
		this.#hasFeedback = true;
	}

	/** Lets Ann set a target for Zoe that differs between the twins. */
	moveTarget(): Promise<unknown> {
		const body = { current: 1, target: 34 + this.#twin };
		return this.request(this.ann, "PUT", `${this.#sessionPath}/targets/${this.zoe.id}`, body);
	}

	get #sessionPath(): string {
		return `${this.room.path}/sessions/${this.sessionIds[0]}`;
	}

	/** Makes Ann a server admin. */
	async makeAnnAdmin(): Promise<void> {
		await this.#stepped.makeAdmin(this.ann.id);
	}

	/** Lets Ann set an alarm on Zoe's temperature, which only one twin's hidden samples exceed most of the time. */
	async setAlarm(): Promise<void> {
		const threshold = { attribute_id: "temperature", above: ALARM_LIMIT, mail: true, pause_s: 1 };
		await this.request(this.ann, "POST", "/api/me/thresholds", { ...threshold, sensor_id: this.sensorId });
	}

	/** Lets Ann save a formula with an alarm, whose window spans a pause of Zoe's temperature. */
	async saveFormula(): Promise<void> {
		const inputs = { x: { sensor_id: this.sensorId, attribute_id: "temperature" } };
		const body = { name: "Mean", expression: "mean(x, 20s)", inputs };
		const { formula } = await this.request(this.ann, "POST", "/api/formulas", body);
		this.#formulaIds.push(formula.sensor_id);
		const threshold = { attribute_id: "value", above: ALARM_LIMIT, mail: true, pause_s: 1 };
		await this.request(this.ann, "POST", "/api/me/thresholds", {
			...threshold,
			sensor_id: formula.sensor_id,
		});
	}

	/** Lets Zoe create a live link whose windows span a pause, and returns its key. */
	async createLink(): Promise<string> {
		const signal = (attribute_id: string) => ({ sensor_id: this.sensorId, attribute_id });
		const body = { name: "Linked", expression: "mean(x, 20s)", inputs: { x: signal("temperature") } };
		const { formula } = await this.request(this.zoe, "POST", "/api/formulas", body);
		const spare = { sensor_id: this.#spareId, attribute_id: "level" };
		await this.#stepped.during(this.zoe.feed(this.#spareId, { level: 1 }));
		const lanes = [
			...["temperature", "ecg_hrv", "respiration_rate"].map(signal),
			{ ...signal("temperature"), filter: "mean(x, 30s)" },
			{ ...signal("ecg"), filter: "highpass(x, 0.5)" },
			{ sensor_id: formula.sensor_id, attribute_id: "value" },
			{ sensor_id: formula.sensor_id, attribute_id: "value", filter: "highest(x, 6s)" },
			spare,
			{ ...spare, filter: "highest(x, 30s)" },
		];
		return (await this.#stepped.during(createLink(this.zoe, { lanes }))).key;
	}

	/** Lets Zoe give a sensor of her link to Ann, whose sample differs between the twins. */
	async giveSpareAway(): Promise<void> {
		await this.request(this.zoe, "PUT", `/api/sensors/${this.#spareId}/offer`, { email: this.ann.email });
		await this.request(this.ann, "POST", `/api/me/offers/${this.#spareId}`, { take: true });
		await this.#stepped.during(this.ann.feed(this.#spareId, { level: 2 + this.#twin }));
	}

	/** Adds a link's holder to the readers. */
	async openLink(key: string): Promise<void> {
		this.#holders.push(await this.#stepped.during(LinkHolder.open(this.#stepped.server, key)));
	}

	/** Connects Zoe's device again, with further join parameters. */
	reconnect(params = {}): Promise<void> {
		return this.#connect(this.zoe, this.sensorId, params);
	}

	/** Replaces Zoe's device with a phone that she has paired. Returns a function that taps Share on the phone. */
	async pairPhone(): Promise<() => Promise<unknown>> {
		const { phone, sensorId } = await this.#stepped.during(this.zoe.pairPhone(this.room.path));
		await this.#connect(phone, sensorId, { bearer_token: phone.token });
		this.sensorId = sensorId;
		// The default colour follows from the sensor's id, which differs between the twins.
		await this.request(this.zoe, "PATCH", this.sensorPath, { color: "#336699" });
		return () => this.request(phone, "POST", "/api/auth/phone/share", { key: phone.token });
	}

	/** Discards what was received so far, and subscribes a reader to everything. With `live`, that includes the room's session. */
	async watch(reader = this.ann, roomJoin: { live?: true } = {}): Promise<void> {
		await this.#viewer?.close();
		this.received.length = 0;
		this.#reader = reader;
		const socket = await reader.socket();
		this.#viewer = socket;
		const subscriptions = [{ sensor_id: this.sensorId }];
		await push(socket, "viewer:twin", "phx_join", { directory: true, encoding: "columns" });
		await push(socket, "viewer:twin", "subscribe", { subscriptions, seed_ms: 3_600_000 });
		await push(socket, "viewer:twin", "synchrony", {
			kinds: ["respiration", "heart rate"],
			room_id: this.room.id,
		});
		await push(socket, "viewer:twin", "scene", { every_ms: 1_000 });
		await push(socket, `room:${this.room.id}`, "phx_join", roomJoin);
		// The older viewer channel has an identity of its own.
		const { body: viewerToken } = await this.#stepped.during(
			reader.send("POST", "/api/viewer-tokens", { sensors: [this.sensorId] }),
		);
		if (viewerToken.topic !== undefined)
			await this.#stepped.during(push(socket, viewerToken.topic, "phx_join"));
		await this.#closeLive();
		const { server, token } = reader;
		const url = `ws://127.0.0.1:${server.port}/mqtt`;
		this.#mqtt = await this.#stepped.during(
			MqttSubscriber.open(url, ["#"], token || undefined, { keepalive: 0 }),
		);
	}

	/** Lets both devices send for some seconds. Zoe's temperature has an outlier near the end. */
	async send(
		seconds: number,
		{ aheadMs = 0, hasSecretSignal = true, isBuffered = false, isHidden = false, way }: SendOptions = {},
	): Promise<void> {
		const zoe = isHidden
			? new Body(this.#seed + this.#twin, 0.5 + 0.5 * this.#twin)
			: new Body(this.#seed, 0.2);
		const bob = new Body(this.#seed, 0);
		const secret = isHidden && hasSecretSignal && { [SECRET_SIGNALS[this.#twin]!]: { dt: [999], v: [1] } };
		const feedback = this.#hasFeedback && zoe.feedback();
		await this.#followStream();
		await this.#checkStoredResults();
		for (let left = seconds; left > 0; left--) {
			const t0 = this.now;
			await this.#stepped.advance(1_000);
			this.#buffer.push([t0 + aheadMs, { ...zoe.second(this.#second, left === 4), ...secret, ...feedback }]);
			if (isBuffered)
				await this.#stepped.during(push(this.#devices.get(this.sensorId)!, "phoenix", "heartbeat"));
			else for (const frame of this.#buffer.splice(0)) await this.#frameOfZoe(way, ...frame);
			await this.#frame(this.#bobsId, t0, bob.second(this.#second, false));
			await this.#collectPushes();
			this.#second++;
		}
		await this.#checkStoredResults();
	}

	/** Sends the reader's requests to every route, for every signal that the sensor has. */
	async probe(): Promise<void> {
		// Lets the server store and deliver the last samples.
		await this.#stepped.advance(2_000);
		await this.#collectPushes();
		await this.#checkStoredResults();
		const { sensor } = await this.request(this.zoe, "GET", this.sensorPath);
		const own: string[] = sensor.attributes.map(({ attribute_id }: Answer["body"]) => attribute_id);
		const common = {
			rooms: [this.room],
			people: [this.zoe.id],
			sessions: this.sessionIds,
			searches: SECRET_SIGNALS,
			from: this.#startMs,
			to: this.now + 600_000,
			instants: [Math.round((this.#startMs + this.now) / 2), this.now],
			filter: "mean(x, 30s)",
			otherFilters: ["fault(x)"],
		};
		const attributes = [...new Set([...own, ...SECRET_SIGNALS])].sort();
		const ofSignals = this.#routes.filter(({ url }) => url.includes(":attribute"));
		const probes = [
			...probesOf(this.#routes, {
				...common,
				sensors: [...this.#devices.keys()],
				attributes,
				stepsMs: [1_000, 60_000],
			}),
			...probesOf(ofSignals, {
				...common,
				sensors: [`sync:${this.room.id}`],
				attributes: ["breathing_sync", "hrv_sync"],
			}),
			...probesOf(ofSignals, { ...common, sensors: this.#formulaIds, attributes: ["value"] }),
		];
		// Bob's sensor is the same in both runs.
		const isAboutBob = (path: string): boolean => path.includes(this.#bobsId) && !path.includes("%2C");
		const isWanted = ({ isSecondary, path }: Probe): boolean =>
			!isSecondary ||
			/only=concerns|neighbours=true|clock=server|every_ms=1000|recording=|signals=/.test(path);
		for (const probe of probes.filter((each) => isWanted(each) && !isAboutBob(each.path))) {
			const { status, text } = await this.#stepped.during(sendProbe(this.#reader, probe));
			expect(status, `${probe.path}: ${text}`).not.toBeOneOf([429, 500]);
			this.#add(`${probe.route.method} ${probe.path}`, `${status} ${text.slice(text.indexOf("\n"))}`);
		}
		const ofExport = probes.find(({ route }) => route.url === "/api/export")!;
		const { status } = await this.#stepped.during(sendProbe(Caller.device(this.#stepped.server), ofExport));
		expect(status, "export by a device in the network").toBe(401);
	}

	/** Lets Zoe upload a short practice with a bad feeling. If it is hidden, one twin has a good feeling instead. */
	async uploadFeeling({ isHidden }: SendOptions = {}): Promise<void> {
		await this.#stepped.advance(4_000);
		const practice = finishedPractice(this.zoe.id, this.now - 3_000, 1_000);
		const feeling = { after: isHidden && this.#twin === 1 ? 5 : 1 };
		await this.request(this.zoe, "PUT", `/api/practice/${uuidV7(this.now)}`, { ...practice, feeling });
	}

	/** Lets Zoe attach all her samples to the room. */
	async attach(): Promise<void> {
		const span = { from: new Date(this.#startMs).toISOString(), to: new Date(this.now).toISOString() };
		const past = { name: "Past", sensors: [this.sensorId], ...span };
		const { recording } = await this.request(this.zoe, "POST", "/api/recordings", past);
		await this.request(this.zoe, "POST", `${this.room.path}/recordings`, { recording_id: recording.id });
	}

	/** Adds what a stranger gets with a ticket for the room's code. */
	async useCodeTicket(): Promise<void> {
		const stranger = Caller.stranger(this.#stepped.server);
		const { encoded } = await this.request(stranger, "GET", `/api/rooms/by-code/${this.room.code}/ticket`);
		const { document, recordings } = await useTicket(this.#stepped, encoded);
		// The entries are in the order of their generated IDs.
		for (const [part, content] of Object.entries(document))
			this.#add(`ticket: ${part}`, JSON.stringify(content), true);
		for (const text of recordings) this.#add("ticket: recording", text);
	}

	/** Adds what the reader has received by MQTT, as an HTTP stream and by email. */
	async collectLive(): Promise<void> {
		await this.#frame(this.#bobsId, this.now, { temperature: { dt: [0], v: [LAST_VALUE] } });
		await this.#stepped.advance(2_000);
		const published = (): string =>
			this.#mqtt!.messages.map(({ text, topic }) => `${topic} ${text}`).join("\n");
		await expect.poll(published, WITHIN).toContain(String(LAST_VALUE));
		await expect.poll(() => this.#openStream?.text.includes(String(LAST_VALUE)) ?? true, WITHIN).toBe(true);
		this.#add("MQTT", published());
		for (const { text } of this.#streams) this.#add("HTTP stream", text);
		this.#add("email", (await mailsTo(this.#reader.server, this.#reader.email)).join("\n"));
	}

	async #checkStoredResults(): Promise<void> {
		this.#finished ??= await FinishedSession.copy(this.#stepped, this.sessionIds[0]!, this.sensorId);
		await this.#finished.check(this.zoe, this.#reader ?? this.ann);
	}

	/** Opens an HTTP stream of both sensors, unless one is open or the reader cannot see them. */
	async #followStream(): Promise<void> {
		if (this.#viewer === undefined || this.#openStream !== undefined) return;
		const { server, token } = this.#reader;
		const query = `sensors=${this.sensorId},${this.#bobsId}`;
		const stream = await this.#stepped.during(SampleStream.open(server, query, token));
		if (stream.status !== 200) return;
		this.#streams.push(stream);
		this.#openStream = stream;
		void stream.ended.then(() => {
			if (this.#openStream === stream) this.#openStream = undefined;
		});
	}

	async #closeLive(): Promise<void> {
		for (const stream of this.#streams.splice(0)) stream.close();
		this.#openStream = undefined;
		await this.#mqtt?.close();
	}

	async close(): Promise<void> {
		await this.#viewer?.close();
		for (const holder of this.#holders) await holder.close();
		await this.#closeLive();
		await this.#publisher?.close();
		for (const socket of this.#devices.values()) await socket.close();
		// Hides the sensor from the next scenario's reader. A restricted sign-in may not do so, and has no public sensor.
		await this.#stepped.during(this.zoe.send("PATCH", this.sensorPath, { visibility: "private" }));
	}

	async #connect(owner: Caller, sensorId: string, params = {}): Promise<void> {
		await this.#devices.get(sensorId)?.close();
		const socket = await owner.socket();
		await push(socket, `sensor:${sensorId}`, "phx_join", { attributes: ATTRIBUTES, ...params });
		this.#devices.set(sensorId, socket);
	}

	/** Sends the second that has just ended. */
	async #frameOfZoe(way: SendOptions["way"], t0: number, columns: object): Promise<void> {
		const { sensorId, zoe } = this;
		const time = t0 + 1_000;
		if (way === "send times")
			await this.#stepped.during(
				push(this.#devices.get(sensorId)!, `sensor:${sensorId}`, "ping", { sent_at: time }),
			);
		if (way !== "HTTP" && way !== "MQTT") return this.#frame(sensorId, t0, columns);
		const body = { time, temperature: (columns as { temperature: { v: number[] } }).temperature.v[0] };
		if (way === "HTTP") return this.#stepped.during(zoe.feed(sensorId, body));
		const url = `ws://127.0.0.1:${zoe.server.port}/mqtt`;
		this.#publisher ??= await this.#stepped.during(MqttSubscriber.open(url, [], zoe.token, { keepalive: 0 }));
		await this.#stepped.during(
			this.#publisher.client.publishAsync(`sensocto/${sensorId}`, JSON.stringify(body), { qos: 1 }),
		);
	}

	async #frame(sensorId: string, t0: number, columns: object): Promise<void> {
		const socket = this.#devices.get(sensorId)!;
		const topic = `sensor:${sensorId}`;
		socket.send({
			topic,
			event: "measurements_columns",
			payload: { t0, columns },
			joinRef: topic.slice(0, 20),
		});
		await this.#stepped.during(push(socket, "phoenix", "heartbeat"));
	}

	async #collectPushes(): Promise<void> {
		for (const [index, { socket }] of this.#holders.entries()) {
			await push(socket, "phoenix", "heartbeat");
			const frames = socket.received.all.splice(0);
			let laterViews = frames.filter(({ event }) => event === "view").length;
			for (const { event, payload } of frames) {
				if (event === "view") laterViews--;
				const { now, track = "" } = payload as Answer["body"];
				const race = event === "track" && laterViews > 0 ? `${SUPERSEDED} ${laterViews} ${now} ` : "";
				this.#add(`${race}link ${index} ${event} ${track}`, JSON.stringify(payload));
			}
		}
		if (this.#viewer === undefined) return;
		await push(this.#viewer, "phoenix", "heartbeat");
		for (const { event, payload } of this.#viewer.received.all.splice(0))
			this.#add(event, JSON.stringify(payload));
	}

	#add(source: string, text: string, isUnordered = UNORDERED.test(source)): void {
		const mask = (raw: string): string =>
			this.ignored.reduce((rest, pattern) => rest.replace(pattern, "*"), raw.replaceAll(this.room.code, "*"));
		const parts = isUnordered ? mask(text).split(/[{}]/).sort() : [mask(text)];
		this.received.push([mask(source), parts.join()]);
	}
}
