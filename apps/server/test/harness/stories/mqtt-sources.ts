import { fieldOf } from "./line-sources.ts";
import type { Device, Message, Reading, Source } from "./story.ts";
import { chirpStackUplink, heliumUplink, thingsStackUplink } from "./uplinks.ts";

type Payload = Reading["value"] | object;

const publish = (topic: string, payload: Payload): Message => ({
	topic,
	payload: typeof payload === "object" ? JSON.stringify(payload) : String(payload),
});

/** Returns a source that publishes one message for each reading. */
const publishing =
	(messageOf: (id: string, name: string, reading: Reading) => [topic: string, payload: Payload]): Source =>
	({ id, quantity }) =>
	(reading) => [publish(...messageOf(id, quantity.name, reading))];

/** Returns the message of Home Assistant discovery that precedes a reading, if there is one. */
function announcement({ id, quantity }: Device, reading: Reading, config: object): Message[] {
	if (!reading.announces) return [];
	const topic = `homeassistant/${reading.isNeighbour ? "number" : "sensor"}/${id}/${quantity.name}/config`;
	const entity = { name: quantity.name, unit_of_measurement: reading.unit, device: { identifiers: [id] } };
	return [{ ...publish(topic, { ...entity, ...config }), retain: true }];
}

/** Returns a source with a topic for each entity. Its neighbour is an entity of another domain. */
const entities =
	(baseOf: (id: string) => string, domains: readonly string[]): Source =>
	({ id, quantity }, rng) => {
		const domain = rng.pick(domains);
		const other = rng.pick(
			["sensor", "number", "text_sensor", "input_number"].filter((each) => each !== domain),
		);
		const name = rng.pick([quantity.name, quantity.name, "boiler"]);
		return ({ isNeighbour, value }) => [
			publish(`${baseOf(id)}/${isNeighbour ? other : domain}/${name}/state`, value),
		];
	};

const capitalised = (name: string): string => name[0]!.toUpperCase() + name.slice(1);

/** Returns the ID of the device, or that of its neighbour. */
const senderOf = (id: string, { isNeighbour }: Reading): string => (isNeighbour ? `${id}2` : id);

/** The conventions of topics that the manual lists. */
export const MQTT_SOURCES: Readonly<Record<string, Source>> = {
	"own topic of a signal": publishing((id, name, { isNeighbour, value }) =>
		isNeighbour ? [`sensocto/${id}`, { [name]: value }] : [`sensocto/${id}/${name}`, value],
	),

	"own topic of a signal, with a unit": publishing((id, name, { isNeighbour, unit, value }) => [
		`sensocto/${id}/${isNeighbour ? capitalised(name) : name}`,
		{ value, unit },
	]),

	"own topic of a sensor": publishing((id, name, reading) => [
		`sensocto/${id}`,
		{ device: senderOf(id, reading), [name]: reading.value, unit: reading.unit },
	]),

	Tasmota: ({ id, quantity }, rng) => {
		const topic = rng.pick([`tele/${id}/SENSOR`, `${id}/tele/SENSOR`]);
		const unitField = quantity.name === "temperature" ? "TempUnit" : `${capitalised(quantity.name)}Unit`;
		return ({ announces, isNeighbour, unit, value }) => [
			...(announces ? [publish(topic.replace("SENSOR", "LWT"), "Online")] : []),
			publish(topic, {
				[isNeighbour ? "SHT3X" : "BME280"]: { [capitalised(quantity.name)]: value },
				[unitField]: unit.replace("°", ""),
			}),
		];
	},

	"ESPHome with discovery": (device) => (reading) => {
		const topic = `${device.id}/${reading.isNeighbour ? "number" : "sensor"}/${device.quantity.name}/state`;
		return [...announcement(device, reading, { state_topic: topic }), publish(topic, reading.value)];
	},

	ESPHome: entities((id) => id, ["sensor", "sensor", "number", "text_sensor"]),

	"state stream": entities((id) => `${id}/ha`, ["sensor", "number", "input_number", "weather", "counter"]),

	"state stream of other domains": entities(
		(id) => `${id}/statestream`,
		["weather", "climate", "air_quality"],
	),

	"state topic under any base": entities((id) => id, ["weather", "climate", "zone", "tank"]),

	Telegraf: publishing((id, name, { isNeighbour, value }) => [
		`telegraf/${id}/climate`,
		`climate,host=${id},room=${isNeighbour ? "hall" : "lab"} ${name}=${fieldOf(value)}`,
	]),

	Zigbee2MQTT: (device, rng) => {
		const { id, quantity } = device;
		const hasDiscovery = rng.chance(0.5);
		return (reading) => {
			const topic = `zigbee2mqtt/${reading.isNeighbour ? "hall/" : ""}${id}`;
			const config = { state_topic: topic, value_template: `{{ value_json.${quantity.name} }}` };
			const report = publish(topic, { [quantity.name]: reading.value, linkquality: 120 });
			return hasDiscovery ? [...announcement(device, reading, config), report] : [report];
		};
	},

	"Shelly of generation 1": publishing((id, name, { isNeighbour, value }) => [
		`shellies/${id}/${isNeighbour ? "" : "sensor/"}${name}`,
		value,
	]),

	"Shelly of generation 2": publishing((id, name, { isNeighbour, unit, value }) => {
		const status = { id: 0, [name === "temperature" ? `t${unit.at(-1)}` : name]: value };
		if (isNeighbour) return [`${id}/status/${name}:0`, status];
		return [`${id}/events/rpc`, { src: id, method: "NotifyStatus", params: { [`${name}:0`]: status } }];
	}),

	"rtl_433 events": publishing((id, name, { isNeighbour, unit, value }) => [
		"rtl_433/pi/events",
		{
			model: id,
			id: 42,
			channel: isNeighbour ? 2 : 1,
			[`${name}_${unit.replace(/\W/g, "")}`.replace(/_$/, "")]: value,
		},
	]),

	"rtl_433 devices": publishing((id, name, { isNeighbour, value }) => [
		`rtl_433/${isNeighbour ? "shed" : "pi"}/devices/${id}/1/42/${name}`,
		value,
	]),

	OwnTracks: publishing((id, _, { isNeighbour, value }) => [
		`owntracks/${isNeighbour ? "bob" : "ann"}/${id}`,
		{ _type: "location", lat: 47.05, lon: 8.31, batt: value },
	]),

	"discovery with a template": (device) => (reading) => {
		const topic = `heating/${senderOf(device.id, reading)}`;
		const config = { state_topic: topic, value_template: "{{ value_json.reading }}" };
		return [...announcement(device, reading, config), publish(topic, { reading: reading.value })];
	},

	"The Things Stack": publishing((id, name, reading) => [
		`v3/farm@ttn/devices/${senderOf(id, reading)}/up`,
		thingsStackUplink(senderOf(id, reading), { [name]: reading.value }),
	]),

	ChirpStack: publishing((id, name, reading) => [
		`application/1/device/${senderOf(id, reading)}/event/up`,
		chirpStackUplink(senderOf(id, reading), { [name]: reading.value }),
	]),

	Helium: publishing((id, name, reading) => [
		`helium/${senderOf(id, reading)}/rx`,
		heliumUplink(senderOf(id, reading), { [name]: reading.value }),
	]),

	Meshtastic: publishing((id, name, reading) => [
		`msh/EU_868/2/json/LongFast/!${id}`,
		{
			from: Number(senderOf(id, reading).slice(1)),
			sender: `!${id}`,
			type: "telemetry",
			payload: { [name]: reading.value },
		},
	]),

	"guessed value": publishing((id, name, { isNeighbour, value }) => [
		`home/${id}/${name}${isNeighbour ? "/state" : ""}`,
		value,
	]),

	"guessed JSON": publishing((id, name, reading) => [
		`home/${id}`,
		{ id: senderOf(id, reading), [name]: reading.value },
	]),
};
