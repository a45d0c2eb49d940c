import { setTimeout as sleep } from "node:timers/promises";
import { DAY_MS, HOUR_MS, MINUTE_MS, type SerializerVersion } from "@sensocto/protocol";
import type { ComparedServer } from "../compared-server.ts";
import { RecordingChannel } from "../recording-channel.ts";
import type { RecordingClient } from "../recording-client.ts";
import { BACKLOG_MS, PRESENT_MS, times } from "../script-times.ts";
import { fractionAt, TIME_FORMS } from "./http-devices.ts";

/** A device of one protocol version, and the ID of its sensor. */
interface Device {
	readonly client: RecordingClient;
	readonly id: string;
	/** A whole second that has just passed, in ms. */
	readonly now: number;
	join(parameters?: object): Promise<RecordingChannel>;
}

export function measurement(attribute_id: string, payload: unknown, timestamp: number | string): object {
	return { attribute_id, payload, timestamp };
}

const DEVICES: Readonly<Record<string, (device: Device) => Promise<void>>> = {
	async events({ client, id, join, now }) {
		const attributes = { heartrate: {}, ppg: { attribute_type: "ppg", sampling_rate: 50 } };
		const channel = await join({ sensor_name: "Strap", connector_name: "Phone", columns: true, attributes });
		const { reason, ...config } = await channel.pushed("backpressure_config");
		client.record("push of backpressure_config", { ...config, reason: typeof reason });
		await channel.push("data", { data: { "PM2.5": 12 }, timestamp: now });
		await channel.push("measurement", measurement("heartrate", 72, now));
		await channel.push("measurement", { ...measurement("button", 1, now), event: "press" });
		await channel.push("measurements_batch", [
			measurement("battery", { level: 80, charging: "yes" }, now),
			measurement("geolocation", { latitude: 46.9, longitude: 7.4 }, now),
		]);
		await channel.push("measurements_columns", { t0: now - 60, columns: { ppg: { dt: 20, v: [1, 2, 3] } } });
		const metadata = { unit: "bar", display_name: "Tyre" };
		await channel.push("update_attributes", { action: "register", attribute_id: "tyre", metadata });
		await channel.push("update_connector", { connector_name: "Anna's phone" });
		await channel.push("samples_dropped", { count: 0 });
		await channel.ask("ping", { sent: 1 });
		await client.sensor(id, now);
		await channel.ask("phx_leave");
		await channel.close();
	},

	async mistakes({ client, id, join, now }) {
		const channel = await join({ attributes: ["heartrate"] });
		await channel.push("measurement", measurement("heartrate", 70, now - 1_000));
		await channel.push("measurement", { attribute_id: "heartrate", payload: 71 });
		await channel.push("measurement", measurement("heartrate", 72, "yesterday"));
		await channel.push("measurements_batch", [
			measurement("heartrate", "fast", now),
			measurement("steps", 10, now),
		]);
		await channel.push("measurements_batch", { heartrate: 73 });
		await channel.push("measurements_columns", { t0: now, columns: { ppg: { dt: [0], v: [1, 2] } } });
		await channel.push("measurment", measurement("heartrate", 74, now));
		await client.sensor(id, now);
		await channel.close();
	},

	async untimed({ client, id, join }) {
		const channel = await join();
		for (const temp of [20, 20, 21]) await channel.push("data", { data: { temp } });
		await client.sensor(id);
		await channel.close();
	},

	async packets({ client, id, join, now }) {
		const channel = await join({
			attributes: { resp: { attribute_type: "respiration", sampling_rate: 25 } },
		});
		for (const packet of [0, 1, 2]) {
			const timestamp = now - 600 + 200 * packet;
			await channel.push(
				"measurements_batch",
				times(5, (index) => measurement("resp", index, timestamp)),
			);
		}
		await channel.push("measurement", measurement("rr", [800, 820], now));
		await client.samples(id, now);
		await channel.close();
	},

	async reconnecting({ client, id, join, now }) {
		const batch = (from: number): object[] =>
			times(4, (index) => measurement("level", from + index, now - 1_000 + 100 * (from + index)));
		const first = await join();
		await first.push("measurements_batch", batch(0));
		await first.close();
		const second = await join();
		await second.push("measurements_batch", batch(2));
		await second.push("measurements_batch", batch(2));
		await second.push("measurements_batch", batch(6));
		await client.sensor(id, now);
		await second.close();
	},

	async "backlog-after-live"({ client, id, join, now }) {
		const past = BACKLOG_MS + client.server.run * 2 * MINUTE_MS;
		const channel = await join();
		await channel.push("measurement", measurement("level", 1, now));
		await channel.push(
			"measurements_batch",
			times(4, (index) => measurement("level", 2, past + index * MINUTE_MS)),
		);
		await client.sensor(id, now);
		await channel.close();
	},

	async numbered({ client, id, join, now }) {
		const first = 3 * client.server.run + 1;
		const batch = (seq: number): object => ({
			seq,
			measurements: [measurement("level", seq, now - 1_000 + 100 * seq)],
		});
		const channel = await join({ session: "logger" });
		for (const seq of [first, first + 1, first + 1, first + 3])
			await channel.ask("measurements_batch", batch(seq));
		await channel.close();
		const again = await join({ session: "logger" });
		await again.ask("measurements_batch", { seq: first + 2, measurements: [{ attribute_id: "level" }] });
		await again.ask("measurements_batch", batch(first + 2));
		await client.sensor(id, now);
		await again.close();
	},

	async "time-forms"({ client, id, join, now }) {
		for (const [form, write] of Object.entries(TIME_FORMS)) {
			const channel = await join();
			const sample = (index: number): object =>
				measurement(form, index, write(now - 2_000 + 1_000 * index, fractionAt(index)));
			await channel.push("measurement", sample(0));
			// Version 1.2 takes seconds for an uptime in ms if they advance at that pace.
			await sleep(10);
			await channel.push("measurements_batch", [sample(1), sample(2)]);
			await channel.close();
		}
		await client.samples(id, now);
	},
};

/** The error of each device's clock, in ms. */
const WRONG_CLOCKS = {
	"hour-ahead": HOUR_MS,
	"hour-behind": -HOUR_MS,
	"days-ahead": 3 * DAY_MS,
	"days-behind": -3 * DAY_MS,
};

/** Runs devices that use channels, as written for both protocol versions. None of them sends its send time. */
export async function channelDevices(server: ComparedServer): Promise<void> {
	for (const version of [1, 2] as const)
		for (const [name, run] of Object.entries(DEVICES)) await run(deviceOf(server, name, version));
	const clocks = Object.entries(WRONG_CLOCKS);
	await Promise.all(clocks.map(([name, errorMs]) => wrongClock(deviceOf(server, name, 2), errorMs)));
}

function deviceOf(server: ComparedServer, name: string, version: SerializerVersion): Device {
	const client = server.client(`channel V${version}, ${name}`);
	const id = `${name}-v${version}`;
	const join = (parameters?: object): Promise<RecordingChannel> =>
		RecordingChannel.join(client, `sensor:${id}`, parameters, { version });
	return { client, id, join, now: Math.floor(Date.now() / 1_000) * 1_000 };
}

async function wrongClock({ client, id, join }: Device, errorMs: number): Promise<void> {
	const attribute = `level-${client.server.run}`;
	const channel = await join();
	for (let index = 0; index < 40; index++) {
		await channel.pushUnrecorded("measurement", measurement(attribute, index, Date.now() + errorMs));
		await sleep(200);
	}
	const exported = await client.read(`/api/export?sensors=${id}&attributes=${attribute}&format=ndjson`);
	const lines: string[] = exported.trim().split("\n").slice(1);
	const samples = lines.map((line) => JSON.parse(line));
	const timeOf = (value: number): number | string => {
		const { timestamp } = samples.find(({ payload }) => payload === value);
		return timestamp < PRESENT_MS ? "the device's date" : timestamp;
	};
	client.record("samples", { count: samples.length, first: timeOf(0), last: timeOf(39) });
	const { clock_offset_ms, clock_set_ms } = (await client.read(`/api/sensors/${id}`)).sensor;
	client.record("clock", { clock_offset_ms, clock_set_ms });
	await channel.close();
}
