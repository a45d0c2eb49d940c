import { setTimeout as sleep } from "node:timers/promises";
import type { ComparedServer } from "../compared-server.ts";
import { RecordingChannel } from "../recording-channel.ts";
import type { RecordingClient } from "../recording-client.ts";
import { times } from "../script-times.ts";
import { measurement } from "./channel-devices.ts";

/** Watches a device through each kind of viewer channel, and through an HTTP stream. */
export async function viewers(server: ComparedServer): Promise<void> {
	const local = server.client("viewer");
	const id = `watched-${server.run}`;
	const attributes = { ppg: { attribute_type: "ppg", sampling_rate: 50 }, heartrate: {} };
	const device = await RecordingChannel.join(local.about("device"), `sensor:${id}`, { attributes });
	const before = Date.now() - 200;
	await device.push("measurements_batch", [
		measurement("ppg", 9, before),
		measurement("heartrate", 61, before),
	]);

	const subscriptions = [{ sensor_id: id }];
	const rows = await RecordingChannel.join(
		local.about("rows, V1"),
		"viewer:a",
		{ subscriptions },
		{ version: 1 },
	);
	const columns = await RecordingChannel.join(local.about("columns"), "viewer:b", { encoding: "columns" });
	await columns.ask("subscribe", { subscriptions, seed_ms: 60_000 });
	const receiver = await RecordingChannel.join(local.about("receiver"), `sensor:${id}`, {
		sensor_type: "receiver",
	});
	const byToken = await joinWithToken(local.about("token"), id);
	local.record("seed in rows", (await rows.pushed("sensor_batch", "heartrate")).batch[id].heartrate);
	const { seed, columns: streams } = await columns.pushed("sensor_batch", "heartrate");
	local.record("seed in columns", { seed, heartrate: streams[id].heartrate });
	// A subscription starts with the latest value, so the next samples must wait until all have started.
	await sleep(1_000);

	const start = Date.now() - 100;
	await device.push(
		"measurements_batch",
		times(5, (index) => measurement("ppg", index + 0.125, start + 20 * index)),
	);
	await rows.expect("sensor_batch", "4.125");
	await byToken.expect("sensor_batch", "4.125");
	await receiver.expect("measurement", "0.125");
	local.record("live columns", (await columns.pushed("sensor_batch", "4.125")).columns[id].ppg);

	await columns.ask("attention", { epoch: 1, add: [{ sensor_id: id, kind: "focus" }], remove: [] });
	await columns.ask("delivery", { choose: "low" });
	await columns.ask("subscribe", { subscriptions: [{ attribute_id: "ppg" }] });
	await columns.ask("unsubscribe", { subscriptions });
	await columns.ask("scene", { every_ms: 100, sensors: [id] });
	await columns.expect("scene", id);
	await receiver.ask("measurement", measurement("heartrate", 62, Date.now()));

	const directory = await RecordingChannel.join(local.about("directory"), "viewer:c", {
		directory: "changes",
	});
	const { full, sensors } = await directory.pushed("directory");
	const listed = sensors.find(({ sensor_id }: { sensor_id: string }) => sensor_id === id);
	local.record("directory", {
		full,
		fields: Object.fromEntries(Object.keys(listed).map((key) => [key, true])),
	});

	for (const format of ["ndjson", "sse"]) {
		const text = await local.read(
			`/api/stream?sensors=${id}&attributes=heartrate&duration_s=2&format=${format}`,
		);
		local.record(`stream as ${format}`, text.replace(/\d{13}/, "<now>"));
	}
	await Promise.all([device, rows, columns, receiver, byToken, directory].map((channel) => channel.close()));
}

async function joinWithToken(client: RecordingClient, sensorId: string): Promise<RecordingChannel> {
	const { token, topic } = await client.post("/api/viewer-tokens", { view_id: "wall", sensors: [sensorId] });
	client.server.transcript.name(token, "viewer token");
	return RecordingChannel.join(client, topic);
}
