import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { LIMITS } from "@sensocto/protocol";
import { WebSocket } from "ws";
import { fill, type Rig, slowJson, times } from "./rig.ts";

const BYTES = LIMITS.frameBytes - 1_000;
const START = Date.UTC(2024, 0);

/** Time without a frame after which a seed counts as complete, in ms. */
const SEEDED_MS = 1_000;

/** Sends frames on a new connection after joining a topic, and resolves when the server has handled them. */
async function sendFrames(
	rig: Rig,
	topic: string,
	frames: readonly (readonly [event: string, json: string])[],
	join = "{}",
): Promise<string> {
	const socket = new WebSocket(
		`${rig.url.replace("http", "ws")}/socket/websocket?vsn=2.0.0&token=${encodeURIComponent(rig.token)}`,
	);
	await once(socket, "open");
	const outcomes = new Set<string>();
	const replies = new Map<string, () => void>();
	const closed = once(socket, "close").then(([code]) => outcomes.add(`closed with ${code}`));
	let seededAt = Number.NEGATIVE_INFINITY;
	socket.on("message", (data: Buffer, isBinary) => {
		if (isBinary || data.subarray(0, 100).includes('"sensor_batch"')) {
			seededAt = performance.now();
			return;
		}
		const [, ref, , event, payload] = JSON.parse(String(data));
		if (event !== "phx_reply") return;
		outcomes.add(payload.response?.reason ?? payload.status);
		replies.get(ref)?.();
	});
	const replied = (ref: string) =>
		Promise.race([closed, new Promise<void>((resolve) => replies.set(ref, resolve))]);
	socket.send(`["1","join","${topic}","phx_join",${join}]`);
	await replied("join");
	for (const [event, json] of frames) socket.send(`["1","event","${topic}","${event}",${json}]`);
	socket.send('[null,"end","phoenix","heartbeat",{}]');
	await replied("end");
	if (frames.some(([event]) => event === "subscribe")) seededAt = performance.now();
	while (performance.now() < seededAt + SEEDED_MS) await sleep(100);
	socket.close();
	await closed;
	return [...outcomes].slice(0, -1).join(", ") || [...outcomes].join();
}

/** Fills the memory of 40 waveforms with their last minute at 1 kHz. */
async function sendWaveforms(rig: Rig, sensorId: string): Promise<void> {
	const ids = times(40, (n) => `w${n}`);
	const metadata = { attribute_type: "eeg", sampling_rate: 1_000 };
	const column = { dt: 1, v: times(250, (n) => Number(Math.sin(n).toFixed(3))) };
	const columns = Object.fromEntries(ids.map((id) => [id, column]));
	const from = Date.now() - 60_000;
	await sendFrames(
		rig,
		`sensor:${sensorId}`,
		times(240, (n) => ["measurements_columns", JSON.stringify({ t0: from + 250 * n, columns })]),
		JSON.stringify({ attributes: Object.fromEntries(ids.map((id) => [id, metadata])) }),
	);
}

export async function channelCases(rig: Rig): Promise<void> {
	const group = "channels";
	if (!rig.selects(group)) return;
	const measure = (
		name: string,
		...frames: Parameters<typeof sendFrames> extends [Rig, ...infer Rest] ? Rest : never
	) => rig.measure(group, name, () => sendFrames(rig, ...frames));
	const { room } = await rig.ok("POST", "/api/rooms", { name: "Channels" });
	const measurement = (payload: string) => (n: number) =>
		`{"attribute_id":"a${n % 250}","payload":${payload},"timestamp":${START + n}}`;
	const batch = (payload: string): string =>
		`[${fill(BYTES, measurement(payload), ",", LIMITS.batchMeasurements)}]`;
	const column = (count: number) => `{"t0":${START},"columns":{"a":{"dt":1,"v":[${times(count, () => 1)}]}}}`;
	const attributes = JSON.stringify({
		attributes: Object.fromEntries(times(256, (n) => [`a${n}`, { attribute_type: "numeric" }])),
	});
	await measure("join with 256 attributes", "sensor:declared", [], attributes);
	await measure("batch of numbers", "sensor:numbers", [["measurements_batch", batch("1")]]);
	await measure("batch of objects", "sensor:objects", [
		["measurements_batch", batch(`{${times(30, (n) => `"k${n}":"v"`)}}`)],
	]);
	await measure("batch of invalid values", "sensor:numbers", [["measurements_batch", batch('"text"')]]);
	const chunks = `[${fill(BYTES, (n) => `{"attribute_id":"ecg","payload":[${times(150, () => 1)}],"timestamp":${START + 1_000 * n}}`, ",", LIMITS.batchMeasurements)}]`;
	await measure("batch of ECG chunks", "sensor:chunks", [["measurements_batch", chunks]]);
	await rig.measure(group, "numbered batch of ECG chunks", (turn) =>
		sendFrames(
			rig,
			"sensor:numbered",
			[["measurements_batch", `{"seq":1,"measurements":${chunks}}`]],
			`{"session":"s${turn}"}`,
		),
	);
	for (const count of [LIMITS.batchMeasurements, 2_000_000])
		await measure(`column of ${count} values`, "sensor:columns", [["measurements_columns", column(count)]]);
	await measure(
		"5 000 frames in one burst",
		"sensor:burst",
		times(5_000, () => ["data", '{"data":{"a":1,"b":"2 kg"}}']),
	);
	const widest = `{${times(40_000, (n) => `"${n.toString(36)}_":0`)}}`;
	await measure("batch of the widest objects", "sensor:slow", [["measurements_batch", batch(widest)]]);
	const wide = `{${times(28_000, (n) => `"${n.toString(36)}_":0`)}}`;
	await measure("batch of the widest valid objects", "sensor:wide", [["measurements_batch", batch(wide)]]);
	await measure("data with the widest valid objects", "sensor:wide", [
		["data", `{"data":{${fill(BYTES, (n) => `"a${n}":${wide}`)}}}`],
	]);
	await measure("objects for numeric attributes", "sensor:numbers", [["measurements_batch", batch(wide)]]);
	for (const [name, json] of Object.entries({ ...slowJson(BYTES), "40 000 keys": widest })) {
		await measure(`join with ${name}`, "sensor:slow", [], `{"attributes":${json}}`);
		for (const event of ["data", "measurements_batch", "ping", "shout"])
			await measure(`${event} with ${name}`, "sensor:slow", [
				[event, event === "data" ? `{"data":${json}}` : json],
			]);
	}

	const sensors = times(16, (n) => `viewed-${n}`);
	const table = `time,${times(256, (n) => `a${n}`)}\n${times(300, (n) => `${Date.now() - 1_000 * (300 - n)},${times(256, () => n)}`).join("\n")}`;
	for (const id of sensors) await rig.ok("POST", `/api/sensors/${id}/data`, Buffer.from(table));
	const subscriptions = sensors.flatMap((sensor_id) =>
		times(256, (n) => ({ sensor_id, attribute_id: `a${n}` })),
	);
	const add = subscriptions.map((each) => ({ ...each, kind: "focus" }));
	await sendWaveforms(rig, "waveforms");
	const seeds = { "4 096 subscriptions": subscriptions, "40 waveforms": [{ sensor_id: "waveforms" }] };
	for (const [name, seeded] of Object.entries(seeds))
		for (const encoding of ["rows", "columns", "binary"])
			await measure(
				`${name} with the longest seed, as ${encoding}`,
				"viewer:v",
				[["subscribe", JSON.stringify({ subscriptions: seeded, seed_ms: LIMITS.seedMs })]],
				JSON.stringify({ encoding }),
			);
	await measure("4 096 subscriptions that are ended", "viewer:v", [
		["subscribe", JSON.stringify({ subscriptions })],
		["unsubscribe", JSON.stringify({ subscriptions })],
	]);
	await measure("4 096 subscriptions to whole sensors", "viewer:v", [
		["subscribe", JSON.stringify({ subscriptions: subscriptions.map(({ sensor_id }) => ({ sensor_id })) })],
	]);
	await measure("4 096 subscriptions to one sensor", "viewer:v", [
		[
			"subscribe",
			JSON.stringify({
				subscriptions: times(4_096, (n) => ({ sensor_id: sensors[0], attribute_id: `a${n}` })),
			}),
		],
	]);
	await measure("4 096 attention changes", "viewer:v", [
		["attention", JSON.stringify({ epoch: 1, add, remove: [] })],
	]);

	// Each channel reads only fields that it knows, so every field name gets the longest list.
	const list = `[${times(20_000, (n) => `"${n}"`)}]`;
	const lists = `{${["subscriptions", "add", "remove", "sensors", "kinds", "ids", "order", "signal", "text"].map((key) => `"${key}":${list}`)}}`;
	const events = {
		"viewer:v": ["subscribe", "unsubscribe", "attention", "ack", "delivery", "client_health", "synchrony"],
		"connector:c": ["update_connector", "shout"],
		[`room:${room.id}`]: ["time", "look", "media", "object3d"],
		[`call:${room.id}`]: [
			"join_call",
			"get_participants",
			"speaking_state",
			"mute_participant",
			"media_event",
		],
	};
	for (const [topic, names] of Object.entries(events))
		await rig.measure(group, `long lists to ${topic.split(":")[0]}`, async () => {
			for (const event of names) await sendFrames(rig, topic, [[event, lists]]);
		});

	const frames = fill(BYTES, () => '[null,"1","phoenix","heartbeat",{}]', "\n");
	await rig.measure(group, "long poll with 116 000 frames", async () => {
		const { token } = await rig.ok("GET", "/socket/longpoll?vsn=2.0.0");
		const posted = rig.send("POST", `/socket/longpoll?token=${token}`, Buffer.from(frames));
		let isDone = false;
		void posted.finally(() => {
			isDone = true;
		});
		while (!isDone) await Promise.race([posted, rig.send("GET", `/socket/longpoll?token=${token}`)]);
	});
	await rig.measure(group, "event stream with 116 000 frames", async () => {
		const chunks = (await fetch(`${rig.url}/socket/events?vsn=2.0.0`))
			.body!.pipeThrough(new TextDecoderStream())
			.getReader();
		const session = /data: ?(\S+)/.exec((await chunks.read()).value!)![1];
		const drained = (async () => {
			while (!(await chunks.read()).done);
		})();
		await rig.ok("POST", `/socket/events?session=${session}&number=1`, Buffer.from(frames));
		await chunks.cancel();
		await drained;
	});
}
