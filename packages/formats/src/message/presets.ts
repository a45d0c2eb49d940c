import type { JsonRecord } from "@sensocto/protocol";
import { valueAt } from "@sensocto/protocol";
import type { Rules } from "../recipe/rules.ts";

/** What a device family's documentation specifies for a field. */
export interface FieldHint {
	readonly type?: string | undefined;
	readonly unit?: string | undefined;
	/** Replaces the signal's name. */
	readonly name?: string;
	/** Whether it applies only with the rule `laterPresets`. */
	readonly isLater?: true;
}

/** Knowledge about a device family's messages. Paths are keys joined by dots. Patterns apply to signal names. */
export interface Preset {
	/** Identifies a message by its content: the value at each path must match. Absent if only the topic identifies it. */
	readonly when?: Readonly<Record<string, RegExp>>;
	/** Whether it applies only with the rule `laterPresets`. */
	readonly isLater?: true;
	/** Whether the family documents the units in its names and neighbouring fields, so that they apply under all rules. */
	readonly impliesUnits?: true;
	/** Path of the readings. Everything else is envelope. Default: the whole message. */
	readonly root?: string;
	/** Paths of the values that together identify the device. Each device is a sensor. */
	readonly device?: readonly string[];
	/** Path of an object that has one member per device. */
	readonly devices?: string;
	/** Path of a device's display name. */
	readonly deviceName?: string;
	/** Paths of the message's time, best first. */
	readonly time?: readonly string[];
	/** Whether the device sends each reading when it is measured, and never a backlog. */
	readonly isLive?: true;
	/** Whether the device states its units only by Home Assistant discovery. */
	readonly awaitsUnit?: true;
	/** Whether the sender has a reliable clock and uploads backlogs. */
	readonly keepsTimes?: true;
	/** Fields that are no readings. */
	readonly ignore?: RegExp;
	/** If set, all other fields are reported as unrecognised. */
	readonly only?: RegExp;
	/** Hints by a pattern for the last words of a signal's name. The first match applies. */
	readonly fields?: readonly (readonly [RegExp, FieldHint])[];
	/** Hints by signal name that the device itself has announced. They take precedence. */
	readonly announced?: ReadonlyMap<string, FieldHint>;
}

/** Compiles field hints. A string is a unit. A channel number may follow the name. */
function fields(hints: Readonly<Record<string, string | FieldHint>>): NonNullable<Preset["fields"]> {
	return Object.entries(hints).map(([names, hint]) => [
		new RegExp(`(?:^|_)(?:${names})(?:_\\d+)?$`),
		typeof hint === "string" ? { unit: hint } : hint,
	]);
}

const ANY = /^/;
const NOTHING = /(?!)/;
const CELSIUS = { type: "temperature", unit: "°C" };
const HUMIDITY = { type: "humidity" };
const BATTERY = { type: "battery" };

const TASMOTA_SENSOR: Preset = {
	impliesUnits: true,
	time: ["Time"],
	isLive: true,
	ignore: /^(?:Time|\w+Unit)$|_TotalStartTime$/,
	fields: fields({
		Distance: { unit: "cm", isLater: true },
		Illuminance: "lux",
		Power: "W",
		ApparentPower: "VA",
		ReactivePower: "var",
		Voltage: "V",
		Current: "A",
		Frequency: "Hz",
		"Total|Today|Yesterday": "kWh",
	}),
};

const TASMOTA_STATE: Preset = {
	...TASMOTA_SENSOR,
	only: /^(?:POWER\d*|Dimmer|Wifi_Signal)$/,
	fields: fields({ Wifi_Signal: { name: "wifi_signal" } }),
};

const SHELLY = {
	impliesUnits: true as const,
	ignore: /^(?:ts|sys|mqtt|cloud|ws|ble)$|_(?:by_minute|ts|tF|counts)$|^wifi_(?!rssi)/,
	fields: fields({
		aprt_power: "VA",
		reactive_power: "var",
		"a?power": "W",
		voltage: "V",
		current: "A",
		freq: "Hz",
		"aenergy_total|act_energy|act_ret_energy|total_act|total_act_ret": "Wh",
		"emeter_\\d_total|total_returned": "Wh",
		"(?:relay|roller|light)_\\d_energy": "W·min",
		rh: HUMIDITY,
		battery_percent: BATTERY,
		lux: { type: "light" },
		rssi: "dBm",
	}),
};

const RTL_433: Preset = {
	impliesUnits: true,
	device: ["type", "model", "subtype", "channel", "id"],
	time: ["time"],
	isLive: true,
	ignore: /^(?:time|type|model|subtype|channel|id|mic|mod|protocol|sequence_num|message_type)$/,
};

/** The presets. Those with `when` are tried in this order. */
export const PRESETS = {
	tasmotaZigbee: {
		when: { ZbReceived: ANY },
		devices: "ZbReceived",
		deviceName: "Name",
		ignore: /^(?:Device|Name|Endpoint)$/,
		fields: fields({ BatteryPercentage: BATTERY, BatteryVoltage: "V" }),
	},
	tasmotaStatus: { ...TASMOTA_SENSOR, when: { StatusSNS: ANY }, root: "StatusSNS", time: ["StatusSNS.Time"] },
	tasmotaSensor: TASMOTA_SENSOR,
	tasmotaState: { ...TASMOTA_STATE, ignore: /^(?!(?:POWER\d*|Dimmer|Wifi|Wifi_Signal)$)/ },
	tasmotaResult: { ...TASMOTA_STATE, ignore: /^Time$/ },
	esphome: { awaitsUnit: true },
	shellyNotification: {
		...SHELLY,
		when: { method: /^Notify(?:Full)?Status$/, src: ANY },
		root: "params",
		time: ["params.ts"],
	},
	shellyEvent: { root: "params", only: NOTHING },
	shellyStatus: SHELLY,
	shellyGen1: { fields: SHELLY.fields, impliesUnits: true },
	zigbee2mqtt: {
		time: ["last_seen"],
		ignore: /^(?:last_seen|elapsed|update|update_available|device)$/,
		fields: fields({
			// `temperature_unit` only sets the device's display.
			"temperature|[^_]+_setpoint": CELSIUS,
			illuminance_lux: { type: "light" },
			power: "W",
			current: "A",
			energy: "kWh",
			co2: "ppm",
			"pm25|pm10": "µg/m³",
		}),
	},
	ownTracks: {
		when: { _type: /^location$/ },
		time: ["tst"],
		keepsTimes: true,
		ignore: /^(?:_type|_id|t|tid|tst|topic|created_at|conn|m|bs|B?SSID|inrids)$/,
		fields: fields({
			batt: BATTERY,
			vel: { type: "speed", unit: "km/h" },
			alt: { type: "altitude" },
			cog: { type: "heading" },
			p: { type: "pressure", unit: "kPa" },
			vac: "m",
		}),
	},
	// These messages contain coordinates too, but not those of the phone.
	ownTracksOther: {
		when: { _type: /^(?:waypoints?|transition|card|lwt|status|configuration|encrypted)$/ },
		only: NOTHING,
	},
	thingsStack: {
		when: { "end_device_ids.device_id": ANY },
		root: "uplink_message.decoded_payload",
		device: ["end_device_ids.device_id"],
		time: ["uplink_message.received_at", "received_at"],
		keepsTimes: true,
	},
	chirpStack: {
		when: { "deviceInfo.devEui": ANY },
		root: "object",
		device: ["deviceInfo.devEui"],
		deviceName: "deviceInfo.deviceName",
		time: ["time"],
		keepsTimes: true,
	},
	chirpStack3: {
		when: { applicationID: ANY, devEUI: ANY },
		root: "object",
		device: ["devEUI"],
		deviceName: "deviceName",
		time: ["publishedAt"],
		keepsTimes: true,
	},
	helium: {
		isLater: true,
		when: { dev_eui: ANY, hotspots: ANY },
		root: "decoded.payload",
		device: ["dev_eui"],
		deviceName: "name",
		time: ["reported_at"],
		keepsTimes: true,
	},
	rtl433: { ...RTL_433, when: { time: ANY, model: ANY, id: ANY } },
	rtl433Channel: { ...RTL_433, when: { time: ANY, model: ANY, channel: ANY } },
	meshtastic: {
		isLater: true,
		when: { type: /^(?:telemetry|position)$/, from: ANY, sender: ANY },
		root: "payload",
		device: ["from"],
	},
	davis: {
		isLater: true,
		when: { "data.conditions.0.lsid": ANY },
		fields: fields({ "temp|temp_in|dew_point": "°F" }),
	},
	healthAutoExport: { when: { "data.metrics.0.units": ANY }, keepsTimes: true },
	sensorCommunity: {
		when: { "sensordatavalues.0.value_type": ANY },
		ignore: /^esp8266id$/,
		fields: fields({
			temperature: CELSIUS,
			humidity: HUMIDITY,
			pressure: { type: "pressure", unit: "Pa" },
			"P[0124]": "µg/m³",
		}),
	},
	// Ecowitt and Ambient Weather use the field names of Weather Underground's protocol.
	weatherStation: {
		impliesUnits: true,
		when: { dateutc: ANY },
		ignore: /^(?:dateutc|runtime|heap|interval)$/,
		fields: fields({
			"humidity(?:in|\\d)": HUMIDITY,
			"barom(?:rel|abs)?in": { type: "pressure", unit: "inHg" },
			"[^_]+mph[^_]*|maxdailygust": "mph",
			winddir: "°",
			rainratein: "in/h",
			"[^_]*rainin": "in",
			solarradiation: "W/m²",
		}),
	},
} as const satisfies Record<string, Preset>;

const BY_CONTENT = Object.values<Preset>(PRESETS).flatMap((preset) =>
	preset.when === undefined
		? []
		: {
				preset,
				tests: Object.entries(preset.when).map(([path, pattern]) => ({ keys: path.split("."), pattern })),
			},
);

/** Returns the preset that recognises a message by its content. */
export function presetFor(message: JsonRecord, { laterPresets }: Rules): Preset | undefined {
	return BY_CONTENT.find(
		({ preset, tests }) =>
			(laterPresets || !preset.isLater) &&
			tests.every(({ keys, pattern }) => {
				const value = valueAt(message, keys);
				return value !== undefined && pattern.test(typeof value === "string" ? value : "");
			}),
	)?.preset;
}
