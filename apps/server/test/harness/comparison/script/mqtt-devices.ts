import { MINUTE_MS } from "@sensocto/protocol";
import mqtt, { type MqttClient } from "mqtt";
import { Inbox } from "../../inbox.ts";
import type { ComparedServer } from "../compared-server.ts";
import type { RecordingClient } from "../recording-client.ts";
import { BACKLOG_MS, localTime, times } from "../script-times.ts";

type Message = readonly [topic: string, payload: string | object, retain?: true];

/** Returns the messages of each device, by the ID of its sensor. */
function messagesAt(now: number, past: number): Record<string, Message[]> {
	return {
		porch: [
			["sensocto/porch/join", { sensor_name: "Porch", provenance: "replayed" }],
			["sensocto/porch/temp", "21.5"],
			["sensocto/porch", { temp: 21.6, humidity: 40 }],
			["sensocto/porch/temp", { value: 74.3, unit: "F" }],
			["sensocto/porch/temp", "unavailable"],
			["sensocto/porch/humidity", "damp"],
		],
		retained: times(2, (): Message => ["sensocto/retained/level", "5", true]),
		"retained-with-a-time": [
			["sensocto/retained-with-a-time", { timestamp: `${BACKLOG_MS}750`, level: 5 }, true],
		],
		"mqtt-backlog": times(4, (index): Message => {
			const timestamp = past + index * 10 * MINUTE_MS;
			return ["sensocto/mqtt-backlog", { timestamp, level: (timestamp - BACKLOG_MS) / MINUTE_MS }];
		}),
		plug: [
			["tele/plug/LWT", "Online", true],
			["tele/plug/SENSOR", { Time: localTime(now), ENERGY: { Total: 3.2, Power: 45, Voltage: 230 } }],
			["stat/plug/POWER", "ON"],
		],
		"zigbee2mqtt/door": [
			["zigbee2mqtt/door", { contact: true, battery: 97, linkquality: 120 }],
			["zigbee2mqtt/door", { contact: false, battery: 97, linkquality: 116 }],
		],
		loft: [["loft/sensor/temperature/state", "19.5"]],
		homeassistant: [["homeassistant/sensor/boiler/state", "48.5"]],
		cottage: [
			["cottage/sensor/boiler/state", "48.5"],
			["cottage/switch/pump/state", "on"],
		],
		"cottage/input_number": [["cottage/input_number/limit/state", "2.5"]],
		"shellyplus1pm-a8": [
			[
				"shellyplus1pm-a8/events/rpc",
				{
					src: "shellyplus1pm-a8",
					method: "NotifyStatus",
					params: { ts: now / 1_000 + 0.25, "switch:0": { id: 0, apower: 12.5, output: true } },
				},
			],
		],
		"rtl_433/Nexus-TH/1/42": [
			[
				"rtl_433/pi/events",
				{ time: localTime(now), model: "Nexus-TH", id: 42, channel: 1, temperature_C: 4.5 },
			],
		],
		boiler: [
			[
				"homeassistant/sensor/boiler/flow/config",
				{
					name: "Flow",
					state_topic: "heating/state",
					unit_of_measurement: "°C",
					value_template: "{{ value_json.flow }}",
					device: { identifiers: ["boiler"], name: "Boiler" },
				},
				true,
			],
			["heating/state", { flow: 55.5 }],
		],
		"home/hall": [["home/hall/temperature", "21"]],
		cistern: [["garden/cistern", { tank: { raw: 1234 } }]],
	};
}

/** Publishes the messages of common MQTT devices, and subscribes to live values. */
export async function mqttDevices(server: ComparedServer): Promise<void> {
	const local = server.client("MQTT");
	await server.once("mapping", async () => {
		const field = { topic: "garden/cistern", path: "$.tank.raw", unit: "cm", scale: 0.1 };
		const target = { sensor_id: "cistern", attribute_id: "level" };
		return (await local.post("/api/message-mappings", { ...field, ...target })).mapping.id;
	});
	await local.get("/api/message-mappings");

	const now = Math.floor(Date.now() / 1_000) * 1_000;
	const devices = messagesAt(now, BACKLOG_MS + server.run * 20 * MINUTE_MS);
	for (const [sensorId, messages] of Object.entries(devices)) {
		const client = local.about(sensorId);
		const device = await connect(server, 5);
		for (const message of messages) await publish(client, device, message);
		await client.sensor(sensorId);
		await device.endAsync();
	}
	await subscriber(local.about("subscriber"));
}

function connect({ mqttPort }: ComparedServer, protocolVersion: 4 | 5): Promise<MqttClient> {
	return mqtt.connectAsync(`mqtt://127.0.0.1:${mqttPort}`, { protocolVersion, reconnectPeriod: 0 });
}

async function publish(client: RecordingClient, device: MqttClient, message: Message): Promise<void> {
	const [topic, payload, retain = false] = message;
	const text = typeof payload === "string" ? payload : JSON.stringify(payload);
	const reasonCode = await device.publishAsync(topic, text, { qos: 1, retain }).then(
		() => 0,
		(error: { code: number }) => error.code,
	);
	client.record(`acknowledgement of ${topic}`, reasonCode);
}

async function subscriber(client: RecordingClient): Promise<void> {
	const topic = `sensocto/kettle-${client.server.run}/temp`;
	const device = await connect(client.server, 4);
	const reader = await connect(client.server, 4);
	const received = new Inbox<object>();
	reader.on("message", (name, payload, { qos, retain }) => {
		received.push({ topic: name, qos, retain, payload: JSON.parse(String(payload)) });
	});
	await publish(client, device, [topic, "80"]);
	await client.samples(topic.split("/")[1]!);
	client.record("subscription", await reader.subscribeAsync(topic));
	client.record("last value", await received.next());
	await publish(client, device, [topic, "95.5"]);
	client.record("live value", await received.next());
	await device.endAsync();
	await reader.endAsync();
}
