import { setTimeout as sleep } from "node:timers/promises";
import { MINUTE_MS } from "@sensocto/protocol";
import type { ComparedServer } from "../compared-server.ts";
import { RecordingChannel } from "../recording-channel.ts";
import type { Body, RecordingClient } from "../recording-client.ts";
import { BACKLOG_MS, iso } from "../script-times.ts";
import { WebhookReceiver } from "../webhook-receiver.ts";
import { measurement } from "./channel-devices.ts";

const THRESHOLDS = "/api/me/thresholds";

/** How long a notification may take, in ms. */
const NOTIFICATION_MS = 60_000;

/** A threshold on the signal `level` of a sensor of its own. */
interface Alarm {
	readonly client: RecordingClient;
	readonly sensorId: string;
	readonly route: string;
	send(value: unknown): Promise<void>;
	post(body: Body): Promise<void>;
	/** Records the webhook's next notification. */
	notification(): Promise<void>;
	/** Records the threshold's state. */
	status(): Promise<void>;
}

interface Case {
	readonly settings: object;
	/** The value that the device sends before the threshold is created. Default: 5. */
	readonly normal?: unknown;
	/** Set if the first run's threshold is used again after the restart. */
	readonly isKept?: true;
	/** Set if the device must go offline soon. One that has used HTTP counts as connected for a minute. */
	readonly usesChannel?: true;
	run(alarm: Alarm): Promise<void>;
}

async function raiseAndEnd({ notification, send }: Alarm): Promise<void> {
	await send(20);
	await notification();
	await send(5);
	await notification();
}

function saveColumn({ client, sensorId }: Alarm, level: object): Promise<void> {
	return client.outcome("PUT", `/api/sensors/${sensorId}/recipe`, {
		recipe: { version: 1, columns: { level } },
	});
}

async function withColumn(alarm: Alarm, level: object): Promise<void> {
	await saveColumn(alarm, level);
	await raiseAndEnd(alarm);
}

const CASES: Readonly<Record<string, Case>> = {
	above: {
		settings: { above: 10 },
		isKept: true,
		async run({ client, notification, route, send, status }) {
			await send(20);
			await notification();
			await status();
			await client.outcome("PATCH", route, { acknowledged: true });
			await send(5);
			await notification();
			client.record("delivery of a test", (await client.post(`${route}/test`)).deliveries);
			await notification();
		},
	},
	delayed: { settings: { above: 10, for_s: 2 }, isKept: true, run: raiseAndEnd },
	slack: { settings: { above: 10, webhook_format: "slack" }, run: raiseAndEnd },
	discord: { settings: { above: 10, webhook_format: "discord" }, run: raiseAndEnd },
	ntfy: { settings: { above: 10, webhook_format: "ntfy" }, run: raiseAndEnd },
	door: {
		settings: { above: 0.5 },
		normal: "closed",
		isKept: true,
		async run({ notification, send }) {
			await send("open");
			await notification();
			await send("closed");
			await notification();
		},
	},
	"no-data": {
		settings: { above: 10, no_data_s: 10 },
		async run({ client, notification, route, send }) {
			await notification();
			await send(5);
			await notification();
			await client.outcome("DELETE", route);
		},
	},
	backlog: {
		settings: { above: 10 },
		async run({ notification, post, status }) {
			await post(`time,level\n${iso(BACKLOG_MS)},30\n${iso(BACKLOG_MS + MINUTE_MS)},4`);
			await notification();
			// The alarm ends once the rest of the backlog has been awaited for 5 s.
			await sleep(10_000);
			await status();
		},
	},
	"unknown-value": {
		settings: { above: 10 },
		async run({ send, status }) {
			await send(null);
			await sleep(5_000);
			await status();
		},
	},
	replaced: {
		settings: { above: 10, below: 0 },
		async run({ notification, send }) {
			await send(20);
			await notification();
			await send(-20);
			await notification();
			await send(5);
			await notification();
			await notification();
		},
	},
	deleted: {
		settings: { above: 10 },
		async run({ client, notification, route, send }) {
			await send(20);
			await notification();
			await client.send("DELETE", route);
			await notification();
		},
	},
	recalibrated: { settings: { above: 10 }, run: (alarm) => withColumn(alarm, { factor: 1.02, offset: 0.5 }) },
	renamed: { settings: { above: 10 }, run: (alarm) => withColumn(alarm, { name: "Depth", unit: "cm" }) },
	rescaled: {
		settings: { above: 10 },
		async run(alarm) {
			await saveColumn(alarm, { factor: 0.1 });
			await alarm.send(20);
			await alarm.notification();
			await alarm.status();
		},
	},
	offline: {
		settings: { offline: true },
		usesChannel: true,
		async run({ client, notification, route, sensorId }) {
			await notification();
			const channel = await RecordingChannel.join(client, `sensor:${sensorId}`);
			await channel.push("data", { data: { level: 5 } });
			await notification();
			await client.outcome("DELETE", route);
			await channel.close();
		},
	},
	"unplugged-probe": {
		settings: { above: 10, offline: true },
		async run({ client, notification, route, sensorId, status }) {
			const channel = await RecordingChannel.join(client, `sensor:${sensorId}`);
			const sendAndWait = async (attribute: string): Promise<void> => {
				await channel.pushUnrecorded("measurement", measurement(attribute, 5, Date.now()));
				await sleep(1_000);
			};
			for (let second = 0; second < 15; second++) await sendAndWait("level");
			let isWaiting = true;
			const notified = notification().finally(() => {
				isWaiting = false;
			});
			while (isWaiting) await sendAndWait("battery");
			await notified;
			await status();
			await client.outcome("DELETE", route);
			await channel.close();
		},
	},
};

/** Raises and ends alarms, and records what their webhooks receive. */
export async function alarms(server: ComparedServer): Promise<void> {
	const receiver = await WebhookReceiver.start();
	try {
		await Promise.all(Object.entries(CASES).map(([name, each]) => runCase(server, receiver, name, each)));
	} finally {
		receiver.stop();
	}
}

async function runCase(
	server: ComparedServer,
	receiver: WebhookReceiver,
	name: string,
	each: Case,
): Promise<void> {
	const client = server.client(`alarm, ${name}`);
	const sensorId = `alarm-${name}-${each.isKept ? 0 : server.run}`;
	const post = (body: Body): Promise<void> => client.outcome("POST", `/api/sensors/${sensorId}/data`, body);
	const send = (level: unknown): Promise<void> => post({ level });
	if (each.usesChannel) {
		const channel = await RecordingChannel.join(client, `sensor:${sensorId}`);
		await channel.push("data", { data: { level: 5 } });
		await channel.close();
	} else await send(each.normal ?? 5);

	const webhook = receiver.urlOf(name);
	const id = await server.once(`threshold of ${sensorId}`, async () => {
		const settings = { offline: false, pause_s: 1, webhook, ...each.settings };
		const signal = { sensor_id: sensorId, attribute_id: "level" };
		return (await client.post(THRESHOLDS, { ...signal, ...settings })).threshold.id;
	});
	const route = `${THRESHOLDS}/${id}`;
	// Each run has its own receiver.
	await client.outcome("PATCH", route, { webhook });
	const notification = async (): Promise<void> =>
		client.record("notification", await receiver.next(name, NOTIFICATION_MS));
	const status = async (): Promise<void> => {
		const { thresholds } = await client.read(THRESHOLDS);
		client.record("status", thresholds.find((threshold: { id: string }) => threshold.id === id).status);
	};
	await each.run({ client, sensorId, route, send, post, notification, status });
}
