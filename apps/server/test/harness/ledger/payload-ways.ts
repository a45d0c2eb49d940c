import mqtt from "mqtt";
import type { Device } from "./device.ts";
import type { Reading } from "./ledger.ts";

/** A connection on one way into the server. */
export interface Link {
	/** Resolves once the server has accepted the message. @throws if the server rejects a part of it */
	send(message: readonly Reading[]): Promise<void>;
	close?(): Promise<unknown>;
}

/** Opens a {@link Link}. */
export type Way = (device: Device) => Link | Promise<Link>;

/** The ways in that carry payloads, which the server reads with a recipe. */
export const PAYLOAD_WAYS = {
	"JSON in ms": (device) => post(device, (message) => rows(message, (time) => time)),
	"JSON in s": (device) => post(device, (message) => rows(message, (time) => time / 1_000)),
	"JSON in ISO": (device) => post(device, (message) => rows(message, iso)),

	CSV: (device) =>
		post(
			device,
			(message) => `time,level\n${message.map(({ time, value }) => `${iso(time)},${value}\n`).join("")}`,
		),

	"line protocol": ({ rig, sensorId }) => ({
		async send(message) {
			const lines = message.map(
				({ signal, time, value }) => `${sensorId} ${signal}=${value} ${Math.round(time * 1_000)}000`,
			);
			await rig.owner.ok("POST", "/api/v2/write?precision=ns", lines.join("\n"));
		},
	}),

	async MQTT({ rig, sensorId }) {
		const options = {
			protocolVersion: 5,
			username: "any",
			password: rig.owner.token,
			reconnectPeriod: 0,
		} as const;
		const client = await mqtt.connectAsync(rig.mqttUrl, options, false);
		return {
			async send(message) {
				const payload = JSON.stringify(rows(message, (time) => time));
				await client.publishAsync(`sensocto/${sensorId}`, payload, { qos: 1 });
			},
			close: () => client.endAsync(),
		};
	},
} satisfies Record<string, Way>;

function post({ rig, sensorId }: Device, bodyOf: (message: readonly Reading[]) => object | string): Link {
	return { send: (message) => rig.owner.feed(sensorId, bodyOf(message)) };
}

function rows(message: readonly Reading[], write: (time: number) => number | string): object[] {
	return message.map(({ time, value }) => ({ time: write(time), level: value }));
}

/** Writes a time with microseconds. */
function iso(time: number): string {
	const microseconds = String(Math.round((time % 1) * 1_000)).padStart(3, "0");
	return new Date(Math.floor(time)).toISOString().replace("Z", `${microseconds}Z`);
}
