import type { RecipeColumn } from "./recipe.ts";

/**
 * Signal names, separated by spaces. `*` is any part of a word, `**` any text, `?` one character, and `#` a digit. A name
 * that starts with `!` is an exception.
 */
type Names = string;

/** The documented properties of a field of a device family. */
export interface VendorColumn extends Pick<RecipeColumn, "name" | "type"> {
	readonly unit?: string | undefined;
}

/** The recipe of a device family, as plain data. A sensor's own recipe takes precedence. Paths are keys joined by dots. */
export interface VendorRecipe {
	/** The paths that identify a message, each with its allowed values or `true` for any. Absent if only the topic does. */
	readonly when?: Readonly<Record<string, true | readonly string[]>>;
	readonly rows?: {
		/** The readings. Everything else is envelope. */
		readonly path: string;
	};
	readonly time?: {
		/** The fields that can have the time, best first. */
		readonly first_of?: readonly string[];
	};
	readonly sensor?: {
		/** The fields that together identify a device. Each device is a sensor. */
		readonly fields?: readonly string[];
		/** An object that has one member per device. */
		readonly keys_of?: string;
		/** The field with a device's display name. */
		readonly name_field?: string | undefined;
	};
	/** Set if the family states its units only by discovery. */
	readonly units?: "discovery";
	/** By the last words of a name, which a channel number may follow. The first match applies. */
	readonly columns?: Readonly<Record<Names, VendorColumn>>;
	/** Fields that are no readings. */
	readonly skip?: Names;
	/** If set, all other fields are reported as unrecognised. */
	readonly only?: Names;
}

const CELSIUS = { type: "temperature", unit: "°C" };
const HUMIDITY = { type: "humidity" };
const BATTERY = { type: "battery" };

const TASMOTA_SENSOR: VendorRecipe = {
	time: { first_of: ["Time"] },
	skip: "Time ?**Unit **_TotalStartTime",
	columns: {
		Distance: { unit: "cm" },
		Illuminance: { unit: "lux" },
		Power: { unit: "W" },
		ApparentPower: { unit: "VA" },
		ReactivePower: { unit: "var" },
		Voltage: { unit: "V" },
		Current: { unit: "A" },
		Frequency: { unit: "Hz" },
		"Total Today Yesterday": { unit: "kWh" },
	},
};

const TASMOTA_STATE: VendorRecipe = {
	...TASMOTA_SENSOR,
	only: "POWER POWER# POWER## Dimmer Wifi_Signal",
	columns: { Wifi_Signal: { name: "wifi_signal" } },
};

const SHELLY_GEN_1: VendorRecipe = {
	columns: {
		aprt_power: { unit: "VA" },
		reactive_power: { unit: "var" },
		"power apower": { unit: "W" },
		voltage: { unit: "V" },
		current: { unit: "A" },
		freq: { unit: "Hz" },
		"aenergy_total act_energy act_ret_energy total_act total_act_ret": { unit: "Wh" },
		"emeter_#_total total_returned": { unit: "Wh" },
		"relay_#_energy roller_#_energy light_#_energy": { unit: "W·min" },
		rh: HUMIDITY,
		battery_percent: BATTERY,
		lux: { type: "light" },
		rssi: { unit: "dBm" },
	},
};

const SHELLY: VendorRecipe = {
	...SHELLY_GEN_1,
	skip: "ts sys mqtt cloud ws ble **_by_minute **_ts **_tF **_counts wifi_** !wifi_rssi**",
};

const RTL_433: VendorRecipe = {
	sensor: { fields: ["type", "model", "subtype", "channel", "id"] },
	time: { first_of: ["time"] },
	skip: "time type model subtype channel id mic mod protocol sequence_num message_type",
};

/** The recipes of known device families. Those with `when` are tried in this order. */
export const VENDORS = {
	tasmotaZigbee: {
		when: { ZbReceived: true },
		sensor: { keys_of: "ZbReceived", name_field: "Name" },
		skip: "Device Name Endpoint",
		columns: { BatteryPercentage: BATTERY, BatteryVoltage: { unit: "V" } },
	},
	tasmotaStatus: {
		...TASMOTA_SENSOR,
		when: { StatusSNS: true },
		rows: { path: "StatusSNS" },
		time: { first_of: ["StatusSNS.Time"] },
	},
	tasmotaSensor: TASMOTA_SENSOR,
	tasmotaState: { ...TASMOTA_STATE, skip: "** !POWER !POWER# !POWER## !Dimmer !Wifi !Wifi_Signal" },
	tasmotaResult: { ...TASMOTA_STATE, skip: "Time" },
	esphome: { units: "discovery" },
	shellyNotification: {
		...SHELLY,
		when: { method: ["NotifyStatus", "NotifyFullStatus"], src: true },
		rows: { path: "params" },
		time: { first_of: ["params.ts"] },
	},
	shellyEvent: { rows: { path: "params" }, only: "!**" },
	shellyStatus: SHELLY,
	shellyGen1: SHELLY_GEN_1,
	zigbee2mqtt: {
		time: { first_of: ["last_seen"] },
		skip: "last_seen elapsed update update_available device",
		columns: {
			// `temperature_unit` only sets the device's display.
			"temperature ?*_setpoint": CELSIUS,
			illuminance_lux: { type: "light" },
			power: { unit: "W" },
			current: { unit: "A" },
			energy: { unit: "kWh" },
			co2: { unit: "ppm" },
			"pm25 pm10": { unit: "µg/m³" },
		},
	},
	ownTracks: {
		when: { _type: ["location"] },
		time: { first_of: ["tst"] },
		skip: "_type _id t tid tst topic created_at conn m bs SSID BSSID inrids",
		columns: {
			batt: BATTERY,
			vel: { type: "speed", unit: "km/h" },
			alt: { type: "altitude" },
			cog: { type: "heading" },
			p: { type: "pressure", unit: "kPa" },
			vac: { unit: "m" },
		},
	},
	// These messages contain coordinates too, but not those of the phone.
	ownTracksOther: {
		when: {
			_type: ["waypoint", "waypoints", "transition", "card", "lwt", "status", "configuration", "encrypted"],
		},
		only: "!**",
	},
	thingsStack: {
		when: { "end_device_ids.device_id": true },
		rows: { path: "uplink_message.decoded_payload" },
		sensor: { fields: ["end_device_ids.device_id"] },
		time: { first_of: ["uplink_message.received_at", "received_at"] },
	},
	chirpStack: {
		when: { "deviceInfo.devEui": true },
		rows: { path: "object" },
		sensor: { fields: ["deviceInfo.devEui"], name_field: "deviceInfo.deviceName" },
		time: { first_of: ["time"] },
	},
	chirpStack3: {
		when: { applicationID: true, devEUI: true },
		rows: { path: "object" },
		sensor: { fields: ["devEUI"], name_field: "deviceName" },
		time: { first_of: ["publishedAt"] },
	},
	helium: {
		when: { dev_eui: true, hotspots: true },
		rows: { path: "decoded.payload" },
		sensor: { fields: ["dev_eui"], name_field: "name" },
		time: { first_of: ["reported_at"] },
	},
	rtl433: { ...RTL_433, when: { time: true, model: true, id: true } },
	rtl433Channel: { ...RTL_433, when: { time: true, model: true, channel: true } },
	meshtastic: {
		when: { type: ["telemetry", "position"], from: true, sender: true },
		rows: { path: "payload" },
		sensor: { fields: ["from"] },
	},
	davis: {
		when: { "data.conditions.0.lsid": true },
		columns: { "temp temp_in dew_point": { unit: "°F" } },
	},
	healthAutoExport: { when: { "data.metrics.0.units": true } },
	sensorCommunity: {
		when: { "sensordatavalues.0.value_type": true },
		skip: "esp8266id",
		columns: {
			temperature: CELSIUS,
			humidity: HUMIDITY,
			pressure: { type: "pressure", unit: "Pa" },
			"P0 P1 P2 P4": { unit: "µg/m³" },
		},
	},
	// Ecowitt and Ambient Weather use the field names of Weather Underground's protocol.
	weatherStation: {
		when: { dateutc: true },
		skip: "dateutc runtime heap interval",
		columns: {
			"humidityin humidity#": HUMIDITY,
			"baromin baromrelin baromabsin": { type: "pressure", unit: "inHg" },
			"?*mph* maxdailygust": { unit: "mph" },
			winddir: { unit: "°" },
			rainratein: { unit: "in/h" },
			"*rainin": { unit: "in" },
			solarradiation: { unit: "W/m²" },
		},
	},
} as const satisfies Record<string, VendorRecipe>;
